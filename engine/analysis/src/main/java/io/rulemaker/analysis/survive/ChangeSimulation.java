package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.FailCountAttributes;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.summary.TransitionSummary;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Predicts the effects of changes by applying them to a copy of the cluster and simulating it until
 * it converges.
 */
public final class ChangeSimulation {
  private final Element cib;
  private final long now;
  private final FailureSimulation simulation;
  private final Map<String, Set<String>> before;
  private final List<String> actions = new ArrayList<>();
  private final List<String> reasons = new ArrayList<>();

  private final Set<List<String>> blocked = new HashSet<>();
  private final Set<String> monitorChanges = new HashSet<>();
  private Map<String, Set<String>> after;

  /**
   * The effect on a service.
   *
   * @param service the service name; {@code NAME (promoted)} for its promoted role
   * @param change {@code starts}, {@code stops}, {@code moves}, {@code restarts} or {@code spreads}
   *     (its set of nodes changes without it ever being stopped everywhere)
   * @param from the nodes on which it runs now
   * @param to the nodes on which it would run
   * @param downtimeSeconds the estimated downtime; 0 for a service that starts or stops
   */
  public record Effect(
      String service, String change, List<String> from, List<String> to, long downtimeSeconds) {}

  /**
   * Creates a simulation that starts from the current state of a cluster.
   *
   * @param cib a CIB of the latest schema version, including status; it is not modified
   * @param now the time of all scheduler runs in epoch seconds
   */
  public ChangeSimulation(Element cib, long now, PolicySet policies, RuntimeFacts runtimeFacts) {
    this.cib = cib.copy();
    this.now = now;
    Cluster observed = new Scheduler(policies).observe(new ClusterSnapshot(this.cib, now));
    this.simulation =
        new FailureSimulation(now, new EstimatedDurations(cib, runtimeFacts), this::list)
            .countingVotes(
                new SurvivingVotes(observed, runtimeFacts.quorum(), /* witnessVotes= */ true));
    this.before = ServiceLocations.of(observed);
    this.after = before;
  }

  /** Lists the actions of a decision. Every later decision repeats its blocked ones. */
  private void list(Decision decision) {
    TransitionSummary summary = decision.summary();
    List<TransitionSummary.Row> rows =
        summary.rows().stream()
            .filter(
                row ->
                    !row.blocked()
                        || blocked.add(List.of(row.kind(), row.resource().id, row.details())))
            .toList();
    actions.addAll(new TransitionSummary(summary.fencings(), rows).lines());
    monitorChanges(decision).stream().filter(monitorChanges::add).forEach(actions::add);
  }

  /**
   * Applies an event and simulates the cluster's reaction.
   *
   * @param policies the policies that are active after the event
   */
  public void submit(Event event, PolicySet policies) {
    if (event instanceof Event.FencingFinished fencing) {
      simulation.fence(fencing.request().target());
      if (!simulation.isQuorate()) {
        cib.set("have-quorum", "0");
      }
    }
    // The probes after a refresh are assumed to find what is known, but simulated ones find
    // nothing.
    record(
        event instanceof Event.HistoryCleared cleared
            ? new Event.HistoryCleared(cleared.resource(), cleared.node(), true)
            : event,
        policies);
    Explainer explainer = Explainer.of(cib, policies, now);
    explainer.actionCauses().forEach(cause -> reasons.add(cause.sentence()));
    clearFailCounts(explainer.decision());
    Scheduler scheduler = new Scheduler(policies);
    Cluster observed = scheduler.observe(new ClusterSnapshot(cib, now));
    after = simulation.run(new SchedulerSession(scheduler), cib, observed, FailureCase.NOTHING);
  }

  /**
   * Describes the recurring monitors that a decision schedules or cancels, which the transition
   * summary omits. Monitors that only accompany another action on the same instance are skipped.
   */
  private static List<String> monitorChanges(Decision decision) {
    List<GraphAction> operations =
        decision.graph().synapses().stream()
            .map(Synapse::action)
            .filter(action -> action.isResourceOperation() && action.primitive() != null)
            .filter(action -> !action.isProbe() && !action.is(Task.NOTIFY))
            .toList();
    Set<String> changing =
        operations.stream()
            .filter(action -> !isMonitorChange(action))
            .map(ChangeSimulation::instance)
            .collect(Collectors.toSet());
    return operations.stream()
        .filter(action -> !changing.contains(instance(action)))
        .map(
            action ->
                "%-10s %s monitor every %ss"
                    .formatted(
                        action.is(Task.CANCEL) ? "Cancel" : "Schedule",
                        instance(action),
                        BigDecimal.valueOf(action.intervalMs(), 3)
                            .stripTrailingZeros()
                            .toPlainString()))
        .toList();
  }

  private static boolean isMonitorChange(GraphAction action) {
    return action.is(Task.MONITOR) || action.is(Task.CANCEL);
  }

  private static String instance(GraphAction action) {
    return action.primitive().id() + " ( " + action.node() + " )";
  }

  /** Clears the fail counts that the leader would clear before starting resources. */
  private void clearFailCounts(Decision decision) {
    StatusDocument status = new StatusDocument(cib);
    for (Synapse synapse : decision.graph().synapses()) {
      GraphAction action = synapse.action();
      if (action.is(Task.CLEAR_FAILCOUNT)) {
        FailCountAttributes.forget(
            status, status.nodeState(action.node()), action.primitive().id());
      }
    }
  }

  /** Applies an event to the CIB using a temporary controller, whose decisions are discarded. */
  private void record(Event event, PolicySet policies) {
    new Controller(snapshot -> null, policies, new Controller.Identity("rehearsal", "-", 1), cib)
        .step(event, now * 1000);
  }

  /**
   * Returns the reasons for the changes that the events cause directly, one sentence per change.
   */
  public List<String> reasons() {
    return List.copyOf(reasons);
  }

  /** Returns the resulting CIB, which must not be modified. */
  public Element cib() {
    return cib;
  }

  /**
   * Returns each action that the cluster would take, as in the transition summary, and monitor
   * changes.
   */
  public List<String> actions() {
    return List.copyOf(actions);
  }

  /** Returns the nodes that would be fenced. */
  public List<String> fenced() {
    return List.copyOf(new TreeSet<>(simulation.fenced()));
  }

  /** Returns the effects on services, sorted by name. */
  public List<Effect> effects() {
    Map<String, Set<String>> all = new TreeMap<>(before);
    after.forEach(all::putIfAbsent);
    List<Effect> effects = new ArrayList<>();
    for (String name : all.keySet()) {
      Set<String> from = before.getOrDefault(name, Set.of());
      Set<String> to = after.getOrDefault(name, Set.of());
      boolean interrupted =
          !from.isEmpty() && from.stream().allMatch(node -> simulation.wasStoppedOn(name, node));
      if (from.equals(to) && !interrupted) {
        continue;
      }
      String change =
          from.isEmpty()
              ? "starts"
              : to.isEmpty()
                  ? "stops"
                  : from.equals(to) ? "restarts" : interrupted ? "moves" : "spreads";
      boolean hasDowntime = interrupted && !to.isEmpty();
      effects.add(
          new Effect(
              name,
              change,
              List.copyOf(from),
              List.copyOf(to),
              hasDowntime ? Math.round(simulation.downtimeSeconds(name, from, false)) : 0));
    }
    return effects;
  }
}
