package io.rulemaker.fencing;

import static io.rulemaker.scheduler.fence.FenceDeviceCoverage.usesReservations;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.fencing.DeviceActions.Power;
import io.rulemaker.scheduler.fence.FencingLevel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Keeps two members from powering each other off. A request takes effect even if its sender is
 * fenced in the meantime, so the member without precedence waits for the whole of the other's.
 */
final class FenceRaceGuard {
  private final DeviceActions actions;
  private final DeviceTargets targets;
  private final TaskTimer timers;

  /** The nodes whose devices did not answer the last query. */
  private final Set<String> unreachable = ConcurrentHashMap.newKeySet();

  FenceRaceGuard(DeviceActions actions, DeviceTargets targets, TaskTimer timers) {
    this.actions = actions;
    this.targets = targets;
    this.timers = timers;
  }

  /** Starts a fencing when it is this node's turn, unless it has been canceled by then. */
  CompletableFuture<FencingResult> whenDue(
      FencingConfiguration configured,
      FencingRequest request,
      CompletionStage<?> canceled,
      Supplier<CompletableFuture<FencingResult>> fencing) {
    FencingRequest.Precedence precedence = request.precedence();
    if (precedence == null || delaysDiffer(configured, request.target())) {
      return fencing.get();
    }
    long waitMs = precedence.waitMs(peerTimeoutMs(configured, request));
    List<FencingLevel> levels = configured.levels(request.target());
    return Futures.filter(
            configured.devices(), device -> targets.mayReach(device, request.target()))
        .thenCompose(devices -> awaitTurn(devices, levels, request, waitMs))
        .applyToEither(
            canceled.thenApply(any -> Optional.of(Cancellation.WITHDRAWN)), refusal -> refusal)
        .thenCompose(refusal -> refusal.map(CompletableFuture::completedFuture).orElseGet(fencing));
  }

  /** Completes when the devices may be called, or with a failure if none of them answers. */
  private CompletableFuture<Optional<FencingResult>> awaitTurn(
      List<FenceDevice> devices, List<FencingLevel> levels, FencingRequest request, long waitMs) {
    if (devices.stream().allMatch(device -> usesReservations(device.agent()))) {
      // A disk serializes these calls. Without a device, waiting only hides the error.
      return completedFuture(Optional.empty());
    }
    return Futures.filter(devices, this::reportsPower)
        .thenCompose(power -> Futures.inSequence(power, device -> query(device, request)))
        .thenCompose(
            answers -> {
              if (answers.size() == devices.size()
                  && answers.stream().allMatch(it -> it.power() == Power.UNKNOWN)) {
                // A call could reach the device at the same moment as the retry of the peer.
                unreachable.add(request.target());
                Answer first = answers.get(0);
                return completedFuture(
                    Optional.of(
                        new FencingResult(
                            Outcome.FAILED, first.status().reason(), first.device().id())));
              }
              long retryMs = unreachable.remove(request.target()) ? FencingRequest.MAX_RETRY_MS : 0;
              CompletableFuture<Optional<FencingResult>> due = new CompletableFuture<>();
              timers.after(
                  isOff(answers, levels) ? 0 : retryMs + waitMs,
                  () -> due.complete(Optional.empty()));
              return due;
            });
  }

  private static Stream<FenceDevice> allDevices(FencingConfiguration configured) {
    return Stream.concat(configured.devices().stream(), configured.foreignDevices().stream());
  }

  /** Returns whether the user has chosen the winner. One delay for all devices chooses nobody. */
  private static boolean delaysDiffer(FencingConfiguration configured, String target) {
    return allDevices(configured)
            .flatMapToLong(
                device ->
                    LongStream.concat(
                        device.delayBoundsMs(target), device.delayBoundsMs(configured.node())))
            .distinct()
            .count()
        > 1;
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

  private CompletableFuture<Boolean> reportsPower(FenceDevice device) {
    return usesReservations(device.agent()) || device.isHeuristic()
        ? completedFuture(false)
        : actions.offers(device, "status");
  }

  private record Answer(FenceDevice device, DeviceActions.Result status) {
    Power power() {
      return DeviceActions.power(status);
    }
  }

  private CompletableFuture<Answer> query(FenceDevice device, FencingRequest request) {
    return actions
        .perform(device, "status", request.target(), request.timeoutMs())
        .thenApply(status -> new Answer(device, status));
  }

  /** A host with two power supplies is off only if all power devices of a level report that. */
  private static boolean isOff(List<Answer> answers, List<FencingLevel> levels) {
    Stream<List<Answer>> alternatives =
        levels.isEmpty()
            ? answers.stream().map(List::of)
            : levels.stream()
                .map(
                    level ->
                        answers.stream()
                            .filter(it -> level.devices().contains(it.device().id()))
                            .toList());
    return alternatives.anyMatch(
        all -> !all.isEmpty() && all.stream().allMatch(it -> it.power() == Power.OFF));
  }
}
