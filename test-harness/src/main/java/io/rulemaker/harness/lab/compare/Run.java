package io.rulemaker.harness.lab.compare;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The measurements of one benchmark run.
 *
 * @param values the measured values; a metric is missing if it is unknown or does not apply
 * @param timedOut the metric whose time limit ended the run, with that limit as its value; or null
 */
record Run(Map<Metric, Long> values, @JsonInclude(JsonInclude.Include.NON_NULL) Metric timedOut) {
  Run {
    values = new TreeMap<>(values);
  }

  Run(Map<Metric, Long> values) {
    this(values, null);
  }

  @Override
  public String toString() {
    return values.keySet().stream().map(this::describe).collect(Collectors.joining(", "));
  }

  private String describe(Metric metric) {
    String prefix = metric == timedOut ? " timed out after " : " ";
    return metric.label + prefix + metric.format(values.get(metric));
  }
}
