package io.rulemaker.harness.sim;

import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.controller.status.ActionNames;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.harness.generate.Elements;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that a cluster has converged correctly: one leader, one configuration that contains all
 * acknowledged changes, all resources on valid nodes, and no pending actions.
 */
final class ConvergenceChecker {
  private static final long CONVERGENCE_TIMEOUT_MS = 300_000;
  private static final long POLL_INTERVAL_MS = 1_000;
  private static final long INTERVENTION_INTERVAL_MS = 20_000;

  /** How long the leader may take to react if a failure-timeout expires during a transition. */
  private static final long RECHECK_DELAY_MS = 2_000;

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final List<Reply.State> states = new ArrayList<>();
  private final Map<String, Reply.State> answers = new TreeMap<>();
  private String obstacle = "no member was queried";

  ConvergenceChecker(VirtualCluster cluster, SimulatedOperator operator) {
    this.cluster = cluster;
    this.operator = operator;
  }

  /**
   * Advances time until the cluster has converged.
   *
   * @param when the phase name for messages
   * @param intervene an operator intervention that runs every 20 s until the cluster converges
   * @throws InvariantViolation if convergence exceeds a {@link Deadline} of 300 s
   */
  static ConvergenceChecker await(
      VirtualCluster cluster, SimulatedOperator operator, String when, Runnable intervene) {
    ConvergenceChecker checker = new ConvergenceChecker(cluster, operator);
    checker.await(when, intervene);
    if (checker.findUnexplainedActions() != null) {
      cluster.pass(RECHECK_DELAY_MS);
      checker.await(when, intervene);
    }
    return checker;
  }

  private void await(String when, Runnable intervene) {
    Deadline deadline = new Deadline(cluster, CONVERGENCE_TIMEOUT_MS);
    long nextInterventionMs = cluster.time().nowMs() + INTERVENTION_INTERVAL_MS;
    while (obstacle() != null) {
      if (deadline.hasPassed()) {
        throw new InvariantViolation(
            "the cluster did not converge within %s s %s: %s"
                .formatted(deadline.limitMs() / 1000, when, obstacle));
      }
      if (cluster.time().nowMs() > nextInterventionMs) {
        nextInterventionMs += INTERVENTION_INTERVAL_MS;
        intervene.run();
      }
      cluster.pass(POLL_INTERVAL_MS);
    }
  }

  /** Returns the reason why the cluster has not converged; null if it has. */
  String obstacle() {
    states.clear();
    for (SimulatedMachine machine : cluster.machines()) {
      if (!machine.serves()) {
        obstacle = "the service on " + machine.name() + " is not running";
        return obstacle;
      }
      machine.service().ask(new Command.Query(), this::addState);
    }
    obstacle =
        Stream.<Supplier<String>>of(
                this::findDisagreement,
                this::findLaggingExecutor,
                this::findDivergentReplica,
                this::findRestriction,
                () -> findFailedStop(states.get(0).cib()),
                () -> findBlockingFailure(leading().cib()),
                this::findMisplacedResource,
                this::findRunningOrphan,
                this::findPossibleHolder,
                this::findPendingFenceCommand)
            .map(Supplier::get)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    return obstacle;
  }

  private String findPossibleHolder() {
    return Holder.read(leading().cib(), Holder.REPORTED).stream()
        .map(holder -> "the status warns: " + holder.describe())
        .findFirst()
        .orElse(null);
  }

  private void addState(Reply reply) {
    if (reply instanceof Reply.State state) {
      states.add(state);
    }
  }

  private String findDisagreement() {
    int size = cluster.machines().size();
    if (states.size() < size) {
      return "only " + states.size() + " of " + size + " members respond";
    }
    Reply.State first = states.get(0);
    for (Reply.State state : states) {
      if (state.members().size() != size || !state.quorate()) {
        return state.node() + " sees " + state.members() + (state.quorate() ? "" : ", inquorate");
      }
      if (state.leader() == null
          || !state.leader().equals(first.leader())
          || state.term() != first.term()) {
        return "%s follows %s in term %s, %s follows %s in term %s"
            .formatted(
                state.node(),
                state.leader(),
                state.term(),
                first.node(),
                first.leader(),
                first.term());
      }
      if (!state.settled()) {
        return state.node() + " reports that " + state.leader() + " is busy";
      }
    }
    return null;
  }

  /**
   * Describes an executor that is down or lags behind the leader, or returns null if there is none.
   * Executors receive their state from the leader with a short delay.
   */
  private String findLaggingExecutor() {
    for (SimulatedMachine executor : cluster.executors()) {
      if (!executor.serves()) {
        return "the service on " + executor.name() + " is not running";
      }
      Reply.State last = answers.remove(executor.name());
      executor.service().ask(new Command.Query(), reply -> answered(executor.name(), reply));
      if (last == null || last.term() != leading().term()) {
        return executor.name() + " receives no state from the leader";
      }
      if (!RunQueries.hasNode(leading().cib(), executor.name())) {
        return executor.name() + " is not in the configuration";
      }
    }
    return null;
  }

  private void answered(String executor, Reply reply) {
    if (reply instanceof Reply.State state) {
      answers.put(executor, state);
    }
  }

  /**
   * Describes a difference between the members' CIB replicas, or returns null if there is none.
   * Replicas may differ while messages and disk writes are in flight.
   */
  private String findDivergentReplica() {
    Reply.State leading = leading();
    // Even the leader answers queries from its replica, so compare with the controller's original.
    Element original = cluster.machine(leading.node()).service().workingCib().orElseThrow();
    String configuration = RunQueries.text(original);
    String status = RunQueries.status(original);
    for (Reply.State state : states) {
      if (!configuration.equals(RunQueries.text(state.cib()))) {
        return "%s and %s have different configurations: %s"
            .formatted(
                leading.node(),
                state.node(),
                difference(configuration, RunQueries.text(state.cib())));
      }
      if (!status.equals(RunQueries.status(state.cib()))) {
        return "%s and %s have different node states: %s"
            .formatted(
                leading.node(), state.node(), difference(status, RunQueries.status(state.cib())));
      }
    }
    for (SimulatedMachine machine : cluster.machines()) {
      Element stored = machine.disk().durable().cib();
      if (stored == null || !configuration.equals(RunQueries.text(stored))) {
        return "the disk of " + machine.name() + " has a different configuration";
      }
    }
    return null;
  }

  /** Describes the first line at which two texts differ. */
  private static String difference(String one, String other) {
    List<String> left = one.lines().toList();
    List<String> right = other.lines().toList();
    int line = 0;
    while (line < left.size() && line < right.size() && left.get(line).equals(right.get(line))) {
      line++;
    }
    return "'%s' and '%s'"
        .formatted(
            line < left.size() ? left.get(line).strip() : "",
            line < right.size() ? right.get(line).strip() : "");
  }

  private Reply.State leading() {
    for (Reply.State state : states) {
      if (state.node().equals(state.leader())) {
        return state;
      }
    }
    throw new IllegalStateException("no leader " + states);
  }

  private Element section(String name) {
    return states.get(0).cib().getOrCreateChild("configuration").getOrCreateChild(name);
  }

  /** A node can rejoin before the device executes a command, which cannot be canceled. */
  private String findPendingFenceCommand() {
    return cluster.fencer().isSlowCommandPending() ? "a fence device is still working" : null;
  }

  private String findRestriction() {
    return operator.isRepairing(leading().cib()) ? "the operator's restrictions remain" : null;
  }

  /**
   * Describes the failed stop operations that remain in the history, or returns null if there are
   * none. Unless the node is fenced, a failed stop remains until an operator cleans it up.
   */
  static String findFailedStop(Element cib) {
    List<String> failed =
        cib.descendants("lrm_rsc_op").stream()
            .filter(op -> "stop".equals(op.get("operation")) && !"0".equals(op.get("rc-code")))
            .map(
                op ->
                    "%s on %s returned %s".formatted(op.id(), op.get("on_node"), op.get("rc-code")))
            .toList();
    return failed.isEmpty() ? null : "a failed stop has not been cleaned up: " + failed;
  }

  /**
   * Describes a resource that on-fail=block keeps in place until a cleanup, or returns null if
   * there is none. Its constraints need not hold in the meantime.
   */
  static String findBlockingFailure(Element cib) {
    return CibQueries.section(cib, "resources").descendants("op").stream()
        .filter(op -> "block".equals(op.get("on-fail")) && hasFailed(cib, op))
        .map(op -> "the failure that blocks " + resourceOf(op) + " has not been cleaned up")
        .findFirst()
        .orElse(null);
  }

  private static boolean hasFailed(Element cib, Element op) {
    String intervalMs = Long.toString(Durations.intervalMs(op.get("interval")));
    return cib.descendants("lrm_rsc_op").stream()
        .filter(entry -> entry.id().equals(resourceOf(op) + "_last_failure_0"))
        .filter(entry -> op.get("name").equals(entry.get("operation")))
        .filter(entry -> !entry.get("rc-code", "").matches("19[01]")) // Degraded is no failure.
        .anyMatch(entry -> intervalMs.equals(entry.get("interval")));
  }

  private static String resourceOf(Element op) {
    return op.parent().parent().id();
  }

  private String findMisplacedResource() {
    ActualState actualState = cluster.actualState();
    for (Element top : section("resources").children()) {
      List<Element> primitives =
          Elements.find(top, each -> each.is("primitive") && !CibQueries.isConnection(each));
      for (Element primitive : primitives) {
        Set<String> nodes = actualState.nodesOf(primitive.id());
        // A host that was fenced from its storage and then removed keeps its processes.
        nodes.removeIf(
            node -> !actualState.canWrite(node) && (needsStorage(primitive) || !isInCluster(node)));
        int wanted = top.is("clone") ? instanceCount(top) : 1;
        if (nodes.size() != wanted) {
          return primitive.id() + " runs on " + nodes + " instead of on " + wanted + " nodes";
        }
      }
      if (ResourceEdits.isPromotable(top)) {
        Set<String> promoted = actualState.promotedNodesOf(primitives.get(0).id());
        int wanted =
            Math.min(
                instanceCount(top),
                Integers.parse(NameValueBlocks.get(top, "meta_attributes", "promoted-max"), 1));
        if (promoted.size() != wanted) {
          return top.id() + " is promoted on " + promoted;
        }
      }
    }
    return null;
  }

  /** Returns false for a fence device, and for a resource that does not require unfencing. */
  private static boolean needsStorage(Element primitive) {
    String requires = NameValueBlocks.get(primitive, "meta_attributes", "requires");
    return !"stonith".equals(primitive.get("class"))
        && (requires == null || requires.equals("unfencing"));
  }

  private boolean isInCluster(String node) {
    return cluster.all().stream().anyMatch(machine -> machine.name().equals(node));
  }

  private int instanceCount(Element clone) {
    String max = NameValueBlocks.get(clone, "meta_attributes", "clone-max");
    return Math.min(cluster.all().size(), max == null ? Integer.MAX_VALUE : Integer.parseInt(max));
  }

  /** Describes a deleted resource that is still running; null if there is none. */
  private String findRunningOrphan() {
    Set<String> configured = new TreeSet<>();
    section("resources").walk(element -> configured.add(element.get("id", "")));
    for (SimulatedMachine machine : cluster.all()) {
      for (String service : RunQueries.servicesOn(cluster.actualState(), machine.name())) {
        if (!configured.contains(service.replaceFirst(":\\d+$", ""))) {
          return service + " was deleted, and still runs on " + machine.name();
        }
      }
    }
    return null;
  }

  /**
   * Checks a converged cluster for lost changes, violated constraints and pending actions.
   *
   * @throws InvariantViolation if a check fails
   */
  void inspect() {
    Element cib = states.get(0).cib();
    Set<String> lost = operator.lost(RunQueries.markers(cib));
    if (!lost.isEmpty()) {
      throw new InvariantViolation("acknowledged changes were lost: " + lost);
    }
    checkConstraints();
    String pending = findUnexplainedActions();
    if (pending != null) {
      throw new InvariantViolation(pending);
    }
  }

  private void checkConstraints() {
    Element resources = section("resources");
    for (Element group : resources.children("group")) {
      Set<String> nodes = new TreeSet<>();
      group.children("primitive").forEach(p -> nodes.addAll(cluster.actualState().nodesOf(p.id())));
      if (nodes.size() > 1) {
        throw new InvariantViolation("group " + group.id() + " runs on " + nodes);
      }
    }
    for (Element colocation : section("constraints").children("rsc_colocation")) {
      // A forced change can leave a reference to a deleted resource, which is reported as an error.
      String primary = colocation.get("with-rsc");
      if ("INFINITY".equals(colocation.get("score"))
          && !Elements.find(resources, element -> primary.equals(element.id())).isEmpty()) {
        checkColocation(resources, colocation);
      }
    }
  }

  private void checkColocation(Element resources, Element colocation) {
    Set<String> dependent = nodesOf(resources, colocation.get("rsc"), false);
    boolean promoted = "Promoted".equals(colocation.get("with-rsc-role"));
    Set<String> base = nodesOf(resources, colocation.get("with-rsc"), promoted);
    if (!base.containsAll(dependent)) {
      throw new InvariantViolation(
          "%s runs on %s but must be with %s on %s"
              .formatted(colocation.get("rsc"), dependent, colocation.get("with-rsc"), base));
    }
  }

  private Set<String> nodesOf(Element resources, String id, boolean promoted) {
    Set<String> nodes = new TreeSet<>();
    ActualState actual = cluster.actualState();
    for (Element resource : Elements.find(resources, element -> id.equals(element.id()))) {
      for (Element primitive : resource.descendants("primitive")) {
        nodes.addAll(
            promoted ? actual.promotedNodesOf(primitive.id()) : actual.nodesOf(primitive.id()));
      }
    }
    return nodes;
  }

  /**
   * Describes unexpected pending actions, or returns null if there are none. Some pending actions
   * are legitimate, because moving one resource can make it worthwhile to move another in the next
   * decision. This method therefore simulates the leader's last decision on a copy of the CIB, and
   * expects the real and the simulated state to require the same actions. Extra restarts in the
   * simulated state are ignored, because the simulation keeps the history of deleted resources.
   */
  private String findUnexplainedActions() {
    Reply.State state = leading();
    List<String> required =
        summary(state.cib().copy(), cluster.machine(state.node()).wallMs() / 1000);
    if (!required.isEmpty()) {
      List<String> expected = findPendingActions(cluster.machine(state.node()).service());
      List<String> more = new ArrayList<>(expected);
      more.removeAll(required);
      if (!expected.containsAll(required)
          || !more.stream().allMatch(one -> one.startsWith("Restart"))) {
        return "Leader %s is idle, but its CIB requires %s; expected %s"
            .formatted(state.node(), required, expected);
      }
    }
    return null;
  }

  private List<String> findPendingActions(SimulatedService service) {
    SimulatedService.Input input = service.lastInput();
    if (input == null) {
      return List.of();
    }
    SimulationRequest request = new SimulationRequest(SimulationRequest.Stage.SIMULATE, null);
    List<GraphAction> unfencings = new ArrayList<>();
    SimulationListener listener =
        new SimulationListener() {
          @Override
          public void executed(GraphAction action, ActionNames names) {
            if ("on".equals(action.meta().get("stonith_action"))) {
              unfencings.add(action);
            }
          }
        };
    try {
      Element after =
          new Simulation(new Scheduler(cluster.policies()), request, listener, input.atSeconds())
              .run(input.cib().copy())
              .cib();
      for (GraphAction unfencing : unfencings) { // Like crm_simulate, the simulation omits these.
        NodeState node = NodeState.of(after, unfencing.node());
        node.setAttribute("#node-unfenced", Long.toString(input.atSeconds()));
        node.setAttribute("#digests-all", unfencing.meta().get("digests_all"));
        node.setAttribute("#digests-secure", unfencing.meta().get("digests_secure"));
      }
      return summary(after, input.atSeconds());
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }

  private List<String> summary(Element cib, long nowSeconds) {
    return new Scheduler(cluster.policies())
        .schedule(new ClusterSnapshot(cib, nowSeconds))
        .summary()
        .lines();
  }
}
