package io.rulemaker.membership.executor;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.StopOrder;
import io.rulemaker.controller.port.HeldResource;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.DuplicateFilter;
import io.rulemaker.membership.core.Outbox;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the actions of an executor, and stops or demotes its {@link Holdings} without a leader,
 * including the resources that are still starting.
 */
final class ExecutorActions {

  /** The action number of locally initiated operations; never used in a transition. */
  private static final int LOCAL_ACTION_ID = 0;

  private final String node;
  private final String instance;
  private final Disk disk;
  private final Outbox out;
  private final Holdings holdings = new Holdings();
  private final DuplicateFilter received = new DuplicateFilter();

  /** The pending actions, by key. */
  private final Map<String, PerformOperation> pending = new LinkedHashMap<>();

  /** The held resources whose stop has been attempted since the leader was lost. */
  private final Set<String> stopped = new HashSet<>();

  /** The held resources whose demotion has been attempted since the leader was lost. */
  private final Set<String> demoted = new HashSet<>();

  /** The primitives that this executor stops on its own initiative. */
  private Set<String> stopsSome = Set.of();

  private boolean stopsAll;

  /** Whether this executor demotes all instances on its own initiative. */
  private boolean demotesAll;

  private StopOrder order = StopOrder.NONE;
  private long localActionCount;

  /** An operation that is due for a held resource. */
  private record Due(HeldResource held, Task task) {
    String resource() {
      return held.origin().resource();
    }
  }

  ExecutorActions(String node, String instance, Disk disk, Outbox out) {
    this.node = node;
    this.instance = instance;
    this.disk = disk;
    this.out = out;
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
    if (receive(action)) {
      pending.put(action.key().toString(), action);
      holdings.begin(action);
      out.add(new MemberOutput.Perform(action));
    }
  }

  /** Returns whether an action is new. Each is either performed or rejected, and only once. */
  boolean receive(PerformOperation action) {
    return received.isNew(action);
  }

  Holdings holdings() {
    return holdings;
  }

  /** Returns the resources that have pending actions. */
  List<String> busy() {
    return pending.values().stream().map(each -> each.request().resource()).distinct().toList();
  }

  void setStopOrder(StopOrder configured) {
    order = configured;
  }

  /** Ends automatic stopping and demoting, because a leader is in control again. */
  void resumeControl() {
    stopsSome = Set.of();
    stopsAll = false;
    demotesAll = false;
    stopped.clear();
    demoted.clear();
  }

  /**
   * Stops or demotes all held resources, one at a time. Also applies to resources that become
   * active later, until {@link #resumeControl} is called.
   */
  void shutDown(Task task) {
    stopsAll |= task == Task.STOP;
    demotesAll |= task == Task.DEMOTE;
    performNextLocally();
  }

  /** Like {@link #shutDown}, but stops only the instances of some primitives. */
  void stop(List<String> primitives) {
    stopsSome = Set.copyOf(primitives);
    performNextLocally();
  }

  void handleResult(OperationFinished done) {
    pending.remove(done.key().toString());
    holdings.finish(done);
    stopped.removeIf(resource -> holdings.get(resource) == null);
    demoted.removeIf(resource -> holdings.get(resource) == null);
    performNextLocally();
  }

  /**
   * Begins the next local operation once no other one is changing a resource. Operations without a
   * configured ordering come first, in the reverse order of the starts.
   */
  private void performNextLocally() {
    if ((!stopsAll && !demotesAll && stopsSome.isEmpty())
        || pending.values().stream().anyMatch(each -> !each.request().is(Task.MONITOR))) {
      return;
    }
    List<HeldResource> held = new ArrayList<>(holdings.entries());
    Collections.reverse(held);
    held.stream()
        .flatMap(each -> dueFor(each).stream())
        .min(Comparator.comparingInt(due -> order.position(due.resource(), due.task())))
        .ifPresent(this::performLocally);
  }

  private Optional<Due> dueFor(HeldResource held) {
    String resource = held.origin().resource();
    boolean stopping = stopsAll || stopsSome.contains(InstanceIds.stripInstanceNumber(resource));
    if (stopped.contains(resource)) {
      return Optional.empty();
    } else if ((demotesAll || (stopping && held.hold().state() == Hold.State.CONFIRMED))
        && isPromoted(held)
        && !demoted.contains(resource)) {
      return Optional.of(new Due(held, Task.DEMOTE));
    }
    return stopping ? Optional.of(new Due(held, Task.STOP)) : Optional.empty();
  }

  private void performLocally(Due due) {
    (due.task() == Task.STOP ? stopped : demoted).add(due.resource());
    TransitionKey key = new TransitionKey(LOCAL_ACTION_ID, ++localActionCount, 0, instance);
    OperationRequest request = due.held().origin().withTask(due.task().toString());
    if (due.held().hold().state() == Hold.State.RESERVED) {
      request = request.withMeta(OperationRequest.AWAITS_MIGRATION, "true");
    }
    perform(new PerformOperation(key, disk.promised(), node, request));
  }

  /** A failed probe leaves the role of any resource unknown, but only some can be demoted. */
  private static boolean isPromoted(HeldResource held) {
    return held.origin().meta().containsKey("promoted_max") && held.hold().promoted();
  }
}
