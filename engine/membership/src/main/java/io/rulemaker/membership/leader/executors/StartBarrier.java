package io.rulemaker.membership.leader.executors;

import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Delays a new leader's start actions until the state of the executors is known. The previous
 * leader may be isolated from the members for up to one lease period without noticing. During that
 * time it may start a resource on an executor without any member knowing. An executor that has
 * accepted the new leader rejects actions from the old leader and reports the actions that it has
 * executed. Therefore nothing is started anywhere until every previously online executor has
 * accepted the new leader, or is unreachable and will be fenced.
 *
 * <p>If all members were restarted, no member has a record of what the executors are running. Each
 * resource then waits until it has been probed on all executors.
 *
 * <p>An executor that is connected but does not accept the leader, because its disk is full or its
 * process hangs, must not block the cluster. The leader therefore waits at most five lease periods
 * for reports, and an unprobed executor that does not register within that time is considered lost.
 */
public final class StartBarrier {
  /** How long a leader waits for connected executors to register, in lease periods. */
  public static final int REGISTRATION_TIMEOUT_LEASES = 5;

  private final LocalNode self;
  private final MemberView view;
  private final AwaitedExecutors awaited;
  private final UnprobedExecutors unprobed;
  private final long untilMs;
  private final Map<String, Long> toReport = new HashMap<>();
  private final List<PerformOperation> held = new ArrayList<>();

  public StartBarrier(
      MemberContext member, UnprobedExecutors unprobed, RegisteredExecutors registered) {
    this.self = member.self();
    this.view = member.view();
    this.awaited = registered.awaited();
    this.unprobed = unprobed;
    this.untilMs = self.nowMs() + REGISTRATION_TIMEOUT_LEASES * self.leaseMs();
  }

  /**
   * Records that an executor has registered. Starts then wait until its reports have been
   * processed.
   *
   * @param reported the number of the executor's last report at registration
   */
  public void recordRegistration(String executor, long reported) {
    toReport.put(executor, reported);
  }

  /** Records that an executor's report has been processed. */
  public void recordReport(String executor, long number) {
    toReport.computeIfPresent(executor, (name, last) -> number >= last ? null : last);
  }

  /** Stops waiting for an unreachable executor, because fencing will stop its resources. */
  public void lost(String executor) {
    toReport.remove(executor);
  }

  /** Defers an action that must not be dispatched yet, and returns whether it did so. */
  public boolean deferIfEarly(PerformOperation action) {
    boolean early = isActivating(action) && (!isOver() || isUnseen(action));
    if (early) {
      held.add(action);
    }
    return early;
  }

  /**
   * Returns whether an action could make a resource active on a second node. Connection resources
   * are exempt.
   */
  private static boolean isActivating(PerformOperation action) {
    return action.request().type().isActivating()
        && !action.request().agent().isRemoteConnection();
  }

  private boolean isUnseen(PerformOperation action) {
    // Do not delay fence devices: they may run on several nodes, and are needed to fence
    // unreachable executors.
    boolean device = action.request().agent().isFenceDevice();
    return !device && unprobed.mayRun(action.request().resource());
  }

  private boolean isOver() {
    return self.nowMs() >= untilMs || (toReport.isEmpty() && !awaited.anyOf(view.executors()));
  }

  /** Removes and returns the deferred actions that may be dispatched now. */
  public List<PerformOperation> release() {
    if (!isOver()) {
      return List.of();
    }
    List<PerformOperation> due = held.stream().filter(action -> !isUnseen(action)).toList();
    held.removeAll(due);
    return due;
  }

  public List<PerformOperation> drainAll() {
    List<PerformOperation> actions = List.copyOf(held);
    held.clear();
    return actions;
  }
}
