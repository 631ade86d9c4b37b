package io.rulemaker.scenarios.replay;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.explain.PlacementReasons;
import io.rulemaker.analysis.guard.OscillationDetector;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Planner;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.leader.replication.Housekeeping;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.OptionsReader;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The cluster of a replay: a {@link VirtualCluster} without random events. Applies the actions of
 * each step and runs the cluster until it converges.
 */
final class ReplayedCluster {
  /** The cluster fails to converge if it makes more decisions than this without a pause. */
  private static final int MAX_DECISIONS = 200;

  private static final long CONVERGENCE_TIMEOUT_MS = 4 * 3_600_000L;

  private static final long POLL_INTERVAL_MS = 20;

  /**
   * How long the cluster must be idle to count as converged. Exceeds the maximum message latency.
   */
  private static final long IDLE_PERIOD_MS = 100;

  /** The minimum time without decisions that is considered a pause; see {@link #MAX_DECISIONS}. */
  private static final long PAUSE_MS = 60_000;

  /** The initial part of a wait that is simulated in full. After it, idle periods are skipped. */
  private static final long UNSKIPPED_WAIT_MS = 3_600_000;

  private static final long COMMAND_TIMEOUT_MS = 60_000;

  private final VirtualCluster cluster;
  private final Consumer<String> notes;
  private final Map<TransitionGraph, List<Cause>> reasons = new IdentityHashMap<>();

  /** The unmanaged instances on each node, as of the last decision that saw it shutting down. */
  private final Map<String, Set<String>> unmanagedAtShutdown = new HashMap<>();

  private final Set<Derivation> firedRules = new HashSet<>();
  private final Element initial;
  private MemberDocument backup;
  private int decisions;
  private boolean explains = true;
  private long events;
  private Runnable afterEachEvent = () -> {};

  /** Thrown when the cluster does not converge. The message is a single line for the operator. */
  static final class NotConvergedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotConvergedException(String reason) {
      super("the cluster did not converge: " + reason);
    }
  }

  /**
   * Creates a cluster in which no node is up yet.
   *
   * @param cib the initial CIB, already upgraded to the newest schema
   * @param notes receives notices for the operator, one line each
   */
  ReplayedCluster(
      Element cib,
      PolicySet policies,
      QuorumCounter.Settings quorum,
      Timing timing,
      long startMs,
      Consumer<String> notes) {
    this.notes = notes;
    Element configured = cib.copy();
    configured.children("status").forEach(Element::detach);
    // Add the leader-maintained nodes and properties up front. Otherwise the first leader would add
    // them and trigger an extra decision.
    Housekeeping.complete(
        configured.getOrCreateChild("configuration"),
        quorum.members(),
        false,
        VirtualCluster.NAME,
        ZoneId.of("UTC"));
    keepKafkaDefault(configured, startMs);
    this.initial = configured;
    this.cluster =
        new VirtualCluster(
            quorum, policies, configured, startMs, new RandomChoices.None(timing), null);
    cluster.setDeciderFactory(this::decider);
  }

  /** The simulated nodes have direct connections, which have another default. */
  private static void keepKafkaDefault(Element cib, long startMs) {
    ClusterProperties properties = ClusterProperties.of(cib, startMs / 1000);
    boolean unfences = OptionsReader.isUnfencingInUse(new CibDocument(cib));
    if (properties
        .brokerOutagePolicy()
        .keepsFencedResources(properties.fencingEnabled(), unfences)) {
      Element options = cib.getOrCreateChild("configuration").getOrCreateChild("crm_config");
      options
          .add("cluster_property_set", "kafka-defaults")
          .addPair("kafka-defaults-policy", "no-quorum-policy", "freeze");
    }
  }

  /** Stops explaining decisions, which takes longer than making them. */
  void omitReasons() {
    explains = false;
  }

  VirtualCluster virtual() {
    return cluster;
  }

  Set<Derivation> firedRules() {
    return firedRules;
  }

  /** Sets a task that runs between the events of the simulation. */
  void afterEachEvent(Runnable task) {
    afterEachEvent = task;
  }

  private boolean next(long endMs) {
    boolean ran = cluster.next(endMs);
    events += ran ? 1 : 0;
    afterEachEvent.run();
    return ran;
  }

  private Controller.Decider decider(PolicySet policies) {
    SchedulerSession session =
        new SchedulerSession(
            new Scheduler(
                policies.changes().isEmpty()
                    ? policies
                    : policies.withListener((fact, rule) -> firedRules.add(rule))));
    OscillationDetector detector = new OscillationDetector(policies);
    return snapshot -> decide(session, detector, snapshot);
  }

  private Decision decide(
      SchedulerSession session, OscillationDetector detector, ClusterSnapshot snapshot) {
    Planner planner = new Planner(session);
    var planned = explains ? planner.decide(snapshot, PlacementReasons::new) : null;
    Decision decision = explains ? planned.decision() : planner.decide(snapshot);
    detector.check(snapshot, decision);
    firedRules.addAll(decision.cluster().userConclusions.rules());
    reasons.put(
        decision.graph(),
        explains
            ? ServiceLocations.causes(new Explainer(decision, planned.recorder()))
            : List.of());
    for (Node node : decision.cluster().nodes) {
      if (node.online() && node.shuttingDown()) {
        unmanagedAtShutdown.put(node.name, unmanagedOn(node, decision));
      }
    }
    return decision;
  }

  /** Omits blocked instances, because a shutdown must wait for them. */
  private static Set<String> unmanagedOn(Node node, Decision decision) {
    return decision.cluster().primitives().stream()
        .filter(each -> !each.isManaged() && !each.isBlocked() && each.seen.activeOn.contains(node))
        .map(Primitive::historyId)
        .collect(Collectors.toSet());
  }

  /** Returns whether a node may shut down gracefully without stopping an instance. */
  boolean mayLeaveRunning(String node, String instance) {
    return unmanagedAtShutdown.getOrDefault(node, Set.of()).contains(instance);
  }

  /** Returns the reasons for a decision. */
  List<Cause> reasonsOf(TransitionPlan decision) {
    decisions++;
    return reasons.remove(decision.graph());
  }

  /**
   * Returns the leader's state, or null if there is no leader. In a partitioned cluster, prefers a
   * quorate leader, then the leader with the most members.
   */
  Reply.State state() {
    return cluster.machines().stream()
        .filter(machine -> machine.serves() && machine.service().responds())
        .filter(machine -> machine.service().claimsLeadership()) // Each query copies the CIB.
        .map(SimulatedMachine::state)
        .filter(state -> state.node().equals(state.leader()))
        .max(
            Comparator.comparing(Reply.State::quorate)
                .thenComparing(state -> state.members().size())
                .thenComparing(Reply.State::term))
        .orElse(null);
  }

  /**
   * Returns the leader's CIB. Without a leader, returns a member's persisted CIB, or the initial
   * CIB if none has been persisted.
   */
  Element cib() {
    Reply.State state = state();
    if (state != null) {
      return state.cib();
    }
    return cluster.machines().stream()
        .map(machine -> machine.disk().durable())
        .filter(document -> document != null && document.writtenIn() > 0)
        .map(MemberDocument::cib)
        .findFirst()
        .orElse(initial);
  }

  /** Copies a machine's persisted CIB, as {@code cluster backup} does. */
  void backUp(SimulatedMachine machine) {
    backup = machine.disk().durable();
  }

  /** Returns the last backup; null if none was taken. */
  MemberDocument backup() {
    return backup;
  }

  boolean quorate() {
    Reply.State state = state();
    return state != null && state.quorate();
  }

  /** Returns the names of the nodes whose cluster service is running. */
  Set<String> up() {
    Set<String> names = new TreeSet<>();
    cluster.all().stream().filter(SimulatedMachine::serves).forEach(m -> names.add(m.name()));
    return names;
  }

  /** Returns all nodes except the given ones. */
  List<String> allExcept(List<String> some) {
    return cluster.all().stream()
        .map(SimulatedMachine::name)
        .filter(name -> !some.contains(name))
        .toList();
  }

  /** Boots nodes simultaneously and connects them to the network. */
  void join(List<String> nodes) {
    for (String node : nodes) {
      cluster.network().heal(node);
      cluster.boot(cluster.machine(node));
    }
  }

  /** Resumes nodes that were up when the cluster was recorded. */
  void resume(List<String> nodes, Element cib) {
    for (String node : nodes) {
      cluster.machine(node).resume(cib, RecordedMonitors.of(cib, node, cluster.actualState()));
    }
  }

  /** Shuts down a node gracefully, stopping its resources first, and powers it off. */
  void leave(String node) {
    SimulatedMachine machine = cluster.machine(node);
    machine.service().ask(new Command.SubmitEvent(new Event.ShutdownRequested(node)), reply -> {});
    settle();
    long endMs = cluster.time().nowMs() + COMMAND_TIMEOUT_MS;
    while (machine.serves() && next(endMs)) {
      // Run until the service has left the cluster.
    }
    machine.powerOff("shutdown");
    settle();
  }

  void injectEvent(Event event) {
    ask(new Command.SubmitEvent(event));
  }

  /** Waits for a leader, sends it a command, and waits for the reply. */
  void ask(Command command) {
    long endMs = cluster.time().nowMs() + COMMAND_TIMEOUT_MS;
    Reply.State state = state();
    while (state == null && !up().isEmpty() && next(endMs)) {
      state = state();
    }
    if (state == null) {
      notes.accept("the command was not sent because no member is available");
      return;
    }
    ask(cluster.machine(state.node()), command);
  }

  /** Sends a command to a member and waits for the reply. */
  void ask(SimulatedMachine member, Command command) {
    Reply[] answer = new Reply[1];
    long endMs = cluster.time().nowMs() + COMMAND_TIMEOUT_MS;
    member.service().ask(command, reply -> answer[0] = reply);
    while (answer[0] == null && next(endMs)) {
      // Run until the command has been persisted and answered.
    }
    if (answer[0] instanceof Reply.Refused refused) {
      notes.accept(refused.text());
    }
  }

  /** Runs the cluster until no action is in progress and no decision is pending. */
  void settle() {
    int before = decisions;
    long endMs = cluster.time().nowMs() + CONVERGENCE_TIMEOUT_MS;
    long busyMs = cluster.time().nowMs();
    long polledAfter = -1;
    boolean idle = false;
    while (cluster.time().nowMs() - busyMs < IDLE_PERIOD_MS) {
      if (cluster.time().nowMs() > endMs) {
        long minutes = CONVERGENCE_TIMEOUT_MS / 60_000;
        throw new NotConvergedException("actions are still pending after " + minutes + " min");
      }
      run(POLL_INTERVAL_MS, before, "in this step");
      if (events != polledAfter) {
        polledAfter = events;
        idle = isClusterIdle();
      }
      busyMs = idle ? busyMs : cluster.time().nowMs();
    }
  }

  private boolean isClusterIdle() {
    // Wait for running actions even if their leader has failed. Query the members last, because
    // each of them copies its CIB.
    if (cluster.all().stream().anyMatch(SimulatedMachine::isBusy)
        || !cluster.network().isSettled()) {
      return false;
    }
    return cluster.all().stream()
        .filter(machine -> machine.votes() && machine.serves() && machine.service().responds())
        // A leader is the most likely to be busy.
        .sorted(Comparator.comparing(machine -> !machine.service().claimsLeadership()))
        .map(SimulatedMachine::state)
        .allMatch(
            state -> isAwaitingRecovery(state) || (state.leader() != null && state.settled()));
  }

  /** Returns whether no leader can be elected, because all connected members are recovering. */
  private static boolean isAwaitingRecovery(Reply.State state) {
    return !state.members().isEmpty() && state.voting().recovering().containsAll(state.members());
  }

  /** Advances time, then runs until the cluster has converged. */
  void pass(long ms) {
    run(ms);
    settle();
  }

  /** Advances time without waiting for actions in progress to complete. */
  void run(long ms) {
    long startMs = cluster.time().nowMs();
    long endMs = startMs + ms;
    int before = decisions;
    while (cluster.time().nowMs() < endMs) {
      long fromMs = cluster.time().nowMs();
      int known = decisions;
      boolean maySkip = fromMs - startMs >= UNSKIPPED_WAIT_MS && isClusterIdle();
      // Run long enough to include a heartbeat, which renews all leases before a skip.
      run(
          Math.min(endMs - fromMs, Math.max(PAUSE_MS, cluster.lossDetectionMs())),
          before,
          "while waiting");
      if (decisions == known) {
        before = decisions;
        if (maySkip && isClusterIdle()) {
          cluster.skipIdleTime(fromMs + 1, endMs);
        }
      }
    }
    run(0, before, "while waiting");
  }

  private void run(long ms, int before, String when) {
    long endMs = cluster.time().nowMs() + ms;
    while (next(endMs)) {
      if (decisions - before > MAX_DECISIONS) {
        throw new NotConvergedException(MAX_DECISIONS + " decisions " + when);
      }
    }
  }
}
