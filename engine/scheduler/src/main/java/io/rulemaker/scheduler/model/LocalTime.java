package io.rulemaker.scheduler.model;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.Element;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Optional;

/** Reads the time zone for date rules and policies from the CIB (CF-9). */
public final class LocalTime {
  /**
   * The name of the cluster option. The leader sets the option if it is missing, so that decisions
   * are reproducible.
   */
  public static final String OPTION = "time-zone";

  private LocalTime() {}

  /**
   * Returns the first valid configured time zone. Rules on property sets are ignored, because
   * evaluating them may require the zone.
   */
  static Optional<ZoneId> zone(CibDocument document) {
    Element section = document.section("crm_config");
    return section == null
        ? Optional.empty()
        : section.grandchildren("cluster_property_set", "nvpair").stream()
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
