package io.rulemaker.controller.report;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The predicted consequences of a failure.
 *
 * @param failure a description of the failure
 * @param stopped the services that run on no node afterwards
 * @param downtimeSeconds the services that recover, with their estimated downtime in seconds
 * @param restarted the services in {@link #downtimeSeconds} that did not fail themselves but are
 *     restarted in place
 * @param degraded the services that run on fewer nodes afterwards
 * @param multipleActive the services that may be multiple active if the failed nodes only lost
 *     network connectivity
 * @param unfenceable the nodes that must be fenced but that no device can fence
 * @param remedy a command that reduces the impact; null if none was found
 * @param advice a remedy that is not a command; null if none is known
 */
public record FailureForecast(
    String failure,
    List<String> stopped,
    Map<String, Long> downtimeSeconds,
    List<String> restarted,
    List<String> degraded,
    List<String> multipleActive,
    List<String> unfenceable,
    String remedy,
    String advice)
    implements Comparable<FailureForecast> {

  /**
   * Returns whether every service keeps running or recovers automatically, and none can be multiple
   * active.
   */
  public boolean survived() {
    return stopped.isEmpty() && multipleActive.isEmpty();
  }

  /** Returns a copy with additional services that may be multiple active. */
  public FailureForecast withMultipleActive(List<String> additional) {
    List<String> all =
        Stream.concat(multipleActive.stream(), additional.stream()).distinct().sorted().toList();
    return new FailureForecast(
        failure, stopped, downtimeSeconds, restarted, degraded, all, unfenceable, remedy, advice);
  }

  public FailureForecast withRemedy(String command) {
    return new FailureForecast(
        failure,
        stopped,
        downtimeSeconds,
        restarted,
        degraded,
        multipleActive,
        unfenceable,
        command,
        advice);
  }

  /** Returns the combined consequences of two simultaneous, independent failures. */
  public FailureForecast and(FailureForecast other) {
    Map<String, Long> downtime = new TreeMap<>(downtimeSeconds);
    downtime.putAll(other.downtimeSeconds);
    return new FailureForecast(
        failure + ", and " + other.failure,
        both(stopped, other.stopped),
        downtime,
        both(restarted, other.restarted),
        both(degraded, other.degraded),
        both(multipleActive, other.multipleActive),
        both(unfenceable, other.unfenceable),
        null,
        null);
  }

  /**
   * Returns only the impact that this forecast has in addition to another. A service that may be
   * multiple active here but stops in the other does not count as additional impact.
   */
  public FailureForecast beyond(FailureForecast other) {
    return harm(
        stopped.stream().filter(each -> !other.stopped.contains(each)).toList(),
        multipleActive.stream()
            .filter(each -> !other.multipleActive.contains(each) && !other.stopped.contains(each))
            .toList());
  }

  /** Returns only the impact on the given services. */
  public FailureForecast restrictedToServices(Set<String> services) {
    return harm(
        stopped.stream().filter(services::contains).toList(),
        multipleActive.stream().filter(services::contains).toList());
  }

  private FailureForecast harm(List<String> stopping, List<String> multipleActive) {
    return new FailureForecast(
        failure,
        stopping,
        Map.of(),
        List.of(),
        List.of(),
        multipleActive,
        unfenceable,
        null,
        advice);
  }

  private static List<String> both(List<String> left, List<String> right) {
    return right.isEmpty() ? left : Stream.concat(left.stream(), right.stream()).sorted().toList();
  }

  private long totalDowntimeSeconds() {
    return downtimeSeconds.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Orders forecasts by severity, most severe first. */
  @Override
  public int compareTo(FailureForecast other) {
    int[] order = {
      Integer.compare(other.stopped.size(), stopped.size()),
      Integer.compare(other.multipleActive.size(), multipleActive.size()),
      Integer.compare(other.restarted.size(), restarted.size()),
      Long.compare(other.totalDowntimeSeconds(), totalDowntimeSeconds())
    };
    for (int each : order) {
      if (each != 0) {
        return each;
      }
    }
    return failure.compareTo(other.failure);
  }

  /**
   * Returns whether fewer services stop, restart or may be multiple active than in another
   * forecast.
   */
  public boolean isBetterThan(FailureForecast other) {
    int harm = stopped.size() + multipleActive.size() + restarted.size();
    return harm < other.stopped.size() + other.multipleActive.size() + other.restarted.size();
  }
}
