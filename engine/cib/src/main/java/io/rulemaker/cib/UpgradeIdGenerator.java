package io.rulemaker.cib;

import java.util.HashSet;
import java.util.Set;

/** Generates unique IDs for the elements that an upgrade creates. */
final class UpgradeIdGenerator {
  private final Element configuration;
  private Set<String> taken;

  UpgradeIdGenerator(Element configuration) {
    this.configuration = configuration;
  }

  /** Returns the requested ID, with a numeric suffix if it is taken. */
  String of(String wanted) {
    if (taken == null) {
      taken = new HashSet<>();
      configuration.walk(element -> taken.add(element.id()));
    }
    String id = wanted;
    for (int number = 2; !taken.add(id); number++) {
      id = wanted + "-" + number;
    }
    return id;
  }
}
