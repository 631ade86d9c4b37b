package io.rulemaker.membership.leader.executors;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.HistoryWriter;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.leader.control.LeaderController;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The previously online executors whose resources are unknown, because all members were restarted.
 * Any resource may be running on such an executor until it has been probed there.
 */
public final class UnprobedExecutors {
  /** How long the probes on one executor may take, in lease periods. */
  private static final int PROBE_TIMEOUT_LEASES = 5;

  private final LocalNode self;
  private final LeaderController control;

  /** The deadline for probing each executor, in ms; unlimited until the executor registers. */
  private final Map<String, Long> untilMs = new HashMap<>();

  public UnprobedExecutors(LocalNode self, LeaderController control) {
    this.self = self;
    this.control = control;
  }

  /** Adds a previously online executor, unless the status shows which resources it is running. */
  public void wasUp(String node) {
    if (isUnknown(node)) {
      untilMs.put(node, Long.MAX_VALUE);
    }
  }

  /** Records that an executor has registered, which starts its probing deadline. */
  public void recordRegistration(String node) {
    untilMs.replace(node, self.nowMs() + PROBE_TIMEOUT_LEASES * self.leaseMs());
  }

  /** Forgets a disconnected executor, because fencing will stop its resources. */
  public void lost(String node) {
    untilMs.remove(node);
  }

  /** Returns whether starts are waiting for an executor to be probed. */
  public boolean isProbeAwaited(String node) {
    return untilMs.containsKey(node);
  }

  /** Returns whether the status has no operation history for an executor. */
  public boolean isUnknown(String node) {
    return states()
        .filter(state -> node.equals(state.get("uname")))
        .flatMap(state -> StatusDocument.historiesOf(state).stream())
        .noneMatch(history -> history.child("lrm_rsc_op") != null);
  }

  /**
   * Returns whether a resource may be running on one of these executors because it has not been
   * probed there yet.
   */
  boolean mayRun(String resource) {
    untilMs.values().removeIf(until -> self.nowMs() >= until);
    if (untilMs.isEmpty()) {
      return false;
    }
    Set<String> open = new HashSet<>(untilMs.keySet());
    states()
        .filter(state -> untilMs.containsKey(state.get("uname")))
        .takeWhile(state -> hasResult(state, resource))
        .forEach(state -> open.remove(state.get("uname")));
    return !open.isEmpty();
  }

  private Stream<Element> states() {
    return StatusDocument.statesOf(control.cib()).stream();
  }

  /** Returns whether a node's history of a resource has an operation that is no longer pending. */
  private static boolean hasResult(Element state, String resource) {
    return StatusDocument.historiesOf(state).stream()
        .filter(history -> resource.equals(history.id()))
        .flatMap(history -> history.children("lrm_rsc_op").stream())
        .anyMatch(operation -> !HistoryWriter.isPending(operation));
  }
}
