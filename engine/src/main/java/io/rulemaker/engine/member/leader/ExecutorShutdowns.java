package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.Decision;
import io.rulemaker.engine.control.Controller;
import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.OperationFinished;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.executor.ConnectionAgent;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.model.Resource;
import io.rulemaker.engine.port.ExecutionStatus;
import io.rulemaker.engine.port.ExitCode;
import io.rulemaker.engine.port.TransitionKey;
import io.rulemaker.engine.simulate.StatusDocument;
import io.rulemaker.engine.value.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Handles the graceful shutdown of executors: their resources are moved first, then their
 * connections are stopped. This starts only once the executor has been probed and its connection is
 * running. Otherwise its resources would be started elsewhere while still running there, or it
 * would be fenced because nothing can be stopped on it.
 */
final class ExecutorShutdowns {
  private final Core core;
  private final Term term;
  private final ControlLoop control;
  private final Controller controller;
  private final NodeRegistry registry;
  private final Predicate<String> unknown;

  /** The executors that are shutting down, each with the last decision made before its request. */
  private final Map<String, Decision> leaving = new HashMap<>();

  /** The executors whose shutdown is deferred until their resources can be moved. */
  private final Set<String> deferredShutdowns = new HashSet<>();

  private final Set<String> releasedExecutors = new HashSet<>();

  /**
   * Creates an instance with no pending departures.
   *
   * @param unknown tests whether the resources running on an executor are unknown
   */
  ExecutorShutdowns(
      Core core, Term term, ControlLoop control, NodeRegistry registry, Predicate<String> unknown) {
    this.core = core;
    this.term = term;
    this.control = control;
    this.controller = control.controller();
    this.registry = registry;
    this.unknown = unknown;
  }

  /**
   * Handles an executor's registration, resuming any shutdown it requested from an earlier leader.
   */
  void attends(String node) {
    boolean asked =
        control.cib().child("status").children("node_state").stream()
            .filter(state -> node.equals(state.get("uname")))
            .map(state -> StatusDocument.transientAttribute(state, "shutdown"))
            .anyMatch(since -> since != null && !since.equals("0"));
    if (asked) {
      term.whenSure(() -> leaving.put(node, controller.decision()));
    }
  }

  /**
   * Forgets an executor that is no longer registered; returns whether it was permitted to leave.
   */
  boolean forget(String node) {
    leaving.remove(node);
    deferredShutdowns.remove(node);
    return releasedExecutors.remove(node);
  }

  /** Handles a request to shut down an executor. */
  void ask(String node) {
    if (isReady(node)) {
      begin(node);
    } else {
      deferredShutdowns.add(node);
    }
  }

  /**
   * Returns whether an executor's resources can be moved: it has been probed and its connection is
   * running, or the controller is idle.
   */
  private boolean isReady(String node) {
    return controller.idle() || !unknown.test(node) && isConnected(node);
  }

  private boolean isConnected(String node) {
    Resource connection =
        controller.decision() == null
            ? null
            : controller.decision().cluster().resourcesById.get(node);
    return connection != null && !connection.seen.activeOn.isEmpty();
  }

  private void begin(String node) {
    String now = Long.toString(Math.floorDiv(core.wallMs(), 1000L));
    term.whenSure(
        () -> {
          leaving.put(node, controller.decision());
          control.run(List.of(new Event.AttributeChanged(node, "shutdown", now)));
        });
  }

  /**
   * Starts deferred shutdowns, and permits executors to leave once their connections are stopped.
   */
  void proceed() {
    for (String node : List.copyOf(deferredShutdowns)) {
      if (isReady(node)) {
        deferredShutdowns.remove(node);
        begin(node);
      }
    }
    if (leaving.isEmpty() || !controller.idle() || controller.decision() == null) {
      return;
    }
    for (String node : List.copyOf(leaving.keySet())) {
      if (leaving.get(node) == controller.decision()) {
        continue; // this decision predates the shutdown request
      }
      if (!isConnected(node)) {
        connectionStopped(node);
      }
    }
  }

  /**
   * Handles an operation result. If it stopped the connection of an executor that is shutting down,
   * that executor may leave. Without fencing, a lost executor counts as down from then on, which
   * triggers a decision; with fencing, the completed fencing triggers it.
   */
  void ended(Event event) {
    if (!(event instanceof OperationFinished done)
        || !ConnectionAgent.isFor(done.request().agent())
        || !done.request().is(Task.STOP)
        || done.result().status() != ExecutionStatus.DONE
        || done.result().exitCode() != ExitCode.OK) {
      return;
    }
    String node = done.request().resource();
    if (!connectionStopped(node) && !core.executors().contains(node) && !control.fences()) {
      registry.recordExecutorDown(node);
      control.take(new Event.RemoteLeft(node));
    }
  }

  /** Handles a stopped connection; returns whether its executor was shutting down. */
  private boolean connectionStopped(String node) {
    if (!leaving.containsKey(node)) {
      return false;
    }
    leaving.remove(node);
    releasedExecutors.add(node);
    core.out.send(node, new Effect.LetLeave(new TransitionKey(0, 0, 0, ""), term.epoch(), node));
    return true;
  }
}
