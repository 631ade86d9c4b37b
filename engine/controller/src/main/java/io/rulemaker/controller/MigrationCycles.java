package io.rulemaker.controller;

import io.rulemaker.cib.Element;

/**
 * Avoids the dependency cycles of live migrations. If a resource is ordered after a clone that
 * restarts, its migration waits for the clone's start, and the clone's stop waits for the
 * migration. Pacemaker's scheduler produces the same cycle (OG-37). Stopping and starting the
 * resource satisfies the ordering.
 */
final class MigrationCycles {
  private MigrationCycles() {}

  /** Returns a copy of a CIB in which every {@code allow-migrate} option is false. */
  static Element withoutMigration(Element cib) {
    Element copy = cib.copy();
    copy.child("configuration").descendants("meta_attributes").stream()
        .flatMap(block -> block.children("nvpair").stream())
        .filter(pair -> "allow-migrate".equals(pair.get("name")))
        .forEach(pair -> pair.set("value", "false"));
    return copy;
  }
}
