package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;

/** Provides access to the {@code <status>} section. */
final class StatusSection {
  private static final Element EMPTY = new Element("status");

  private StatusSection() {}

  /** Returns the status section, or an empty one if the CIB has none. */
  static Element of(Cluster cluster) {
    Element status = cluster.document.section("status");
    return status == null ? EMPTY : status;
  }
}
