package io.rulemaker.rules.check;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds the rules of a file by its layout, so that checking can continue after a syntax error. */
@NullMarked
final class RuleBlocks {
  private static final Pattern NOT_CODE =
      Pattern.compile(
          "//.*|/\\*(?s:.*?)(?:\\*/|\\z)|\"(?:[^\"\\\\\n]++|\\\\.)*+\"?|'(?:[^'\\\\\n]++|\\\\.)*+'?");
  private static final Pattern START =
      Pattern.compile("(?m)^\\h*+(rule|query|function|declare)\\h");
  private static final Pattern END = Pattern.compile("(?m)(?<![\\w$.])end[;\\h]*+$");

  /**
   * A rule, query, function or declaration that has been cut out of a file.
   *
   * @param rest the file without it, with unchanged line numbers
   */
  record Block(boolean isRule, String text, String rest) {}

  private RuleBlocks() {}

  /** Cuts out the block that has an error in a 1-based line. Returns empty if there is none. */
  static Optional<Block> around(String text, int line) {
    String code =
        NOT_CODE.matcher(text).replaceAll(each -> each.group().replaceAll("[^\r\n]", " "));
    long offset =
        Pattern.compile("\n")
            .splitAsStream(text)
            .limit(line - 1L)
            .mapToLong(each -> each.length() + 1)
            .sum();
    List<MatchResult> starts = START.matcher(code).results().toList();
    for (int i = 0; i < starts.size() && starts.get(i).start() <= offset; i++) {
      MatchResult start = starts.get(i);
      int next = i + 1 < starts.size() ? starts.get(i + 1).start() : text.length();
      Matcher keyword = END.matcher(code).region(start.start(), next);
      boolean closed = keyword.find();
      int end = closed ? keyword.end() : next;
      // A missing 'end' is reported where the next block begins.
      if (offset < end || (offset == end && !closed && !start.group(1).equals("function"))) {
        String block = text.substring(start.start(), end);
        String rest =
            text.substring(0, start.start()) + block.replaceAll("[^\n]+", "") + text.substring(end);
        return Optional.of(new Block(start.group(1).equals("rule"), block, rest));
      }
    }
    return Optional.empty();
  }
}
