package io.rulemaker.cib.edit;

import io.rulemaker.cib.value.Dates;
import java.time.Instant;

/**
 * The target of a move or a ban.
 *
 * @param node the node name
 * @param role {@code Started}, or {@code Promoted} to affect only promoted instances
 * @param until the expiry time in UTC, {@code YYYY-MM-DD hh:mm:ssZ}; null for no expiry
 */
public record MoveTarget(String node, String role, String until) {

  /** Creates a target that applies to all roles and expires at the given time. */
  public static MoveTarget until(String node, Instant end) {
    return new MoveTarget(node, "Started", Dates.formatUtc(end));
  }

  /** Creates a target that applies to all roles and never expires. */
  public static MoveTarget on(String node) {
    return new MoveTarget(node, "Started", null);
  }
}
