package io.rulemaker.fencing;

import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Ends the waits of one fencing. An agent that has begun is never interrupted. Thread-safe. */
public final class Cancellation {
  /** The result of a fencing that was withdrawn while it waited for a device. */
  static final FencingResult WITHDRAWN =
      new FencingResult(
          Outcome.CANCELED, "the cluster changed while the fencing waited for its device", null);

  private final CompletableFuture<Void> withdrawn = new CompletableFuture<>();
  private final CompletableFuture<Void> rejoined = new CompletableFuture<>();

  /** Prevents the call of further devices. A watchdog wait that has begun continues. */
  void withdraw() {
    withdrawn.complete(null);
  }

  /** Also ends the wait for the target's watchdog. */
  void recordRejoin() {
    withdraw();
    rejoined.complete(null);
  }

  CompletionStage<Void> withdrawn() {
    return withdrawn;
  }

  CompletionStage<Void> rejoined() {
    return rejoined;
  }
}
