package io.rulemaker.controller;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.Decided;
import io.rulemaker.controller.Effect.LetLeave;
import io.rulemaker.controller.Effect.Note;
import io.rulemaker.controller.Effect.TransitionEnded;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.EventRecorder;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The leader's controller, implemented as a pure state machine (L-12 to L-18): it takes an event
 * and the time, and returns effects. It holds the working CIB, runs the scheduler when the cluster
 * state changes, and executes the resulting transition step by step, aborting it if the state
 * changes again. It does not wait for running actions: only the {@link WaitingActions} of a new
 * decision do. It uses no clock, threads or I/O, so replay, simulation and the live service run
 * identical steps.
 *
 * <p>Not thread-safe.
 */
public final class Controller {

  private final Decider decider;
  private final WorkingCib cib;
  private final Identity identity;
  private final EventRecorder history;
  private final ResultProcessor results;
  private final EventHandler events;
  private final DecisionTimer timer;
  private final Transitions transitions;
  private final ObligationRecorder obligations;

  /** The reasons for the next decision; empty if none is due. */
  private final Set<Trigger> causes = new LinkedHashSet<>();

  private Settings settings = new Settings(Options.DEFAULT);
  private @Nullable TransitionPlan decision;
  private @Nullable PendingDecision pendingDecision;

  /** The transition of the last decision, until it ends or is superseded. */
  private @Nullable Transition current;

  private final Set<String> leaving = new LinkedHashSet<>();
  private Trigger fencingRetry = Trigger.FENCING_RETRY;
  private long decisions;

  /** The number of pauses that have begun and not ended. */
  private int pauses;

  /** Whether this controller replays a recording, which determines when it decides. */
  private boolean replaying;

  private boolean decisionDue;

  private List<Trigger> lastCauses = List.of();
  private long eventsAtDecision;

  /**
   * The identity of a controller.
   *
   * @param id the ID used in transition keys; a UUID in a live cluster
   * @param node its node, the designated controller
   * @param term its term, higher than that of any earlier leader
   */
  public record Identity(String id, String node, long term) {
    public Identity {
      Require.name(id, "id");
      Require.name(node, "node");
    }
  }

  /** Computes the decision for a snapshot without modifying the snapshot. */
  @FunctionalInterface
  public interface Decider {
    /**
     * Computes a decision, or starts computing it asynchronously.
     *
     * @return the decision, or null if it will be delivered later through {@link
     *     Controller#decided}; until then the snapshot must not change, so no step may be taken
     */
    @Nullable Decision decide(ClusterSnapshot snapshot);
  }

  /** A pending decision request: when it was made, and the events that caused it. */
  private record PendingDecision(long atMs, List<Trigger> causes) {}

  /**
   * Creates the controller of a new leader. It makes no decision before the first event, which is
   * normally {@link Event.MembershipChanged}.
   *
   * @param decider computes decisions, normally a {@link Planner}
   * @param cib the CIB, upgraded to the newest schema; the controller modifies it in place
   */
  public Controller(Decider decider, PolicySet policies, Identity identity, Element cib) {
    this.decider = decider;
    this.identity = identity;
    this.cib = new WorkingCib(cib);
    this.history = new EventRecorder(cib, identity.term());
    this.obligations = new ObligationRecorder(this.cib);
    this.transitions = new Transitions(this.cib);
    this.results = new ResultProcessor(this, policies);
    this.events = new EventHandler(this, this.cib, results, history);
    this.timer = new DecisionTimer(identity.term());
  }

  /**
   * Creates a controller that resumes from a recorded checkpoint. It decides only in {@link
   * #repeatDecision}, because the leader may have had other policies, or run another release.
   *
   * @param before the previous decision, which was made for the same CIB; null if the next step
   *     makes a new decision
   */
  public static Controller resume(
      Decider decider, PolicySet policies, Recording.SegmentBegun from, @Nullable Decision before) {
    Controller controller = new Controller(decider, policies, from.controller(), from.cib());
    controller.replaying = true;
    controller.decisions = from.transitions();
    controller.timer.restore(from.timers());
    controller.results.restore(from.failedFencings());
    from.causes().stream().map(Trigger::recorded).forEach(controller::requestDecision);
    if (before != null) {
      controller.decision = TransitionPlan.of(before);
      controller.settings = new Settings(before.cluster().options());
    }
    return controller;
  }

  /**
   * Returns a checkpoint of this controller's state, for {@link #resume}. May be called only while
   * no action is in flight, and the controller is idle or within {@link Decider#decide}.
   *
   * @param nowMs the time, in ms since the Unix epoch
   */
  public Recording.SegmentBegun checkpoint(long nowMs) {
    return new Recording.SegmentBegun(
        nowMs,
        identity,
        cib.element().copy(),
        decisions,
        timer.timers(),
        results.failedFencings(),
        List.of(),
        0,
        List.of());
  }

  /** Returns the working CIB. The caller must not modify it. */
  public Element cib() {
    return cib.element();
  }

  /** Returns whether the history of a node has a result that shows the state of an instance. */
  public boolean hasObserved(String instance, String node) {
    NodeState state = cib.status().find(node);
    return state != null
        && cib.status().histories(state, instance).stream()
            .anyMatch(history -> !history.observations().isEmpty());
  }

  /** Returns whether an instance belongs to a configured resource. */
  public boolean isConfigured(String instance) {
    return cib.isConfigured(instance);
  }

  /** Returns a node's promise to fence itself, if it has made one. */
  public Optional<WatchdogPromise> watchdogPromise(String node) {
    return Optional.ofNullable(cib.status().find(node)).flatMap(WatchdogPromise::of);
  }

  /**
   * Returns how long a node's watchdog may take to reset it, in ms; 0 if it is not relied on.
   *
   * @param witnessPair whether the only voters are the leader, that node and a witness
   */
  public long watchdogMs(@Nullable WatchdogPromise promise, boolean witnessPair) {
    return promise == null ? 0 : settings.watchdogWaitMs(promise, witnessPair);
  }

  /** Returns the {@code migrate_from} that completes a {@code migrate_to} of the last decision. */
  public OperationRequest arrivalOf(OperationRequest departure) {
    String target = requireNonNull(departure.migrationTarget());
    return plan().graph().actions().stream()
        .filter(each -> each.is(Task.MIGRATE_FROM) && each.isResourceOperation())
        .filter(
            each ->
                each.primitive().id().equals(departure.resource()) && target.equals(each.node()))
        .map(ActionRequestFactory::operation)
        .findFirst()
        .orElse(departure);
  }

  /** Returns the cluster's {@code stonith-timeout}, in ms. */
  public long fencingTimeoutMs() {
    return settings.fencingTimeoutMs();
  }

  /** Returns the cluster's {@code stonith-action}. */
  public String fencingAction() {
    return settings.options().fencingAction;
  }

  /** Returns the longest timeout among the operations of a resource, in ms. */
  public long longestTimeoutMs(String resource) {
    return transitions.longestTimeoutMs(resource);
  }

  /**
   * Returns whether watchdog fencing was inactive in the latest decision; false before the first
   * decision.
   */
  public boolean ignoresWatchdogs() {
    return decision != null && !settings.watchdog().isActive();
  }

  /** Returns the last decision, or null before the first. */
  public @Nullable TransitionPlan decision() {
    return decision;
  }

  /** Returns the last decision, for a caller that handles one of its actions. */
  public TransitionPlan plan() {
    return requireNonNull(decision);
  }

  /** Returns whether no transition is in progress and no decision is due or pending. */
  public boolean idle() {
    return transitions.isEmpty()
        && !transitions.awaitsInherited()
        && causes.isEmpty()
        && pendingDecision == null
        && pauses == 0;
  }

  public boolean decides() {
    return pendingDecision != null;
  }

  /** Returns whether a newer decision than that of an action is due or has been made. */
  public boolean isOutdated(TransitionKey key) {
    return !causes.isEmpty() || current == null || key.transition() != decisions;
  }

  /**
   * Returns an event with the mark that it needs no decision, if that is so. Any earlier change of
   * what decisions read has already requested one, and any event retries a failed decision or
   * fencing. The mark is part of the event, so that a recording is replayed as it happened.
   */
  public Event classify(Event event) {
    if (!(event instanceof Event.AttributeChanged change)) {
      return event;
    }
    boolean unread =
        decision != null
            && !needsDecisionRetry()
            && results.failedFencings().isEmpty()
            && !decision.readAttributes().includes(change.name());
    return new Event.AttributeChanged(
        change.node(), change.name(), change.value(), change.forAgents(), change.set(), unread);
  }

  /** Processes one event and returns its effects. The time is in ms since the Unix epoch. */
  public Effects step(Event event, long nowMs) {
    return step(List.of(event), nowMs);
  }

  /**
   * Processes a batch of events. No action is started and no decision is made until all events are
   * applied. A decision that is still being computed is discarded, and its causes carry over to the
   * next decision.
   *
   * @param nowMs the time, in ms since the Unix epoch
   */
  public Effects step(List<Event> batch, long nowMs) {
    if (pendingDecision != null) {
      pendingDecision.causes().forEach(this::requestDecision);
      pendingDecision = null;
    }
    Step step = new Step(nowMs);
    history.setTime(nowMs);
    batch.forEach(event -> handle(event, step));
    advance(step);
    return step.effects();
  }

  /** Returns whether a controller that replays a recording would otherwise have decided now. */
  public boolean isDecisionDue() {
    return decisionDue;
  }

  /** Makes a decision at a point of a recording at which the leader made or attempted one. */
  public void repeatDecision(long nowMs) {
    Step step = new Step(nowMs);
    decide(step);
    advance(step);
  }

  /** Applies an asynchronously computed decision, continuing the step that requested it. */
  public Effects decided(TransitionPlan result) {
    Step step = new Step(requireNonNull(pendingDecision).atMs());
    executeDecision(result, step);
    advance(step);
    return step.effects();
  }

  /**
   * Handles a failed attempt to compute a decision. The results of the last transition are kept.
   * The decision is retried after a delay, or when the next event requires a decision.
   */
  public Effects undecided() {
    Step step = new Step(requireNonNull(pendingDecision).atMs());
    pendingDecision = null;
    timer.scheduleRetry(settings, decision, step);
    return step.effects();
  }

  /** Returns whether a decision is needed and the last attempt to compute it failed. */
  public boolean needsDecisionRetry() {
    return timer.needsDecisionRetry();
  }

  /** Returns the node states that may have changed since the last call. */
  public Set<NodeState> drainModifiedStates() {
    return cib.status().drainAccessedStates();
  }

  /** Returns the names of the nodes whose states were removed since the last call. */
  public List<String> drainRemovedStates() {
    return cib.status().drainRemovedNodes();
  }

  private void handle(Event event, Step step) {
    if (event instanceof Event.TimerFired fired) {
      handleTimer(fired.timer(), step);
    } else if (event instanceof Event.DecisionsPaused change) {
      pauses = change.paused() ? pauses + 1 : Math.max(0, pauses - 1);
    } else {
      events.handle(event, step);
    }
  }

  private void handleTimer(ControllerTimer fired, Step step) {
    if (fired.term() != identity.term()) {
      return; // The timer was set by an earlier leader.
    }
    switch (fired.kind()) {
      case ACTION -> results.handleTimeout(fired, step);
      case DECIDE -> timer.markBatchDelayElapsed();
      case BACKOFF -> {} // The leader ends the pause in the same step.
      case GRACE -> timer.handleGraceTimer(fired, decisions);
      case INHERITED -> {
        if (fired.number() == decisions) {
          transitions.expireInherited().forEach(this::abortAndDecide);
        }
      }
      case FENCING_RETRY -> {
        if (fired.number() == decisions) { // Every later decision has repeated the fencing.
          requestDecision(fencingRetry);
        }
      }
      case RECHECK -> recheck(fired, "recheck timer expired");
      case WAKE_UP -> recheck(fired, "a time condition of a policy changed");
    }
  }

  private void recheck(ControllerTimer fired, String cause) {
    if (timer.isNewest(fired)) {
      requestDecision(Trigger.routine(cause));
    }
  }

  /**
   * Aborts the transition and requests a new decision because of an external event. Actions that
   * have not started may now be wrong or even harmful (L-16).
   */
  void abortAndDecide(Trigger cause) {
    if (current != null) {
      current.run().abort(Score.INFINITY);
    }
    requestDecision(cause);
  }

  /** Leaves the unfinished live migrations from or to some nodes to a later decision. */
  void interruptMigrations(Predicate<String> nodes) {
    transitions.all().forEach(each -> each.run().interruptMigrations(nodes));
  }

  void requestDecision(Trigger cause) {
    causes.add(cause);
    if (cause.kind() == Trigger.Kind.URGENT) {
      timer.endGrace();
    }
  }

  /** Requests a decision if the last one did not know the result of an action. */
  void actionEnded(Transition.InFlight ended) {
    if (!isCurrent(ended.transition())
        && !ended.run().migrationContinuesAfter(ended.action().id())) {
      abortAndDecide(Trigger.routine("a running action ended"));
    }
    if (!causes.isEmpty() && ended.precedesRecovery()) {
      timer.endGrace();
    }
  }

  /** Sets the timer that retries the failed fencings, unless a decision does that first. */
  void scheduleFencingRetry(long delayMs, Trigger cause, Step step) {
    fencingRetry = cause;
    step.add(
        new Effect.SetTimer(
            new ControllerTimer(ControllerTimer.Kind.FENCING_RETRY, identity.term(), decisions, 0),
            delayMs));
  }

  boolean isCurrent(Transition transition) {
    return current != null && current.number() == transition.number();
  }

  /** Starts all ready actions, and makes the next decision if one is due. */
  private void advance(Step step) {
    while (true) {
      transitions.all().forEach(each -> execute(each, step));
      decisionDue = mayDecide(step);
      if (replaying || !decisionDue) {
        return;
      }
      decide(step);
    }
  }

  private boolean mayDecide(Step step) {
    return pendingDecision == null
        && !causes.isEmpty()
        && pauses == 0
        && !(causes.equals(Set.of(Trigger.FENCING_ABANDONED)) && transitions.isFencing())
        && !timer.isInGrace(transitions.lastDispatchMs(), decisions, step)
        && timer.mayDecide(settings, step);
  }

  private void execute(Transition transition, Step step) {
    TransitionRun run = transition.run();
    new ActionStarter(this, transition).startReady(step);
    if (isCurrent(transition)) {
      releaseLeavingNodes(transition, false, step);
    }
    if (run.isComplete()) {
      transitions.remove(transition);
      if (isCurrent(transition)) {
        end(transition, step);
      }
    }
  }

  private void decide(Step step) {
    if (current != null) {
      Transition superseded = current;
      superseded.run().abort(Score.INFINITY);
      end(superseded, step);
      execute(superseded, step);
    }
    pendingDecision = new PendingDecision(step.nowMs(), List.copyOf(causes));
    causes.clear();
    cib.limitExecutorHealth(step.nowSeconds());
    cib.expireUnfencings(decision == null ? Set.of() : decision.resourcesWithoutUnfencing());
    Decision result = decider.decide(new ClusterSnapshot(cib.element(), step.nowSeconds()));
    if (result != null) {
      executeDecision(TransitionPlan.of(result), step);
    }
  }

  private void executeDecision(TransitionPlan result, Step step) {
    lastCauses = requireNonNull(pendingDecision).causes();
    pendingDecision = null;
    timer.decided();
    history.conditionsHold(result.conditions());
    eventsAtDecision = history.count();
    obligations.decided(decision, result);
    decision = result;
    result.attributeAges().forEach(cib::setAttributeAges);
    settings = new Settings(new Options(result.properties(), (problem, remedy) -> {}));
    current = transitions.begin(++decisions, result, settings, step);
    List<String> texts = lastCauses.stream().map(Trigger::text).distinct().toList();
    step.add(new Decided(decisions, texts, current.summary(), current.run().actions()));
    if (transitions.awaitsInherited()) {
      var overdue =
          new ControllerTimer(ControllerTimer.Kind.INHERITED, identity.term(), decisions, 0);
      step.add(
          new Effect.SetTimer(
              overdue, transitions.inheritedTimeoutMs() + settings.clusterDelayMs()));
    }
    if (current.run().actions() > 0
        && (result.recheckAt() > step.nowSeconds() || result.wakeUpAt() > 0)) {
      timer.scheduleRecheck(settings, result, step);
    }
  }

  private void end(Transition transition, Step step) {
    TransitionRun.Outcome outcome = transition.run().outcome();
    boolean last = transitions.isEmpty() && transition.waiting().blockers().isEmpty();
    if (outcome == TransitionRun.Outcome.TERMINATED) {
      handleUnexecutedActions(transition, step);
    } else if (outcome == TransitionRun.Outcome.COMPLETE) {
      if (last) {
        history.transitionCompleted(
            plan().resourceNames(),
            node -> plan().node(node) != null,
            settings.options().eventHistoryMax);
      } else {
        outcome = TransitionRun.Outcome.WAITING;
      }
      if (causes.isEmpty() && needsFollowUp(transition.run())) {
        requestDecision(Trigger.FOLLOW_UP);
      } else if (causes.isEmpty() && last && obligations.needsDecision()) {
        requestDecision(Trigger.routine("an instance has missed a notification or restart"));
      }
    }
    releaseLeavingNodes(transition, last, step);
    leaving.clear();
    current = null;
    step.add(new TransitionEnded(decisions, outcome));
    if (causes.isEmpty()) {
      timer.scheduleRecheck(settings, decision, step);
    }
  }

  /**
   * Returns whether the actions may have changed what policies conclude. Only new events justify a
   * second follow-up, because an action that recurs in every transition would cause a loop.
   */
  private boolean needsFollowUp(TransitionRun run) {
    boolean acted = run.actions() > 0 && !lastCauses.contains(Trigger.FOLLOW_UP);
    return (plan().timeDependent() || plan().placementDependent())
        && (acted || history.count() > eventsAtDecision);
  }

  /**
   * Requests one more decision if actions never ran because of a dependency cycle or a missing
   * prerequisite. The retry may succeed because the other actions changed the cluster state. Logs
   * the actions that remain once a retry changes nothing. Pseudo-actions are not counted.
   */
  private void handleUnexecutedActions(Transition transition, Step step) {
    List<GraphAction> actions = transition.run().deadlockedActions();
    if (actions.isEmpty() || !transition.waiting().blockers().isEmpty()) {
      return; // The end of a running action causes a decision.
    }
    if (!lastCauses.equals(List.of(Trigger.CYCLE)) || Deadlock.of(plan().graph()).mayResolve()) {
      requestDecision(Trigger.CYCLE);
      return;
    }
    String names = actions.stream().map(GraphAction::toString).collect(Collectors.joining(", "));
    step.add(new Note("skipped actions that a dependency cycle prevents from running: " + names));
  }

  TransitionKey key(Transition transition, int action, int targetRc) {
    return new TransitionKey(action, transition.number(), targetRc, identity.id());
  }

  /** Returns whether a transition is still waiting for the result of an action. */
  public boolean isAwaitingResult(@Nullable TransitionKey key) {
    return actionInFlight(key) != null;
  }

  /** Returns whether a timer is the timeout of an action that has ended. */
  public boolean isObsolete(ControllerTimer fired) {
    return fired.kind() == ControllerTimer.Kind.ACTION
        && transitions.find(fired.number(), fired.action()) == null;
  }

  /** Returns the in-flight action that has the given key, or null. */
  Transition.@Nullable InFlight actionInFlight(@Nullable TransitionKey key) {
    return key != null && key.controller().equals(identity.id())
        ? transitions.find(key.transition(), key.action())
        : null;
  }

  /** Allows a node to leave as soon as no action is in flight on it. */
  void allowToLeave(String node) {
    leaving.add(node);
  }

  /** Makes a node stay until the next decision allows it to leave. */
  void postponeLeave(String node) {
    leaving.remove(node);
  }

  /**
   * Releases the leaving nodes whose actions are complete. A node must stay while it is being
   * probed, or if a probe has found an active resource on it. Otherwise that resource could become
   * active on two nodes. The leader's own node leaves last, because it must execute the rest of the
   * transition.
   */
  private void releaseLeavingNodes(Transition transition, boolean atEnd, Step step) {
    for (String node : List.copyOf(leaving)) {
      if (transition.run().hasSucceededOn(node) && (atEnd || !node.equals(identity.node()))) {
        leaving.remove(node);
        history.nodeLeft(node);
        cib.nodeState(node).setExpected(NodeState.Phase.DOWN);
        cib.statusChanged();
        step.add(new LetLeave(key(transition, 0, 0), identity.term(), node));
      }
    }
  }

  public Identity identity() {
    return identity;
  }

  WorkingCib working() {
    return cib;
  }

  EventRecorder history() {
    return history;
  }

  ObligationRecorder obligations() {
    return obligations;
  }

  Settings settings() {
    return settings;
  }

  Transitions transitions() {
    return transitions;
  }

  /** Returns whether any action of this controller is in flight. */
  public boolean isInTransition() {
    return !transitions.isEmpty();
  }
}
