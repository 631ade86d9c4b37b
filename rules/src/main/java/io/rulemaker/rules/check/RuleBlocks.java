package io.rulemaker.rules.check;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds the rules of a file by its layout, so that checking can continue after a syntax error. */
@NullMarked
final class RuleBlocks {
  private static final Pattern BOUNDARY = Pattern.compile("(?m)^\\h*+(?:(rule)\\h|end\\h*+$)");

  private RuleBlocks() {}

  /**
   * Blanks out the rule around a 1-based line. Returns empty if the line is in no rule, if the
   * limits of the rules are in doubt, or if another rule may extend it.
   */
  static Optional<String> without(String text, int line) {
    List<MatchResult> marks = BOUNDARY.matcher(text).results().toList();
    long offset =
        Pattern.compile("\n")
            .splitAsStream(text)
            .limit(line - 1L)
            .mapToLong(each -> each.length() + 1)
            .sum();
    for (int i = 0; i + 1 < marks.size() && !text.contains("extends"); i++) {
      MatchResult start = marks.get(i);
      MatchResult end = marks.get(i + 1);
      if (start.group(1) != null && end.group(1) != null) {
        break;
      } else if (start.group(1) != null && start.start() <= offset && offset < end.end()) {
        String rule = text.substring(start.start(), end.end());
        return rule.contains("/*") || rule.contains("*/")
            ? Optional.empty()
            : Optional.of(
                text.substring(0, start.start())
                    + rule.replaceAll("[^\n]+", "")
                    + text.substring(end.end()));
      }
    }
    return Optional.empty();
  }
}
