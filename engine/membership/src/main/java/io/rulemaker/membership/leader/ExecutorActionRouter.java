package io.rulemaker.membership.leader;

import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.TransitionPlan.ObservedNode;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.executor.ConnectionAgent;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.leader.registry.RegistrationBarrier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Queues the actions for an executor until it registers. If the leader stops waiting for the
 * executor, the controller is notified that the executor has left.
 */
final class ExecutorActionRouter {
  private static final String TIMER = "executor ";

  private final LocalNode self;
  private final Outbox out;
  private final RegisteredExecutors registered;
  private final RegistrationBarrier barrier;

  /** The actions queued for each executor until it registers. */
  private final Map<String, List<PerformOperation>> queued = new HashMap<>();

  /** The starts of connection resources that are deferred until their executor is connected. */
  private final Map<String, List<PerformOperation>> attempts = new HashMap<>();

  ExecutorActionRouter(LeaderContext leader) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.registered = leader.registered();
    this.barrier = leader.registry().barrier();
  }

  /** Queues an action that must wait for an executor, and returns whether it did so. */
  boolean defer(PerformOperation action, ObservedNode node) {
    String connection = action.request().resource();
    if (registered.isUnseen(connection) && ConnectionAgent.requiresConnection(action.request())) {
      attempts.computeIfAbsent(connection, n -> new ArrayList<>()).add(action);
      return true;
    }
    String name = action.request().node();
    if (node == null || !node.remoteNode() || registered.has(name)) {
      return false;
    }
    queued.computeIfAbsent(name, n -> new ArrayList<>()).add(action);
    if (registered.isAbsent(name)) {
      deferResponse(name);
    }
    return true;
  }

  List<PerformOperation> drainQueuedFor(String node) {
    return Objects.requireNonNullElse(queued.remove(node), List.of());
  }

  /**
   * Drops an executor's queued actions. Returns failure events for the attempts to connect to it.
   */
  List<Event> abandon(String node) {
    registered.recordLost(node);
    queued.remove(node);
    OperationResult failed = ConnectionAgent.notConnected(node);
    List<Event> events = new ArrayList<>();
    drainConnectionAttempts(node).forEach(action -> events.add(action.finished(failed)));
    return events;
  }

  List<PerformOperation> drainConnectionAttempts(String node) {
    return Objects.requireNonNullElse(attempts.remove(node), List.of());
  }

  /** Removes and returns all queued actions, none of which has been sent to a node. */
  List<PerformOperation> drainAll() {
    List<PerformOperation> actions = new ArrayList<>();
    queued.values().forEach(actions::addAll);
    attempts.values().forEach(actions::addAll);
    queued.clear();
    attempts.clear();
    return actions;
  }

  /** Schedules the timeout of the actions that are queued for executors that are now absent. */
  void handleViewChange() {
    Set<String> waitedFor = new TreeSet<>(queued.keySet());
    waitedFor.addAll(barrier.executorsWithDeferredActions());
    waitedFor.stream().filter(registered::isAbsent).forEach(this::deferResponse);
  }

  /**
   * Sets a timer to drop the actions for an absent executor. Dropping them immediately could cause
   * a tight loop, because the next decision may repeat them.
   */
  private void deferResponse(String node) {
    out.timer(TIMER + node, self.leaseMs() / 2);
  }

  /** Drops the actions for an executor that is still absent, and returns the resulting event. */
  Optional<Event> handleTimer(String name) {
    String node = name.startsWith(TIMER) ? name.substring(TIMER.length()) : null;
    if (node == null || !registered.isAbsent(node)) {
      return Optional.empty();
    }
    queued.remove(node);
    barrier.forget(node);
    return Optional.of(new Event.RemoteLeft(node));
  }
}
