package io.rulemaker.fencing;

import static io.rulemaker.fencing.FenceDevice.PLUG_PARAMETERS;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.controller.port.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Runs fence device actions: calls the agent with the parameters for the device and target, and
 * retries within the timeout (L-30).
 */
public final class DeviceActions {
  /** The exit code of {@code status} when the target is off. */
  private static final int STATUS_OFF = 2;

  /** The pause before a retry. Many devices reject a login right after the previous session. */
  private static final long RETRY_PAUSE_MS = 1_000;

  /**
   * The share of the timeout after which no retry begins. It would probably be killed, and its
   * timeout would hide the agent's error.
   */
  private static final double RETRY_WINDOW = 0.7;

  /** The result of an action that was withdrawn before its agent began. */
  static final Result WITHDRAWN = new Result(false, "the action was withdrawn", "", -1, false);

  private final FenceAgents agents;
  private final Clock clock;
  private final FencingPrecondition precondition;
  private final DeviceSlots<Result> slots = new DeviceSlots<>(WITHDRAWN);
  private final DeviceSlots<Result> querySlots = new DeviceSlots<>(WITHDRAWN);

  public DeviceActions(FenceAgents agents, Clock clock) {
    this(agents, clock, FencingPrecondition.NONE);
  }

  /**
   * Creates an instance that checks {@code precondition} before each action that targets a node,
   * except for the {@code on} action.
   */
  public DeviceActions(FenceAgents agents, Clock clock, FencingPrecondition precondition) {
    this.precondition = precondition;
    this.agents = agents;
    this.clock = clock;
  }

  /** The power state of a target. */
  public enum Power {
    ON,
    OFF,
    UNKNOWN
  }

  /**
   * The outcome of an action.
   *
   * @param reason a one-line failure reason; empty on success
   * @param output the agent's standard output
   * @param exitCode the exit code of the agent's last run
   * @param timedOut whether the agent was killed, so that the device may still act
   */
  public record Result(
      boolean succeeded, String reason, String output, int exitCode, boolean timedOut) {
    private static CompletableFuture<Result> rejected(String reason) {
      return completedFuture(new Result(false, reason, "", -1, false));
    }
  }

  /**
   * Runs {@code off}, {@code on}, {@code reboot}, {@code monitor}, {@code status} or {@code list}.
   *
   * @param target the node name; null for actions on the device itself
   * @param timeoutMs the timeout in ms, unless the device sets {@code pcmk_ACTION_timeout}
   */
  public CompletableFuture<Result> perform(
      FenceDevice device, String action, String target, long timeoutMs) {
    return perform(device, action, target, timeoutMs, new CompletableFuture<>());
  }

  /** Runs an action, or yields {@link #WITHDRAWN} if it is withdrawn before its agent begins. */
  CompletableFuture<Result> perform(
      FenceDevice device,
      String action,
      String target,
      long timeoutMs,
      CompletionStage<?> withdrawn) {
    if (target == null || action.equals("on")) {
      return callAgent(device, action, target, timeoutMs, withdrawn);
    }
    return precondition
        .violation(device, target)
        .thenCompose(
            violation ->
                violation.isPresent()
                    ? Result.rejected(violation.get())
                    : callAgent(device, action, target, timeoutMs, withdrawn));
  }

  private CompletableFuture<Result> callAgent(
      FenceDevice device,
      String action,
      String target,
      long timeoutMs,
      CompletionStage<?> withdrawn) {
    if (!agents.has(device.agent())) {
      return Result.rejected(
          "fence agent '%s' of device '%s' is not installed on this node"
              .formatted(device.agent(), device.id()));
    }
    return parameters(device, target)
        .thenCompose(
            parameters ->
                runWhenSlotFree(device, action, target, parameters, timeoutMs, withdrawn));
  }

  /**
   * Runs the action once the device is below its concurrency limit. Time spent waiting does not
   * count toward the timeout.
   */
  private CompletableFuture<Result> runWhenSlotFree(
      FenceDevice device,
      String action,
      String target,
      Map<String, String> parameters,
      long timeoutMs,
      CompletionStage<?> withdrawn) {
    long limitMs = device.timeoutMs(action, timeoutMs);
    return slots.run(
        device,
        new DeviceSlots.Call(
            device.agent(), device.actionName(action), target, parameters, limitMs),
        withdrawn,
        () ->
            attempt(
                device,
                action,
                parameters,
                Deadline.after(clock.nowMs(), limitMs),
                device.tries(action)));
  }

  /**
   * Runs {@code status} once, unless that cannot begin within the timeout, in ms. It waits for the
   * other actions of the device, but they never wait for it.
   */
  CompletableFuture<Power> queryPower(FenceDevice device, String target, long timeoutMs) {
    long endMs = clock.nowMs() + timeoutMs;
    return parameters(device, target)
        .thenCompose(
            parameters ->
                querySlots.run(
                    device,
                    new DeviceSlots.Call(device.agent(), "status", target, parameters, timeoutMs),
                    new CompletableFuture<>(),
                    () ->
                        slots
                            .whenVacant(device)
                            .thenCompose(vacant -> runStatusUntil(device, parameters, endMs))))
        .thenApply(DeviceActions::power);
  }

  private CompletableFuture<Result> runStatusUntil(
      FenceDevice device, Map<String, String> parameters, long endMs) {
    return clock.nowMs() < endMs
        ? attempt(device, "status", parameters, new Deadline(endMs, endMs), 1)
        : Result.rejected("device '" + device.id() + "' is busy");
  }

  /** Converts the result of {@code status} to a power state. */
  static Power power(Result status) {
    return status.succeeded()
        ? Power.ON
        : status.exitCode() == STATUS_OFF ? Power.OFF : Power.UNKNOWN;
  }

  /**
   * Returns whether a device's agent supports an action, or the one that {@code pcmk_ACTION_action}
   * substitutes for it. Returns true if the agent's metadata is unavailable.
   */
  public CompletableFuture<Boolean> offers(FenceDevice device, String action) {
    return metadata(device)
        .thenApply(
            metadata ->
                metadata == null
                    || metadata.offers(action)
                    || metadata.offers(device.actionName(action)));
  }

  /** Returns the metadata of a device's agent; the future yields null if it is unavailable. */
  private CompletableFuture<AgentMetadata> metadata(FenceDevice device) {
    return agents.metadata(device.agent()).exceptionally(problem -> null);
  }

  /** Returns whether the agent requires an action to run on the target node itself. */
  CompletableFuture<Boolean> runsOnTarget(FenceDevice device, String action) {
    return declares(device, device.actionName(action), AgentMetadata.Operation::onTarget);
  }

  /**
   * Returns whether a device must unfence joining nodes, according to its configuration or agent
   * metadata.
   */
  CompletableFuture<Boolean> unfences(FenceDevice device) {
    return device.providesUnfencing()
        ? completedFuture(true)
        : declares(device, "on", AgentMetadata.Operation::automatic);
  }

  private CompletableFuture<Boolean> declares(
      FenceDevice device, String action, Predicate<AgentMetadata.Operation> flag) {
    return metadata(device)
        .thenApply(
            metadata ->
                metadata != null
                    && metadata.actions().stream()
                        .anyMatch(offered -> offered.name().equals(action) && flag.test(offered)));
  }

  private CompletableFuture<Map<String, String>> parameters(FenceDevice device, String target) {
    if (target == null) {
      return completedFuture(device.parameters());
    }
    return metadata(device).thenApply(metadata -> TargetParameters.of(device, target, metadata));
  }

  /** Returns the time on the clock of the actions, in ms. */
  long nowMs() {
    return clock.nowMs();
  }

  /** Returns the plug, port or IP address by which a device identifies a node's machine. */
  CompletableFuture<String> address(FenceDevice device, String target) {
    return metadata(device).thenApply(metadata -> address(device, target, metadata));
  }

  private static String address(FenceDevice device, String target, AgentMetadata metadata) {
    List<String> names = new ArrayList<>();
    if (device.hostArgument() != null && !PLUG_PARAMETERS.contains(device.hostArgument())) {
      names.add(device.hostArgument());
    } else if (metadata != null && !GlueAgents.isPlugin(device.agent())) {
      if (metadata.parameter("port_as_ip").isPresent()) {
        // Agents for management controllers identify the machine by IP address, not by plug.
        names.addAll(List.of("ip", "ipaddr"));
      }
      names.addAll(PLUG_PARAMETERS);
    }
    return names.stream()
        .map(device.parameters()::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(device.portOf(target));
  }

  /** The times by which the last attempt of an action must begin and end. */
  private record Deadline(long retryMs, long endMs) {
    static Deadline after(long nowMs, long timeoutMs) {
      long windowMs = Math.min((long) (timeoutMs * RETRY_WINDOW), timeoutMs - RETRY_PAUSE_MS);
      return new Deadline(nowMs + windowMs, nowMs + timeoutMs);
    }
  }

  private CompletableFuture<Result> attempt(
      FenceDevice device,
      String action,
      Map<String, String> parameters,
      Deadline deadline,
      int tries) {
    long leftMs = deadline.endMs() - clock.nowMs();
    return agents
        .run(device.agent(), device.actionName(action), parameters, Math.max(1, leftMs))
        .thenCompose(
            outcome -> {
              boolean exhausted = tries <= 1 || clock.nowMs() >= deadline.retryMs();
              boolean reportsOff = action.equals("status") && outcome.exitCode() == STATUS_OFF;
              if (outcome.succeeded() || reportsOff || exhausted) {
                return completedFuture(result(device, action, outcome));
              }
              return agents
                  .sleep(RETRY_PAUSE_MS)
                  .thenCompose(paused -> attempt(device, action, parameters, deadline, tries - 1));
            });
  }

  private static Result result(FenceDevice device, String action, ProcessOutcome outcome) {
    String reason =
        switch (outcome.ending()) {
          case TIMED_OUT -> "timed out after " + outcome.elapsedMs() + " ms";
          case NOT_STARTED -> outcome.errors();
          case EXITED -> "returned " + outcome.exitCode() + lastLine(outcome.errors());
        };
    String failure = "'" + action + "' of device '" + device.id() + "' " + reason;
    return new Result(
        outcome.succeeded(),
        outcome.succeeded() ? "" : failure,
        outcome.output(),
        outcome.exitCode(),
        outcome.ending() == ProcessOutcome.Ending.TIMED_OUT);
  }

  /**
   * Returns the agent's last error line prefixed with ": ", or an empty string if there is none.
   * Usage hints are skipped.
   */
  private static String lastLine(String errors) {
    String last = "";
    for (String line : errors.lines().toList()) {
      if (!line.isBlank() && !line.contains("Please use '-h' for usage")) {
        last = ": " + line.strip();
      }
    }
    // Agents such as fence_ipmilan report a rejected login, too, with this text.
    return last.contains("Unable to obtain correct plug status")
        ? last + "; check the username, password, address and plug of the device"
        : last;
  }
}
