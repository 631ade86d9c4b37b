package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.HashMap;
import java.util.Map;

/**
 * Estimates action durations, using the execution times recorded in the history where available.
 */
final class EstimatedDurations {
  /** The default durations in seconds for actions that have never run. */
  private static final Map<String, Double> USUAL =
      Map.of("start", 2.0, "stop", 1.0, "promote", 1.0, "demote", 1.0);

  private static final double SHORT = 0.1;

  /** Default timeout of an operation, in ms. */
  private static final long TIMEOUT_MS = 20_000;

  private final Map<String, double[]> recorded = new HashMap<>();

  private final RuntimeFacts runtimeFacts;

  /** Reads the recorded execution times from a CIB. */
  EstimatedDurations(Element cib, RuntimeFacts runtimeFacts) {
    this.runtimeFacts = runtimeFacts;
    cib.getOrCreateChild("status")
        .walk(
            element -> {
              String ms = element.get("exec-time", "");
              if (element.is("lrm_rsc_op") && ms.matches("\\d{1,9}")) {
                double[] sum =
                    recorded.computeIfAbsent(
                        key(element.parent().id(), element.get("operation")), k -> new double[2]);
                sum[0] += Long.parseLong(ms) / 1000.0;
                sum[1]++;
              }
            });
  }

  static String key(String resource, String task) {
    return ServiceLocations.name(String.valueOf(resource)) + " " + task;
  }

  /** Returns the duration of a fencing operation in seconds. */
  double fencingSeconds() {
    return runtimeFacts.fencingMs() / 1000.0;
  }

  /** Returns the time to detect a node failure in seconds. */
  double detectionSeconds() {
    return runtimeFacts.detectionMs() / 1000.0;
  }

  /**
   * Returns the duration of an action after a failure, in seconds. A stop is fast if the resource
   * is no longer running and has not been restarted since.
   */
  double of(GraphAction action, FailureCase loss) {
    if (action.isPseudo()) {
      return 0;
    }
    if (action.is(Task.STONITH)) {
      return fencingSeconds();
    }
    String resource = action.primitive() == null ? "" : action.primitive().id();
    String key = key(resource, action.task());
    if (loss.hanging().contains(key)) {
      return action.metaNumber("timeout", TIMEOUT_MS) / 1000.0;
    }
    if (action.is(Task.STOP)
        && loss.broken().isEmpty()
        && loss.failed().contains(ServiceLocations.name(resource))) {
      return SHORT;
    }
    double[] sum = recorded.get(key);
    return sum == null ? USUAL.getOrDefault(action.task(), SHORT) : sum[0] / sum[1];
  }
}
