package io.rulemaker.scheduler.model;

import java.util.Map;

/**
 * A resource's location preference (PL-7, PL-8).
 *
 * @param id the constraint's id, or the name of the source that produced it
 * @param resource the resource that it applies to
 * @param scores the score by node, in node list order
 * @param role the role that it applies to; UNKNOWN for any
 * @param discovery the requested probe mode
 */
public record LocationPreference(
    String id, Resource resource, Map<Node, Integer> scores, Role role, Discovery discovery) {}
