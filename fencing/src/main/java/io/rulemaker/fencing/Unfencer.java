package io.rulemaker.fencing;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Runs {@code on} on all devices that unfence a node; all of them must succeed (L-31). A single
 * node may not be able to run them all: an agent can require {@code on} to run on the target, and a
 * constraint can ban a node from using a device. The result lists the remaining devices, and the
 * leader passes them to the next node.
 */
record Unfencer(DeviceActions actions, DeviceTargets targets) {

  /**
   * Returns the devices that must unfence the target, including devices that only other nodes may
   * use.
   */
  CompletableFuture<List<FenceDevice>> required(
      FencingConfiguration configured, FencingRequest request) {
    List<FenceDevice> all = new ArrayList<>(configured.devices());
    all.addAll(configured.foreignDevices());
    if (!request.devices().isEmpty()) {
      all.removeIf(device -> !request.devices().contains(device.id()));
    }
    return Futures.filter(all, actions::unfences)
        .thenCompose(
            unfencing ->
                Futures.filter(
                    unfencing, device -> mayReach(configured, device, request.target())));
  }

  /**
   * Returns whether a device may be able to fence the target. Returns true if the device cannot be
   * queried, because skipping a required device would leave the node locked out.
   */
  private CompletableFuture<Boolean> mayReach(
      FencingConfiguration configured, FenceDevice device, String target) {
    if (configured.devices().contains(device)) {
      return targets.mayReach(device, target);
    }
    return completedFuture(!device.excludes(target));
  }

  /**
   * Runs {@code on} on each required device that this node can use. The result lists the devices
   * that remain.
   */
  CompletableFuture<FencingResult> unfence(
      FencingConfiguration configured, List<FenceDevice> required, FencingRequest request) {
    return Futures.inSequence(required, device -> unfence(configured, device, request))
        .thenApply(results -> summary(required, results));
  }

  private CompletableFuture<FencingResult> unfence(
      FencingConfiguration configured, FenceDevice device, FencingRequest request) {
    String target = request.target();
    if (!configured.devices().contains(device)) {
      String reason =
          "no online member that is allowed to use device '" + device.id() + "' could run it";
      return completedFuture(new FencingResult(Outcome.NO_DEVICE, reason, null));
    }
    return actions
        .runsOnTarget(device, "on")
        .thenCompose(
            targetOnly ->
                targetOnly && !configured.isLocal(target)
                    ? completedFuture(
                        DeviceSequence.mustRunOnTargetFailure(List.of(device), "on", target))
                    : switchOn(device, request));
  }

  private CompletableFuture<FencingResult> switchOn(FenceDevice device, FencingRequest request) {
    return actions
        .perform(device, "on", request.target(), request.timeoutMs())
        .thenApply(
            on ->
                new FencingResult(
                        on.succeeded() ? Outcome.DONE : Outcome.FAILED, on.reason(), device.id())
                    .orUnanswered(on.timedOut()));
  }

  private static FencingResult summary(List<FenceDevice> devices, List<FencingResult> results) {
    List<String> remaining = new ArrayList<>();
    FencingResult failure = null;
    for (int i = 0; i < devices.size(); i++) {
      FencingResult result = results.get(i);
      if (!result.succeeded()) {
        remaining.add(devices.get(i).id());
        failure = failure == null || failure.outcome() == Outcome.NO_DEVICE ? result : failure;
      }
    }
    return failure == null
        ? new FencingResult(Outcome.DONE, "", DeviceSequence.names(devices))
        : new FencingResult(
            failure.outcome(),
            failure.reason(),
            failure.device(),
            remaining,
            results.stream().anyMatch(FencingResult::unanswered));
  }
}
