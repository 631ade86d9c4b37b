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
 * The executors that are to leave: their resources are moved first, then their connections are
 * stopped. This begins only when an executor was probed and its connection runs. Otherwise its
 * resources would be started elsewhere while they still run there, or it would be fenced because
 * nothing can be stopped there.
 */
final class Departures {
  private final Core core;
  private final Term term;
  private final ControlLoop control;
  private final Controller controller;
  private final NodeRegistry registry;
  private final Predicate<String> unknown;

  /** The executors that are to leave, with the last decision before they asked. */
  private final Map<String, Decision> leaving = new HashMap<>();

  /** The executors that are to leave as soon as their resources can be moved. */
  private final Set<String> unready = new HashSet<>();

  private final Set<String> letGo = new HashSet<>();

  /**
   * Begins without departures.
   *
   * @param unknown whether it is unknown what an executor runs
   */
  Departures(
      Core core, Term term, ControlLoop control, NodeRegistry registry, Predicate<String> unknown) {
    this.core = core;
    this.term = term;
    this.control = control;
    this.controller = control.controller();
    this.registry = registry;
    this.unknown = unknown;
  }

  /** Notes that an executor attends; it may have asked an earlier leader to let it leave. */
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

  /** Forgets an executor that does not attend any more; returns whether it was allowed to leave. */
  boolean forget(String node) {
    leaving.remove(node);
    unready.remove(node);
    return letGo.remove(node);
  }

  /** Takes the request that an executor leaves. */
  void ask(String node) {
    if (isReady(node)) {
      begin(node);
    } else {
      unready.add(node);
    }
  }

  /** Whether its resources can be moved: it was probed, and its connection runs. */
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

  /** Lets those executors leave whose connections are stopped. */
  void proceed() {
    for (String node : List.copyOf(unready)) {
      if (isReady(node)) {
        unready.remove(node);
        begin(node);
      }
    }
    if (leaving.isEmpty() || !controller.idle() || controller.decision() == null) {
      return;
    }
    for (String node : List.copyOf(leaving.keySet())) {
      if (leaving.get(node) == controller.decision()) {
        continue; // this decision was made before the executor asked
      }
      if (!isConnected(node)) {
        connectionStopped(node);
      }
    }
  }

  /**
   * Takes the result of an operation. If it stopped the connection of an executor that is to leave,
   * that executor may go. Without fencing, a lost executor counts as down from then on, which needs
   * a decision; with fencing, the end of its fencing brings that decision.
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
      registry.executorIsDown(node);
      control.take(new Event.RemoteLeft(node));
    }
  }

  /** Notes that a connection was stopped; returns whether its executor was to leave. */
  private boolean connectionStopped(String node) {
    if (!leaving.containsKey(node)) {
      return false;
    }
    leaving.remove(node);
    letGo.add(node);
    core.out.send(node, new Effect.LetLeave(new TransitionKey(0, 0, 0, ""), term.epoch(), node));
    return true;
  }
}
