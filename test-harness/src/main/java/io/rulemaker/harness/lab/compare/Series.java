package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.cluster.DurationStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The repeated runs of one benchmark, and the conditions under which they were measured. */
record Series(Conditions conditions, List<Run> runs) {

  /** Returns this series with later runs from the same machine. */
  Series followedBy(Series later) {
    return new Series(
        conditions.followedBy(later.conditions),
        Stream.concat(runs.stream(), later.runs.stream()).toList());
  }

  /** Returns the median of the runs in which a metric is known; empty if there are none. */
  Optional<Long> median(Metric metric) {
    List<Long> values = values(metric);
    return values.isEmpty()
        ? Optional.empty()
        : Optional.of(new DurationStatistics(values).median());
  }

  /** Returns the number of runs that exceeded the time limit of a metric. */
  long timeouts(Metric metric) {
    return runs.stream().filter(run -> run.timedOut() == metric).count();
  }

  /** Formats the median. It is marked if some runs timed out, or did not determine the metric. */
  String describe(Metric metric) {
    String median = median(metric).map(metric::format).orElse("unknown");
    if (timeouts(metric) > 0) {
      return "at least %s (%d of %d timed out)".formatted(median, timeouts(metric), runs.size());
    }
    int known = values(metric).size();
    return known == 0 || known == runs.size()
        ? median
        : "%s (%d of %d runs)".formatted(median, known, runs.size());
  }

  /** Like {@link #describe}, and marks a value that was measured on a busy machine. */
  String headline(Metric metric) {
    return describe(metric) + (conditions.busy() ? " (busy)" : "");
  }

  /** Formats the lowest and the highest value. */
  String range(Metric metric) {
    List<Long> values = values(metric);
    return values.isEmpty()
        ? "unknown"
        : metric.format(values.get(0)) + " to " + metric.format(values.get(values.size() - 1));
  }

  private List<Long> values(Metric metric) {
    return runs.stream()
        .map(run -> run.values().get(metric))
        .filter(Objects::nonNull)
        .sorted()
        .toList();
  }
}
