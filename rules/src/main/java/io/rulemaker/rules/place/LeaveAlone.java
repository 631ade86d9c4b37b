package io.rulemaker.rules.place;

/**
 * Leaves a resource in its current state: the cluster does not stop, start or move it.
 *
 * @param resource the resource; for a group or clone, each primitive in it
 * @param source the originating rule or policy, shown in explanations
 */
public record LeaveAlone(String resource, String source) {}
