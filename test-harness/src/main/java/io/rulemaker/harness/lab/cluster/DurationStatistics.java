package io.rulemaker.harness.lab.cluster;

import java.util.List;

/** Summary statistics for the durations of repeated benchmark runs. */
public record DurationStatistics(List<Long> milliseconds) {
  public DurationStatistics {
    milliseconds = milliseconds.stream().sorted().toList();
  }

  /** Returns the median duration; 0 if there are no runs. */
  public long median() {
    int count = milliseconds.size();
    if (count == 0) {
      return 0;
    }
    return (milliseconds.get((count - 1) / 2) + milliseconds.get(count / 2)) / 2;
  }

  /** Returns the median, range and number of runs as text. */
  @Override
  public String toString() {
    if (milliseconds.isEmpty()) {
      return "no runs";
    }
    return "median %s ms, from %s to %s ms in %s runs"
        .formatted(
            median(),
            milliseconds.get(0),
            milliseconds.get(milliseconds.size() - 1),
            milliseconds.size());
  }
}
