package io.rulemaker.cib.edit;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The target of a move or a ban.
 *
 * @param node the node name
 * @param role {@code Started}, or {@code Promoted} to affect only promoted instances
 * @param until the expiry time in UTC, {@code YYYY-MM-DD hh:mm:ssZ}; null for no expiry
 */
public record MoveTarget(String node, String role, String until) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Creates a target that applies to all roles and expires at the given time. */
  public static MoveTarget until(String node, Instant end) {
    return new MoveTarget(node, "Started", TIME.format(end));
  }

  /** Creates a target that applies to all roles and never expires. */
  public static MoveTarget on(String node) {
    return new MoveTarget(node, "Started", null);
  }
}
