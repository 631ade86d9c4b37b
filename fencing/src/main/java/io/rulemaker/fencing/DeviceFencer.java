package io.rulemaker.fencing;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.scheduler.fence.FencingLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * Fences nodes with the devices that this node can use (L-31). Tries each fencing level if there is
 * a topology, and otherwise each device, until one succeeds. The target's own watchdog is the last
 * resort.
 *
 * <p>A request never shares an agent call that has already begun, because the target may have
 * started resources since then.
 */
public final class DeviceFencer {
  private final Supplier<FencingConfiguration> configuration;
  private final DeviceTargets targets;
  private final DeviceSequence sequence;
  private final Unfencer unfencer;
  private final FenceRaceGuard race;
  private final PowerStatus power;
  private final TaskTimer timers;

  /**
   * Creates a fencer.
   *
   * @param configuration supplies the current configuration; called for each request
   * @param random supplies random numbers in [0, 1) for random delays
   */
  public DeviceFencer(
      Supplier<FencingConfiguration> configuration,
      DeviceActions actions,
      DeviceTargets targets,
      TaskTimer timers,
      DoubleSupplier random) {
    this.configuration = configuration;
    this.targets = targets;
    this.sequence = new DeviceSequence(actions, timers, random);
    this.unfencer = new Unfencer(actions, targets);
    this.race = new FenceRaceGuard(actions, targets, timers);
    this.power = new PowerStatus(actions);
    this.timers = timers;
  }

  /**
   * Fences a node.
   *
   * @param whenDone receives the result exactly once, on any thread, perhaps before this call
   *     returns
   */
  public void fence(
      FencingRequest request, Cancellation cancellation, Consumer<FencingResult> whenDone) {
    fence(
            configuration.get(),
            power.wasJustOff(request.target()) ? request.withoutDelays() : request,
            cancellation)
        .exceptionally(DeviceFencer::internalFailure)
        .thenAccept(whenDone);
  }

  /** Returns whether the devices report within a timeout, in ms, that a node is off. */
  CompletableFuture<Boolean> isOff(String node, long timeoutMs) {
    return power.isOff(configuration.get(), node, timeoutMs);
  }

  /** Fences a node with the devices of a proposed CIB that has not been stored yet. */
  void fenceWith(Element proposed, FencingRequest request, Consumer<FencingResult> whenDone) {
    List<String> problems = new ArrayList<>();
    fence(configuration.get().reread(proposed, problems::add), request, new Cancellation())
        .exceptionally(DeviceFencer::internalFailure)
        .thenApply(
            result ->
                result.succeeded() || problems.isEmpty()
                    ? result
                    : new FencingResult(result.outcome(), problems.get(0), result.device()))
        .thenAccept(whenDone);
  }

  private static FencingResult internalFailure(Throwable problem) {
    return new FencingResult(Outcome.FAILED, String.valueOf(problem.getMessage()), null);
  }

  private CompletableFuture<FencingResult> fence(
      FencingConfiguration configured, FencingRequest request, Cancellation cancellation) {
    if (request.unfences()) {
      return unfencer
          .required(configured, request)
          .thenCompose(required -> switchOn(configured, required, request));
    }
    // The target's watchdog runs down while the devices are being tried.
    CompletableFuture<Void> reset = new CompletableFuture<>();
    if (request.watchdogMs() > 0) {
      timers.after(request.watchdogMs(), () -> reset.complete(null));
    }
    return race.whenDue(
        configured,
        request,
        cancellation.withdrawn(),
        () ->
            tryUntilSuccess(configured, List.of(), request, cancellation.withdrawn())
                .thenCompose(
                    result -> fallBackToWatchdog(request, result, reset, cancellation.rejoined())));
  }

  /**
   * Unfences a node. Unless the request names specific devices, also switches on the power devices
   * in the target's fencing levels. If the node has unfencing devices, a power device failure is
   * ignored, so that a broken power device does not lock the node out.
   */
  private CompletableFuture<FencingResult> switchOn(
      FencingConfiguration configured, List<FenceDevice> required, FencingRequest request) {
    boolean hasLevels = !configured.levels(request.target()).isEmpty();
    if (!request.devices().isEmpty() || (!required.isEmpty() && !hasLevels)) {
      return unfencer.unfence(configured, required, request);
    }
    return tryUntilSuccess(configured, required, request, new CompletableFuture<>())
        .thenCompose(
            switched ->
                required.isEmpty()
                    ? completedFuture(switched)
                    : unfencer.unfence(configured, required, request));
  }

  /**
   * Tries the target's fencing levels in order until one succeeds. Without levels, tries each
   * device that can fence the target. Devices in {@code skipped} are not used.
   */
  private CompletableFuture<FencingResult> tryUntilSuccess(
      FencingConfiguration configured,
      List<FenceDevice> skipped,
      FencingRequest request,
      CompletionStage<?> withdrawn) {
    List<FencingLevel> levels = configured.levels(request.target());
    List<CompletableFuture<FencingAttempt>> attempts = new ArrayList<>();
    if (levels.isEmpty()) {
      for (FenceDevice device : configured.devices()) {
        // A heuristic reports success without fencing anything.
        if (!skipped.contains(device) && !device.isHeuristic()) {
          attempts.add(prepareAttempt(device, request));
        }
      }
    } else {
      levels.forEach(level -> attempts.add(prepareAttempt(configured, level, skipped, request)));
    }
    boolean onTarget = configured.isLocal(request.target());
    CompletableFuture<FencingResult> result =
        completedFuture(noDeviceResult(request, !configured.devices().isEmpty()));
    for (CompletableFuture<FencingAttempt> next : attempts) {
      result =
          result.thenCompose(
              before ->
                  before.succeeded() || before.wasCanceled()
                      ? completedFuture(before)
                      : next.thenCompose(
                          ready -> attempt(ready, before, request, onTarget, withdrawn)));
    }
    return result;
  }

  /**
   * One fencing attempt: a list of devices that must all succeed. The list is empty if there is
   * nothing to try.
   *
   * @param problem why the list is empty; an empty string if there is no error to report
   */
  private record FencingAttempt(List<FenceDevice> devices, String problem) {}

  private CompletableFuture<FencingAttempt> prepareAttempt(
      FenceDevice device, FencingRequest request) {
    return targets
        .capability(device, request.target())
        .thenApply(
            can -> new FencingAttempt(can.reaches() ? List.of(device) : List.of(), can.problem()));
  }

  private CompletableFuture<FencingAttempt> prepareAttempt(
      FencingConfiguration configured,
      FencingLevel level,
      List<FenceDevice> skipped,
      FencingRequest request) {
    List<FenceDevice> devices = new ArrayList<>();
    for (String id : level.devices()) {
      FenceDevice device = configured.device(id);
      if (device == null) {
        String problem =
            "level %s includes '%s', which this node is not allowed to use"
                .formatted(level.index(), id);
        return completedFuture(new FencingAttempt(List.of(), problem));
      } else if (!skipped.contains(device)) {
        devices.add(device);
      }
    }
    String problem =
        "not every device of level " + level.index() + " can fence '" + request.target() + "'";
    return Futures.filter(devices, device -> targets.reaches(device, request.target()))
        .thenApply(
            usable ->
                usable.equals(devices)
                    ? new FencingAttempt(devices, "")
                    : new FencingAttempt(List.of(), problem));
  }

  private CompletableFuture<FencingResult> attempt(
      FencingAttempt next,
      FencingResult before,
      FencingRequest request,
      boolean onTarget,
      CompletionStage<?> withdrawn) {
    if (!next.devices().isEmpty()) {
      return sequence
          .fence(next.devices(), request, onTarget, withdrawn)
          .thenApply(result -> carryOverRemaining(before, result.after(before)));
    }
    // Keep an earlier agent's error: it is more useful than the reason for skipping this attempt.
    boolean keep = next.problem().isEmpty() || before.device() != null;
    return completedFuture(
        keep
            ? before
            : carryOverRemaining(before, new FencingResult(Outcome.FAILED, next.problem(), null)));
  }

  /**
   * Returns {@code result}. If it is a failure and the earlier attempt ({@code before}) listed
   * devices that must run on the target, the returned result lists those devices.
   */
  private static FencingResult carryOverRemaining(FencingResult before, FencingResult result) {
    return result.succeeded() || before.remaining().isEmpty()
        ? result
        : new FencingResult(
            result.outcome(),
            result.reason(),
            result.device(),
            before.remaining(),
            result.unanswered());
  }

  private static FencingResult noDeviceResult(FencingRequest request, boolean hasDevices) {
    String reason = "no fence device can fence '" + request.target() + "'";
    String remedy =
        hasDevices
            ? "check pcmk_host_list and pcmk_host_map of the stonith resources, and that their location constraints allow a connected node"
            : "none is available, and watchdog fencing is disabled, suspended by maintenance mode,"
                + " or not armed on that node";
    return new FencingResult(Outcome.NO_DEVICE, reason + "; " + remedy, null);
  }

  /**
   * Falls back to watchdog fencing after the devices failed: if the target's watchdog is guaranteed
   * to reset it, reports success after the watchdog timeout (L-32).
   */
  private CompletableFuture<FencingResult> fallBackToWatchdog(
      FencingRequest request,
      FencingResult result,
      CompletionStage<?> reset,
      CompletionStage<?> rejoined) {
    if (result.succeeded() || result.wasCanceled() || request.watchdogMs() == 0) {
      return completedFuture(result);
    }
    CompletableFuture<FencingResult> answer = new CompletableFuture<>();

    String reason = "'" + request.target() + "' rejoined before the watchdog wait ended";
    rejoined.thenRun(
        () ->
            answer.complete(
                new FencingResult(Outcome.CANCELED, reason, FencingResult.WATCHDOG).after(result)));
    reset.thenRun(
        () ->
            answer.complete(
                new FencingResult(Outcome.DONE, "", FencingResult.WATCHDOG).after(result)));
    return answer;
  }
}
