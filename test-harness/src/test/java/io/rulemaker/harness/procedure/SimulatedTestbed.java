package io.rulemaker.harness.procedure;

import io.rulemaker.admin.FencingChanges;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.status.StatusText;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a procedure on a simulated Rulemaker cluster. Instead of a command, it runs the low-level
 * calls that the command made on Pacemaker, so it needs neither pcs nor crmsh.
 */
final class SimulatedTestbed implements Testbed {
  private static final Timing TIMING = new Timing(50, 10, 500, LossDetection.DEFAULT.ms(), -1);
  private static final long START_MS = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

  private final VirtualCluster cluster;
  private final TracedAgents agents;
  private final Transcript recorded;
  private final Set<String> isolated = new HashSet<>();
  private final List<String> events = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private int stepNumber;

  /**
   * Creates and boots the cluster.
   *
   * @param recorded Pacemaker's transcript, of which only the calls are used
   * @param trace receives each event of the simulation; may be null
   */
  SimulatedTestbed(Procedure procedure, Transcript recorded, Consumer<String> trace)
      throws LabException {
    this.recorded = recorded;
    QuorumCounter.Settings quorum =
        QuorumCounter.Settings.majorityOf(new TreeSet<>(Procedure.NODES));
    Element cib = procedure.cib();
    cib.children("status").forEach(Element::detach);
    cluster =
        new VirtualCluster(
            quorum, PolicySet.builtIn(), cib, START_MS, new RandomChoices.None(TIMING), trace);
    agents = new TracedAgents(cluster.actualState(), events::add);
    cluster.watch(agents);
    cluster.machines().forEach(cluster::boot);
  }

  @Override
  public void perform(Step step) throws LabException {
    stepNumber++;
    cluster.trace().log("operator", step::text);
    List<String> words = step.arguments();
    switch (step.kind()) {
      case START -> words.forEach(node -> cluster.boot(cluster.machine(node)));
      case STOP ->
          stop(words.stream().map(cluster::machine).filter(SimulatedMachine::serves).toList());
      case POWER_OFF -> words.forEach(node -> cluster.machine(node).powerOff("power loss"));
      case WIPE -> {
        cluster.machine(words.get(0)).powerOff("disk replacement");
        cluster.machine(words.get(0)).disk().replace(null);
      }
      case ISOLATE -> {
        isolated.addAll(words);
        words.forEach(cluster.network()::isolate);
      }
      case HEAL -> {
        isolated.forEach(cluster.network()::reconnect);
        isolated.clear();
      }
      case KILL -> agents.setRunning(words.get(0), words.get(1), false);
      case LAUNCH -> agents.setRunning(words.get(0), words.get(1), true);
      case BREAK -> agents.breakService(words.get(0), words.get(1));
      case FAIL -> agents.fail(words.get(0), words.get(1), words.get(2), words.get(3));
      case REPAIR -> agents.repair();
      case COMMAND -> replay(step.text(), recorded.results().get(stepNumber).calls());
    }
  }

  private void stop(List<SimulatedMachine> machines) {
    for (SimulatedMachine machine : machines) {
      machine
          .service()
          .ask(new Command.SubmitEvent(new Event.ShutdownRequested(machine.name())), reply -> {});
    }
    for (int poll = 0; machines.stream().anyMatch(SimulatedMachine::serves); poll++) {
      if (poll == MAX_POLLS) {
        errors.add("the cluster service did not exit");
        return;
      }
      pause();
    }
  }

  private void replay(String command, List<String> calls) throws LabException {
    for (int i = 0; i < calls.size() && errors.isEmpty(); i++) {
      if (i > 0) {
        awaitIdle(calls.get(i - 1)); // The shells wait between calls that depend on each other.
      }
      shell(command).run(calls.get(i)).ifPresent(errors::add);
    }
  }

  private SimulatedShell shell(String command) throws LabException {
    List<String> nodes = members(false).stream().map(SimulatedMachine::name).toList();
    if (nodes.isEmpty()) {
      throw new LabException("no node is running for '" + command + "'");
    }
    return new SimulatedShell(cluster.machine(Testbed.nodeFor(command, nodes)));
  }

  @Override
  public String status() {
    SimulatedMachine member = members(false).get(0);
    StatusView view = StatusView.of(member.state(), member.wallMs() / 1000);
    List<String> lines = new ArrayList<>();
    new StatusText(view.state(), view.cluster(), Set.of(), /* notes= */ false, /* byNode= */ false)
        .write(lines::add);
    return String.join("\n", lines);
  }

  @Override
  public void confirmDown(String node) throws LabException {
    cluster.machine(node).powerOff("switched off by the operator");
    shell(CONFIRM_DOWN.formatted(node))
        .admin()
        .apply(FencingChanges.confirmDown(node), ChangeOptions.DEFAULT.withForce(true));
  }

  /** Returns the machines with a running cluster service on one side of the partition. */
  private List<SimulatedMachine> members(boolean isolatedSide) {
    return cluster.machines().stream()
        .filter(each -> each.serves() && isolated.contains(each.name()) == isolatedSide)
        .toList();
  }

  @Override
  public void pause() {
    cluster.pass(POLL_INTERVAL_MS);
    new TreeSet<>(cluster.fencer().drainFencedNodes()).forEach(node -> events.add("fence " + node));
  }

  @Override
  public boolean isIdle() {
    return Stream.of(members(false), members(true))
        .allMatch(side -> side.isEmpty() || isIdle(side.get(0).state(), side.size()));
  }

  private static boolean isIdle(Reply.State state, int members) {
    return state.leader() != null && state.settled() && state.members().size() == members;
  }

  @Override
  public int eventCount() {
    return events.size();
  }

  @Override
  public StepResult takeResult(String heading) {
    StepResult result =
        new StepResult(
            heading, List.of(), List.copyOf(errors), List.copyOf(events), agents.running());
    errors.clear();
    events.clear();
    return result;
  }
}
