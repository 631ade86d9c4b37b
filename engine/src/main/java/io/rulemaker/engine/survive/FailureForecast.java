package io.rulemaker.engine.survive;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The predicted consequences of a failure.
 *
 * @param loss a description of the failure
 * @param stops the services that run on no node afterwards
 * @param away the services that recover, with their estimated downtime in seconds
 * @param restarted the services in {@link #away} that did not fail themselves but are restarted in
 *     place
 * @param degraded the services that run on fewer nodes afterwards
 * @param twice the services that may be multiple active if the failed nodes only lost network
 *     connectivity
 * @param unfenceable the nodes that must be fenced but that no device can fence
 * @param remedy a command that reduces the impact; null if none was found
 * @param advice a remedy that is not a command; null if none is known
 */
public record FailureForecast(
    String loss,
    List<String> stops,
    Map<String, Long> away,
    List<String> restarted,
    List<String> degraded,
    List<String> twice,
    List<String> unfenceable,
    String remedy,
    String advice)
    implements Comparable<FailureForecast> {

  /**
   * Returns whether every service keeps running or recovers automatically, and none can be multiple
   * active.
   */
  public boolean survived() {
    return stops.isEmpty() && twice.isEmpty();
  }

  /** Returns a copy with additional services that may be multiple active. */
  FailureForecast withMultipleActive(List<String> more) {
    List<String> all = Stream.concat(twice.stream(), more.stream()).distinct().sorted().toList();
    return new FailureForecast(
        loss, stops, away, restarted, degraded, all, unfenceable, remedy, advice);
  }

  FailureForecast withRemedy(String command) {
    return new FailureForecast(
        loss, stops, away, restarted, degraded, twice, unfenceable, command, advice);
  }

  /** Returns the combined consequences of two simultaneous, independent failures. */
  FailureForecast and(FailureForecast other) {
    Map<String, Long> downtime = new TreeMap<>(away);
    downtime.putAll(other.away);
    return new FailureForecast(
        loss + ", and " + other.loss,
        both(stops, other.stops),
        downtime,
        both(restarted, other.restarted),
        both(degraded, other.degraded),
        both(twice, other.twice),
        both(unfenceable, other.unfenceable),
        null,
        null);
  }

  /**
   * Returns only the impact that this forecast has in addition to another. A service that may be
   * multiple active here but stops in the other does not count as additional impact.
   */
  FailureForecast beyond(FailureForecast other) {
    return harm(
        stops.stream().filter(each -> !other.stops.contains(each)).toList(),
        twice.stream()
            .filter(each -> !other.twice.contains(each) && !other.stops.contains(each))
            .toList());
  }

  /** Returns only the impact on the given services. */
  FailureForecast restrictedToServices(Set<String> services) {
    return harm(
        stops.stream().filter(services::contains).toList(),
        twice.stream().filter(services::contains).toList());
  }

  private FailureForecast harm(List<String> stopping, List<String> multipleActive) {
    return new FailureForecast(
        loss, stopping, Map.of(), List.of(), List.of(), multipleActive, unfenceable, null, advice);
  }

  private static List<String> both(List<String> some, List<String> others) {
    return others.isEmpty()
        ? some
        : Stream.concat(some.stream(), others.stream()).sorted().toList();
  }

  private long downtimeSeconds() {
    return away.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Orders forecasts by severity, most severe first. */
  @Override
  public int compareTo(FailureForecast other) {
    int[] order = {
      Integer.compare(other.stops.size(), stops.size()),
      Integer.compare(other.twice.size(), twice.size()),
      Integer.compare(other.restarted.size(), restarted.size()),
      Long.compare(other.downtimeSeconds(), downtimeSeconds())
    };
    for (int each : order) {
      if (each != 0) {
        return each;
      }
    }
    return loss.compareTo(other.loss);
  }

  /**
   * Returns whether fewer services stop, restart or may be multiple active than in another
   * forecast.
   */
  boolean isBetterThan(FailureForecast other) {
    int harm = stops.size() + twice.size() + restarted.size();
    return harm < other.stops.size() + other.twice.size() + other.restarted.size();
  }
}
