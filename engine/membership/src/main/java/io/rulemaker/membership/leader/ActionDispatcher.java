package io.rulemaker.membership.leader;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.ControllerTimer;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.Dispatch;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.fencing.FencingHistory;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.membership.leader.registry.FencingPrecedence;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Holder.Contact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sends the controller's actions to their nodes once a quorum has recorded what the next leader
 * must know of them, unless the {@link ExclusionGuard} refuses them. For actions that are never
 * sent, it generates results that the controller receives after its current step.
 */
final class ActionDispatcher {
  private static final long RECALL_MS = 10_000;
  private static final String OUTDATED = "the cluster changed before the action was dispatched";

  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final Quorum quorum;
  private final LocalActions localActions;
  private final Term term;
  private final LeaderController control;
  private final NodeRegistry registry;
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
    this.quorum = leader.member().quorum();
    this.localActions = leader.member().localActions();
    this.term = leader.term();
    this.control = leader.control();
    this.reservations = new Reservations(leader);
    this.registry = leader.registry();
    this.guard = registry.guard();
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
    if (!isReady(action)) {
      deferred.add(action);
    } else if (!action.request().type().isActivating() || mayActivate(action)) {
      sendWhenReserved(action);
    } else {
      control.note("cannot activate resources on " + action.node() + " without quorum");
      results.add(action.finished(OperationResult.expired()));
    }
  }

  /** The scheduler permits any start under {@code fence}, but executors are not fenced by it. */
  private boolean mayActivate(PerformOperation action) {
    String policy = term.quorate() ? null : control.noQuorumPolicy();
    return "ignore".equals(policy) || (!"fence".equals(policy) && isListed(action));
  }

  /** Returns whether an action has nothing to wait for. Without quorum, no commit can follow. */
  private boolean isReady(Effect effect) {
    if (effect instanceof FenceNode unfencing) {
      String target = unfencing.request().target();
      return !fencings.mayTakeEffect(target)
          && (!term.quorate() || registry.mayRestoreAccess(target));
    }
    PerformOperation action = (PerformOperation) effect;
    return (view.isMember(action.node()) || term.followers().isIntroduced(action.node()))
        && !reservations.isPending(action.request())
        && !awaitsFencing(action)
        && (!term.quorate() || isListed(action));
  }

  /** Returns whether an action would activate a resource on a node that is about to go down. */
  private boolean awaitsFencing(PerformOperation action) {
    return action.request().activates()
        && nodesOf(action).stream().anyMatch(fencings::isBeingFenced);
  }

  /** Returns the node of an action, and the target if it is a live migration. */
  private static List<String> nodesOf(PerformOperation action) {
    String target = action.request().migrationTarget();
    return target == null ? List.of(action.node()) : List.of(action.node(), target);
  }

  /** Returns whether a quorum has stored everything that the next leader must know of an action. */
  private boolean isListed(PerformOperation action) {
    OperationRequest request = action.request();
    List<String> nodes = nodesOf(action);
    boolean recorded =
        !control.fences()
            || (nodes.stream().allMatch(registry::isRecorded)
                && (!request.activates() || registry.areFencingsRecorded()));
    return recorded
        && (!request.activates() || nodes.stream().allMatch(promises::permitsActivation));
  }

  /** Sends an action. A live migration first needs a reservation, and fails if that does. */
  private void sendWhenReserved(PerformOperation action) {
    if (action.request().migrationTarget() == null || !obstacles(action).isEmpty()) {
      send(action);
      return;
    }
    OperationResult reserved = reservations.resultFor(action.request()).orElse(null);
    if (reserved == null) {
      deferred.add(action);
      send(reservations.begin(action.request()));
    } else if (reserved.exitCode() == ExitCode.OK) {
      send(action);
    } else {
      results.add(action.finished(reserved));
    }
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
    String node = action.node();
    Invariant.check(
        term.isActive() && !term.guard().isLeaseInDoubt(),
        "only a leader with a valid lease dispatches actions");
    Set<Holder> obstacles = obstacles(action);
    if (!obstacles.isEmpty()) {
      out.note(describeRefusal(action.request(), obstacles));
      refused.add(action);
      results.add(action.finished(OperationResult.refused()));
      return;
    }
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
    TransitionPlan plan = control.controller().plan();
    String resource = action.request().resource();
    return guard.obstacles(
        action.node(),
        action.request(),
        plan.needsFencing(resource),
        node -> control.isRemote(node) && !plan.mayReceiveParameters(node, resource));
  }

  private static String describeRefusal(OperationRequest request, Set<Holder> holders) {
    String nodes =
        holders.stream()
            .map(holder -> "%s (%s)".formatted(holder.node(), holder.contact().id()))
            .distinct()
            .collect(Collectors.joining(", "));
    return "refused %s of %s on %s: possibly active on %s"
        .formatted(request.task(), request.resource(), request.node(), nodes);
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
    String reason =
        isListed(action)
            ? "it has not registered, or its migration target is silent; check their services"
            : "a quorum has not stored the configuration; check the disks of the members";
    reason = awaitsFencing(action) ? "it, or its migration target, is being fenced" : reason;
    control.note("cannot dispatch actions to " + action.node() + ": " + reason);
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

    if (!registry.mayRunResources(target)) {
      skip(
          action,
          Outcome.DONE,
          target + " is not fenced, because it runs no resources of this cluster");
    } else if (unfences && guard.contact(target) != Contact.ADMITTED) {
      // A change of a device makes the scheduler unfence every node, even one that it has fenced.
      results.add(action.finished(new FencingResult(Outcome.DONE, "it is not connected", null)));
    } else if (unfences && mayBeFencedWithoutRecord(target)) {
      withheldUnfencing = true;
      skip(action, Outcome.DONE, target + " is not unfenced: its resources also run elsewhere");
    } else if (view.isIsolated() && !target.equals(self.name())) {
      String reason = " is not fenced, because this node cannot reach the message brokers";
      skip(action, Outcome.FAILED, target + reason);
    } else if (!unfences && isQuorumOnlyDelayed()) {
      String reason = " is not fenced, because the connected members are about to form a quorum";
      skip(action, Outcome.FAILED, target + reason);
    } else if (unfences && !isReady(action)) {
      deferred.add(action); // It could undo a fencing that is pending, or still on record.
    } else if (unfences
        && !term.quorate()
        && (registry.isRecorded(target) || !guard.holds(target).isEmpty())) {
      // A quorum may have fenced this incarnation, and recovered its resources elsewhere.
      skip(action, Outcome.HELD, target + " is not unfenced without quorum, unless it is rebooted");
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

  /**
   * Returns whether a partition that would fence itself lacks only the votes of connected members,
   * such as those that wait for a fence device. No other partition can then have quorum, and each
   * further fencing would cause the next loss of quorum.
   */
  private boolean isQuorumOnlyDelayed() {
    return !term.quorate() && "fence".equals(control.noQuorumPolicy()) && quorum.isConnected();
  }

  /**
   * A leader that ignores quorum recovers resources after a fencing that it cannot record, so only
   * the holds show it. A target that was not fenced still has the access with which it started.
   */
  private boolean mayBeFencedWithoutRecord(String target) {
    Set<String> exempt = control.controller().plan().resourcesWithoutUnfencing();
    return "ignore".equals(control.noQuorumPolicy())
        && !exempt.containsAll(guard.sharedResources(target));
  }

  private void skip(FenceNode action, Outcome outcome, String reason) {
    results.add(action.finished(new FencingResult(outcome, reason, null)));
    control.note(reason);
  }

  /** Returns the results generated since the last call. */
  List<Event> drainResults() {
    List<Event> events = List.copyOf(results);
    results.clear();
    return events;
  }
}
