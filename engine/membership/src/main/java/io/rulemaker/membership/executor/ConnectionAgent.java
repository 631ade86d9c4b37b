package io.rulemaker.membership.executor;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.Executor;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Implements {@code ocf:pacemaker:remote}, which represents a member's connection to an executor
 * (L-38). No real connection is opened, because all nodes share one bus. A start succeeds as soon
 * as the executor is connected to the bus, and a monitor fails as soon as the executor is
 * disconnected. Thread-safe.
 */
public final class ConnectionAgent implements Executor {
  /**
   * How long a start waits for its executor, in ms. Failing immediately would cause a tight retry
   * loop if the cluster is configured to restart the connection after every failure.
   */
  static final long TIMEOUT_MS = 2_000;

  private final TaskTimer timers;
  private final Set<String> started = new HashSet<>();
  private final List<Attempt> attempts = new ArrayList<>();
  private Set<String> connected = Set.of();

  /** A start operation that is waiting for its executor to connect. */
  private record Attempt(OperationRequest request, Consumer<OperationResult> callback) {}

  public ConnectionAgent(TaskTimer timers) {
    this.timers = timers;
  }

  /** Returns whether an operation can succeed only if its executor is connected. */
  public static boolean requiresConnection(OperationRequest request) {
    return request.agent().isRemoteConnection() && starts(request);
  }

  /**
   * Returns whether an operation may affect a service, so that a deposed leader must not run it.
   * Probes change nothing, and a connection exists only in the memory of this process.
   */
  public static boolean hasSideEffects(OperationRequest request) {
    return !request.probes() && !request.agent().isRemoteConnection();
  }

  private static boolean starts(OperationRequest request) {
    return request.is(Task.START) || request.is(Task.MIGRATE_FROM);
  }

  /** Updates the set of connected nodes, and completes the starts that were waiting for them. */
  public void see(Collection<String> names) {
    List<Attempt> successful = new ArrayList<>();
    synchronized (this) {
      connected = Set.copyOf(names);
      attempts.stream()
          .filter(attempt -> connected.contains(attempt.request().resource()))
          .forEach(successful::add);
      attempts.removeAll(successful);
      successful.forEach(attempt -> started.add(attempt.request().resource()));
    }
    successful.forEach(attempt -> attempt.callback().accept(OperationResult.done(ExitCode.OK)));
  }

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> callback) {
    OperationResult result = starts(request) ? start(request, callback) : result(request);
    if (result != null) {
      callback.accept(result);
    }
  }

  /** Starts a connection. Returns the result, or null if the start must wait for the executor. */
  private synchronized OperationResult start(
      OperationRequest request, Consumer<OperationResult> callback) {
    if (connected.contains(request.resource())) {
      started.add(request.resource());
      return OperationResult.done(ExitCode.OK);
    }
    Attempt attempt = new Attempt(request, callback);
    attempts.add(attempt);
    timers.after(Math.min(TIMEOUT_MS, request.timeoutMs()), () -> timeOut(attempt));
    return null;
  }

  private void timeOut(Attempt attempt) {
    boolean pending;
    synchronized (this) {
      pending = attempts.remove(attempt);
    }
    if (pending) {
      attempt.callback().accept(notConnected(attempt.request().resource()));
    }
  }

  private synchronized OperationResult result(OperationRequest request) {
    String executor = request.resource();
    switch (request.type()) {
      case STOP, MIGRATE_TO -> started.remove(executor);
      case MONITOR -> {
        if (!started.contains(executor)) {
          return OperationResult.done(ExitCode.NOT_RUNNING);
        }
        if (!connected.contains(executor)) {
          return notConnected(executor);
        }
      }
      default -> {} // All other actions are no-ops.
    }
    return OperationResult.done(ExitCode.OK);
  }

  /** Returns the result of an operation on the connection of an unreachable executor. */
  public static OperationResult notConnected(String executor) {
    return OperationResult.failed(
        ExitCode.ERROR, ExecutionStatus.ERROR, "executor " + executor + " is not connected");
  }
}
