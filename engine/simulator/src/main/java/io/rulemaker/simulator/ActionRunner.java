package io.rulemaker.simulator;

import io.rulemaker.agents.OperationRunner;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.fencing.DeviceActions;
import io.rulemaker.fencing.DeviceFencer;
import io.rulemaker.fencing.DeviceTargets;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.fencing.FencingConfiguration;
import io.rulemaker.fencing.LocalFencer;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Connects a service's production runner and fencer to the simulated agents and devices. */
final class ActionRunner {
  private final SimulatedMachine machine;
  private final SimulatedProcess process;
  private final Consumer<Event> results;
  private final OperationRunner runner;
  private final LocalFencer fencer;

  /** The newest configuration that the member has stored or is storing; null if it has none. */
  private Element configuration;

  ActionRunner(SimulatedMachine machine, SimulatedProcess process, Consumer<Event> results) {
    this.machine = machine;
    this.process = process;
    this.results = results;
    MemberDocument stored = machine.disk().durable();
    this.configuration = stored == null ? null : stored.cib();
    this.runner =
        new OperationRunner(
            this::runAgent,
            machine.started(),
            Effect.PerformOperation::request,
            process,
            this::report);
    this.fencer = new LocalFencer(deviceFencer(), process, this::fenced);
  }

  OperationRunner runner() {
    return runner;
  }

  LocalFencer fencer() {
    return fencer;
  }

  void setConfiguration(Element cib) {
    configuration = cib;
  }

  private void runAgent(OperationRequest request, Consumer<OperationResult> whenDone) {
    machine
        .agents()
        .perform(
            request,
            result -> {
              // A paused service notices the end of the agent late.
              long beganMs = machine.nowMs() - result.execTimeMs();
              process.runWhenIdle(() -> whenDone.accept(result.after(machine.nowMs() - beganMs)));
            });
  }

  /**
   * Passes an operation result to the member. Skips the expected results of monitors restored from
   * a recorded status, because that status already contains them.
   */
  private void report(Event.OperationFinished report) {
    if (!report.key().controller().equals(SimulatedService.RECORDED)
        || report.result().exitCode() != report.key().targetRc()) {
      results.accept(report);
    }
  }

  /** Returns the production fencer, with simulated agent processes. */
  private DeviceFencer deviceFencer() {
    FenceAgents agents =
        new FenceAgents(
            Path.of("/usr/sbin"),
            machine.cluster().fencer().agentHostFor(machine.name(), process::runWhenIdle));
    DeviceActions actions = new DeviceActions(agents, machine::nowMs);
    return new DeviceFencer(
        () ->
            FencingConfiguration.of(
                configuration, machine.wallMs() / 1000, machine.name(), text -> {}),
        actions,
        new DeviceTargets(actions, machine::nowMs),
        process,
        () -> machine.random().fencingDelayShare(machine.cluster().machines().get(0) == machine));
  }

  private void fenced(Event.FencingFinished report) {
    if (report.confirmsTargetDown() && report.result().byWatchdog()) {
      machine.cluster().notifyWatchers(watcher -> watcher.fenced(report.request().target()));
    }
    results.accept(report);
  }
}
