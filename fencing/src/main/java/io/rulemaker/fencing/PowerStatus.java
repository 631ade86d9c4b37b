package io.rulemaker.fencing;

import static io.rulemaker.scheduler.fence.FenceDeviceCoverage.usesReservations;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.fencing.DeviceActions.Power;
import io.rulemaker.scheduler.fence.FencingLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Asks the devices whose "off" is reliable about a silent node. Thread-safe. */
final class PowerStatus {
  /** How long a node that was off cannot have booted and begun to fence, in ms. */
  private static final long MIN_BOOT_MS = 3_000;

  private final DeviceActions actions;

  /** When each node was last reported to be off, in ms. */
  private final Map<String, Long> offMs = new ConcurrentHashMap<>();

  PowerStatus(DeviceActions actions) {
    this.actions = actions;
  }

  /** Returns whether a node is off. An error, or no answer within the timeout, counts as on. */
  CompletableFuture<Boolean> isOff(FencingConfiguration configured, String node, long timeoutMs) {
    Map<FenceDevice, CompletableFuture<Boolean>> answers = new HashMap<>();
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    List<CompletableFuture<?>> attempts = new ArrayList<>();
    for (List<FenceDevice> devices : alternatives(configured, node)) {
      attempts.add(
          devices.stream()
              .map(each -> answers.computeIfAbsent(each, it -> reportsOff(it, node, timeoutMs)))
              .reduce(completedFuture(true), (a, b) -> a.thenCombine(b, Boolean::logicalAnd))
              .thenAccept(
                  off -> {
                    if (off) {
                      offMs.put(node, actions.nowMs());
                      result.complete(true);
                    }
                  }));
    }
    return CompletableFuture.allOf(attempts.toArray(CompletableFuture[]::new))
        .handle((all, problem) -> result.getNow(false))
        .applyToEither(result, off -> off);
  }

  /** Returns whether a node has just been reported to be off, so that it cannot fence this one. */
  boolean wasJustOff(String node) {
    Long reportedMs = offMs.get(node);
    return reportedMs != null && actions.nowMs() - reportedMs < MIN_BOOT_MS;
  }

  /** A host with two power supplies is off only if all power devices of a level report that. */
  private static List<List<FenceDevice>> alternatives(
      FencingConfiguration configured, String node) {
    List<FencingLevel> levels = configured.levels(node);
    Stream<List<FenceDevice>> all =
        levels.isEmpty()
            ? configured.devices().stream().map(List::of)
            : levels.stream()
                .map(level -> level.devices().stream().map(configured::device).toList())
                .filter(devices -> devices.stream().allMatch(Objects::nonNull));
    return all.map(devices -> devices.stream().filter(PowerStatus::switchesPower).toList())
        .filter(devices -> !devices.isEmpty())
        .filter(devices -> devices.stream().allMatch(FenceDevice::detectsPowerOff))
        .toList();
  }

  private static boolean switchesPower(FenceDevice device) {
    return !device.isHeuristic() && !usesReservations(device.agent());
  }

  /** A device with a fixed address and no host list may control another machine. */
  private CompletableFuture<Boolean> reportsOff(FenceDevice device, String node, long timeoutMs) {
    if (device.excludes(node)) {
      return completedFuture(false);
    }
    return actions
        .address(device, node)
        .thenCompose(
            address ->
                device.lists(node) || address.equals(node)
                    ? actions.queryPower(device, node, timeoutMs).thenApply(Power.OFF::equals)
                    : completedFuture(false));
  }
}
