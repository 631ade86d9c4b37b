package io.rulemaker.rules;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The phases of a decision in which rules are evaluated. Each phase has its own knowledge base and
 * its rules see only the facts passed to it, so no rule depends on firing order.
 */
public enum Phase {
  /** Determines the cluster state: node condition, quorum, the meaning of failures, and health. */
  OBSERVE,
  /** Derives scores, bans and colocations from configuration and history. */
  PLACE,
  /** Decides which colocations and orderings resources imply, and what a colocation enforces. */
  RELATE,
  /**
   * Decides what may start without quorum, what is live-migrated, and how multiple-active resources
   * are recovered.
   */
  ACT,
  /** Interprets the configured ordering constraints. */
  ORDER,
  /** Decides which nodes are fenced or unfenced, and why. */
  FENCE,
  /** Counts votes and failures between decisions. */
  CONTROL;

  /** Returns the phase whose built-in policies are in a package; empty for other packages. */
  public static Optional<Phase> ofPackage(String name) {
    return Arrays.stream(values()).filter(phase -> phase.packageName().equals(name)).findFirst();
  }

  /**
   * Returns the package of this phase's built-in policies, which is also their resource directory.
   */
  public String packageName() {
    return "io.rulemaker.policies." + name().toLowerCase(Locale.ROOT);
  }
}
