package io.rulemaker.node.https;

import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;

import io.rulemaker.admin.analysis.CurrentResilience;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.report.ResilienceSummary;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Serves a current failure analysis. While the leader has none, all clients share one computation,
 * which outlives their requests. Thread-safe.
 */
@NullMarked
final class Forecasts {
  /** How long a failed analysis is not repeated. It may have used a core up to its time limit. */
  private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(5);

  private @Nullable Computation latest;

  /**
   * The state of an analysis.
   *
   * @param total the number of failures to simulate; 0 until that is known
   * @param report the result; null until it is complete
   */
  record Status(int done, int total, @Nullable ResilienceSummary report) {}

  private static final class Computation {
    final String key;
    final long startedNanos = System.nanoTime();
    final CompletableFuture<ResilienceSummary> result = new CompletableFuture<>();
    volatile Status progress = new Status(0, 0, null);

    Computation(String key) {
      this.key = key;
    }

    void run(CurrentResilience wanted) {
      try {
        result.complete(wanted.compute((done, total) -> progress = new Status(done, total, null)));
      } catch (RuntimeException | Error e) {
        result.completeExceptionally(e);
      }
    }

    boolean isObsoleteFor(String wantedKey) {
      return (result.isDone() && !key.equals(wantedKey))
          || (result.isCompletedExceptionally() && System.nanoTime() - startedNanos > RETRY_NANOS);
    }
  }

  /** Returns the analysis of a state or, without waiting, its progress. */
  Status poll(CurrentResilience wanted) {
    Optional<ResilienceSummary> report = wanted.fromLeader();
    if (report.isEmpty()) {
      Computation computation = computationFor(wanted);
      if (!computation.result.isDone() || !computation.key.equals(wanted.key())) {
        return computation.progress;
      }
      report = Optional.of(wanted.adjust(resultOf(computation)));
    }
    return new Status(
        report.get().simulatedFailures(), report.get().simulatedFailures(), report.get());
  }

  /** Waits for the analysis of a state. */
  ResilienceSummary await(CurrentResilience wanted) {
    return wanted.fromLeader().orElseGet(() -> wanted.adjust(awaitComputation(wanted)));
  }

  private ResilienceSummary awaitComputation(CurrentResilience wanted) {
    Computation computation = computationFor(wanted);
    while (!computation.key.equals(wanted.key())) {
      computation.result.handle((result, failure) -> true).join();
      computation = computationFor(wanted);
    }
    return resultOf(computation);
  }

  /** Returns the computation for a state, or the one for another state that must finish first. */
  private synchronized Computation computationFor(CurrentResilience wanted) {
    if (latest != null && !latest.isObsoleteFor(wanted.key())) {
      return latest;
    }
    Computation started = new Computation(wanted.key());
    try {
      DaemonThread.beginOrFail(() -> started.run(wanted), "https-forecast");
    } catch (IOException e) {
      throw TRY_AGAIN.exception(e, "Cannot start the failure analysis: %s", e.getMessage());
    }
    latest = started;
    return started;
  }

  private ResilienceSummary resultOf(Computation computation) {
    try {
      return computation.result.join();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof AdminException failure)) {
        throw e;
      }
      if (failure.kind() == TRY_AGAIN) {
        forget(computation);
      }
      throw failure;
    }
  }

  private synchronized void forget(Computation computation) {
    if (computation.equals(latest)) {
      latest = null;
    }
  }
}
