package io.rulemaker.analysis.verify;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.fence.DeviceResources;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.fence.HostMap;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Determines whether two disconnected members that both keep quorum would fence each other. A
 * request that has reached a device takes effect even if its sender is fenced in the meantime, so
 * one member must wait at least the duration of a fencing operation. That is the default; only
 * configured delays can cause a race.
 */
public final class FenceRace {
  /** How to prevent a fence race. */
  public static final String REMEDY =
      "remove the fencing delays, so that the member with less to lose waits, or add a witness";

  private final Cluster cluster;
  private final FenceDeviceCoverage coverage;

  public FenceRace(Cluster cluster) {
    this.cluster = cluster;
    this.coverage = new FenceDeviceCoverage(cluster);
  }

  /**
   * Returns a warning if the configured delays are equal for two members. Only {@code survive} also
   * checks whether the delay exceeds the duration of a fencing operation.
   */
  Optional<Problem> warning() {
    List<Node> members = cluster.nodes.stream().filter(node -> !node.remote).toList();
    boolean hasPriorityDelay =
        cluster.options().priorityFencingDelayMs > 0
            && cluster.primitives().stream().anyMatch(each -> each.config.priority() != 0);
    if (!coverage.lacksThirdVote()
        || hasPriorityDelay
        || !isPossible(members.get(0), members.get(1), 1, 0)) {
      return Optional.empty();
    }
    String message =
        "fence race: if '%s' and '%s' lose contact, each fences the other at the same time"
            .formatted(members.get(0).name, members.get(1).name);
    return Optional.of(new Problem(Problem.Severity.WARNING, Code.UNSAFE, null, message, REMEDY));
  }

  /**
   * Returns whether each of two members can fence the other before it is fenced itself.
   *
   * @param fencingMs the duration of a fencing operation
   * @param priorityLeadMs how much longer {@code priority-fencing-delay} protects the first member
   *     than the second
   */
  public boolean isPossible(Node first, Node second, long fencingMs, long priorityLeadMs) {
    if (!cluster.options().fencingEnabled
        || (priorityLeadMs == 0 && !delaysDiffer(first, second))
        || !canBePoweredOff(first)
        || !canBePoweredOff(second)) {
      return false;
    }
    long leadMs = fixedDelayMs(first) + priorityLeadMs - fixedDelayMs(second);
    return Math.abs(leadMs) < fencingMs
        && Math.max(randomDelayMs(first), randomDelayMs(second)) < fencingMs;
  }

  /**
   * A disk serializes reservation changes, so the loser of the race cannot remove the winner's key.
   */
  private boolean canBePoweredOff(Node node) {
    List<Primitive> devices = coverage.firstUsableDevices(node);
    return !devices.isEmpty() && !FenceDeviceCoverage.usesReservations(devices.get(0));
  }

  /** Unless delays differ, the member with less to lose waits for the other's device. */
  private boolean delaysDiffer(Node first, Node second) {
    return DeviceResources.enabled(cluster).stream()
            .flatMapToLong(
                device ->
                    LongStream.concat(delayBoundsMs(device, first), delayBoundsMs(device, second)))
            .distinct()
            .count()
        > 1;
  }

  private LongStream delayBoundsMs(Primitive device, Node node) {
    long baseMs = baseDelayMs(device, node);
    return LongStream.of(baseMs, Math.max(baseMs, durationMs(device, "pcmk_delay_max")))
        .map(ms -> ms + durationMs(device, "delay"));
  }

  private long fixedDelayMs(Node node) {
    return coverage.firstUsableDevices(node).stream()
        .mapToLong(device -> baseDelayMs(device, node) + durationMs(device, "delay"))
        .sum();
  }

  private long randomDelayMs(Node node) {
    return coverage.firstUsableDevices(node).stream()
        .mapToLong(
            device -> Math.max(0, durationMs(device, "pcmk_delay_max") - baseDelayMs(device, node)))
        .sum();
  }

  private long baseDelayMs(Primitive device, Node node) {
    String text = ConfiguredParameter.of(cluster, device, "pcmk_delay_base");
    if (!text.contains(":")) {
      return Durations.intervalMs(text);
    }
    return HostMap.hosts(text).stream()
        .map(entry -> entry.split(":", 2))
        .filter(entry -> entry.length == 2 && entry[0].equalsIgnoreCase(node.name))
        .mapToLong(entry -> Durations.intervalMs(entry[1]))
        .findFirst()
        .orElse(0);
  }

  private long durationMs(Primitive device, String parameter) {
    return Durations.intervalMs(ConfiguredParameter.of(cluster, device, parameter));
  }
}
