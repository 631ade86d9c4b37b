package io.rulemaker.rules;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The justification of a conclusion, as shown to operators.
 *
 * @param rule the name of the rule that drew the conclusion
 * @param file the file that contains the rule, such as {@code place/stickiness.drl}
 * @param facts the matched facts, such as {@code FailCount( resource web, node n1, count 3 )}, each
 *     showing only the components that the rule uses and that have a value
 */
public record Justification(String rule, String file, List<String> facts) {
  private static final Pattern NON_WORD = Pattern.compile("\\W+");

  /** Creates a justification from a rule, its file, and the facts that it matched. */
  static Justification of(String rule, PolicySource source, List<Object> matched) {
    String[] after = source.text().split("rule\\s+\"" + Pattern.quote(rule) + "\"", 2);
    String text = after[after.length - 1].split("(?m)^rule\\b", 2)[0];
    List<String> words = List.of(NON_WORD.split(text));
    return new Justification(
        rule, source.file(), matched.stream().map(fact -> shown(fact, words)).distinct().toList());
  }

  private static String shown(Object fact, List<String> words) {
    List<String> parts = new ArrayList<>();
    for (RecordComponent component : fact.getClass().getRecordComponents()) {
      if (words.contains(component.getName())) {
        try {
          Object value = component.getAccessor().invoke(fact);
          if (Boolean.TRUE.equals(value)) {
            parts.add(component.getName());
          } else if (!Boolean.FALSE.equals(value) && !"".equals(value)) {
            parts.add(component.getName() + " " + value);
          }
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException("Cannot read fact field " + component, e);
        }
      }
    }
    return fact.getClass().getSimpleName() + "( " + String.join(", ", parts) + " )";
  }
}
