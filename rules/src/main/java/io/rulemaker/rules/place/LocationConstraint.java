package io.rulemaker.rules.place;

import java.util.Collections;
import java.util.Map;

/**
 * A configured location constraint for one of its resources, after expansion of sets, tags and
 * patterns and evaluation of rules.
 *
 * @param position the 0-based index among all constraints, in configuration order
 * @param constraint the constraint id
 * @param resource the resource
 * @param scores the score for each node
 * @param role the role to which the constraint is limited
 * @param probes the constraint's probe mode
 */
public record LocationConstraint(
    int position,
    String constraint,
    String resource,
    Map<String, Integer> scores,
    RoleFilter role,
    ProbeMode probes) {

  /** Makes the scores read-only, because all policies share this fact. */
  public LocationConstraint {
    scores = Collections.unmodifiableMap(scores);
  }
}
