package io.rulemaker.membership.executor;

import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.Holdings;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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

  /** The held resources on which the current shutdown has been attempted. */
  private final Set<String> attempted = new HashSet<>();

  /** The operation that this executor runs on its own initiative; null while a leader decides. */
  private @Nullable Task shutdown;

  private long localActionCount;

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

  /** Ends automatic stopping and demoting, because a leader is in control again. */
  void resumeControl() {
    shutdown = null;
  }

  /**
   * Stops or demotes the held resources, one at a time in reverse start order. Also applies to
   * resources that become active later, until {@link #resumeControl} is called.
   */
  void shutDown(Task task) {
    if (shutdown != Task.STOP && shutdown != task) { // A demotion replaces no stop.
      shutdown = task;
      attempted.clear();
    }
    performNextLocally();
  }

  void handleResult(OperationFinished done) {
    pending.remove(done.key().toString());
    holdings.finish(done);
    attempted.removeIf(resource -> holdings.get(resource) == null);
    performNextLocally();
  }

  /**
   * Begins the next local operation once no other one is changing a resource. The executor does not
   * know the ordering constraints, so it assumes that each resource needs all earlier ones.
   */
  private void performNextLocally() {
    if (shutdown == null
        || pending.values().stream().anyMatch(each -> !each.request().is(Task.MONITOR))) {
      return;
    }
    List<HeldResource> held = new ArrayList<>(holdings.entries());
    Collections.reverse(held);
    for (HeldResource each : held) {
      OperationRequest origin = each.origin();
      if ((shutdown == Task.STOP || isPromoted(each)) && attempted.add(origin.resource())) {
        TransitionKey key = new TransitionKey(LOCAL_ACTION_ID, ++localActionCount, 0, instance);
        OperationRequest request = origin.withTask(shutdown.toString());
        if (each.hold().state() == Hold.State.RESERVED) {
          request = request.withMeta(OperationRequest.AWAITS_MIGRATION, "true");
        }
        perform(new PerformOperation(key, disk.promised(), node, request));
        return;
      }
    }
  }

  /** A failed probe leaves the role of any resource unknown, but only some can be demoted. */
  private static boolean isPromoted(HeldResource held) {
    return held.origin().meta().containsKey("promoted_max") && held.hold().promoted();
  }
}
