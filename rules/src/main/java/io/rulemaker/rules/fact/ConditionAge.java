package io.rulemaker.rules.fact;

import org.jspecify.annotations.NullMarked;

/**
 * How long the rules have concluded a {@code TimedCondition} without interruption. The fact exists
 * only while they do. The age survives a leader change.
 *
 * @param name the name of the condition
 * @param subject what the condition is about, such as a node or a resource
 * @param seconds the time since the first decision in which the condition held
 */
@NullMarked
public record ConditionAge(String name, String subject, long seconds) {}
