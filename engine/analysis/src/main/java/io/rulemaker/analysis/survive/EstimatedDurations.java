package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.regex.Pattern;

/** Estimates action durations, using the execution times in the history where available. */
final class EstimatedDurations {
  /** The default durations in seconds for actions that have never run. */
  private static final Map<String, Double> DEFAULT_SECONDS =
      Map.of("start", 2.0, "stop", 1.0, "promote", 1.0, "demote", 1.0);

  private static final double SHORT_SECONDS = 0.1;

  private static final long DEFAULT_TIMEOUT_MS = 20_000;

  private static final Pattern MILLISECONDS = Pattern.compile("\\d{1,9}");

  private final Map<String, Map<String, Double>> recorded = new HashMap<>();

  private final RuntimeFacts runtimeFacts;
  private final long detectionMs;

  /** Reads the recorded execution times from a CIB. */
  EstimatedDurations(Element cib, RuntimeFacts runtimeFacts) {
    this.runtimeFacts = runtimeFacts;
    this.detectionMs =
        LossDetection.configured(ClusterProperties.of(cib, 0)::value)
            .map(LossDetection::ms)
            .orElse(runtimeFacts.detectionMs());
    Map<String, Map<String, LongSummaryStatistics>> samples = new HashMap<>();
    for (Element entry : cib.getOrCreateChild("status").descendants("lrm_rsc_op")) {
      String ms = entry.get("exec-time", "");
      if (MILLISECONDS.matcher(ms).matches()) {
        samples
            .computeIfAbsent(service(entry.parent().id()), resource -> new HashMap<>())
            .computeIfAbsent(entry.get("operation", ""), task -> new LongSummaryStatistics())
            .accept(Long.parseLong(ms));
      }
    }
    samples.forEach(
        (resource, tasks) -> {
          Map<String, Double> seconds = new HashMap<>();
          // Rounding up to a tenth of a second keeps noise from making similar resources differ.
          tasks.forEach((task, ms) -> seconds.put(task, Math.ceil(ms.getAverage() / 100) / 10));
          recorded.put(resource, seconds);
        });
  }

  /** Returns the average recorded duration of each task of a resource, in seconds. */
  Map<String, Double> recordedFor(String resource) {
    return recorded.getOrDefault(service(resource), Map.of());
  }

  private static String service(String resource) {
    return InstanceIds.stripInstanceNumber(String.valueOf(resource));
  }

  static String key(String resource, String task) {
    return service(resource) + " " + task;
  }

  double fencingSeconds() {
    return runtimeFacts.fencingMs() / 1000.0;
  }

  /** Returns the time to detect a node failure in seconds. */
  double detectionSeconds() {
    return detectionMs / 1000.0;
  }

  /**
   * Returns the duration of an action after a failure, in seconds. Stopping a resource that has
   * already crashed is assumed to be fast.
   */
  double of(GraphAction action, FailureCase failure) {
    if (action.isPseudo()) {
      return 0;
    }
    if (action.is(Task.STONITH)) {
      return fencingSeconds();
    }
    String resource = action.primitive() == null ? "" : action.primitive().id();
    String key = key(resource, action.task());
    if (failure.hanging().contains(key)) {
      return action.metaNumber("timeout", DEFAULT_TIMEOUT_MS) / 1000.0;
    }
    if (action.is(Task.STOP)
        && failure.broken().isEmpty()
        && failure.failed().contains(InstanceIds.stripInstanceNumber(resource))) {
      return SHORT_SECONDS;
    }
    return recordedFor(resource)
        .getOrDefault(action.task(), DEFAULT_SECONDS.getOrDefault(action.task(), SHORT_SECONDS));
  }
}
