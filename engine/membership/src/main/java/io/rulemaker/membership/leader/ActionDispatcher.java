package io.rulemaker.membership.leader;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.ControllerTimer;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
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
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.fencing.FencingHistory;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sends the controller's actions to their nodes once the {@code RegistrationBarrier} lets them
 * pass, unless the {@link ExclusionGuard} refuses them. For actions that are never sent, it
 * generates results that the controller receives after its current step.
 */
final class ActionDispatcher {
  private static final String NOT_REGISTERED =
      "the action was not dispatched: without quorum, its node cannot be recorded as active";
  private static final long RECALL_MS = 10_000;
  private static final String OUTDATED = "the cluster changed before the action was dispatched";

  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final LocalActions localActions;
  private final Term term;
  private final LeaderController control;
  private final Replication replication;
  private final NodeRegistry registry;
  private final ExclusionGuard guard;
  private final FencingCoordinator fencings;
  private final WatchdogPromises promises;
  private final Map<PerformOperation, Long> sentMs = new LinkedHashMap<>();
  private final List<Event> results = new ArrayList<>();
  private final List<PerformOperation> refused = new ArrayList<>();

  ActionDispatcher(LeaderContext leader, Replication replication) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.view = leader.member().view();
    this.localActions = leader.member().localActions();
    this.term = leader.term();
    this.control = leader.control();
    this.replication = replication;
    this.registry = leader.registry();
    this.guard = registry.guard();
    this.fencings = leader.fencings();
    this.promises = leader.promises();
  }

  /** Reports an action as refused, without retrying it when a holder is released. */
  void skip(PerformOperation action) {
    results.add(action.finished(OperationResult.refused()));
  }

  /** Dispatches an action now, or once it has passed the barrier. */
  void submit(PerformOperation action) {
    // Without quorum nothing can be committed, but a node is listed as long as it runs a resource.
    boolean restarts = !term.quorate() && guard.isRestart(action.node(), action.request());
    switch (registry.barrier().check(action, restarts || isListed(action))) {
      case DISPATCH -> send(action);
      case REJECT -> reject(action, NOT_REGISTERED);
      case DEFERRED -> {}
    }
  }

  /**
   * Returns whether the next leader will know the nodes that an action can affect. A partition
   * without quorum cannot commit the target of a migration, but any other partition must fence it.
   */
  private boolean isCommitted(PerformOperation action) {
    return replication.isRegistered(action.node())
        && (!term.quorate()
            || ExclusionGuard.arrivalOf(action.request())
                .map(this::isReadyForMigration)
                .orElse(true));
  }

  /** A watchdog resets only a member that knows that it may be running a resource. */
  private boolean isReadyForMigration(Holder target) {
    return replication.isCommitted(target)
        && (promises.waitMs(target.node()) == 0
            || term.heartbeats().isMigrationAcknowledgedBy(target.node()));
  }

  /** A migration also waits for a change that redefines its resource, which will withdraw it. */
  private boolean isListed(PerformOperation action) {
    return (!control.fences() || isCommitted(action))
        && ExclusionGuard.arrivalOf(action.request())
            .map(replication::staysConfigured)
            .orElse(true);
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
    guard.recordDispatch(node, action);
    if (node.equals(self.name())) {
      localActions.perform(action);
    } else if (view.isMember(node)) {
      sentMs.put(action, self.nowMs());
      out.send(node, term.followers().dispatchTo(node, action));
    } else {
      out.send(node, forExecutor(action));
    }
  }

  /** Asks a responsive member to reject the unanswered actions that it has never received. */
  void recallLost(String node) {
    sentMs.keySet().removeIf(action -> !control.controller().isAwaitingResult(action));
    for (Map.Entry<PerformOperation, Long> sent : sentMs.entrySet()) {
      if (sent.getKey().node().equals(node) && self.nowMs() - sent.getValue() > RECALL_MS) {
        sent.setValue(self.nowMs());
        out.send(node, new Dispatch(sent.getKey(), null, Long.MIN_VALUE));
      }
    }
  }

  /**
   * Withholds the parameters of a resource that may not run on an executor. It still stops and
   * probes what it holds, with the parameters that it received earlier. It has received none for an
   * instance that arrives by live migration.
   */
  private PerformOperation forExecutor(PerformOperation action) {
    String resource = action.request().resource();
    boolean arriving = guard.isArriving(action.node(), resource);
    return control.controller().plan().mayReceiveParameters(action.node(), resource, arriving)
        ? action
        : new PerformOperation(
            action.key(), action.term(), action.node(), action.request().withParametersWithheld());
  }

  /** Returns the holders because of which an action is unsafe now. */
  Set<Holder> obstacles(PerformOperation action) {
    TransitionPlan plan = control.controller().plan();
    String resource = action.request().resource();
    return guard.obstacles(
        action.node(),
        action.request(),
        plan.needsFencing(resource),
        node -> control.isRemote(node) && !plan.mayReceiveParameters(node, resource, false));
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

  /** Returns the refused actions. The caller removes those that are resolved or obsolete. */
  List<PerformOperation> refused() {
    return refused;
  }

  /**
   * Dispatches the deferred actions for nodes that the CIB now lists as possibly active, if the
   * controller still needs them.
   */
  void releaseRegistered() {
    for (PerformOperation action : registry.barrier().release(this::isListed)) {
      term.whenLeaseValid(new LeaderWork.SendAction(action));
    }
  }

  void sendIfAwaited(PerformOperation action) {
    if (!control.controller().isAwaitingResult(action)) {
      return;
    }
    // The change for which a migration has waited may have redefined its resource.
    if (action.request().is(Task.MIGRATE_TO) && control.controller().waits()) {
      // Submit the result directly, because this can run outside a controller step.
      Event result = action.finished(OperationResult.undelivered(OUTDATED));
      term.whenLeaseValid(new LeaderWork.RunController(List.of(result)));
    } else {
      control.restartTimeout(action);
      send(action);
    }
  }

  /**
   * Returns the event for an expired timer of the controller. An action that is still deferred is
   * skipped. It must not fail, because a failed stop would get a healthy node fenced.
   */
  Event handleTimer(ControllerTimer timer) {
    PerformOperation action = registry.barrier().expire(timer).orElse(null);
    if (action == null || !control.controller().isAwaitingResult(action)) {
      return new Event.TimerFired(timer);
    }
    String reason =
        isListed(action)
            ? "it has not registered with the leader; check its service and its disk"
            : "a quorum has not stored the configuration; check the disks of the members";
    control.note("cannot dispatch actions to " + action.node() + ": " + reason);
    return action.finished(OperationResult.expired());
  }

  /** Returns the event that requests a decision, once a skipped action would pass the barrier. */
  Optional<Event> resumeExpired() {
    return registry.barrier().releaseExpired(this::isListed)
        ? Optional.of(new Event.DispatchResumed())
        : Optional.empty();
  }

  /** Rejects all deferred actions because a new decision is due. */
  void withdrawDeferred() {
    for (PerformOperation action : registry.barrier().drainAll()) {
      reject(action, OUTDATED);
    }
  }

  /**
   * Rejects the actions held by the registration barrier after quorum is lost. Otherwise they could
   * still be dispatched before the controller withdraws them.
   */
  void handleQuorumLoss() {
    registry.barrier().drainAll().forEach(action -> reject(action, NOT_REGISTERED));
  }

  private void reject(PerformOperation action, String reason) {
    results.add(action.finished(OperationResult.undelivered(reason)));
  }

  /** Returns a fencing that belongs to no transition. */
  FenceNode unscheduledFencing(String node, String action) {
    long watchdogMs = promises.waitMs(node);
    long timeoutMs = control.controller().fencingTimeoutMs() + watchdogMs;
    return new FenceNode(
        null, term.number(), new FencingRequest(node, action, timeoutMs, 0, watchdogMs));
  }

  /** Starts a fencing, unless the node is already down or repeated fencing has not helped. */
  void fence(FenceNode action) {
    String target = action.request().target();
    boolean unfences = action.request().unfences();
    boolean connected = term.followers().has(target);
    if (!registry.mayRunResources(target)) {
      skip(
          action,
          Outcome.DONE,
          target + " is not fenced, because it runs no resources of this cluster");
    } else if (view.isIsolated() && !target.equals(self.name())) {
      String reason = " is not fenced, because this node cannot reach the message brokers";
      skip(action, Outcome.FAILED, target + reason);
    } else if (connected && !unfences && fencings.history().isFencingFutile(target)) {
      skip(
          action,
          Outcome.HELD,
          target
              + " is not fenced again, because the failure recurred after repeated fencing. Its"
              + " other resources keep running. Repair and clean up the failed resource, or fence"
              + " the node manually");
    } else {
      Invariant.check(
          !term.guard().isLeaseInDoubt(), "only a leader with a valid lease begins a fencing");
      FencingRequest request = action.request().withWatchdogWait(promises.waitMs(target));
      fencings.begin(
          new FenceNode(action.key(), action.term(), request),
          FencingHistory.CLUSTER,
          term.instance(target),
          term.followers().names(),
          null);
    }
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
