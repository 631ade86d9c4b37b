package io.rulemaker.scheduler.policy;

import io.rulemaker.rules.PolicySource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The names of the values that something may read. As in a location rule, {@code %} and a digit
 * stand for any text.
 */
@NullMarked
public record ReadNames(Set<String> patterns) {
  public static final ReadNames NONE = new ReadNames(Set.of());
  public static final ReadNames ALL = new ReadNames(Set.of("%0"));

  /** Matches a constraint that lists the possible names (group 1). */
  private static final Pattern NAMES =
      Pattern.compile(
          "[(,]\\s*+(?:\\$?\\w++\\s*+:\\s*+)?name\\s*+(==\\s*+\"[^\"\\\\]*+\"|in\\s*+\\((?:[\\s,]++|\"[^\"\\\\]*+\")++\\))\\s*+[,)]");

  private static final Pattern STRING = Pattern.compile("\"([^\"]*+)\"");

  public ReadNames {
    patterns = Set.copyOf(patterns);
  }

  /** Returns the names of the facts of one type that a policy matches. */
  public static ReadNames of(PolicySource policy, Class<? extends Record> fact) {
    if (!policy.text().contains(fact.getSimpleName())) {
      return NONE;
    }
    String text = policy.withoutComments().text();
    Set<String> patterns = new HashSet<>();
    Matcher pattern = Pattern.compile("\\b" + fact.getSimpleName() + "\\s*+\\(").matcher(text);
    while (pattern.find()) {
      Matcher names = NAMES.matcher(ownConstraints(text, pattern.end() - 1));
      if (!names.find()) {
        return ALL;
      }
      List<String> listed =
          STRING.matcher(names.group(1)).results().map(it -> it.group(1)).toList();
      patterns.addAll(listed);
    }
    return new ReadNames(patterns);
  }

  /** Returns the text from an opening parenthesis to the matching one. */
  private static String ownConstraints(String text, int start) {
    int depth = 0;
    boolean quoted = false;
    int end = start;
    do {
      char c = text.charAt(end++);
      if (c == '\\') {
        end++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (!quoted) {
        depth += c == '(' ? 1 : c == ')' ? -1 : 0;
      }
    } while (depth > 0 && end < text.length());
    return text.substring(start, Math.min(end, text.length()));
  }

  public ReadNames and(ReadNames other) {
    if (patterns.containsAll(other.patterns)) {
      return this;
    }
    Set<String> both = new HashSet<>(patterns);
    both.addAll(other.patterns);
    return new ReadNames(both);
  }

  public boolean includes(String name) {
    return patterns.contains(name)
        || patterns.stream()
            .filter(each -> each.contains("%"))
            .anyMatch(each -> name.matches(Pattern.quote(each).replaceAll("%\\d", "\\\\E.*\\\\Q")));
  }
}
