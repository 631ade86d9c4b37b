package io.rulemaker.scenarios.invariant;

import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Invariant.NoOscillation;
import io.rulemaker.simulator.VirtualTime;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Detects services that keep moving while nothing happens. The scheduler's own oscillation detector
 * simulates decisions at a fixed time, so it misses moves that are driven by time.
 */
final class OscillationCheck implements Watcher {
  /** Restarts on a node that are at least this far apart count as scheduled, not as oscillation. */
  private static final long PERIOD_MS = 3_600_000;

  private final NoOscillation invariant;
  private final VirtualTime time;
  private final Map<String, Long> lastStartMs = new HashMap<>();
  private Check violation;
  private boolean onlyWaiting;

  OscillationCheck(NoOscillation invariant, VirtualTime time) {
    this.invariant = invariant;
    this.time = time;
  }

  /**
   * Begins a step. {@code waits} is true if the step only waits; repeated starts are reported as
   * oscillation only in such steps.
   */
  void begin(boolean waits) {
    onlyWaiting = waits;
    lastStartMs.clear();
  }

  @Override
  public void called(String node, OperationRequest request) {
    if (onlyWaiting && request.type().activatesLocally()) {
      String action = request.task() + subject(node, request);
      Long previousMs = lastStartMs.put(action, time.nowMs());
      if (violation == null && previousMs != null && time.nowMs() - previousMs < PERIOD_MS) {
        long seconds = (time.nowMs() - previousMs) / 1000;
        String actual = action + " was repeated after " + seconds + " s of waiting";
        violation = Check.failed(invariant.source().line(), "no oscillation", actual);
      }
    }
  }

  /**
   * Clears the recorded attempts on a node after a failure, because repeating them is recovery, not
   * oscillation.
   */
  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    if (request.type().activatesLocally() && result.exitCode() != 0) {
      lastStartMs.keySet().removeIf(action -> action.endsWith(subject(node, request)));
    }
  }

  private static String subject(String node, OperationRequest request) {
    return " " + request.resource() + " on " + node;
  }

  /** Returns and clears the first violation since the previous call. */
  Optional<Check> drain() {
    Optional<Check> found = Optional.ofNullable(violation);
    violation = null;
    return found;
  }
}
