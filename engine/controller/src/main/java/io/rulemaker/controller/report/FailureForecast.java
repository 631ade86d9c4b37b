package io.rulemaker.controller.report;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The predicted consequences of a failure.
 *
 * @param failure a description of the failure
 * @param stopped the services that run on no node afterwards
 * @param downtimeSeconds the services that recover, with their estimated downtime in seconds
 * @param restarted the services in {@link #downtimeSeconds} that did not fail themselves but are
 *     restarted in place
 * @param degraded the services that run on fewer nodes afterwards
 * @param multipleActive the services that may run on several nodes at once if the failed nodes are
 *     in fact only isolated
 * @param unfenceable the nodes that must be fenced but that no device can fence
 * @param remedy a command that reduces the impact; null if none was found
 * @param advice a remedy that is not a command; null if none is known
 * @param causes why the stopped services cannot run
 */
public record FailureForecast(
    String failure,
    List<String> stopped,
    Map<String, Long> downtimeSeconds,
    List<String> restarted,
    List<String> degraded,
    List<String> multipleActive,
    List<String> unfenceable,
    @Nullable String remedy,
    @Nullable String advice,
    List<Cause> causes)
    implements Comparable<FailureForecast> {

  private static final Comparator<FailureForecast> SEVERITY =
      Comparator.comparingInt((FailureForecast each) -> each.stopped.size())
          .thenComparingInt(each -> each.multipleActive.size())
          .thenComparingInt(each -> each.restarted.size())
          .thenComparingLong(FailureForecast::totalDowntimeSeconds);

  /** Returns whether every service recovers and none can be active on several nodes at once. */
  public boolean survived() {
    return stopped.isEmpty() && multipleActive.isEmpty();
  }

  /** Returns a copy with additional services that may be multiple active. */
  public FailureForecast withMultipleActive(List<String> additional) {
    List<String> all =
        Stream.concat(multipleActive.stream(), additional.stream()).distinct().sorted().toList();
    return new FailureForecast(
        failure,
        stopped,
        downtimeSeconds,
        restarted,
        degraded,
        all,
        unfenceable,
        remedy,
        advice,
        causes);
  }

  public FailureForecast withRemedy(@Nullable String command) {
    return new FailureForecast(
        failure,
        stopped,
        downtimeSeconds,
        restarted,
        degraded,
        multipleActive,
        unfenceable,
        command,
        advice,
        causes);
  }

  public FailureForecast withCauses(List<Cause> found) {
    return new FailureForecast(
        failure,
        stopped,
        downtimeSeconds,
        restarted,
        degraded,
        multipleActive,
        unfenceable,
        remedy,
        advice,
        found);
  }

  /**
   * Returns those of the given services that stop or are multiple active, unless {@code other}
   * already predicts that. A service that stops in {@code other} is omitted from both lists.
   */
  public FailureForecast beyond(FailureForecast other, Set<String> services) {
    Predicate<String> isNew = each -> services.contains(each) && !other.stopped.contains(each);
    return new FailureForecast(
        failure,
        stopped.stream().filter(isNew).toList(),
        Map.of(),
        List.of(),
        List.of(),
        multipleActive.stream()
            .filter(isNew)
            .filter(each -> !other.multipleActive.contains(each))
            .toList(),
        unfenceable,
        null,
        advice,
        List.of());
  }

  private long totalDowntimeSeconds() {
    return downtimeSeconds.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Orders forecasts by severity, most severe first. */
  @Override
  public int compareTo(FailureForecast other) {
    return SEVERITY.reversed().thenComparing(FailureForecast::failure).compare(this, other);
  }

  /**
   * Returns whether this forecast has fewer stopped, restarted or multiple-active services than the
   * other forecast.
   */
  public boolean isBetterThan(FailureForecast other) {
    return affectedCount() < other.affectedCount();
  }

  private int affectedCount() {
    return stopped.size() + multipleActive.size() + restarted.size();
  }
}
