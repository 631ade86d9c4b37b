package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The fail counts and last failure times on one node, read from its {@code
 * fail-count-NAME#TASK_INTERVAL} and {@code last-failure-NAME#…} attributes (ST-40) and aggregated
 * by resource name.
 */
public final class FailureAttributes {
  private static final String COUNT_PREFIX = "fail-count-";
  private static final String TIME_PREFIX = "last-failure-";

  /** Matches the rest of an attribute name after the prefix: {@code NAME#TASK_INTERVAL}. */
  private static final Pattern OPERATION = Pattern.compile("([^#]+)#.+_[0-9]+");

  /**
   * The failures of one resource.
   *
   * @param count the fail count; 1000000 means infinity
   * @param lastFailure the time of the last failure, in epoch seconds; 0 if none is recorded
   */
  public record Failures(int count, long lastFailure) {
    public static final Failures NONE = new Failures(0, 0);

    /** Returns the sum of both fail counts, with the later failure time. */
    public Failures and(Failures other) {
      return new Failures(Score.add(count, other.count), Math.max(lastFailure, other.lastFailure));
    }
  }

  private final Map<String, Failures> byName = new HashMap<>();
  private final Map<String, Failures> byNameWithoutNumber = new HashMap<>();

  /** Returns whether no failure is recorded for any resource. */
  public boolean isEmpty() {
    return byName.isEmpty();
  }

  /** Returns the failures recorded under exactly this name. */
  public Failures of(String name) {
    return find(byName, name);
  }

  /** Returns the failures recorded under this name, with or without an instance number. */
  public Failures forAnyInstance(String name) {
    return find(byNameWithoutNumber, InstanceIds.stripInstanceNumber(name));
  }

  /**
   * Returns the combined failures of all entries that match a name, where a dot in the name matches
   * any character (ST-40).
   */
  private static Failures find(Map<String, Failures> map, String name) {
    if (map.isEmpty()) {
      return Failures.NONE;
    }
    if (name.indexOf('.') < 0) {
      return map.getOrDefault(name, Failures.NONE);
    }
    Failures sum = Failures.NONE;
    for (Map.Entry<String, Failures> entry : map.entrySet()) {
      if (matches(name, entry.getKey())) {
        sum = sum.and(entry.getValue());
      }
    }
    return sum;
  }

  private static boolean matches(String pattern, String name) {
    if (pattern.length() != name.length()) {
      return false;
    }
    for (int i = 0; i < name.length(); i++) {
      if (pattern.charAt(i) != '.' && pattern.charAt(i) != name.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  static FailureAttributes of(Map<String, String> attributes) {
    FailureAttributes records = new FailureAttributes();
    attributes.forEach(
        (attribute, value) -> {
          if (attribute.startsWith(COUNT_PREFIX)) {
            records.add(attribute, COUNT_PREFIX, new Failures(countOf(value), 0));
          } else if (attribute.startsWith(TIME_PREFIX)) {
            long time = Integers.parse(value).orElse(0);
            records.add(attribute, TIME_PREFIX, new Failures(0, time));
          }
        });
    return records;
  }

  private static int countOf(String value) {
    if (value.equals("INFINITY") || value.equals("+INFINITY")) {
      return Score.INFINITY;
    }
    return Score.clamp(Integers.parse(value).orElse(0));
  }

  /**
   * Adds the failures from one node attribute. Ignores an attribute whose name does not include an
   * operation.
   */
  private void add(String attribute, String prefix, Failures failures) {
    Matcher matcher = OPERATION.matcher(attribute.substring(prefix.length()));
    if (matcher.matches()) {
      String name = matcher.group(1);
      byName.merge(name, failures, Failures::and);
      byNameWithoutNumber.merge(InstanceIds.stripInstanceNumber(name), failures, Failures::and);
    }
  }
}
