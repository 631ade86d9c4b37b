package io.rulemaker.fencing;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import io.rulemaker.controller.port.TaskTimer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.DoubleSupplier;

/**
 * Fences a node with a sequence of devices that must all succeed (L-31).
 *
 * <p>A reboot by a single device that lacks the {@code reboot} action is performed as {@code off}
 * only. A reboot by several devices is performed as {@code off} on all of them followed by {@code
 * on}. Unfencing devices are not switched on, because that would restore storage access to a node
 * that may still be running. A failure of {@code on} is ignored, because the target runs no
 * resources by then.
 */
record DeviceSequence(DeviceActions actions, TaskTimer timers, DoubleSupplier random) {

  /**
   * Fences the target with all given devices, each of which must succeed. {@code onTarget} is true
   * if this node is the target.
   *
   * @param withdrawn ends the wait for the first device. The others are always called, or a host
   *     with two power supplies would be left with one
   */
  CompletableFuture<FencingResult> fence(
      List<FenceDevice> devices,
      FencingRequest request,
      boolean onTarget,
      CompletionStage<?> withdrawn) {
    return action(devices, request.action())
        .thenCompose(
            action ->
                Futures.filter(devices, device -> actions.runsOnTarget(device, action))
                    .thenCompose(
                        targetOnly ->
                            targetOnly.isEmpty() || onTarget
                                ? run(devices, request, action, withdrawn)
                                : completedFuture(
                                    mustRunOnTargetFailure(targetOnly, action, request.target()))));
  }

  /**
   * Creates the failure for devices that must run on the target node, when this node is not the
   * target.
   */
  static FencingResult mustRunOnTargetFailure(
      List<FenceDevice> devices, String action, String target) {
    return new FencingResult(
        Outcome.NO_DEVICE,
        "'%s' of device '%s' must run on '%s' itself, which is not an online member"
            .formatted(action, names(devices), target),
        null,
        devices.stream().map(FenceDevice::id).toList());
  }

  private CompletableFuture<String> action(List<FenceDevice> devices, String requested) {
    if (!requested.equals("reboot")) {
      return completedFuture(requested);
    }
    FenceDevice first = devices.get(0);
    return devices.size() > 1
        ? completedFuture("off")
        : actions.offers(first, "reboot").thenApply(can -> can ? "reboot" : "off");
  }

  private CompletableFuture<FencingResult> run(
      List<FenceDevice> devices,
      FencingRequest request,
      String action,
      CompletionStage<?> withdrawn) {
    boolean powerCycles = request.action().equals("reboot") && devices.size() > 1;
    return runFrom(devices, 0, request, action, withdrawn)
        .thenCompose(
            off ->
                powerCycles && off.succeeded()
                    ? powerOnAfterOff(devices, request, off)
                    : completedFuture(off));
  }

  private CompletableFuture<FencingResult> runFrom(
      List<FenceDevice> devices,
      int index,
      FencingRequest request,
      String action,
      CompletionStage<?> withdrawn) {
    FenceDevice device = devices.get(index);
    return delay(device, request, index == 0, withdrawn)
        .thenCompose(
            now ->
                actions.perform(device, action, request.target(), request.timeoutMs(), withdrawn))
        .thenCompose(
            result -> {
              if (result.equals(DeviceActions.WITHDRAWN)) {
                return completedFuture(Cancellation.WITHDRAWN);
              } else if (!result.succeeded()) {
                return completedFuture(
                    new FencingResult(Outcome.FAILED, result.reason(), device.id())
                        .orUnanswered(result.timedOut()));
              }
              return index + 1 < devices.size()
                  ? runFrom(devices, index + 1, request, action, new CompletableFuture<>())
                  : completedFuture(new FencingResult(Outcome.DONE, "", names(devices)));
            });
  }

  /**
   * Waits for the device's configured delay. For the first device of a sequence, adds the delay of
   * the request.
   */
  private CompletableFuture<Void> delay(
      FenceDevice device, FencingRequest request, boolean first, CompletionStage<?> withdrawn) {
    long requestedMs = first ? request.delayMs() : Math.min(0, request.delayMs());
    long delayMs =
        request.unfences()
            ? 0
            : device.delayMs(request.target(), requestedMs, random.getAsDouble());
    if (delayMs == 0) {
      return completedFuture(null);
    }
    CompletableFuture<Void> elapsed = new CompletableFuture<>();
    timers.after(delayMs, () -> elapsed.complete(null));
    withdrawn.thenRun(() -> elapsed.complete(null));
    return elapsed;
  }

  private CompletableFuture<FencingResult> powerOnAfterOff(
      List<FenceDevice> devices, FencingRequest request, FencingResult off) {
    return Futures.filter(devices, this::restoresPower)
        .thenCompose(
            power ->
                Futures.inSequence(
                    power,
                    device -> actions.perform(device, "on", request.target(), request.timeoutMs())))
        .thenApply(on -> off);
  }

  private CompletableFuture<Boolean> restoresPower(FenceDevice device) {
    if (List.of("off", device.actionName("off")).contains(device.actionName("reboot"))) {
      return completedFuture(false); // The device is configured to leave the node off.
    }
    return actions
        .unfences(device)
        .thenCombine(
            actions.runsOnTarget(device, "on"), (unfences, targetOnly) -> !unfences && !targetOnly);
  }

  static String names(List<FenceDevice> devices) {
    return String.join("+", devices.stream().map(FenceDevice::id).toList());
  }
}
