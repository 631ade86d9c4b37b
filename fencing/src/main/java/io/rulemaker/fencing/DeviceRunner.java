package io.rulemaker.fencing;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Executes the operations of {@code stonith}-class resources (L-23). Start registers the device on
 * this node and monitors it once, stop unregisters it, and monitor calls its agent. A device can be
 * used for fencing without being started.
 */
public final class DeviceRunner implements AgentRunner {
  /**
   * How long a monitor waits for a device that is busy, for example with a slow fencing, before it
   * passes without a check. This is half the default {@code cluster-delay}: a stop waits for the
   * monitor, and the node is fenced if the leader gets no result for that stop.
   */
  private static final long MAX_WAIT_MS = 30_000;

  private final FenceAgents agents;
  private final DeviceActions actions;
  private final Clock clock;
  private final TaskTimer timers;
  private final Set<String> registered = ConcurrentHashMap.newKeySet();

  public DeviceRunner(FenceAgents agents, DeviceActions actions, Clock clock, TaskTimer timers) {
    this.clock = clock;
    this.timers = timers;
    this.agents = agents;
    this.actions = actions;
  }

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    String id = request.resource();
    switch (request.type()) {
      case START -> start(request, whenDone);
      case STOP -> {
        registered.remove(id);
        whenDone.accept(OperationResult.done(ExitCode.OK));
      }
      case MONITOR -> {
        if (registered.contains(id)) {
          monitor(request, whenDone);
        } else {
          whenDone.accept(OperationResult.done(ExitCode.NOT_RUNNING));
        }
      }
      default ->
          whenDone.accept(
              OperationResult.failed(
                  ExitCode.NOT_IMPLEMENTED,
                  ExecutionStatus.NOT_SUPPORTED,
                  "fence devices do not support '" + request.task() + "'"));
    }
  }

  /** Registers the device and monitors it, so that an unresponsive device fails to start. */
  private void start(OperationRequest request, Consumer<OperationResult> whenDone) {
    String agent = request.agent().type();
    if (!agents.has(agent)) {
      String reason = "fence agent '" + agent + "' is not installed on this node";
      whenDone.accept(
          OperationResult.failed(ExitCode.NOT_INSTALLED, ExecutionStatus.NOT_INSTALLED, reason));
      return;
    }
    try {
      device(request);
    } catch (IllegalArgumentException e) {
      whenDone.accept(
          OperationResult.failed(
              ExitCode.NOT_CONFIGURED, ExecutionStatus.FATAL_ERROR, e.getMessage()));
      return;
    }
    registered.add(request.resource());
    monitor(request, whenDone);
  }

  private static FenceDevice device(OperationRequest request) {
    return new FenceDevice(
        InstanceIds.stripInstanceNumber(request.resource()),
        request.agent().type(),
        request.parameters());
  }

  private void monitor(OperationRequest request, Consumer<OperationResult> whenDone) {
    FenceDevice device = device(request);
    long startedMs = clock.nowMs();
    CompletableFuture<OperationResult> answer = new CompletableFuture<>();
    String reason = "not checked, because the device is busy with another action";
    OperationResult skipped = new OperationResult(ExitCode.OK, ExecutionStatus.DONE, reason, "", 0);
    long limitMs = device.timeoutMs("monitor", request.timeoutMs()) + MAX_WAIT_MS;
    TaskTimer.Timer deadline = timers.after(limitMs, () -> answer.complete(skipped));
    answer.thenAccept(
        result -> {
          deadline.cancel();
          whenDone.accept(result.after(clock.nowMs() - startedMs));
        });
    actions
        .offers(device, "monitor")
        .thenCompose(
            offers ->
                actions.perform(device, offers ? "monitor" : "status", null, request.timeoutMs()))
        .thenApply(
            result ->
                result.succeeded()
                    ? OperationResult.done(ExitCode.OK)
                    : OperationResult.error(result.reason()))
        .thenAccept(answer::complete);
  }
}
