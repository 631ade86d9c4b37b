package io.rulemaker.rules.place;

/**
 * A resource's preference to stay on its current node (PL-14).
 *
 * @param resource the resource; each member of a group gets the whole score
 * @param node the node on which it is active
 * @param score the strength of the preference
 * @param source the originating rule or policy, shown in explanations
 */
public record Stickiness(String resource, String node, int score, String source) {}
