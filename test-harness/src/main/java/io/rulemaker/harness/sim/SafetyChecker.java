package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Checks the safety invariants at every step. Violations include two active instances of a
 * singleton resource, a start before the failed node is fenced, actions dispatched by a leader
 * without quorum, two leaders in one term, and actions executed for a superseded leader.
 */
class SafetyChecker implements Watcher {
  private static final Set<String> NEEDS_QUORUM =
      Set.of("start", "promote", "migrate_to", "migrate_from");
  private static final List<String> SELF_INITIATED_TASKS = List.of("stop", "demote");

  /** The action ID of actions that an executor initiates itself; leaders never use this ID. */
  private static final int LOCAL_ACTION_ID = 0;

  private final ActualState actualState;
  private final boolean fencing;
  private final BooleanSupplier isFullyConnected;
  private final Map<Long, String> controllers = new HashMap<>();
  private final Map<OperationRequest, Long> terms = new IdentityHashMap<>();
  private final Map<String, Long> newestTerm = new HashMap<>();
  private final Map<String, Set<String>> mayRun = new TreeMap<>();

  /**
   * The nodes on which a leader may consider each primitive active, keyed by primitive ID. For
   * cloned primitives, nodes are only added, never removed.
   */
  private final Map<String, Set<String>> lastStartedOn = new HashMap<>();

  /** For each leader, the primitives that were active in its partition at its last decision. */
  private final Map<String, Set<String>> activeAtDecision = new HashMap<>();

  /** For each node, the resources that were unmanaged in a decision about its shutdown. */
  private final Map<String, Set<String>> unmanagedAtShutdown = new HashMap<>();

  /** The target of each live migration that no stop or start has followed, by resource. */
  private final Map<String, String> migrationTargets = new HashMap<>();

  private final Set<String> unconfirmed = new TreeSet<>();
  private final Set<String> servedSinceBoot = new TreeSet<>();
  private final Counts counts = new Counts();
  private boolean leadersOnly;

  /** Counts of the events checked. */
  static final class Counts {
    int steps;
    int decisions;
    int operations;
    int fencings;
    int leaders;
  }

  /**
   * Creates a checker.
   *
   * @param fencing whether fencing is enabled
   * @param isFullyConnected whether all members have been connected for a while; a partitioned
   *     cluster without fencing inevitably runs singletons on multiple nodes
   */
  SafetyChecker(ActualState actualState, boolean fencing, BooleanSupplier isFullyConnected) {
    this.actualState = actualState;
    this.isFullyConnected = isFullyConnected;
    this.fencing = fencing;
  }

  /** Creates a checker and attaches it to a cluster. */
  static SafetyChecker watch(VirtualCluster cluster) {
    return watch(cluster, cluster.fences());
  }

  /** Attaches a checker to a cluster whose services may not all wait for fencing. */
  static SafetyChecker watch(VirtualCluster cluster, boolean fencing) {
    SafetyChecker safety =
        new SafetyChecker(cluster.actualState(), fencing, cluster::isFullyConnected);
    cluster.watch(safety);
    return safety;
  }

  /**
   * Disables all checks except those on leaders, terms and quorum. Used when the configuration is
   * fuzzed, because the permitted number of resource instances is then unknown.
   */
  void restrictToLeaderChecks() {
    leadersOnly = true;
  }

  /** Forgets all terms seen so far. Called after all members are restored from a backup. */
  void forgetTerms() {
    controllers.clear();
    newestTerm.clear();
  }

  /**
   * Forgets the terms that were recorded only on a node's lost disk, so that they may be reused.
   *
   * @param remembered the highest term on the disks of the other members
   */
  void handleDiskLoss(String node, long remembered) {
    newestTerm.remove(node);
    controllers.keySet().removeIf(term -> term > remembered);
  }

  /** Forgets the operations seen so far, to save memory. Call it only while the cluster is idle. */
  void forgetOperations() {
    terms.clear();
  }

  Counts counts() {
    return counts;
  }

  @Override
  public void stepped(String node, MemberInput input) {
    counts.steps++;
    servedSinceBoot.add(node);
    if (input instanceof MemberInput.MessageReceived received
        && received.message() instanceof MemberMessage.FetchResponse) {
      forgetIfRebooted(received.sender());
    }
  }

  /** A rebooted node that has reported its holds stays empty, even if it loses power again. */
  private void forgetIfRebooted(String node) {
    if (unconfirmed.contains(node) && servedSinceBoot.contains(node)) {
      mayRun.forEach(
          (resource, nodes) ->
              nodes.removeIf(
                  each -> each.equals(node) && actualState.service(node, resource) == null));
    }
  }

  @Override
  public void wanted(String node, MemberOutput output) {
    if (output instanceof MemberOutput.SaveInput input) {
      for (Element state : input.cib().childrenOf("status", "node_state")) {
        recordUnmanagedResources(input.cib(), state.get("uname"));
      }
    }
  }

  private void recordUnmanagedResources(Element cib, String node) {
    if (node != null && NodeState.of(cib, node).attributes().containsKey("shutdown")) {
      actualState.servicesOn(node).stream()
          .filter(
              resource ->
                  UnmanagedResources.isUnmanaged(
                      cib, resource, node, possibleHolders(cib, resource)))
          .forEach(unmanagedAtShutdown.computeIfAbsent(node, name -> new TreeSet<>())::add);
    }
  }

  /**
   * Returns the nodes that run a resource, that started it and are lost without a known fencing, or
   * to which its unfinished live migration leads.
   */
  private Set<String> possibleHolders(Element cib, String resource) {
    Set<String> nodes = new TreeSet<>(lastStartedOn.getOrDefault(resource, Set.of()));
    nodes.removeIf(node -> !unconfirmed.contains(node) && !NodeState.of(cib, node).isLost());
    nodes.addAll(actualState.nodesOf(resource));
    Optional.ofNullable(migrationTargets.get(resource)).ifPresent(nodes::add);
    return nodes;
  }

  private void trackMigration(OperationRequest request) {
    if (request.is(Task.MIGRATE_TO)) {
      migrationTargets.put(request.resource(), request.meta().get("migrate_target"));
    } else if (request.is(Task.STOP) || request.is(Task.START)) {
      migrationTargets.remove(request.resource());
    }
  }

  @Override
  public void onEffect(SimulatedService service, Effect effect) {
    if (effect instanceof Effect.Decided) {
      counts.decisions++;
      Set<String> active = new TreeSet<>(lastStartedOn.keySet());
      active.removeIf(name -> lastStartedOn.get(name).stream().noneMatch(service::sees));
      activeAtDecision.put(service.node(), active);
      mayRun.keySet().forEach(resource -> forgetRebootedNodes(service, resource));
    }
  }

  /**
   * Checks that a leader without quorum does not start, promote or migrate resources, or fence
   * nodes outside its partition.
   */
  @Override
  public void sent(SimulatedService service, Message message) {
    MemberDocument stored = service.machine().disk().durable();
    if (message instanceof MemberMessage.Hello && stored != null) {
      // Guarantee 1 does not cover a term that an unwritable member has had only in memory.
      newestTerm.computeIfPresent(service.node(), (any, term) -> Math.min(term, stored.promised()));
    } else if (message instanceof Effect.PerformOperation action
        && NEEDS_QUORUM.contains(action.request().task())
        && !isFrozenRecovery(service, action.request())
        && !RunQueries.requires(service, action.request(), "nothing")) {
      needsQuorum(service, action.request().key() + " on " + action.node());
    } else if (message instanceof Effect.FenceNode action
        && action.key().transition() >= 0 // An operator can fence without quorum.
        && !service.sees(action.request().target())) {
      // Without quorum a leader may fence only nodes of its own partition (F-10).
      needsQuorum(service, "the fencing of " + action.request().target());
    }
  }

  /**
   * Forgets that a resource ran on the nodes that have since rebooted and reconnected to a leader.
   * They need no fencing, and with probes disabled, no agent call shows that they are empty.
   */
  private void forgetRebootedNodes(SimulatedService leader, String resource) {

    mayRun
        .get(resource)
        .removeIf(
            node ->
                unconfirmed.contains(node)
                    && leader.sees(node)
                    && servedSinceBoot.contains(node)
                    && actualState.service(node, resource) == null);
  }

  private static void needsQuorum(SimulatedService service, String what) {
    if (!QuorumOracle.hasQuorum(
            service, voter -> service.sees(voter) || voter.startsWith(QuorumOracle.WITNESS))
        && !policy(service).equals("ignore")) {
      throw new InvariantViolation(service.instance() + " dispatched " + what + " without quorum");
    }
  }

  /**
   * Returns whether no-quorum-policy permits an operation without quorum. Under {@code freeze}, a
   * partition may restart or move only the resources that were active in it when the leader decided
   * . Under {@code demote}, the same applies to unpromoted instances.
   */
  private boolean isFrozenRecovery(SimulatedService leader, OperationRequest request) {
    boolean demotable = request.meta().containsKey("promoted_max") && !request.is(Task.PROMOTE);
    return (freezes(leader, request) || (policy(leader).equals("demote") && demotable))
        && activeAtDecision.getOrDefault(leader.node(), Set.of()).contains(primitive(request));
  }

  /** On Kafka, that is the default for devices, and for resources that wait for fencing. */
  private boolean freezes(SimulatedService leader, OperationRequest request) {
    MemberDocument stored = leader.machine().disk().durable();
    return policy(leader).equals("freeze")
        || (stored != null
            && CibQueries.property(stored.cib(), "no-quorum-policy") == null
            && "kafka".equals(CibQueries.property(stored.cib(), "cluster-transport"))
            && !"false".equals(CibQueries.property(stored.cib(), "stonith-enabled"))
            && !RunQueries.requires(leader, request, "quorum", "unfencing"));
  }

  private static String primitive(OperationRequest request) {
    return request.resource().replaceFirst(":\\d+$", "");
  }

  private static String policy(SimulatedService service) {
    MemberDocument stored = service.machine().disk().durable();
    return stored == null
        ? "stop"
        : String.valueOf(CibQueries.property(stored.cib(), "no-quorum-policy"));
  }

  @Override
  public void ordered(String instance, Effect.PerformOperation action) {
    if (!isOwn(instance, action)) {
      checkSingleLeader(action.term(), action.key());
    }
    OperationRequest request = action.request();
    terms.put(request, action.term());
    if (request.is(Task.START) || request.is(Task.MIGRATE_FROM)) {
      Set<String> nodes =
          lastStartedOn.computeIfAbsent(primitive(request), name -> new TreeSet<>());
      // Do not forget the earlier nodes of clones and fence devices, or nodes that are fenced
      // from the storage, because the resource may still be active there.
      if (isSingleton(request)) {
        Set<String> holders = mayRun.getOrDefault(request.resource(), Set.of());
        nodes.removeIf(
            node ->
                !holders.contains(node)
                    && actualState.canWrite(node)
                    && actualState.service(node, request.resource()) == null);
      }
      nodes.add(request.node());
    }
  }

  /**
   * Returns whether an action is a stop or demote that an executor initiated itself, for example
   * because it has no leader.
   */
  private static boolean isOwn(String instance, Effect.PerformOperation action) {
    return action.key() != null
        && action.key().action() == LOCAL_ACTION_ID
        && action.key().controller().equals(instance)
        && SELF_INITIATED_TASKS.contains(action.request().task());
  }

  /** Checks that a fencing action received by a member comes from the only leader of its term. */
  @Override
  public void fencing(SimulatedService service, Effect.FenceNode action) {
    checkSingleLeader(action.term(), action.key());
  }

  private void checkSingleLeader(long term, TransitionKey key) {
    if (key == null) {
      return; // Actions requested by an operator have no transition key.
    }
    String before = controllers.putIfAbsent(term, key.controller());
    if (before == null) {
      counts.leaders++;
    } else if (!before.equals(key.controller())) {
      throw new InvariantViolation(
          "two leaders dispatched actions in term %s: %s and %s"
              .formatted(term, before, key.controller()));
    }
  }

  /**
   * Checks that an agent call does not come from a superseded leader and does not start a singleton
   * before its previous node is fenced.
   */
  @Override
  public void called(String node, OperationRequest request) {
    trackMigration(request);
    counts.operations++;
    Long term = terms.get(request);
    if (term != null && !request.recurring()) {
      long newest = newestTerm.merge(node, term, Math::max);
      if (term < newest) {
        throw new InvariantViolation(
            "%s was performed on %s for term %s after an operation for term %s"
                .formatted(request.key(), node, term, newest));
      }
    }
    if (request.is(Task.START) && isSingleton(request) && !leadersOnly) {
      Set<String> others = mayRun.computeIfAbsent(request.resource(), r -> new TreeSet<>());
      for (String other : others) {
        if (fencing && actualState.conflicts(node, other) && unconfirmed.contains(other)) {
          throw new InvariantViolation(
              "%s was started on %s before its previous node %s was confirmed as fenced"
                  .formatted(request.resource(), node, other));
        }
      }
      others.add(node);
    } else if (request.is(Task.START) && request.meta().containsKey("clone_max")) {
      checkInstanceCount(node, request);
    }
  }

  /** Checks that a start neither exceeds clone-max nor duplicates a globally unique instance. */
  private void checkInstanceCount(String node, OperationRequest request) {
    Set<String> others = actualState.nodesOf(primitive(request));
    others.removeIf(other -> !actualState.conflicts(node, other));
    if (!request.resource().equals(primitive(request))) {
      // Unique instances with different numbers are different services.
      others.removeIf(
          other ->
              actualState.service(other, request.resource()) == null
                  && actualState.service(other, primitive(request)) == null);
    } else if (others.size() < Integers.parse(request.meta().get("clone_max"), Integer.MAX_VALUE)) {
      others.clear();
    }
    if (!others.isEmpty()) {
      actualState.violated(
          "instance %s was started on %s while it was running on %s"
              .formatted(request.resource(), node, String.join(", ", others)));
    }
  }

  /** Updates the nodes on which a resource may be active from the result of an agent call. */
  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    boolean stopped = request.is(Task.STOP) && result.exitCode() == ExitCode.OK;
    boolean notThere =
        request.is(Task.MONITOR)
            && !request.recurring()
            && result.exitCode() == ExitCode.NOT_RUNNING;
    if (stopped || notThere) {
      mayRun.computeIfAbsent(request.resource(), r -> new TreeSet<>()).remove(node);
    }
    // A failed probe also makes a resource count as active.
    if (request.probes() && !notThere) {
      lastStartedOn.computeIfAbsent(primitive(request), name -> new TreeSet<>()).add(node);
    }
  }

  private static boolean isSingleton(OperationRequest request) {
    return !request.agent().standard().equals("stonith")
        && !request.meta().containsKey("clone_max");
  }

  /** Forgets the newest term of a removed node, so that a replacement can reuse the name. */
  @Override
  public void retired(String node) {
    newestTerm.remove(node);
  }

  /**
   * Records a power-off. The machine's resources have stopped, but the cluster must not start them
   * elsewhere until fencing is confirmed.
   */
  @Override
  public void poweredOff(String node) {
    unconfirmed.add(node);
    servedSinceBoot.remove(node);
  }

  /** Records that a fence device or an operator confirmed that a machine runs no resources. */
  @Override
  public void fenced(String node) {
    counts.fencings++;
    confirmedDown(node);
  }

  /** Records that a machine is confirmed to be off, so its resources may start elsewhere. */
  void confirmedDown(String node) {
    unconfirmed.remove(node);
    mayRun.values().forEach(nodes -> nodes.remove(node));
  }

  /** Checks that a service that reports a graceful shutdown leaves no managed resources. */
  @Override
  public void left(String node, MemberOutput.Leave leave) {
    Set<String> running = RunQueries.servicesOn(actualState, node);
    running.removeAll(unmanagedAtShutdown.getOrDefault(node, Set.of()));
    unmanagedAtShutdown.remove(node);
    if (leave.clean() && !running.isEmpty() && !leadersOnly) {
      throw new InvariantViolation(node + " left cleanly, but still runs " + running);
    }
  }

  private boolean shouldEnforceSafety() {
    return !leadersOnly && (fencing || isFullyConnected.getAsBoolean());
  }

  /** Checks the actual resource state for violations after a step. */
  @Override
  public void check() {
    List<ActualState.Violation> violations = actualState.drainViolations();
    if (!violations.isEmpty() && shouldEnforceSafety()) {
      throw new InvariantViolation(violations.get(0).text());
    }
  }
}
