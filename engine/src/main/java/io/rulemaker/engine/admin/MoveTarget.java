package io.rulemaker.engine.admin;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The target of a move or a ban.
 *
 * @param node its name
 * @param role {@code Started}, or {@code Promoted} if only promoted instances are meant
 * @param until when it ends by itself, {@code YYYY-MM-DD hh:mm:ssZ} in UTC; null for never
 */
public record MoveTarget(String node, String role, String until) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Returns a target for the whole resource that expires at a date. */
  public static MoveTarget until(String node, Instant end) {
    return new MoveTarget(node, "Started", TIME.format(end));
  }

  /** Returns a target for the whole resource, without a time limit. */
  public static MoveTarget on(String node) {
    return new MoveTarget(node, "Started", null);
  }
}
