package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports {@code date_spec} fields that are malformed or can never match. */
record DateSpecCheck(Cluster cluster) {
  private static final Pattern RANGE =
      Pattern.compile("\\s*(\\d{1,9})?\\s*(-)?\\s*(\\d{1,9})?\\s*");

  private static final List<Field> FIELDS =
      List.of(
          new Field("months", 1, 12),
          new Field("monthdays", 1, 31),
          new Field("weekdays", 1, 7),
          new Field("hours", 0, 23),
          new Field("minutes", 0, 59),
          new Field("seconds", 0, 59),
          new Field("yeardays", 1, 366),
          new Field("weeks", 1, 53));

  private record Field(String name, int min, int max) {}

  void check(Element configuration) {
    for (Element spec : configuration.descendants("date_spec")) {
      FIELDS.stream().filter(field -> spec.has(field.name)).forEach(field -> check(spec, field));
    }
  }

  private void check(Element spec, Field field) {
    String setting = field.name + " '" + spec.get(field.name) + "'";
    Matcher range = RANGE.matcher(spec.get(field.name));
    if (!range.matches() || range.group(1) == null && range.group(3) == null) {
      cluster.error(
          Code.INVALID_CONDITION,
          spec,
          "invalid %s, expected a number or a range such as 1-5; the condition evaluates to false"
              .formatted(setting),
          "correct the rule");
      return;
    }
    int low = range.group(1) == null ? field.min : Integer.parseInt(range.group(1));
    int high =
        range.group(3) != null
            ? Integer.parseInt(range.group(3))
            : range.group(2) != null ? field.max : low;
    if (high < field.min || low > field.max) {
      cluster.error(
          Code.INVALID_VALUE,
          spec,
          setting + " never matches: valid values are " + field.min + " to " + field.max,
          "correct the rule");
    } else if (low > high) {
      cluster.error(
          Code.INVALID_VALUE,
          spec,
          setting + " never matches: the range ends before it begins",
          "combine two conditions with 'or': %s-%s and %s-%s"
              .formatted(low, field.max, field.min, high));
    }
  }
}
