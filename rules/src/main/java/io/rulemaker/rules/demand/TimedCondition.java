package io.rulemaker.rules.demand;

import org.jspecify.annotations.NullMarked;

/**
 * Starts a clock that runs for as long as a rule draws this conclusion. Other rules read it as a
 * {@code ConditionAge}. It has no effect of its own.
 *
 * @param name the name of the condition, which all policy files share
 * @param subject what the condition is about, such as a node or a resource; each has its own clock
 */
@NullMarked
public record TimedCondition(String name, String subject) {
  /** Creates a condition about the whole cluster, whose subject is empty. */
  public TimedCondition(String name) {
    this(name, "");
  }
}
