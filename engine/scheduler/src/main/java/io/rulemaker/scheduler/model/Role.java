package io.rulemaker.scheduler.model;

import java.util.Locale;
import java.util.Optional;

/** The role of a resource on a node. The constants are declared in ascending rank (CF, PL-4). */
public enum Role {
  UNKNOWN("UNKNOWN"),
  STOPPED("Stopped"),
  STARTED("Started"),
  UNPROMOTED("Unpromoted"),
  PROMOTED("Promoted");

  private final String text;

  Role(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  /** Parses a role name, ignoring case and accepting legacy names; empty if invalid (CF-10). */
  public static Optional<Role> parse(String text) {
    return switch (text == null ? "" : text.toLowerCase(Locale.ROOT)) {
      case "stopped" -> Optional.of(STOPPED);
      case "started" -> Optional.of(STARTED);
      case "unpromoted", "slave" -> Optional.of(UNPROMOTED);
      case "promoted", "master" -> Optional.of(PROMOTED);
      case "unknown" -> Optional.of(UNKNOWN);
      default -> Optional.empty();
    };
  }

  public boolean above(Role other) {
    return compareTo(other) > 0;
  }

  public boolean below(Role other) {
    return compareTo(other) < 0;
  }
}
