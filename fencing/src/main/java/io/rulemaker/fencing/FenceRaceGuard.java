package io.rulemaker.fencing;

import static io.rulemaker.scheduler.fence.FenceDeviceCoverage.usesReservations;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.scheduler.fence.FencingLevel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Keeps two members from powering each other off. A request takes effect even if its sender is
 * fenced in the meantime, so the member without precedence waits for the whole of the other's.
 */
record FenceRaceGuard(DeviceActions actions, DeviceTargets targets, TaskTimer timers) {
  static final FencingResult CANCELED =
      new FencingResult(
          Outcome.CANCELED, "it was no longer needed, and no device was called", null);

  /**
   * Completes with true when this node may call its devices, and with false if that is canceled.
   */
  CompletableFuture<Boolean> awaitTurn(
      FencingConfiguration configured, FencingRequest request, CompletionStage<?> canceled) {
    FencingRequest.Precedence precedence = request.precedence();
    if (precedence == null || hasConfiguredDelay(configured, request.target())) {
      return completedFuture(true);
    }
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    timers.after(precedence.waitMs(peerTimeoutMs(configured, request)), () -> turn.complete(true));
    var unused = canceled.thenRun(() -> turn.complete(false));
    unused =
        isHarmless(configured, request)
            .thenAccept(
                harmless -> {
                  if (harmless) {
                    turn.complete(true);
                  }
                });
    return turn;
  }

  private static Stream<FenceDevice> allDevices(FencingConfiguration configured) {
    return Stream.concat(configured.devices().stream(), configured.foreignDevices().stream());
  }

  private static boolean hasConfiguredDelay(FencingConfiguration configured, String target) {
    return allDevices(configured)
        .anyMatch(device -> device.hasDelay(target) || device.hasDelay(configured.node()));
  }

  /** Returns how long the peer may take to fence this node, in ms. */
  private static long peerTimeoutMs(FencingConfiguration configured, FencingRequest request) {
    List<String> inLevels =
        configured.levels(configured.node()).stream()
            .flatMap(level -> level.devices().stream())
            .toList();
    LongStream timeoutsMs =
        allDevices(configured)
            .filter(device -> inLevels.isEmpty() || inLevels.contains(device.id()))
            .mapToLong(device -> device.timeoutMs(request.action(), request.timeoutMs()));
    return inLevels.isEmpty() ? timeoutsMs.max().orElse(0) : timeoutsMs.sum();
  }

  /** Returns whether the peer cannot fence this node once this node has begun to fence the peer. */
  private CompletableFuture<Boolean> isHarmless(
      FencingConfiguration configured, FencingRequest request) {
    String target = request.target();
    return Futures.filter(configured.devices(), device -> targets.mayReach(device, target))
        .thenCompose(
            devices -> {
              if (devices.stream().allMatch(each -> usesReservations(each.agent()))) {
                // A disk serializes these calls. Without a device, waiting only hides the error.
                return completedFuture(true);
              }
              return Futures.filter(devices, this::reportsPower)
                  .thenCompose(power -> isOff(power, configured.levels(target), request));
            });
  }

  private CompletableFuture<Boolean> reportsPower(FenceDevice device) {
    return usesReservations(device.agent()) || device.isHeuristic()
        ? completedFuture(false)
        : actions.offers(device, "status");
  }

  /** A host with two power supplies is off only if all power devices of a level report that. */
  private CompletableFuture<Boolean> isOff(
      List<FenceDevice> power, List<FencingLevel> levels, FencingRequest request) {
    return Futures.filter(power, device -> reportsOff(device, request))
        .thenApply(
            off ->
                levels.isEmpty()
                    ? !off.isEmpty()
                    : levels.stream()
                        .map(
                            level ->
                                power.stream()
                                    .filter(it -> level.devices().contains(it.id()))
                                    .toList())
                        .anyMatch(devices -> !devices.isEmpty() && off.containsAll(devices)));
  }

  private CompletableFuture<Boolean> reportsOff(FenceDevice device, FencingRequest request) {
    return actions
        .perform(device, "status", request.target(), request.timeoutMs())
        .thenApply(status -> DeviceActions.power(status) == DeviceActions.Power.OFF);
  }
}
