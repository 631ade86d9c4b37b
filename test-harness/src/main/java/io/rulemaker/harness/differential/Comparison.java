package io.rulemaker.harness.differential;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * Compares the decisions of Rulemaker and {@code crm_simulate} for a cluster.
 *
 * @param now the decision time for clusters that do not record one, in seconds since the Unix epoch
 */
record Comparison(PeerScheduler peer, long now) {

  /** Returns the differing lines, or empty if {@code crm_simulate} rejects the cluster. */
  Optional<List<String>> of(Element cib) {
    try {
      if (!cib.has("execution-date")) {
        cib.set("execution-date", Long.toString(now));
      }
      return peer.decide(cib).map(theirs -> difference(cib, theirs));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static List<String> difference(Element cib, ComparableDecision theirs) {
    try {
      return LocalSchedulerRunner.decide(cib).differencesFrom(theirs);
    } catch (CibException | RuntimeException | StackOverflowError e) {
      return List.of("! " + e);
    }
  }
}
