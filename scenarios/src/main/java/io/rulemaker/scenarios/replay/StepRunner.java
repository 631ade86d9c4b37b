package io.rulemaker.scenarios.replay;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.MoveTarget;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.StepAction.Backup;
import io.rulemaker.scenarios.StepAction.Ban;
import io.rulemaker.scenarios.StepAction.BreakFencing;
import io.rulemaker.scenarios.StepAction.BreakService;
import io.rulemaker.scenarios.StepAction.ChangeTickets;
import io.rulemaker.scenarios.StepAction.CleanUp;
import io.rulemaker.scenarios.StepAction.Clear;
import io.rulemaker.scenarios.StepAction.Configure;
import io.rulemaker.scenarios.StepAction.Cut;
import io.rulemaker.scenarios.StepAction.DiskContent;
import io.rulemaker.scenarios.StepAction.FailOperation;
import io.rulemaker.scenarios.StepAction.FillDisks;
import io.rulemaker.scenarios.StepAction.FlapLinks;
import io.rulemaker.scenarios.StepAction.Freeze;
import io.rulemaker.scenarios.StepAction.Heal;
import io.rulemaker.scenarios.StepAction.JoinNodes;
import io.rulemaker.scenarios.StepAction.LeaveNodes;
import io.rulemaker.scenarios.StepAction.LoseNodes;
import io.rulemaker.scenarios.StepAction.Move;
import io.rulemaker.scenarios.StepAction.Recover;
import io.rulemaker.scenarios.StepAction.Repair;
import io.rulemaker.scenarios.StepAction.ReplaceDisks;
import io.rulemaker.scenarios.StepAction.SetMeta;
import io.rulemaker.scenarios.StepAction.SetNodeAttribute;
import io.rulemaker.scenarios.StepAction.SetParameters;
import io.rulemaker.scenarios.StepAction.SetProperties;
import io.rulemaker.scenarios.StepAction.SetTransientAttribute;
import io.rulemaker.scenarios.StepAction.SlowDisks;
import io.rulemaker.scenarios.StepAction.SlowDown;
import io.rulemaker.scenarios.StepAction.StepClocks;
import io.rulemaker.scenarios.StepAction.Wait;
import io.rulemaker.scenarios.virtual.AgentFault;
import io.rulemaker.scenarios.virtual.SimulatedMachine;
import io.rulemaker.scenarios.virtual.SimulatedNetwork;
import io.rulemaker.scenarios.virtual.Timing;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Applies the actions of a step to a cluster. */
record StepRunner(
    ReplayedCluster cluster,
    Timing timing,
    DocumentReader documents,
    Consumer<String> happened,
    Consumer<String> notes) {
  private static final long MARGIN_MS = 1_000;

  /** Loads a configuration that a step references. */
  @FunctionalInterface
  interface DocumentReader {
    Element read(String name) throws ScenarioException;
  }

  /**
   * Thrown when an action cannot be applied to this cluster. The message gives the reason, without
   * file and line.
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
      if (action instanceof FlapLinks a) {
        return flapLinks(a);
      }
      if (action instanceof Wait a) {
        happened.accept("time passes: " + a.ms() / 1000 + " s");
        return a.ms();
      }
      if (!recovery(action) && !machine(action) && !node(action) && !applyToActualState(action)) {
        configuration(action);
      }
      return 0;
    } catch (EditException e) {
      throw new InapplicableStepException(e.getMessage());
    }
  }

  /** Applies a backup, disk replacement or recovery action. Returns false for any other action. */
  private boolean recovery(StepAction action) throws InapplicableStepException {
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
      cluster.ask(up(List.of(a.node()), "runs disaster recovery").get(0), new Command.Recover());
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

  private boolean node(StepAction action) throws InapplicableStepException {
    if (action instanceof JoinNodes a) {
      for (String node : a.nodes()) {
        if (cluster.up().contains(node)) {
          throw new InapplicableStepException("node '" + node + "' is already up");
        }
      }
      happened.accept(String.join(", ", a.nodes()) + " up");
      cluster.join(a.nodes());
      return true;
    }
    if (action instanceof LeaveNodes a) {
      for (String node : a.nodes()) {
        requireUp(node);
        happened.accept(node + " is shut down");
        cluster.leave(node);
      }
      return true;
    }
    return false;
  }

  /** Applies a host or network action. Returns false for any other action. */
  private boolean machine(StepAction action) throws InapplicableStepException {
    if (action instanceof LoseNodes a) {
      for (SimulatedMachine machine : up(a.nodes(), "lost power")) {
        machine.powerOff("power loss");
      }
    } else if (action instanceof Freeze a) {
      String what = a.frozen() ? (a.host() ? "frozen" : "node service frozen") : "thawed";
      for (SimulatedMachine machine : up(a.nodes(), what)) {
        machine.freeze(a.frozen(), a.host());
      }
    } else if (action instanceof StepClocks a) {
      for (SimulatedMachine machine : up(a.nodes(), "clock stepped by " + a.byMs() / 1000 + " s")) {
        machine.stepClock(a.byMs());
      }
    } else if (action instanceof FillDisks a) {
      for (SimulatedMachine machine : up(a.nodes(), a.full() ? "disk full" : "disk recovered")) {
        machine.disk().setFull(a.full());
        machine.disk().setExtraLatency(0);
      }
    } else if (action instanceof SlowDisks a) {
      for (SimulatedMachine machine :
          up(a.nodes(), "disk latency increased by " + a.byMs() + " ms")) {
        machine.disk().setExtraLatency(a.byMs());
      }
    } else {
      return network(action);
    }
    return true;
  }

  private boolean network(StepAction action) throws InapplicableStepException {
    SimulatedNetwork network = cluster.virtual().network();
    if (action instanceof Cut a) {
      List<String> others = a.to().isEmpty() ? cluster.allExcept(a.from()) : a.to();
      happened.accept(
          named(a.from())
              + (a.oneWay() ? " cannot send to " : " isolated from ")
              + (a.to().isEmpty() ? "the other nodes" : named(others)));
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
      a.nodes().forEach(node -> network.slow(node, a.byMs()));
    } else {
      return false;
    }
    return true;
  }

  private long flapLinks(FlapLinks action) throws InapplicableStepException {
    Cut cut = new Cut(action.nodes(), List.of(), false);
    network(cut);
    cluster.run(action.downMs());
    network(new Heal(action.nodes()));
    cluster.run(action.upMs());
    network(cut);
    return 0;
  }

  /** Checks that the nodes belong to this cluster and joins their names with commas. */
  private String named(List<String> nodes) throws InapplicableStepException {
    List<String> all = cluster.allExcept(List.of());
    for (String node : nodes) {
      if (!all.contains(node)) {
        throw new InapplicableStepException("unknown node '" + node + "'; expected one of " + all);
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
    if (!cluster.up().contains(node)) {
      throw new InapplicableStepException(
          "node '" + node + "' is down; the nodes that are up are " + cluster.up());
    }
  }

  private boolean applyToActualState(StepAction action) throws InapplicableStepException {
    if (action instanceof Repair a) {
      happened.accept((a.resource() == null ? "everything" : a.resource()) + " is repaired");
      cluster.virtual().actualState().repair(a.resource(), a.node());
    } else if (action instanceof BreakFencing a) {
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
      cluster.injectEvent(new Event.HistoryCleared(a.resource(), a.node(), a.failuresOnly()));
    } else {
      return false;
    }
    return true;
  }

  private long breakService(BreakService action) throws InapplicableStepException {
    requireConfigured(action.resource());
    long waitMs = 0;
    boolean anywhere = false;
    for (String primitive : View.primitives(cluster.cib(), action.resource())) {
      for (String node : cluster.virtual().actualState().nodesOf(primitive)) {
        if (action.node() == null || action.node().equals(node)) {
          waitMs = Math.max(waitMs, detectionDelayMs(primitive, node));
        }
      }
      Set<String> broken =
          cluster
              .virtual()
              .actualState()
              .injectServiceFailure(primitive, action.node(), action.exitCode());
      anywhere |= !broken.isEmpty();
      if (!broken.isEmpty()) {
        happened.accept(primitive + " failed on " + String.join(", ", broken));
      }
    }
    if (!anywhere) {
      throw new InapplicableStepException(
          "cannot fail resource '"
              + action.resource()
              + "': it is not running"
              + (action.node() == null ? " anywhere" : " on " + action.node()));
    }
    return waitMs;
  }

  private void requireConfigured(String resource) throws InapplicableStepException {
    if (!View.isConfigured(cluster.cib(), resource)) {
      throw new InapplicableStepException(
          "unknown resource '%s'; expected one of %s"
              .formatted(resource, View.resources(cluster.cib()).keySet()));
    }
  }

  private long failOperation(FailOperation action) throws InapplicableStepException {
    requireConfigured(action.resource());
    int times = action.times();
    if (times < 0 && action.task().equals("monitor")) {
      times = 1; // otherwise the monitor would keep failing until the replay ends
    }
    happened.accept(
        action.task()
            + " of "
            + action.resource()
            + (action.node() == null ? "" : " on " + action.node())
            + (action.hangs() ? " will hang" : " will return " + action.exitCode()));
    long waitMs = 0;
    for (String primitive : View.primitives(cluster.cib(), action.resource())) {
      cluster
          .virtual()
          .actualState()
          .arm(
              new AgentFault(
                  primitive,
                  action.node(),
                  action.task(),
                  action.exitCode(),
                  action.hangs(),
                  action.reason(),
                  times));
      if (action.task().equals("monitor")) {
        for (String node : cluster.virtual().actualState().nodesOf(primitive)) {
          if (action.node() == null || action.node().equals(node)) {
            waitMs = Math.max(waitMs, detectionDelayMs(primitive, node));
          }
        }
      }
    }
    return waitMs;
  }

  private long detectionDelayMs(String primitive, String node) {
    long everyMs = cluster.virtual().actualState().longestMonitorIntervalMs(primitive, node);
    if (everyMs == 0) {
      notes.accept(
          primitive
              + " has no monitor on "
              + node
              + ", so the cluster does not detect its failure");
      return MARGIN_MS;
    }
    return everyMs + 2 * timing.monitorMs() + MARGIN_MS;
  }

  private void configuration(StepAction action)
      throws EditException, ScenarioException, InapplicableStepException {
    ConfigurationEdit edit = new ConfigurationEdit(cluster.cib());
    if (action instanceof Configure a) {
      Element configuration = documents.read(a.document()).child("configuration");
      change(
          configuration,
          "configuration replaced"
              + (ScenarioReader.isDocument(a.document()) ? "" : " by " + a.document()));
      return;
    }
    change(edit, describe(edit, action));
  }

  /** Applies an action to the configuration edit and returns a description of the change. */
  private String describe(ConfigurationEdit edit, StepAction action)
      throws EditException, InapplicableStepException {
    if (action instanceof SetNodeAttribute a) {
      for (String node : a.nodes()) {
        edit.nodeAttribute(node, a.name(), value(a.value()));
      }
      return String.join(", ", a.nodes()) + ": " + a.name() + "=" + a.value();
    }
    if (action instanceof Move a) {
      if (a.node() != null) {
        edit.move(a.resource(), a.node());
        return a.resource() + " moved to " + a.node();
      }
      return banFromCurrent(edit, a.resource());
    }
    if (action instanceof Ban a) {
      edit.ban(a.resource(), banTarget(a));
      return a.resource() + " banned from " + a.node();
    }
    if (action instanceof Clear a) {
      edit.clear(a.resource(), null);
      return "moves and bans of " + a.resource() + " cleared";
    }
    if (action instanceof SetMeta a) {
      for (String resource : a.resources()) {
        edit.meta(resource, a.name(), value(a.value()));
      }
      return String.join(", ", a.resources()) + ": " + a.name() + "=" + a.value();
    }
    if (action instanceof SetParameters a) {
      for (Map.Entry<String, String> parameter : a.parameters().entrySet()) {
        edit.parameter(a.resource(), parameter.getKey(), value(parameter.getValue()));
      }
      return a.resource() + ": parameters " + a.parameters();
    }
    if (action instanceof SetProperties a) {
      a.properties().forEach((name, value) -> edit.property(name, value(value)));
      return "cluster options " + a.properties();
    }
    throw new IllegalArgumentException("Unsupported action: " + action);
  }

  /**
   * Returns the target of a ban. Its lifetime is measured from the wall clock of the leader, where
   * the command is issued.
   */
  private MoveTarget banTarget(Ban ban) {
    if (ban.lifetimeMs() == 0) {
      return MoveTarget.on(ban.node());
    }
    long nowMs = cluster.virtual().machine(cluster.state().node()).wallMs();
    return MoveTarget.until(ban.node(), Instant.ofEpochMilli(nowMs + ban.lifetimeMs()));
  }

  private String banFromCurrent(ConfigurationEdit edit, String resource)
      throws EditException, InapplicableStepException {
    List<String> primitives = View.primitives(cluster.cib(), resource);
    Set<String> nodes = cluster.virtual().actualState().nodesOf(primitives.get(0));
    if (nodes.isEmpty()) {
      throw new InapplicableStepException(
          "resource '" + resource + "' is not running; specify the target node with 'to'");
    }
    for (String node : nodes) {
      edit.ban(resource, node);
    }
    return resource + " moved away from " + String.join(", ", nodes);
  }

  private static String value(String text) {
    return text.isEmpty() ? null : text;
  }

  private void change(ConfigurationEdit edit, String what) {
    change(edit.result(), what);
  }

  private void change(Element configuration, String what) {
    happened.accept(what);
    cluster.ask(new Command.ChangeConfiguration(null, configuration, what, "replay"));
  }
}
