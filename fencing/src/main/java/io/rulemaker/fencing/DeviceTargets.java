package io.rulemaker.fencing;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.controller.port.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Determines whether a device can fence a node (L-29). Target lists reported by agents are cached
 * for 60 s.
 */
public final class DeviceTargets {
  private static final long CACHE_TTL_MS = 60_000;
  private static final long QUERY_TIMEOUT_MS = 60_000;

  private final DeviceActions actions;
  private final Clock clock;
  private final Map<String, CachedTargetList> listed = new ConcurrentHashMap<>();

  public DeviceTargets(DeviceActions actions, Clock clock) {
    this.actions = actions;
    this.clock = clock;
  }

  /** A cached target list, valid only while the device's configuration is unchanged. */
  private record CachedTargetList(FenceDevice device, List<String> names, long untilMs) {}

  /**
   * Whether a device can fence a node.
   *
   * @param problem why the device could not be queried; empty if the result is known
   */
  record FencingCapability(boolean reaches, String problem) {
    static FencingCapability known(boolean reaches) {
      return new FencingCapability(reaches, "");
    }
  }

  /** Returns whether a device can fence a node. Returns false if the device cannot be queried. */
  public CompletableFuture<Boolean> reaches(FenceDevice device, String node) {
    return capability(device, node).thenApply(FencingCapability::reaches);
  }

  /**
   * Returns whether a device may be able to fence a node. Returns true if the device cannot be
   * queried.
   */
  CompletableFuture<Boolean> mayReach(FenceDevice device, String node) {
    return capability(device, node).thenApply(can -> can.reaches() || !can.problem().isEmpty());
  }

  CompletableFuture<FencingCapability> capability(FenceDevice device, String node) {
    return actions
        .offers(device, "list")
        .thenCombine(actions.offers(device, "status"), device::hostCheck)
        .thenCompose(
            check ->
                switch (check) {
                  case STATIC_LIST -> completedFuture(FencingCapability.known(device.lists(node)));
                  case DYNAMIC_LIST -> checkByList(device, node);
                  case STATUS -> checkByStatus(device, node);
                  case NONE -> completedFuture(FencingCapability.known(true));
                });
  }

  private CompletableFuture<FencingCapability> checkByStatus(FenceDevice device, String node) {
    return actions
        .perform(device, "status", node, QUERY_TIMEOUT_MS)
        .thenApply(
            status ->
                DeviceActions.power(status) == DeviceActions.Power.UNKNOWN
                    ? new FencingCapability(false, status.reason())
                    : FencingCapability.known(true));
  }

  private CompletableFuture<FencingCapability> checkByList(FenceDevice device, String node) {
    CachedTargetList known = listed.get(device.id());
    if (known != null
        && known.device().hasSameConfiguration(device)
        && clock.nowMs() < known.untilMs()) {
      return completedFuture(checkListed(known.names(), device, node));
    }
    return actions
        .perform(device, "list", null, QUERY_TIMEOUT_MS)
        .thenApply(
            list -> {
              if (!list.succeeded()) {
                return new FencingCapability(false, list.reason());
              }
              List<String> names =
                  Stream.concat(columns(list.output()), names(list.output()).stream()).toList();
              long untilMs = clock.nowMs() + CACHE_TTL_MS;
              listed.values().removeIf(cached -> cached.untilMs() <= clock.nowMs());
              listed.put(device.id(), new CachedTargetList(device, names, untilMs));
              return checkListed(names, device, node);
            });
  }

  private static FencingCapability checkListed(
      List<String> names, FenceDevice device, String node) {
    return FencingCapability.known(names.stream().anyMatch(device.portOf(node)::equalsIgnoreCase));
  }

  /**
   * Returns every word in the output of {@code list}, except for power states. Agents print lines
   * of the form {@code PORT,ALIAS}, and many accept either column as the plug.
   */
  public static List<String> names(String output) {
    return Pattern.compile("[,;\\s]+")
        .splitAsStream(output)
        .filter(word -> !word.matches("(?i)|on|off"))
        .distinct()
        .toList();
  }

  /** Returns the whole columns, because the name of a virtual machine may contain spaces. */
  private static Stream<String> columns(String output) {
    return Pattern.compile("[,;\\n]").splitAsStream(output).map(String::strip);
  }
}
