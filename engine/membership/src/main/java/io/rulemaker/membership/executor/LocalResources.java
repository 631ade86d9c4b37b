package io.rulemaker.membership.executor;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.DuplicateFilter;
import io.rulemaker.membership.core.Holdings;
import io.rulemaker.membership.core.Outbox;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the resources running on an executor and its pending operations, so that the executor can
 * stop all resources without a leader, including those that are still starting.
 */
final class LocalResources {
  /** The action number of locally initiated operations; never used in a transition. */
  private static final int LOCAL_ACTION_ID = 0;

  /** The exit codes that indicate a resource is definitely not running. */
  private static final Set<Integer> ABSENT = Set.of(ExitCode.NOT_RUNNING, ExitCode.NOT_INSTALLED);

  /** Which resources the executor stops or demotes on its own initiative. */
  enum Shutdown {
    NONE,
    DEMOTE,
    STOP_ALL
  }

  private final String node;
  private final Disk disk;
  private final Outbox out;

  /** The operation that started or discovered each running resource, in chronological order. */
  private final Map<String, OperationRequest> running = new LinkedHashMap<>();

  private final Set<String> promoted = new HashSet<>();

  private final Map<String, OperationRequest> inconclusiveProbes = new LinkedHashMap<>();

  /** The resources whose last stop failed. */
  private final Set<String> stuck = new HashSet<>();

  /** The pending actions, by key. */
  private final Map<String, PerformOperation> pending = new LinkedHashMap<>();

  /** The local stops or demotions that have not begun, in the order in which they must run. */
  private final Deque<OperationRequest> queued = new ArrayDeque<>();

  private final Holdings holdings = new Holdings();
  private final DuplicateFilter received = new DuplicateFilter();
  private Shutdown shutdown = Shutdown.NONE;
  private String instance;
  private long localActionCount;
  private boolean hasLocalChanges;

  /** Whether a leader has probed every resource since this node's Rulemaker service started. */
  private boolean probed;

  LocalResources(String node, Disk disk, Outbox out) {
    this.node = node;
    this.disk = disk;
    this.out = out;
  }

  /** Sets the instance name used for locally initiated operations from now on. */
  void beginNewInstance(String name) {
    instance = name;
    hasLocalChanges = false;
  }

  /** Returns whether this instance has performed operations that no leader requested. */
  boolean hasLocalChanges() {
    return hasLocalChanges;
  }

  /**
   * Passes an action to the resource agents. Ignores a duplicate, because it would get no second
   * result and would stay pending forever.
   */
  void perform(PerformOperation action) {
    Invariant.check(
        action.term() == disk.promised(),
        "an action belongs to the executor's highest term",
        action.term(),
        disk.promised());
    if (received.isNew(action)) {
      pending.put(action.key().toString(), action);
      holdings.begin(action);
      out.add(new MemberOutput.Perform(action));
    }
  }

  /**
   * Begins the next local operation once no other one is changing a resource. The executor does not
   * know the ordering constraints, so it assumes that each resource needs all earlier ones.
   */
  private void performNextLocally() {
    boolean busy = pending.values().stream().anyMatch(each -> !each.request().is(Task.MONITOR));
    if (!busy && !queued.isEmpty()) {
      hasLocalChanges = true;
      TransitionKey key = new TransitionKey(LOCAL_ACTION_ID, ++localActionCount, 0, instance);
      perform(new PerformOperation(key, disk.promised(), node, queued.remove()));
    }
  }

  Holdings holdings() {
    return holdings;
  }

  List<String> busy() {
    return pending.values().stream().map(each -> each.request().resource()).distinct().toList();
  }

  /** Records that a leader has probed all resources, so untracked resources are not running. */
  void probed() {
    probed = true;
  }

  /** Returns whether no operation is pending and no resource is known to be running. */
  boolean empty() {
    return pending.isEmpty() && running.isEmpty();
  }

  /** Returns whether nothing is running, and all resources were probed conclusively. */
  boolean isConfirmedEmpty() {
    return empty() && probed && inconclusiveProbes.isEmpty();
  }

  /** Returns the resources that cannot be stopped; empty while other operations are pending. */
  Set<String> stuck() {
    return pending.isEmpty() && stuck.containsAll(running.keySet()) ? running.keySet() : Set.of();
  }

  /** Ends automatic stopping and demoting, because a leader is in control again. */
  void resumeControl() {
    shutdown = Shutdown.NONE;
    queued.clear();
  }

  /**
   * Stops or demotes the running resources, one at a time in reverse start order. Also applies to
   * resources that become active later, until {@link #resumeControl} is called.
   */
  void shutDown(Shutdown what) {
    shutdown = shutdown == Shutdown.STOP_ALL ? shutdown : what; // A demotion replaces no stop.
    running.values().forEach(this::shutDownFirst);
    performNextLocally();
  }

  /** Stops all resources, including those with inconclusive probes. */
  void stopAllLocalResources() {
    shutdown = Shutdown.STOP_ALL;
    inconclusiveProbes.values().forEach(this::shutDownFirst);
    shutDown(Shutdown.STOP_ALL);
  }

  /** Puts the stop or demotion of a resource at the head of the queue, if one is required. */
  private void shutDownFirst(OperationRequest started) {
    String resource = started.resource();
    String task = shutdown == Shutdown.STOP_ALL ? "stop" : "demote";
    boolean required =
        shutdown == Shutdown.STOP_ALL
            || (shutdown == Shutdown.DEMOTE && promoted.contains(resource));
    if (required && !hasPendingLocalAction(resource, task)) {
      queued.removeIf(each -> each.resource().equals(resource));
      queued.addFirst(started.withTask(task));
    }
  }

  private boolean hasPendingLocalAction(String resource, String task) {
    return pending.values().stream()
        .filter(action -> action.key().action() == LOCAL_ACTION_ID)
        .map(PerformOperation::request)
        .anyMatch(each -> each.resource().equals(resource) && each.task().equals(task));
  }

  /**
   * Handles the result of an operation. A resource that became active after {@link #shutDown} was
   * called is stopped or demoted now.
   */
  void handleResult(OperationFinished done) {
    pending.remove(done.key().toString());
    holdings.finish(done);
    if (done.result().status() != ExecutionStatus.INVALID) { // A rejected operation never ran.
      track(done.request(), done.result());
    }
    performNextLocally();
  }

  private void track(OperationRequest request, OperationResult result) {
    boolean ok = result.status() == ExecutionStatus.DONE && result.exitCode() == ExitCode.OK;
    String resource = request.resource();
    switch (request.type()) {
      case START, MIGRATE_FROM -> {
        running.put(resource, request);
        stuck.remove(resource);
        shutDownFirst(request);
      }
      case MONITOR -> {
        if (handleMonitorResult(request, result)) {
          shutDownFirst(request);
        }
      }
      case PROMOTE -> {
        running.putIfAbsent(resource, request);
        promoted.add(resource);
        shutDownFirst(request);
      }
      case DEMOTE -> {
        if (ok) {
          promoted.remove(resource);
        }
      }
      case STOP, MIGRATE_TO -> handleStopResult(resource, ok);
      default -> {}
    }
  }

  private void handleStopResult(String resource, boolean ok) {
    if (ok) {
      running.remove(resource);
      promoted.remove(resource);
      inconclusiveProbes.remove(resource);
      stuck.remove(resource);
    } else {
      stuck.add(resource);
    }
  }

  /**
   * Handles the result of a probe or monitor. The operation may discover a resource that was
   * started before this node's Rulemaker service restarted.
   *
   * @return whether the resource was newly found to be running or promoted
   */
  private boolean handleMonitorResult(OperationRequest request, OperationResult result) {
    String resource = request.resource();
    int code = result.exitCode();
    if (result.status() == ExecutionStatus.DONE && ExitCode.isActive(code)) {
      inconclusiveProbes.remove(resource);
      boolean discovered = running.putIfAbsent(resource, request) == null;
      boolean asPromoted = code != ExitCode.OK && code != ExitCode.DEGRADED;
      return (asPromoted && promoted.add(resource)) || discovered;
    }
    if (request.recurring()) {
      return false;
    }
    if (ABSENT.contains(code)) {
      inconclusiveProbes.remove(resource);
    } else {
      inconclusiveProbes.put(resource, request);
    }
    return false;
  }
}
