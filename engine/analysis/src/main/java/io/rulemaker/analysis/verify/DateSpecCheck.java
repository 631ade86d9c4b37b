package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the {@code date_spec} fields in rules. A value that can never match makes the rule
 * useless.
 */
final class DateSpecCheck {
  private static final Pattern RANGE =
      Pattern.compile("\\s*(\\d{1,9})?\\s*(-)?\\s*(\\d{1,9})?\\s*");

  /** The minimum and maximum value of each field. */
  private static final Map<String, int[]> PARTS = new LinkedHashMap<>();

  static {
    PARTS.put("months", new int[] {1, 12});
    PARTS.put("monthdays", new int[] {1, 31});
    PARTS.put("weekdays", new int[] {1, 7});
    PARTS.put("hours", new int[] {0, 23});
    PARTS.put("minutes", new int[] {0, 59});
    PARTS.put("seconds", new int[] {0, 59});
    PARTS.put("yeardays", new int[] {1, 366});
    PARTS.put("weeks", new int[] {1, 53});
  }

  private final Cluster cluster;

  DateSpecCheck(Cluster cluster) {
    this.cluster = cluster;
  }

  void check(Element configuration) {
    configuration.walk(
        element -> {
          if (element.is("date_spec")) {
            PARTS.forEach((part, limits) -> part(element, part, limits));
          }
        });
  }

  private void part(Element spec, String part, int[] limits) {
    String text = spec.get(part);
    if (text == null) {
      return;
    }
    Matcher range = RANGE.matcher(text);
    if (!range.matches() || range.group(1) == null && range.group(3) == null) {
      cluster.error(
          spec,
          "invalid "
              + part
              + " ["
              + text
              + "], expected a number or a range such as 1-5; the condition evaluates to"
              + " false",
          "correct the rule");
      return;
    }
    int low = range.group(1) == null ? limits[0] : Integer.parseInt(range.group(1));
    int high =
        range.group(3) != null
            ? Integer.parseInt(range.group(3))
            : range.group(2) != null ? limits[1] : low;
    if (high < limits[0] || low > limits[1]) {
      cluster.error(
          spec,
          part
              + " ["
              + text
              + "] never matches: valid values are "
              + limits[0]
              + " to "
              + limits[1],
          "correct the rule");
    } else if (low > high) {
      cluster.error(
          spec,
          part + " [" + text + "] never matches: the range ends before it begins",
          "combine two conditions with 'or': "
              + low
              + "-"
              + limits[1]
              + " and "
              + limits[0]
              + "-"
              + high);
    }
  }
}
