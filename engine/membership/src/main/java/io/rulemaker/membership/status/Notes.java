package io.rulemaker.membership.status;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The conditions that a leader reports to the operator. Each is listed once, for as long as it
 * applies.
 */
public final class Notes {
  private static final int MAX_NOTES = 50;

  private record Condition(String line, BooleanSupplier lasts) {}

  private final Map<String, Condition> conditions = new LinkedHashMap<>();

  /** Adds a condition. A condition that is already listed keeps its original timestamp. */
  public void add(String text, long wallMs, BooleanSupplier lasts) {
    Condition known = conditions.get(text);
    String since = " (since " + Instant.ofEpochSecond(wallMs / 1000) + ")";
    conditions.put(text, new Condition(known == null ? text + since : known.line(), lasts));
    if (conditions.size() > MAX_NOTES) {
      conditions.remove(conditions.keySet().iterator().next());
    }
  }

  /** Returns the conditions that still apply, oldest first. */
  List<String> current() {
    conditions.values().removeIf(condition -> !condition.lasts().getAsBoolean());
    return conditions.values().stream().map(Condition::line).toList();
  }
}
