package io.rulemaker.harness.sim;

import io.rulemaker.admin.status.StatusView;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Remedy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.TraceFormatter;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.transport.kafka.KafkaSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A simulated operator that sends commands to random members and tracks the acknowledged changes,
 * which must never be lost. Each change leaves a marker in the configuration.
 */
final class SimulatedOperator {
  /** The number of denied commands after which the operator asks only members, not executors. */
  private static final int MAX_DENIALS = 10;

  private final VirtualCluster cluster;
  private final RandomChoices random;
  private final Set<String> acknowledged = new TreeSet<>();
  private final Map<String, UnreplicatedChange> unreplicatedChanges = new TreeMap<>();
  private Consumer<String> acknowledgementCheck = marker -> {};
  private int changes;
  private int denials;
  private int loads;
  private SimulatedMachine spared;
  private ConfigurationRepair repair;

  /**
   * A change that one member of a two-node cluster acknowledged without the other member.
   *
   * @param run the instance of the service that acknowledged the change
   * @param otherRuns the instances of the other members that were running and may not have had the
   *     change; there are several while a third member is being added
   * @param base the markers of all changes in the acknowledging member's configuration
   */
  private record UnreplicatedChange(String run, Set<String> otherRuns, Set<String> base) {
    /**
     * Returns whether two changes were concurrent: neither was based on the other, and both
     * acknowledging services were running when one of the changes was made.
     */
    boolean isConcurrentWith(String marker, UnreplicatedChange other, String otherMarker) {
      return !base.contains(otherMarker)
          && !other.base.contains(marker)
          && (otherRuns.contains(other.run) || other.otherRuns.contains(run));
    }
  }

  interface Change {
    void make(ConfigurationEdit edit) throws EditException;
  }

  SimulatedOperator(VirtualCluster cluster, RandomChoices random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** Makes the operator never shut down a machine. */
  void spare(SimulatedMachine machine) {
    spared = machine;
  }

  /** Sets the check that receives the marker of each change as soon as it is acknowledged. */
  void checkAcknowledgements(Consumer<String> check) {
    acknowledgementCheck = check;
  }

  /** Returns the markers of all changes that were acknowledged. */
  Set<String> acknowledged() {
    return acknowledged;
  }

  /**
   * Returns the markers of acknowledged changes that are missing from a configuration. Conflicting
   * changes in a two-node cluster without fencing are exempt: both members accept changes during a
   * partition, and only one side is kept afterwards (docs/reference/node.md).
   *
   * @param markers the markers that the configuration contains
   */
  Set<String> lost(Set<String> markers) {
    Set<String> lost = new TreeSet<>(acknowledged);
    lost.removeAll(markers);
    Set<String> accounted = new TreeSet<>(markers);
    boolean more = true;
    while (more) {
      more = lost.removeIf(marker -> isSuperseded(marker, accounted) && accounted.add(marker));
    }
    return lost;
  }

  private boolean isSuperseded(String marker, Set<String> accounted) {
    UnreplicatedChange change = unreplicatedChanges.get(marker);
    return change != null
        && accounted.stream()
            .filter(unreplicatedChanges::containsKey)
            .anyMatch(
                other -> change.isConcurrentWith(marker, unreplicatedChanges.get(other), other));
  }

  /** Issues a random operator command. */
  void issueRandomCommand() {
    switch (random.between(0, 14)) {
      case 0, 1, 2 -> submitMarkerChange(() -> {});
      case 10, 11, 12 -> changeResource();
      case 13 -> deleteResource();
      case 14 -> changeLossDetection();
      case 3, 4 -> moveRandomResource();
      case 5 -> standby();
      case 6 -> reenableAllResources();
      case 7 -> cleanUp(random.percent(70));
      case 8 -> shutDown(random.pick(cluster.all()));
      default -> fence();
    }
  }

  /** Loads the initial configuration into a new cluster, replacing all earlier changes. */
  void configure(Element configuration) {
    int before = loads;
    ask(
        "the configuration",
        new Command.ChangeConfiguration(null, configuration.copy(), "all", "operator"),
        reply -> {
          if (reply instanceof Reply.Done) {
            acknowledged.clear();
            loads++;
          } else {
            cluster.time().after(1_000, () -> retryConfigure(configuration, before));
          }
        });
  }

  /** Repeats a request unless another one has succeeded, because that would undo later changes. */
  private void retryConfigure(Element configuration, int loadsBefore) {
    if (loads == loadsBefore) {
      configure(configuration);
    }
  }

  /** Returns whether a request of {@link #configure} has been acknowledged. */
  boolean hasConfigured() {
    return loads > 0;
  }

  /** Submits a configuration change that only adds a marker, then runs {@code whenAsked}. */
  void submitMarkerChange(Runnable whenAsked) {
    queryState(
        state -> {
          change(state, "marker only", edit -> {});
          whenAsked.run();
        });
  }

  void changeLossDetection() {
    long minMs = cluster.network().usesBrokers() ? KafkaSettings.MIN_LOSS_DETECTION_MS : 0;
    String value =
        new LossDetection(Math.max(minMs, RandomSettings.anyTimeout(random).ms())).toString();
    queryState(
        state ->
            change(
                state,
                "loss detection time " + value,
                edit -> edit.property(LossDetection.PROPERTY, value)));
  }

  void moveRandomResource() {
    String node = random.pick(cluster.all()).name();
    queryState(
        state -> {
          List<String> resources = RunQueries.movableResources(state.cib());
          if (!resources.isEmpty() && RunQueries.hasNode(state.cib(), node)) {
            String resource = random.pick(resources);
            if (random.percent(60)) {
              change(state, "move " + resource, edit -> edit.move(resource, node));
            } else {
              change(state, "clear " + resource, edit -> edit.clear(resource, null));
            }
          }
        });
  }

  /** Moves all primitives and groups to the node that runs the fewest services. */
  void relocateResources() {
    String node =
        cluster.all().stream()
            .map(SimulatedMachine::name)
            .min(Comparator.comparingInt(name -> cluster.actualState().servicesOn(name).size()))
            .orElseThrow();
    queryState(
        state -> {
          if (RunQueries.hasNode(state.cib(), node)) {
            change(
                state,
                "move all to " + node,
                edit -> {
                  for (String resource : RunQueries.movableResources(state.cib())) {
                    edit.move(resource, node);
                  }
                });
          }
        });
  }

  /** Changes a parameter or the agent of a resource. */
  private void changeResource() {
    queryState(
        state -> {
          List<String> primitives = CibQueries.services(state.cib());
          if (primitives.isEmpty()) {
            return; // The member has not received the configuration yet.
          }
          String resource = random.pick(primitives);
          String value = Integer.toString(random.between(1, 1_000));
          if (random.percent(80)) {
            change(
                state,
                "parameter of " + resource,
                edit -> edit.parameter(resource, "number", value));
          } else {
            change(
                state,
                "agent of " + resource,
                edit -> edit.tree().find(resource).set("provider", "sim" + value));
          }
        });
  }

  private void deleteResource() {
    queryState(
        state -> {
          List<String> resources = new ArrayList<>(RunQueries.movableResources(state.cib()));
          if (resources.size() > 1) {
            String resource = random.pick(resources);
            change(state, "delete " + resource, edit -> edit.delete(resource));
          }
        });
  }

  private void standby() {
    String node = random.pick(cluster.all()).name();
    queryState(
        state -> {
          if (RunQueries.hasNode(state.cib(), node)) {
            change(state, "standby " + node, edit -> edit.nodeAttribute(node, "standby", "on"));
          }
        });
  }

  /** Makes {@link #reenableAllResources} undo all restrictions from now on. */
  void beginRepair(ConfigurationRepair complete) {
    repair = complete;
  }

  /** Returns whether a CIB has restrictions that the operator is about to undo. */
  boolean isRepairing(Element cib) {
    return repair != null && !repair.isComplete(cib);
  }

  /** Brings all nodes out of standby and clears the constraints created by resource moves. */
  void reenableAllResources() {
    queryState(
        state -> {
          if (repair == null) {
            change(state, "re-enable all resources", edit -> undo(state.cib(), edit));
          } else {
            undoRestrictions(state);
          }
        });
  }

  private void undoRestrictions(Reply.State state) {
    change(state, "undo all restrictions", repair::apply);
    repair.transientChanges(state.cib()).forEach(this::injectEvent);
  }

  private void undo(Element cib, ConfigurationEdit edit) throws EditException {
    for (SimulatedMachine machine : cluster.all()) {
      if (RunQueries.hasNode(cib, machine.name())) {
        edit.nodeAttribute(machine.name(), "standby", null);
      }
    }
    for (String resource : RunQueries.movableResources(cib)) {
      edit.clear(resource, null);
    }
  }

  /** Starts all stopped services and clears all operation history. */
  void restart() {
    cluster.all().stream().filter(machine -> !machine.serves()).forEach(cluster::boot);
    cleanUp(false);
  }

  /**
   * Clears only the failures if {@code failuresOnly} is true, or the whole operation history
   * otherwise.
   */
  void cleanUp(boolean failuresOnly) {
    injectEvent(new Event.HistoryCleared(null, null, failuresOnly));
  }

  /**
   * Responds to what the status shows, and otherwise sends no command. Any command causes a new
   * decision, which would hide a cluster that has stalled. For the same reason, nothing is cleaned
   * up while a failure remains that the cluster must recover by fencing.
   */
  void followStatus() {
    queryState(
        state -> {
          if (isRepairing(state.cib())) {
            undoRestrictions(state);
          }
          if (!FencedFailures.awaitRecovery(state.cib())) {
            clearFailures(state);
          }
          PolicyRecord.of(state.cib()).disabled().forEach(each -> enableIfSound(each.file()));
        });
  }

  private void clearFailures(Reply.State state) {
    StatusView status = StatusView.of(state, cluster.time().nowMs() / 1000);
    if (!status.cluster().failedOperations.isEmpty()
        || status.health().problems().stream().anyMatch(each -> each.kind().equals("failed"))
        || ConvergenceChecker.findFailedStop(state.cib()) != null) {
      cleanUp(true);
    }
    status.uncertainty().holders().forEach(this::followRemedy);
  }

  /** Enables a library policy that an injected failure has disabled, so that its bans end. */
  private void enableIfSound(String file) {
    if (cluster.policies().sources().stream().anyMatch(source -> source.file().equals(file))) {
      ask("enable " + file, new Command.EnablePolicy(file), reply -> {});
    }
  }

  /** Follows the first remedy of a holder. {@link RemedyDrill} also tries the others. */
  private void followRemedy(Holder holder) {
    Remedy remedy = holder.remedies().get(0);
    if (remedy == Remedy.REFRESH) {
      injectEvent(new Event.HistoryCleared(null, holder.node(), false));
    } else if (remedy == Remedy.RELEASE
        && cluster.actualState().service(holder.node(), holder.resource()) == null) {
      ask(
          "release " + holder,
          new Command.ReleaseResource(holder.resource(), holder.node()),
          reply -> {});
    }
  }

  /** Applies a change to the configuration that a random member reports. */
  void edit(String what, Change change) {
    queryState(state -> change(state, what, change));
  }

  /** Requests a graceful shutdown of a node, forced or not, or sometimes of the whole cluster. */
  void shutDown(SimulatedMachine machine) {
    long variant = cluster.time().nowMs() % 6;
    if (variant == 0 && spared == null) {
      ask("stop the cluster", new Command.StopCluster(), reply -> {});
    } else if (variant == 1 && machine != spared) {
      ask("leave " + machine.name(), new Command.Leave(machine.name()), reply -> {});
    } else if (machine != spared) {
      injectEvent(new Event.ShutdownRequested(machine.name()));
    }
  }

  void fence() {
    String node = random.pick(cluster.all()).name();
    String action = random.percent(70) ? "reboot" : "off";
    ask("fence " + node, new Command.FenceNow(node, action), reply -> {});
  }

  private void injectEvent(Event event) {
    ask(TraceFormatter.of(event), new Command.SubmitEvent(event), reply -> {});
  }

  /** Queries the state of a random member and passes it to {@code then} after a delay. */
  private void queryState(Consumer<Reply.State> then) {
    ask(
        "query state",
        new Command.Query(),
        reply -> {
          if (reply instanceof Reply.State state && state.cib() != null) {
            // Simulate the operator's think time, during which the configuration may change.
            cluster.time().after(random.skewedLow(0, 2_000), () -> then.accept(state));
          }
        });
  }

  private void change(Reply.State state, String what, Change change) {
    ConfigurationEdit edit = new ConfigurationEdit(state.cib());
    try {
      change.make(edit);
    } catch (EditException e) {
      throw new IllegalStateException(e);
    }
    SimulatedMachine asked = pickNode();
    if (asked != null) {
      submit(
          asked,
          state.cib(),
          Command.ChangeConfiguration.of(state.cib(), edit.result(), what, "operator", 0),
          reply -> {});
    }
  }

  /**
   * Adds a new marker to a configuration change and sends it. The change also keeps the markers of
   * its base CIB, so that an undo does not count as a lost change.
   */
  void submit(
      SimulatedMachine asked,
      Element base,
      Command.ChangeConfiguration change,
      Consumer<Reply> then) {
    String marker = RunQueries.MARKER_PREFIX + ++changes;
    Set<String> markers = RunQueries.markers(base);
    markers.add(marker);
    ConfigurationTree tree = new ConfigurationTree(change.configuration());
    Element options = change.configuration().getOrCreateChild("crm_config");
    for (String name : markers) {
      NameValueBlocks.set(
          tree, options, "cluster_property_set", "cib-bootstrap-options", name, "1");
    }
    send(
        asked,
        change.what() + " as " + marker,
        change,
        reply -> {
          answered(marker, asked, reply);
          then.accept(reply);
        });
    // Track the change now: the member may store it and then crash before responding.
    if (asked.votes()
        && asked.disk().durable() != null
        && mayDiverge()
        && !cluster.isFullyConnected()) {
      recordIfSoleWriter(marker, asked);
    }
  }

  private void answered(String marker, SimulatedMachine asked, Reply reply) {
    if (reply instanceof Reply.Done) {
      acknowledgementCheck.accept(marker);
      acknowledged.add(marker);
      if (mayDiverge()) {
        trackIfUnreplicated(marker, asked);
      }
    }
  }

  /** Returns whether both members would stay quorate and accept changes during a partition. */
  private boolean mayDiverge() {
    return cluster.quorum().twoNode() && !cluster.fences();
  }

  /**
   * Remembers an acknowledged change if only one member has stored it. If {@code asked} is an
   * executor, the change is attributed to the member whose disk contains it.
   */
  private void trackIfUnreplicated(String marker, SimulatedMachine asked) {
    cluster.machines().stream()
        .filter(machine -> machine == asked || !asked.votes() && has(machine, marker))
        .filter(SimulatedMachine::serves)
        .findFirst()
        .ifPresent(writer -> recordIfSoleWriter(marker, writer));
  }

  private void recordIfSoleWriter(String marker, SimulatedMachine writer) {
    List<SimulatedMachine> peers =
        cluster.machines().stream()
            // A machine that is waiting to be added has no configuration, and is not a peer.
            .filter(other -> other != writer && other.disk().durable() != null)
            // Also treat the change as unreplicated if the members are not yet reliably connected.
            .filter(other -> !has(other, marker) || !cluster.isFullyConnected())
            .toList();
    if (!peers.isEmpty()) {
      Set<String> otherRuns =
          peers.stream()
              .filter(SimulatedMachine::serves)
              .map(other -> other.service().instance())
              .collect(Collectors.toSet());
      Set<String> base = RunQueries.markers(writer.disk().durable().cib());
      unreplicatedChanges.put(
          marker, new UnreplicatedChange(writer.service().instance(), otherRuns, base));
    }
  }

  private static boolean has(SimulatedMachine member, String marker) {
    MemberDocument stored = member.disk().durable();
    return stored != null && RunQueries.markers(stored.cib()).contains(marker);
  }

  /** Sends a command to a random running node, if there is one. */
  private void ask(String what, Command command, Consumer<Reply> then) {
    SimulatedMachine machine = pickNode();
    if (machine != null) {
      send(machine, what, command, then);
    }
  }

  /** Returns a random running node; null if there is none. */
  private SimulatedMachine pickNode() {
    List<SimulatedMachine> serving =
        cluster.all().stream()
            .filter(
                machine ->
                    machine.serves()
                        && (machine.votes() || (repair == null && denials < MAX_DENIALS)))
            .toList();
    return serving.isEmpty() ? null : random.pick(serving);
  }

  /** Sends a command that does not change the configuration. A reply is not guaranteed. */
  void send(SimulatedMachine machine, Command command, Consumer<Reply> then) {
    send(machine, TraceFormatter.of(command), command, then);
  }

  private void send(SimulatedMachine machine, String what, Command command, Consumer<Reply> then) {
    cluster.trace().log("operator", () -> "asks " + machine.name() + ": " + what);
    machine
        .service()
        .ask(
            command,
            reply -> {
              cluster.trace().log("operator", () -> what + ": " + TraceFormatter.of(reply));
              if (reply instanceof Reply.Refused refused && refused.kind() == Reply.Kind.DENIED) {
                denials++;
              }
              then.accept(reply);
            });
  }
}
