package io.rulemaker.scenarios.replay;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.StepAction.Backup;
import io.rulemaker.scenarios.StepAction.BreakFencing;
import io.rulemaker.scenarios.StepAction.BreakService;
import io.rulemaker.scenarios.StepAction.ChangeTickets;
import io.rulemaker.scenarios.StepAction.CleanUp;
import io.rulemaker.scenarios.StepAction.Cut;
import io.rulemaker.scenarios.StepAction.DiskContent;
import io.rulemaker.scenarios.StepAction.Disturb;
import io.rulemaker.scenarios.StepAction.DisturbanceType;
import io.rulemaker.scenarios.StepAction.FailOperation;
import io.rulemaker.scenarios.StepAction.FillDisks;
import io.rulemaker.scenarios.StepAction.FlapLinks;
import io.rulemaker.scenarios.StepAction.Freeze;
import io.rulemaker.scenarios.StepAction.Heal;
import io.rulemaker.scenarios.StepAction.JoinNodes;
import io.rulemaker.scenarios.StepAction.LeaveNodes;
import io.rulemaker.scenarios.StepAction.LoseNodes;
import io.rulemaker.scenarios.StepAction.RebootNodes;
import io.rulemaker.scenarios.StepAction.Recover;
import io.rulemaker.scenarios.StepAction.Repair;
import io.rulemaker.scenarios.StepAction.ReplaceDisks;
import io.rulemaker.scenarios.StepAction.SetConnectivity;
import io.rulemaker.scenarios.StepAction.SetTransientAttribute;
import io.rulemaker.scenarios.StepAction.SlowDisks;
import io.rulemaker.scenarios.StepAction.SlowDown;
import io.rulemaker.scenarios.StepAction.StepClocks;
import io.rulemaker.scenarios.StepAction.Wait;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Applies the actions of a scenario step to the simulated cluster. */
record StepRunner(
    ReplayedCluster cluster,
    Scenario scenario,
    KnownNames names,
    SimulatedConnectivity connectivity,
    Consumer<String> happened,
    Consumer<String> notes) {
  private static final long MARGIN_MS = 1_000;

  /**
   * Thrown when an action cannot be applied. The message gives the reason but not the file name or
   * line number.
   */
  static final class InapplicableStepException extends Exception {
    private static final long serialVersionUID = 1L;

    InapplicableStepException(String message) {
      super(message);
    }
  }

  /** Applies an action and returns how long the cluster may take to detect it, in ms. */
  long run(StepAction action) throws InapplicableStepException, ScenarioException {
    try {
      if (action instanceof BreakService a) {
        return breakService(a);
      }
      if (action instanceof FailOperation a) {
        return failOperation(a);
      }
      if (action instanceof SetConnectivity a) {
        return setConnectivity(a);
      }
      if (action instanceof FlapLinks a) {
        return flapLinks(a);
      }
      if (action instanceof Disturb a) {
        return disturb(a);
      }
      if (action instanceof Wait a) {
        happened.accept("waiting for " + a.ms() / 1000 + " s");
        return a.ms();
      }
      if (!applyRecovery(action)
          && !applyToHost(action)
          && !applyMembership(action)
          && !applyToActualState(action)) {
        new ConfigurationSteps(cluster, scenario, happened).run(action);
      }
      return 0;
    } catch (EditException e) {
      throw new InapplicableStepException(e.getMessage());
    }
  }

  /** Applies a backup, disk replacement or recovery action. Returns false for any other action. */
  private boolean applyRecovery(StepAction action) throws InapplicableStepException {
    if (action instanceof Backup a) {
      cluster.backUp(up(List.of(a.node()), "backed up").get(0));
    } else if (action instanceof ReplaceDisks a) {
      MemberDocument content = diskContent(a.content());
      happened.accept(
          named(a.nodes()) + (content == null ? " wiped" : " restored from the backup"));
      for (String node : a.nodes()) {
        SimulatedMachine machine = cluster.virtual().machine(node);
        machine.powerOff("disk replacement");
        machine.disk().replace(content);
      }
    } else if (action instanceof Recover a) {
      cluster.ask(
          up(List.of(a.node()), "runs disaster recovery").get(0), new Command.Recover(List.of()));
    } else {
      return false;
    }
    return true;
  }

  private MemberDocument diskContent(DiskContent content) throws InapplicableStepException {
    if (content == DiskContent.EMPTY) {
      return null;
    }
    if (cluster.backup() == null) {
      throw new InapplicableStepException("no backup exists; add an earlier step 'backup: NODE'");
    }
    return content == DiskContent.RESTORED ? cluster.backup().restored() : cluster.backup();
  }

  private boolean applyMembership(StepAction action) throws InapplicableStepException {
    if (action instanceof JoinNodes a) {
      for (String node : a.nodes()) {
        if (cluster.up().contains(node)) {
          throw new InapplicableStepException("node '" + node + "' is already up");
        }
      }
      happened.accept(named(a.nodes()) + " up");
      cluster.join(a.nodes());
    } else if (action instanceof LeaveNodes a) {
      for (String node : a.nodes()) {
        requireUp(node);
        happened.accept(node + " is shut down");
        cluster.leave(node);
      }
    } else if (action instanceof RebootNodes a) {
      for (String node : a.nodes()) {
        applyMembership(new LeaveNodes(List.of(node)));
        applyMembership(new JoinNodes(List.of(node)));
        cluster.pass(MARGIN_MS);
      }
    } else {
      return false;
    }
    return true;
  }

  /** Applies a host or network action. Returns false for any other action. */
  private boolean applyToHost(StepAction action) throws InapplicableStepException {
    if (action instanceof LoseNodes a) {
      up(a.nodes(), "lost power").forEach(machine -> machine.powerOff("power loss"));
    } else if (action instanceof Freeze a) {
      String what = a.frozen() ? (a.host() ? "frozen" : "node service frozen") : "thawed";
      up(a.nodes(), what).forEach(machine -> machine.freeze(a.frozen(), a.host()));
    } else if (action instanceof StepClocks a) {
      String what = "clock stepped by " + a.byMs() / 1000 + " s";
      up(a.nodes(), what).forEach(machine -> machine.stepClock(a.byMs()));
    } else if (action instanceof FillDisks a) {
      for (SimulatedMachine machine : up(a.nodes(), a.full() ? "disk full" : "disk recovered")) {
        machine.disk().setFull(a.full());
        machine.disk().setExtraLatency(0);
      }
    } else if (action instanceof SlowDisks a) {
      String what = "disk latency increased by " + a.byMs() + " ms";
      up(a.nodes(), what).forEach(machine -> machine.disk().setExtraLatency(a.byMs()));
    } else {
      return applyToNetwork(action);
    }
    return true;
  }

  private boolean applyToNetwork(StepAction action) throws InapplicableStepException {
    SimulatedNetwork network = cluster.virtual().network();
    if (action instanceof Cut a) {
      List<String> others = a.to().isEmpty() ? cluster.allExcept(a.from()) : a.to();
      happened.accept(
          named(a.from())
              + (a.oneWay() ? " cannot send to " : " isolated from ")
              + (a.to().isEmpty() ? "the other nodes" : named(others)));
      if (a.from().stream().allMatch(from -> others.stream().allMatch(from::equals))) {
        throw new InapplicableStepException("no link to cut; leave a node on the other side");
      }
      for (String from : a.from()) {
        for (String to : others) {
          network.cut(from, to);
          if (!a.oneWay()) {
            network.cut(to, from);
          }
        }
      }
    } else if (action instanceof Heal a) {
      happened.accept("network restored" + (a.nodes().isEmpty() ? "" : " for " + named(a.nodes())));
      (a.nodes().isEmpty() ? cluster.allExcept(List.of()) : a.nodes()).forEach(network::heal);
    } else if (action instanceof SlowDown a) {
      happened.accept("network latency increased by " + a.byMs() + " ms for " + named(a.nodes()));
      a.nodes().forEach(node -> network.delivery().slow(node, a.byMs()));
    } else {
      return false;
    }
    return true;
  }

  private long flapLinks(FlapLinks action) throws InapplicableStepException {
    Cut cut = new Cut(action.nodes(), List.of(), false);
    applyToNetwork(cut);
    cluster.run(action.downMs());
    applyToNetwork(new Heal(action.nodes()));
    cluster.run(action.upMs());
    applyToNetwork(cut);
    return 0;
  }

  private long disturb(Disturb action) throws InapplicableStepException {
    List<String> nodes = action.nodes().isEmpty() ? List.copyOf(cluster.up()) : action.nodes();
    String what =
        switch (action.type()) {
          case PAUSE -> "paused";
          case SERVICE_PAUSE -> "node service paused";
          case BLACKOUT -> "disconnected";
        };
    SimulatedNetwork network = cluster.virtual().network();
    for (SimulatedMachine machine : up(nodes, what + " for " + action.forMs() + " ms")) {
      Runnable end;
      if (action.type() == DisturbanceType.BLACKOUT) {
        network.isolate(machine.name());
        end = () -> network.reconnect(machine.name());
      } else if (!machine.service().responds()) {
        continue; // It is frozen already, and stays so until it is thawed.
      } else {
        machine.freeze(true, action.type() == DisturbanceType.PAUSE);
        end = () -> machine.freeze(/* stopped= */ false, /* host= */ true);
      }
      cluster.virtual().time().after(action.forMs(), end);
    }
    return action.forMs() + MARGIN_MS;
  }

  /** Checks that the nodes belong to this cluster and joins their names with commas. */
  private String named(List<String> nodes) throws InapplicableStepException {
    List<String> all = cluster.allExcept(List.of());
    for (String node : nodes) {
      if (!all.contains(node)) {
        throw new InapplicableStepException(YamlFile.unknown("node", node, all));
      }
    }
    return String.join(", ", nodes);
  }

  /** Checks that the nodes are up, reports the event, and returns their machines. */
  private List<SimulatedMachine> up(List<String> nodes, String what)
      throws InapplicableStepException {
    for (String node : nodes) {
      requireUp(node);
    }
    happened.accept(String.join(", ", nodes) + " " + what);
    return nodes.stream().map(cluster.virtual()::machine).toList();
  }

  private void requireUp(String node) throws InapplicableStepException {
    names.requireNode(node);
    if (!cluster.up().contains(node)) {
      throw new InapplicableStepException(
          "node '" + node + "' is down; the nodes that are up are " + cluster.up());
    }
  }

  private boolean applyToActualState(StepAction action) throws InapplicableStepException {
    if (action instanceof Repair a) {
      names.requireResource(a.resource());
      names.requireNode(a.node());
      happened.accept((a.resource() == null ? "everything" : a.resource()) + " is repaired");
      repair(a.resource(), a.node());
    } else if (action instanceof BreakFencing a) {
      names.requireNodes(a.nodes());
      happened.accept(
          "fencing of "
              + String.join(", ", a.nodes())
              + (a.broken() ? " will fail" : " works again"));
      a.nodes().forEach(node -> cluster.virtual().fencer().setBroken(node, a.broken()));
    } else if (action instanceof SetTransientAttribute a) {
      requireUp(a.node());
      happened.accept(a.name() + "=" + a.value() + " on " + a.node());
      cluster.injectEvent(
          new Event.AttributeChanged(a.node(), a.name(), a.value().isEmpty() ? null : a.value()));
    } else if (action instanceof ChangeTickets a) {
      for (String ticket : a.tickets()) {
        cluster.injectEvent(new Event.TicketChanged(ticket, a.granted(), a.standby()));
      }
    } else if (action instanceof CleanUp a) {
      if (a.resource() != null) {
        requireConfigured(a.resource());
      }
      names.requireNode(a.node());
      cluster.injectEvent(new Event.HistoryCleared(a.resource(), a.node(), a.failuresOnly()));
    } else {
      return false;
    }
    return true;
  }

  /** Repairs the primitives of a resource, or all primitives if it is null. */
  private void repair(String resource, String node) {
    if (resource == null) {
      actualState().repair(null, node);
    } else {
      CibQueries.primitives(cluster.cib(), resource).forEach(id -> actualState().repair(id, node));
    }
  }

  private long breakService(BreakService action) throws InapplicableStepException {
    requireConfigured(action.resource());
    long waitMs = 0;
    boolean anywhere = false;
    for (String primitive : CibQueries.primitives(cluster.cib(), action.resource())) {
      waitMs = Math.max(waitMs, detectionDelayMs(primitive, action.node()));
      Set<String> broken =
          actualState().injectServiceFailure(primitive, action.node(), action.exitCode());
      if (!broken.isEmpty()) {
        anywhere = true;
        happened.accept(primitive + " failed on " + String.join(", ", broken));
      }
    }
    if (!anywhere) {
      String where = action.node() == null ? "anywhere" : "on " + action.node();
      throw new InapplicableStepException(
          "cannot fail resource '" + action.resource() + "': it is not running " + where);
    }
    return waitMs;
  }

  private void requireConfigured(String resource) throws InapplicableStepException {
    if (!CibQueries.isConfigured(cluster.cib(), resource)) {
      throw unknownResource(resource);
    }
  }

  private InapplicableStepException unknownResource(String resource) {
    return new InapplicableStepException(
        "unknown resource '%s'; expected one of %s"
            .formatted(resource, View.resources(cluster.cib()).keySet()));
  }

  private long failOperation(FailOperation a) throws InapplicableStepException, ScenarioException {
    // The first start of a resource can fail only if the fault precedes the step that adds it.
    Element cib =
        CibQueries.isConfigured(cluster.cib(), a.resource())
            ? cluster.cib()
            : new ConfigurationSteps(cluster, scenario, happened)
                .findDefinition(a.resource())
                .orElseThrow(() -> unknownResource(a.resource()));
    names.requireNode(a.node());
    boolean monitor = a.task().equals("monitor");
    // By default a monitor fails once; otherwise it would keep failing until the replay ends.
    int times = monitor && a.times() < 0 ? 1 : a.times();
    String where = a.node() == null ? "" : " on " + a.node();
    String effect = a.hangs() ? " will hang" : " will return " + a.exitCode();
    happened.accept(a.task() + " of " + a.resource() + where + effect);
    long waitMs = 0;
    for (String id : CibQueries.primitives(cib, a.resource())) {
      actualState()
          .arm(new AgentFault(id, a.node(), a.task(), a.exitCode(), a.hangs(), a.reason(), times));
      if (monitor) {
        waitMs = Math.max(waitMs, detectionDelayMs(id, a.node()));
      }
    }
    return waitMs;
  }

  /** Runs the cluster until a monitor has failed as often as requested, or no longer runs. */
  void awaitRemainingFailures(FailOperation a) {
    for (String id : CibQueries.primitives(cluster.cib(), a.resource())) {
      int before = a.times();
      int left = actualState().pendingMonitorFaults(id);
      while (left > 0 && left < before) {
        cluster.pass(detectionDelayMs(id, a.node()));
        before = left;
        left = actualState().pendingMonitorFaults(id);
      }
    }
  }

  private long setConnectivity(SetConnectivity a) throws InapplicableStepException {
    String nodes = named(a.nodes());
    List<String> resources = new ArrayList<>(connectivity.resources());
    if (a.resource() != null) {
      requireConfigured(a.resource());
      resources.retainAll(CibQueries.primitives(cluster.cib(), a.resource()));
    }
    if (resources.isEmpty()) {
      throw new InapplicableStepException(
          "%s has no ping or ethmonitor agent; use 'attribute' to simulate another agent"
              .formatted(a.resource() == null ? "the cluster" : "resource '" + a.resource() + "'"));
    }
    happened.accept(
        "connectivity %s on %s (%s)"
            .formatted(a.lost() ? "lost" : "restored", nodes, String.join(", ", resources)));
    long waitMs = 0;
    for (String resource : resources) {
      for (String node : a.nodes()) {
        connectivity.set(node, resource, a.lost());
        waitMs = Math.max(waitMs, detectionDelayMs(resource, node));
      }
    }
    return waitMs;
  }

  /**
   * Returns how long monitors take to detect a failure of a primitive, in ms. Considers all nodes
   * if {@code onlyNode} is null.
   */
  private long detectionDelayMs(String primitive, String onlyNode) {
    long delayMs = 0;
    for (String node : actualState().nodesOf(primitive)) {
      if (onlyNode != null && !onlyNode.equals(node)) {
        continue;
      }
      long intervalMs = actualState().longestMonitorIntervalMs(primitive, node);
      if (intervalMs == 0) {
        notes.accept(
            "%s has no monitor on %s, so the cluster does not detect its failure"
                .formatted(primitive, node));
      }
      long monitorMs = intervalMs == 0 ? 0 : intervalMs + 2 * scenario.timing().monitorMs();
      delayMs = Math.max(delayMs, monitorMs + MARGIN_MS);
    }
    return delayMs;
  }

  private ActualState actualState() {
    return cluster.virtual().actualState();
  }
}
