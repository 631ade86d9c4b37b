package io.rulemaker.rules.place;

import java.util.Collections;
import java.util.Map;

/**
 * A resource's preference for or against nodes (PL-11, PL-12).
 *
 * @param resource the resource; a collective resource passes the scores on to its descendants
 * @param scores the score for each node; 1000000 is infinity and -1000000 is minus infinity
 * @param role the role to which the scores are limited: ANY, STOPPED or PROMOTED
 * @param probes the requested probe mode
 * @param source the originating constraint or policy, shown in explanations
 * @param position the index in configuration order; higher positions are applied first, and
 *     conclusions of custom policies have the highest
 */
public record LocationScore(
    String resource,
    Map<String, Integer> scores,
    RoleFilter role,
    ProbeMode probes,
    String source,
    int position) {
  /** The position of a policy's score, which sorts it after those of configured constraints. */
  public static final int NO_POSITION = Integer.MAX_VALUE;

  /** Makes the scores read-only, because all policies share this fact. */
  public LocationScore {
    scores = Collections.unmodifiableMap(scores);
  }

  /**
   * Creates a score for one node that applies in every role.
   *
   * @param score from -1000000 to 1000000
   * @param source the originating rule or policy, shown in explanations
   */
  public LocationScore(String resource, String node, int score, String source) {
    this(
        resource,
        Collections.singletonMap(node, score),
        RoleFilter.ANY,
        ProbeMode.ALWAYS,
        source,
        NO_POSITION);
  }

  /**
   * Creates a score for one node and one role, for example to choose where to promote.
   *
   * @param score from -1000000 to 1000000
   * @param role PROMOTED, or ANY for every role
   * @param source the originating rule or policy, shown in explanations
   */
  public LocationScore(String resource, String node, int score, RoleFilter role, String source) {
    this(
        resource,
        Collections.singletonMap(node, score),
        role,
        ProbeMode.ALWAYS,
        source,
        NO_POSITION);
  }

  /** Creates the location score for a constraint, with the given scores and role. */
  public static LocationScore of(
      LocationConstraint constraint, Map<String, Integer> scores, RoleFilter role) {
    return new LocationScore(
        constraint.resource(),
        scores,
        role,
        constraint.probes(),
        constraint.constraint(),
        constraint.position());
  }

  /** Limits the score to a role. {@code RoleFilter.PROMOTED} chooses where to promote. */
  public LocationScore withRole(RoleFilter role) {
    return new LocationScore(resource, scores, role, probes, source, position);
  }
}
