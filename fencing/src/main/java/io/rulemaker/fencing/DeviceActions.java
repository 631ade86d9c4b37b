package io.rulemaker.fencing;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.controller.port.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Runs fence device actions: calls the agent with the parameters for the device and target, and
 * retries within the timeout (L-30).
 */
public final class DeviceActions {
  /** The exit code of {@code status} when the target is off. */
  private static final int STATUS_OFF = 2;

  private static final List<String> PLUG_PARAMETERS = List.of("plug", "port");

  private final FenceAgents agents;
  private final Clock clock;
  private final FencingPrecondition precondition;
  private final DeviceSlots slots = new DeviceSlots();

  public DeviceActions(FenceAgents agents, Clock clock) {
    this(agents, clock, FencingPrecondition.NONE);
  }

  /**
   * Creates an instance that enforces a precondition.
   *
   * @param precondition checked before each action on a target, except {@code on}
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
   * @param succeeded whether the agent reported success
   * @param reason a one-line failure reason; empty on success
   * @param output the agent's standard output
   * @param exitCode the exit code of the agent's last run
   */
  public record Result(boolean succeeded, String reason, String output, int exitCode) {}

  /**
   * Runs {@code off}, {@code on}, {@code reboot}, {@code monitor}, {@code status} or {@code list}.
   *
   * @param target the node name; null for actions on the device itself
   * @param timeoutMs the timeout in ms, unless the device configures its own
   */
  public CompletableFuture<Result> perform(
      FenceDevice device, String action, String target, long timeoutMs) {
    if (target == null || action.equals("on")) {
      return callAgent(device, action, target, timeoutMs);
    }
    return precondition
        .violation(device, target)
        .thenCompose(
            violation ->
                violation.isPresent()
                    ? CompletableFuture.completedFuture(new Result(false, violation.get(), "", -1))
                    : callAgent(device, action, target, timeoutMs));
  }

  private CompletableFuture<Result> callAgent(
      FenceDevice device, String action, String target, long timeoutMs) {
    if (!agents.has(device.agent())) {
      return CompletableFuture.completedFuture(
          new Result(
              false,
              "fence agent ["
                  + device.agent()
                  + "] of device ["
                  + device.id()
                  + "] is not installed on this node",
              "",
              -1));
    }
    return parameters(device, target)
        .thenCompose(parameters -> runWhenSlotFree(device, action, parameters, timeoutMs));
  }

  /** Runs the action once the device has a free slot. The timeout starts only then. */
  private CompletableFuture<Result> runWhenSlotFree(
      FenceDevice device, String action, Map<String, String> parameters, long timeoutMs) {
    return slots.run(
        device,
        () -> {
          long endMs = clock.nowMs() + device.timeoutMs(action, timeoutMs);
          return attempt(device, action, parameters, endMs, device.tries(action));
        });
  }

  /** Queries the power state of a target. */
  public CompletableFuture<Power> status(FenceDevice device, String target, long timeoutMs) {
    return perform(device, "status", target, timeoutMs).thenApply(DeviceActions::power);
  }

  /** Converts the result of {@code status} to a power state. */
  static Power power(Result status) {
    return status.succeeded()
        ? Power.ON
        : status.exitCode() == STATUS_OFF ? Power.OFF : Power.UNKNOWN;
  }

  /** Returns whether a device's agent supports an action; true if its metadata is unavailable. */
  public CompletableFuture<Boolean> offers(FenceDevice device, String action) {
    return agents
        .metadata(device.agent())
        .handle((metadata, problem) -> problem != null || metadata.offers(action));
  }

  /** Returns whether the agent requires an action to run on the target node itself. */
  CompletableFuture<Boolean> runsOnTarget(FenceDevice device, String action) {
    return declares(device, device.actionName(action), AgentMetadata.Operation::onTarget);
  }

  /**
   * Returns whether a device unfences joining nodes, according to its configuration or its agent's
   * metadata.
   */
  CompletableFuture<Boolean> unfences(FenceDevice device) {
    return device.providesUnfencing()
        ? CompletableFuture.completedFuture(true)
        : declares(device, "on", AgentMetadata.Operation::automatic);
  }

  private CompletableFuture<Boolean> declares(
      FenceDevice device, String action, Predicate<AgentMetadata.Operation> flag) {
    return agents
        .metadata(device.agent())
        .handle(
            (metadata, problem) ->
                problem == null
                    && metadata.actions().stream()
                        .anyMatch(offered -> offered.name().equals(action) && flag.test(offered)));
  }

  private CompletableFuture<Map<String, String>> parameters(FenceDevice device, String target) {
    if (target == null) {
      return CompletableFuture.completedFuture(device.parameters());
    }
    return agents
        .metadata(device.agent())
        .handle((metadata, problem) -> withTarget(device, target, metadata));
  }

  /**
   * Adds the parameter that identifies the target, unless it is already configured. {@code
   * metadata} may be null.
   */
  private static Map<String, String> withTarget(
      FenceDevice device, String target, AgentMetadata metadata) {
    Map<String, String> parameters = new TreeMap<>(device.parameters());
    parameters.put("nodename", target);
    if (GlueAgents.isPlugin(device.agent())) {
      return parameters; // a plugin takes the node name and has no plug parameter
    }
    String argument = device.hostArgument();
    if (argument == null) {
      argument = defaultHostArgument(metadata);
    }
    if (!argument.equals("none") && !isConfigured(parameters, argument)) {
      parameters.put(argument, device.portOf(target));
    }
    return parameters;
  }

  /** Returns the value by which a device identifies a node's machine. */
  CompletableFuture<String> address(FenceDevice device, String target) {
    return agents
        .metadata(device.agent())
        .handle((metadata, problem) -> address(device, target, metadata));
  }

  private static String address(FenceDevice device, String target, AgentMetadata metadata) {
    List<String> names = new ArrayList<>();
    if (device.hostArgument() != null && !PLUG_PARAMETERS.contains(device.hostArgument())) {
      names.add(device.hostArgument());
    } else if (metadata != null && !GlueAgents.isPlugin(device.agent())) {
      if (metadata.parameter("port_as_ip").isPresent()) {
        names.addAll(List.of("ip", "ipaddr")); // a management controller ignores the plug
      }
      names.addAll(PLUG_PARAMETERS);
    }
    return names.stream()
        .map(device.parameters()::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(device.portOf(target));
  }

  /**
   * Returns whether a parameter is configured. Agents treat {@code plug} and {@code port} as
   * aliases.
   */
  private static boolean isConfigured(Map<String, String> parameters, String argument) {
    return PLUG_PARAMETERS.contains(argument)
        ? PLUG_PARAMETERS.stream().anyMatch(parameters::containsKey)
        : parameters.containsKey(argument);
  }

  private static String defaultHostArgument(AgentMetadata metadata) {
    if (metadata == null || metadata.parameter("port").isPresent()) {
      return "port";
    }
    return metadata.parameter("plug").isPresent() ? "plug" : "none";
  }

  private CompletableFuture<Result> attempt(
      FenceDevice device, String action, Map<String, String> parameters, long endMs, int tries) {
    long leftMs = endMs - clock.nowMs();
    return agents
        .run(device.agent(), device.actionName(action), parameters, Math.max(1, leftMs))
        .thenCompose(
            outcome -> {
              boolean over = tries <= 1 || clock.nowMs() >= endMs;
              boolean answered = outcome.succeeded() || isAnswer(action, outcome);
              if (answered || over) {
                return CompletableFuture.completedFuture(result(device, action, outcome));
              }
              return attempt(device, action, parameters, endMs, tries - 1);
            });
  }

  /**
   * Returns whether {@code status} reported the target as off, which is a valid answer and not a
   * failure.
   */
  private static boolean isAnswer(String action, ProcessOutcome outcome) {
    return action.equals("status") && outcome.exitCode() == STATUS_OFF;
  }

  private static Result result(FenceDevice device, String action, ProcessOutcome outcome) {
    String reason =
        switch (outcome.ending()) {
          case TIMED_OUT -> "timed out after [" + outcome.elapsedMs() + " ms]";
          case NOT_STARTED -> outcome.errors();
          case EXITED -> "returned [" + outcome.exitCode() + "]" + lastLine(outcome.errors());
        };
    return new Result(
        outcome.succeeded(),
        outcome.succeeded() ? "" : "[" + action + "] of device [" + device.id() + "] " + reason,
        outcome.output(),
        outcome.exitCode());
  }

  /**
   * Returns the last line of the agent's error output, skipping the usage hint that fence-agents
   * append.
   */
  private static String lastLine(String errors) {
    String last = "";
    for (String line : errors.lines().toList()) {
      if (!line.isBlank() && !line.contains("Please use '-h' for usage")) {
        last = ": " + line.strip();
      }
    }
    return last;
  }
}
