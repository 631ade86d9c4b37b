package io.rulemaker.membership.leader.registry;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.Term;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Handles the graceful shutdown of executors: their resources are moved first, then their
 * connections are stopped. A shutdown starts only once the executor has been probed and its
 * connection is running. Otherwise its resources would be started elsewhere while still running
 * there, or the executor would be fenced because its resources cannot be stopped without a
 * connection.
 */
public final class ExecutorShutdowns {
  private final Outbox out;
  private final MemberView view;
  private final Term term;
  private final LeaderController control;
  private final NodeRegistry registry;

  /**
   * The executors that are shutting down, each mapped to the last decision made before its shutdown
   * request.
   */
  private final Map<String, TransitionPlan> leaving = new HashMap<>();

  /** The executors whose shutdown is deferred until their resources can be moved. */
  private final Set<String> deferredShutdowns = new HashSet<>();

  private final Set<String> releasedExecutors = new HashSet<>();

  public ExecutorShutdowns(
      MemberContext member, Term term, LeaderController control, NodeRegistry registry) {
    this.out = member.out();
    this.view = member.view();
    this.term = term;
    this.control = control;
    this.registry = registry;
  }

  /** Resumes a newly registered executor's shutdown if it began under an earlier leader. */
  public void recordRegistration(String node) {
    if (control.nodesShuttingDown().contains(node)) {
      term.whenLeaseValid(() -> recordLeaving(node));
    }
  }

  /** Forgets an unregistered executor. Returns true if it had been allowed to leave. */
  public boolean forget(String node) {
    leaving.remove(node);
    deferredShutdowns.remove(node);
    return releasedExecutors.remove(node);
  }

  /** Defers an executor's shutdown if it cannot begin yet, and returns whether it did so. */
  public boolean deferUnlessReady(String node) {
    boolean defer = !isReady(node);
    if (defer) {
      deferredShutdowns.add(node);
    }
    return defer;
  }

  public List<String> deferred() {
    return List.copyOf(deferredShutdowns);
  }

  /** Stops deferring an executor's shutdown if it can begin now. Returns true if it can. */
  public boolean resumeIfReady(String node) {
    boolean ready = isReady(node);
    if (ready) {
      deferredShutdowns.remove(node);
    }
    return ready;
  }

  /**
   * Returns whether an executor's resources can be moved: it has been probed and its connection is
   * running, or the controller is idle.
   */
  private boolean isReady(String node) {
    return control.controller().idle() || control.hasHistory(node) && isConnected(node);
  }

  private boolean isConnected(String node) {
    TransitionPlan last = control.controller().decision();
    return last != null && last.activeResources().contains(node);
  }

  public void recordLeaving(String node) {
    leaving.put(node, control.controller().decision());
  }

  /** Permits executors to leave once their connections are stopped. */
  public void releaseStopped() {
    TransitionPlan last = control.controller().decision();
    if (!control.controller().idle() || last == null) {
      return;
    }
    for (String node : List.copyOf(leaving.keySet())) {
      boolean decidedSinceRequest = leaving.get(node) != last;
      if (decidedSinceRequest && !isConnected(node)) {
        connectionStopped(node);
      }
    }
  }

  /**
   * Handles an operation result. If the operation stopped the connection of an executor that is
   * shutting down, the executor is allowed to leave. If it stopped the connection of a lost
   * executor and fencing is disabled, the executor counts as down, and the returned event triggers
   * a decision.
   */
  public Optional<Event> handleResult(Event event) {
    if (!(event instanceof OperationFinished done)
        || !done.request().agent().isRemoteConnection()
        || !done.request().is(Task.STOP)
        || done.result().status() != ExecutionStatus.DONE
        || done.result().exitCode() != ExitCode.OK) {
      return Optional.empty();
    }
    String node = done.request().resource();
    if (!connectionStopped(node) && !view.executors().contains(node) && !control.fences()) {
      registry.recordDown(node);
      return Optional.of(new Event.RemoteLeft(node));
    }
    return Optional.empty();
  }

  /** Handles a stopped connection. Returns true if its executor was shutting down. */
  private boolean connectionStopped(String node) {
    if (!leaving.containsKey(node)) {
      return false;
    }
    leaving.remove(node);
    releasedExecutors.add(node);
    out.send(node, new Effect.LetLeave(new TransitionKey(0, 0, 0, ""), term.number(), node));
    return true;
  }
}
