package io.rulemaker.membership.leader;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.ControllerTimer;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.Dispatch;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.fencing.FencingHistory;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.membership.leader.registry.FencingPrecedence;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Carries out the verdicts of the {@link DispatchDecider} on the controller's actions. For actions
 * that are never sent, it generates results that the controller receives after its current step.
 */
final class ActionDispatcher {
  private static final long RECALL_MS = 10_000;
  private static final String OUTDATED = "the cluster changed before the action was dispatched";

  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final LocalActions localActions;
  private final Term term;
  private final LeaderController control;
  private final DispatchDecider decider;
  private final ExclusionGuard guard;
  private final FencingCoordinator fencings;
  private final WatchdogPromises promises;
  private final FencingPrecedence precedence;
  private final Succession succession;
  private final Map<PerformOperation, Long> sentMs = new LinkedHashMap<>();
  private final Reservations reservations;
  private final List<Event> results = new ArrayList<>();
  private final List<PerformOperation> refused = new ArrayList<>();
  private final List<Effect> deferred = new ArrayList<>();

  /** The actions of the last decision that were deferred for too long. They are never sent. */
  private final List<PerformOperation> expired = new ArrayList<>();

  private boolean withheldUnfencing;

  ActionDispatcher(LeaderContext leader) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.view = leader.member().view();
    this.localActions = leader.member().localActions();
    this.term = leader.term();
    this.control = leader.control();
    this.reservations = new Reservations(leader);
    this.decider = new DispatchDecider(new LeaderFacts(leader, reservations));
    this.guard = leader.registry().guard();
    this.fencings = leader.fencings();
    this.promises = leader.promises();
    this.precedence = leader.precedence();
    this.succession = new Succession(leader);
  }

  /** Reports an action as refused, without retrying it when a holder is released. */
  void skip(PerformOperation action) {
    results.add(action.finished(OperationResult.refused()));
  }

  /** Dispatches an action now, or once it is ready. */
  void submit(PerformOperation action) {
    carryOut(decider.decide(action), action);
  }

  private void carryOut(Verdict verdict, PerformOperation action) {
    if (verdict instanceof Verdict.Wait) {
      deferred.add(action);
    } else if (verdict instanceof Verdict.Reserve) {
      deferred.add(action);
      send(reservations.begin(action.request()));
    } else if (verdict instanceof Verdict.ReservationFailed failed) {
      results.add(action.finished(failed.result()));
    } else if (verdict instanceof Verdict.NoQuorum refusal) {
      control.note(refusal.describe(action.node()));
      results.add(action.finished(OperationResult.expired()));
    } else if (verdict instanceof Verdict.Excluded refusal) {
      out.note(refusal.describe(action.request()));
      refused.add(action);
      results.add(action.finished(OperationResult.refused()));
    } else {
      Invariant.check(verdict instanceof Verdict.Send, "an action needs a permission", verdict);
      transmit(action);
    }
  }

  private boolean isReady(Effect effect) {
    return (effect instanceof FenceNode unfencing
            ? decider.awaitedBy(unfencing)
            : decider.awaitedBy((PerformOperation) effect))
        .isEmpty();
  }

  Reservations reservations() {
    return reservations;
  }

  void renewReservations() {
    if (control.controller().decision() != null && !term.guard().isLeaseInDoubt()) {
      reservations.drainRenewals().forEach(this::send);
    }
  }

  void resumeFencings() {
    if (term.isActive() && !term.guard().isLeaseInDoubt()) {
      results.addAll(fencings.dispatchWaiting(term.followers().names()));
    }
  }

  /** Sends an action to a node, unless it could violate mutual exclusion. */
  void send(PerformOperation action) {
    carryOut(decider.checkExclusion(action), action);
  }

  private void transmit(PerformOperation action) {
    String node = action.node();
    Invariant.check(
        term.isActive() && !term.guard().isLeaseInDoubt(),
        "only a leader with a valid lease dispatches actions");
    PerformOperation sent =
        Holdings.determinesState(action.request())
                && mayStillArrive(Holder.connected(node, action.request().resource()))
            ? action.with(action.request().withMeta(OperationRequest.AWAITS_MIGRATION, "true"))
            : action;
    if (!node.equals(self.name())) {
      PerformOperation visible = view.isMember(node) ? sent : forExecutor(sent);
      sentMs.put(visible, self.nowMs());
      out.send(node, new Dispatch(visible, term.followers().instance(node)));
    } else if (!localActions.perform(sent)) {
      Optional.of(action.finished(OperationResult.expired()))
          .filter(reservations::handleResult)
          .ifPresent(results::add);
      return;
    }
    guard.recordDispatch(node, sent);
  }

  /** Asks the followers to reject the unanswered actions that they have never received. */
  void recallLost() {
    fencings.recallLost(RECALL_MS);
    sentMs
        .keySet()
        .removeIf(
            action ->
                !control.controller().isAwaitingResult(action.key())
                    && !reservations.isPending(action.request()));
    for (Map.Entry<PerformOperation, Long> sent : sentMs.entrySet()) {
      String node = sent.getKey().node();
      if (term.followers().has(node) && self.nowMs() - sent.getValue() > RECALL_MS) {
        sent.setValue(self.nowMs());
        out.send(node, new Dispatch(sent.getKey(), null));
      }
    }
  }

  /** Returns whether no operation on a node can show that an instance is not going to run there. */
  boolean mayStillArrive(Holder target) {
    return guard.mayStillArrive(
        target, control.controller().plan().needsFencing(target.resource()));
  }

  /**
   * Withholds the parameters of a resource that may not run on an executor. It still stops and
   * probes what it holds, with the parameters that it received earlier.
   */
  private PerformOperation forExecutor(PerformOperation action) {
    String resource = action.request().resource();
    return action.request().reserves()
            || control.controller().plan().mayReceiveParameters(action.node(), resource)
        ? action
        : action.with(action.request().withParametersWithheld());
  }

  /** Returns the holders because of which an action is unsafe now. */
  Set<Holder> obstacles(PerformOperation action) {
    return decider.facts().obstacles(action.node(), action.request());
  }

  /** Returns whether a node was not unfenced in this transition, because of what it holds. */
  boolean hasWithheldUnfencing() {
    return withheldUnfencing;
  }

  /** Returns the refused actions. The caller removes those that are resolved or obsolete. */
  List<PerformOperation> refused() {
    return refused;
  }

  /** Resubmits the deferred actions that are ready, or that a new decision makes obsolete. */
  void releaseDeferred() {
    List<Effect> due =
        deferred.stream()
            .filter(each -> control.controller().isOutdated(keyOf(each)) || isReady(each))
            .toList();
    deferred.removeAll(Set.copyOf(due));
    due.forEach(action -> term.whenLeaseValid(new LeaderWork.SendAction(action)));
  }

  private static TransitionKey keyOf(Effect effect) {
    return effect instanceof FenceNode fencing
        ? requireNonNull(fencing.key())
        : ((PerformOperation) effect).key();
  }

  /** Subjects a deferred action to all checks again, unless a new decision is due. */
  void sendIfAwaited(Effect effect) {
    Controller controller = control.controller();
    if (effect instanceof FenceNode action && controller.isAwaitingResult(action.key())) {
      if (controller.isOutdated(keyOf(action))) {
        results.add(action.finished(FencingResult.withdrawn()));
      } else {
        fence(action);
      }
    } else if (effect instanceof PerformOperation action
        && controller.isAwaitingResult(action.key())) {
      if (controller.isOutdated(keyOf(action))) {
        results.add(action.finished(OperationResult.undelivered(OUTDATED)));
      } else {
        control.restartTimeout(action);
        submit(action);
      }
    }
    if (!results.isEmpty()) { // This can run outside a controller step.
      term.whenLeaseValid(new LeaderWork.RunController(drainResults()));
    }
  }

  /**
   * Returns the event for an expired timer of the controller. An action that is still deferred is
   * skipped. It must not fail, because a failed stop would get a healthy node fenced.
   */
  Event handleTimer(ControllerTimer timer) {
    PerformOperation action =
        new Effects(deferred)
            .of(PerformOperation.class).stream()
                .filter(each -> ControllerTimer.of(each).equals(timer))
                .findFirst()
                .orElse(null);
    if (action == null || !control.controller().isAwaitingResult(action.key())) {
      return new Event.TimerFired(timer);
    }
    deferred.remove(action);
    expired.add(action);
    decider.awaitedBy(action).ifPresent(wait -> control.note(wait.describe(action.node())));
    return action.finished(OperationResult.expired());
  }

  /** Returns the event that requests a decision, once a skipped action could be sent. */
  Optional<Event> resumeExpired() {
    return expired.removeIf(this::isReady)
        ? Optional.of(new Event.DispatchResumed())
        : Optional.empty();
  }

  /** Forgets the actions that were not sent, because a new decision replaces them. */
  void beginTransition() {
    expired.clear();
    refused.clear();
    withheldUnfencing = false;
    reservations.forgetResults();
  }

  /** Returns a fencing that belongs to no transition. */
  FenceNode unscheduledFencing(String node, String action) {
    long watchdogMs = promises.waitMs(node);
    long timeoutMs = control.controller().fencingTimeoutMs() + watchdogMs;
    return new FenceNode(
        null, term.number(), new FencingRequest(node, action, timeoutMs, 0, watchdogMs));
  }

  /** Starts a fencing, unless the node is already down. */
  void fence(FenceNode action) {
    String target = action.request().target();
    boolean unfences = action.request().unfences();
    Verdict verdict = decider.decide(action);
    if (verdict instanceof Verdict.Skip skip) {
      withheldUnfencing |= skip == Verdict.Skip.RECOVERED_ELSEWHERE;
      results.add(action.finished(skip.resultFor(target)));
      if (skip != Verdict.Skip.DISCONNECTED) {
        control.note(skip.describe(target));
      }
    } else if (verdict instanceof Verdict.Wait) {
      deferred.add(action);
    } else if (unfences || !succession.handsOver(target, null)) {
      Invariant.check(
          !term.guard().isLeaseInDoubt(), "only a leader with a valid lease begins a fencing");
      FencingRequest request =
          action
              .request()
              .withWatchdogWait(promises.waitMs(target))
              .withPrecedence(unfences ? null : precedence.of(target));
      fencings.begin(
          new FenceNode(action.key(), action.term(), request),
          FencingHistory.CLUSTER,
          term.instance(target),
          promises.resetByMs(target),
          term.followers().names(),
          null);
    }
  }

  /** Returns the results generated since the last call. */
  List<Event> drainResults() {
    List<Event> events = List.copyOf(results);
    results.clear();
    return events;
  }
}
