package io.rulemaker.engine.member.executor;

import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Event.OperationFinished;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.core.Disk;
import io.rulemaker.engine.member.core.DuplicateFilter;
import io.rulemaker.engine.member.core.Outbox;
import io.rulemaker.engine.port.ExecutionStatus;
import io.rulemaker.engine.port.ExitCode;
import io.rulemaker.engine.port.OperationRequest;
import io.rulemaker.engine.port.OperationResult;
import io.rulemaker.engine.port.TransitionKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The resources that run on an executor, as far as it knows, and the operations under way: enough
 * to stop all of them without a leader, also those that are still being started.
 */
final class LocalResources {
  /** The action number of this node's own orders; no action of a transition has it. */
  private static final int OWN_ACTION = 0;

  /** The exit codes for a resource that runs, well or not. */
  private static final Set<Integer> ACTIVE =
      Set.of(
          ExitCode.OK,
          ExitCode.PROMOTED,
          ExitCode.FAILED_PROMOTED,
          ExitCode.DEGRADED,
          ExitCode.DEGRADED_PROMOTED);

  /** The exit codes for a resource that certainly does not run. */
  private static final Set<Integer> ABSENT = Set.of(ExitCode.NOT_RUNNING, ExitCode.NOT_INSTALLED);

  /** What the executor stops or demotes without an order of a leader. */
  enum Ending {
    NOTHING,
    PROMOTED,
    ALL
  }

  private final String node;
  private final Disk disk;
  private final Outbox out;

  /** The operation by which each resource that runs was started or found, in that order. */
  private final Map<String, OperationRequest> running = new LinkedHashMap<>();

  private final Set<String> promoted = new HashSet<>();

  /** The probes that did not tell whether their resource runs, by resource. */
  private final Map<String, OperationRequest> doubtful = new LinkedHashMap<>();

  /** The resources whose last stop failed. */
  private final Set<String> stuck = new HashSet<>();

  /** The orders that were not answered yet, by key. */
  private final Map<String, PerformOperation> underWay = new LinkedHashMap<>();

  private final DuplicateFilter received = new DuplicateFilter();
  private Ending ending = Ending.NOTHING;
  private String instance;
  private long ownOrders;
  private boolean changedAlone;

  /** Whether a leader had every resource probed since the service began. */
  private boolean probed;

  LocalResources(String node, Disk disk, Outbox out) {
    this.node = node;
    this.disk = disk;
    this.out = out;
  }

  /** Gives this node's own orders in the name of another instance from now on. */
  void beginAnew(String as) {
    instance = as;
    changedAlone = false;
  }

  /** Whether this instance has performed operations that no leader ordered. */
  boolean changedAlone() {
    return changedAlone;
  }

  /** Passes an action to the agents; ignores a duplicate, which would never be answered. */
  void perform(PerformOperation order) {
    if (received.isNew(order)) {
      underWay.put(order.key().toString(), order);
      out.add(new MemberOutput.Perform(order));
    }
  }

  /** Performs operations that no leader ordered. */
  private void undo(List<OperationRequest> requests) {
    for (OperationRequest request : requests) {
      changedAlone = true;
      TransitionKey key = new TransitionKey(OWN_ACTION, ++ownOrders, 0, instance);
      perform(new PerformOperation(key, disk.promised(), node, request));
    }
  }

  /** The resources of orders that were not answered yet. */
  List<String> busy() {
    return underWay.values().stream().map(each -> each.request().resource()).distinct().toList();
  }

  /** Notes that a leader had everything probed: a resource that is not known does not run. */
  void probed() {
    probed = true;
  }

  /** Whether no operation is under way, and no resource is known to run. */
  boolean empty() {
    return underWay.isEmpty() && running.isEmpty();
  }

  /** Whether certainly nothing runs: all was probed, and each probe had a clear result. */
  boolean surelyEmpty() {
    return empty() && probed && doubtful.isEmpty();
  }

  /** The resources that cannot be stopped; empty while other operations are under way. */
  Set<String> stuck() {
    return underWay.isEmpty() && stuck.containsAll(running.keySet()) ? running.keySet() : Set.of();
  }

  /** Lets resources run on, because a leader gives the orders again. */
  void goOn() {
    ending = Ending.NOTHING;
  }

  /** Ends resources from now on, until {@link #goOn}. The one that was started last ends first. */
  void end(Ending what) {
    ending = what;
    undo(endings(running.values()));
  }

  /** Ends all resources, also those whose probes did not tell whether they run. */
  void endAll() {
    end(Ending.ALL);
    undo(endings(doubtful.values()));
  }

  private List<OperationRequest> endings(Collection<OperationRequest> begun) {
    return switch (ending) {
      case ALL -> undone(begun, "stop");
      case PROMOTED ->
          undone(begun.stream().filter(r -> promoted.contains(r.resource())).toList(), "demote");
      case NOTHING -> List.of();
    };
  }

  private List<OperationRequest> undone(Collection<OperationRequest> begun, String task) {
    List<OperationRequest> lastFirst = new ArrayList<>(begun);
    Collections.reverse(lastFirst);
    lastFirst.removeIf(each -> isEnding(each.resource(), task));
    return lastFirst.stream().map(each -> each.withTask(task)).toList();
  }

  /** Whether this node has ordered that already, and the operation is under way. */
  private boolean isEnding(String resource, String task) {
    return underWay.values().stream()
        .filter(order -> order.key().action() == OWN_ACTION)
        .map(PerformOperation::request)
        .anyMatch(each -> each.resource().equals(resource) && each.task().equals(task));
  }

  /** Takes the result of an operation. If a resource started too late for {@link #end}, it ends. */
  void ended(OperationFinished done) {
    underWay.remove(done.key().toString());
    OperationRequest request = done.request();
    OperationResult result = done.result();
    if (result.status() == ExecutionStatus.INVALID) {
      return; // refused: nothing was done, and nothing seen
    }
    boolean ok = result.status() == ExecutionStatus.DONE && result.exitCode() == ExitCode.OK;
    String resource = request.resource();
    switch (request.type()) {
      case START, MIGRATE_FROM -> {
        running.put(resource, request);
        stuck.remove(resource);
        undo(endings(List.of(request)));
      }
      case MONITOR -> {
        if (looked(request, result)) {
          undo(endings(List.of(request)));
        }
      }
      case PROMOTE -> {
        running.putIfAbsent(resource, request);
        promoted.add(resource);
        undo(endings(List.of(request)));
      }
      case DEMOTE -> {
        if (ok) {
          promoted.remove(resource);
        }
      }
      case STOP, MIGRATE_TO -> gone(resource, ok);
      default -> {}
    }
  }

  private void gone(String resource, boolean ok) {
    if (ok) {
      running.remove(resource);
      promoted.remove(resource);
      doubtful.remove(resource);
      stuck.remove(resource);
    } else {
      stuck.add(resource);
    }
  }

  /**
   * Takes the result of a probe or monitor, which may find what an earlier service started.
   *
   * @return whether it was unknown that the resource runs, or that it is promoted
   */
  private boolean looked(OperationRequest request, OperationResult result) {
    String resource = request.resource();
    int code = result.exitCode();
    if (result.status() == ExecutionStatus.DONE && ACTIVE.contains(code)) {
      doubtful.remove(resource);
      boolean news = running.putIfAbsent(resource, request) == null;
      boolean asPromoted = code != ExitCode.OK && code != ExitCode.DEGRADED;
      return (asPromoted && promoted.add(resource)) || news;
    }
    if (request.recurring()) {
      return false;
    }
    if (ABSENT.contains(code)) {
      doubtful.remove(resource);
    } else {
      doubtful.put(resource, request);
    }
    return false;
  }
}
