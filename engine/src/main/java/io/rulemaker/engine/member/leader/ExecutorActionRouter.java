package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.OperationFinished;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.executor.ConnectionAgent;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.port.ExecutionStatus;
import io.rulemaker.engine.port.ExitCode;
import io.rulemaker.engine.port.OperationResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Routes actions to executors. An action is sent to its executor, or queued until the executor
 * registers. If the executor is no longer awaited, the controller is notified that it left.
 */
final class ExecutorActionRouter {
  private static final String TIMER = "executor ";

  private final Core core;
  private final RegisteredExecutors executors;
  private final ControlLoop control;
  private final RegistrationBarrier barrier;
  private final DeferredActionDispatcher late;

  /** The actions queued for each executor until it registers. */
  private final Map<String, List<PerformOperation>> deferredWork = new HashMap<>();

  /** Deferred attempts to connect to awaited executors, which would fail if dispatched now. */
  private final Map<String, List<PerformOperation>> attempts = new HashMap<>();

  ExecutorActionRouter(
      Core core,
      RegisteredExecutors executors,
      ControlLoop control,
      RegistrationBarrier barrier,
      DeferredActionDispatcher late) {
    this.core = core;
    this.executors = executors;
    this.control = control;
    this.barrier = barrier;
    this.late = late;
  }

  /** Sends or queues an action if it is for an executor; returns whether it was. */
  boolean takes(PerformOperation order, Node node) {
    String connection = order.request().resource();
    if (executors.isUnseen(connection) && ConnectionAgent.requiresConnection(order.request())) {
      attempts.computeIfAbsent(connection, n -> new ArrayList<>()).add(order);
      return true;
    }
    if (node == null || !node.isRemoteNode()) {
      return false;
    }
    String name = order.request().node();
    if (executors.has(name)) {
      core.out.send(name, order);
    } else {
      deferredWork.computeIfAbsent(name, n -> new ArrayList<>()).add(order);
      if (executors.isAway(name)) {
        deferResponse(name);
      }
    }
    return true;
  }

  /** Dispatches the actions queued for an executor that has just registered. */
  void attends(String node) {
    List<PerformOperation> waiting = deferredWork.remove(node);
    if (waiting != null) {
      waiting.forEach(late::resubmitDeferred);
    }
  }

  /** Dispatches the deferred connection attempts for executors that are now connected. */
  void connect(Iterable<String> inTouch) {
    inTouch.forEach(node -> drainConnectionAttempts(node).forEach(late::dispatchDeferred));
  }

  /**
   * Drops the actions for an executor that is no longer awaited; returns failure events for its
   * connection attempts.
   */
  List<Event> abandonActions(String node) {
    deferredWork.remove(node);
    OperationResult failed =
        OperationResult.failed(
            ExitCode.ERROR, ExecutionStatus.ERROR, "executor " + node + " is not in touch");
    List<Event> news = new ArrayList<>();
    for (PerformOperation order : drainConnectionAttempts(node)) {
      news.add(new OperationFinished(order.key(), order.node(), order.request(), failed));
    }
    return news;
  }

  private List<PerformOperation> drainConnectionAttempts(String node) {
    List<PerformOperation> orders = attempts.remove(node);
    return orders == null ? List.of() : orders;
  }

  /** Removes and returns all queued actions, none of which has been sent to a node. */
  List<PerformOperation> takeBack() {
    List<PerformOperation> orders = new ArrayList<>();
    deferredWork.values().forEach(orders::addAll);
    attempts.values().forEach(orders::addAll);
    deferredWork.clear();
    attempts.clear();
    return orders;
  }

  /**
   * After a view change, schedules the timeout of actions queued for executors that are now absent.
   */
  void viewed() {
    Set<String> waitedFor = new TreeSet<>(deferredWork.keySet());
    waitedFor.addAll(barrier.executorsWithDeferredActions());
    waitedFor.stream().filter(executors::isAway).forEach(this::deferResponse);
  }

  /**
   * Defers the response to a later step, because the next decision may immediately repeat the
   * action.
   */
  private void deferResponse(String node) {
    core.out.timer(TIMER + node, core.leaseMs() / 2);
  }

  /** Drops the actions for an executor that is still absent; returns false for unrelated timers. */
  boolean timer(String name) {
    if (!name.startsWith(TIMER)) {
      return false;
    }
    String node = name.substring(TIMER.length());
    if (executors.isAway(node)) {
      deferredWork.remove(node);
      barrier.forget(node);
      control.take(new Event.RemoteLeft(node));
    }
    return true;
  }
}
