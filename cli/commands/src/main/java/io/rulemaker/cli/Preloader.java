package io.rulemaker.cli;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import java.util.concurrent.CompletableFuture;

/**
 * Builds the knowledge bases of the built-in rules on another core, while the main thread parses
 * the command line and the scenario.
 */
final class Preloader {
  private static CompletableFuture<Void> firstPhase = CompletableFuture.completedFuture(null);

  private Preloader() {}

  static void start() {
    firstPhase = new CompletableFuture<>();
    DaemonThread.begin(Preloader::preload, "preloader");
  }

  private static void preload() {
    for (Phase phase : Phase.values()) {
      try {
        PolicySet.preload(phase);
      } finally {
        firstPhase.complete(null);
      }
    }
  }

  /**
   * Waits until Drools is initialized, if the preloading was started. Must be called before any
   * rule is evaluated, because two threads that initialize the same classes can deadlock.
   */
  static void await() {
    firstPhase.join();
  }
}
