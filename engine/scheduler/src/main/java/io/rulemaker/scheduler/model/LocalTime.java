package io.rulemaker.scheduler.model;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.Element;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Determines the time zone for date rules and policies from the CIB, if it specifies one (CF-9).
 */
public final class LocalTime {
  /**
   * The name of the option. A leader sets it if it is missing, so that every decision is
   * reproducible.
   */
  public static final String OPTION = "time-zone";

  private LocalTime() {}

  /**
   * Returns the first valid {@code time-zone}, ignoring the rule of its set, since rules may need
   * the zone.
   */
  static Optional<ZoneId> zone(CibDocument document) {
    Element section = document.section("crm_config");
    return section == null
        ? Optional.empty()
        : section.children("cluster_property_set").stream()
            .flatMap(set -> set.children("nvpair").stream())
            .filter(pair -> OPTION.equals(pair.get("name")))
            .flatMap(pair -> parse(pair.get("value")).stream())
            .findFirst();
  }

  /** Parses a time zone name or offset; empty if it is invalid. */
  public static Optional<ZoneId> parse(String text) {
    try {
      return Optional.of(ZoneId.of(text == null ? "" : text));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
