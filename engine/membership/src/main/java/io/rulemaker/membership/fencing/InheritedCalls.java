package io.rulemaker.membership.fencing;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.membership.FenceCall;
import io.rulemaker.membership.Reply.Fencing;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.scheduler.fence.FencingDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The calls of fence devices that a leader does not control, because they began under an earlier
 * leader or before their fencer was lost. Each member names its calls when it joins, so a change of
 * leader neither repeats a fencing nor admits a host that is about to be powered off.
 */
public final class InheritedCalls {
  private final LocalNode self;
  private final Disk disk;
  private final Map<String, List<FenceCall>> byFencer = new HashMap<>();

  /** Until when a fencing that nobody will report may still take effect, by target; monotonic. */
  private final Map<String, Long> abandonedUntilMs = new HashMap<>();

  /** Creates the list, with the calls that timed out according to the earlier leaders' history. */
  InheritedCalls(LocalNode self, Disk disk, List<Fencing> history) {
    this.self = self;
    this.disk = disk;
    self.tables().addForTerm(abandonedUntilMs.keySet());
    for (Fencing earlier : history) {
      if (earlier.overdue()
          && earlier.outcome().equals("failed")
          && !earlier.action().equals("on")) {
        long timeoutMs = Durations.intervalMs(self.options(disk.cib()).options().fencingTimeout);
        abandon(earlier.target(), timeoutMs - Math.max(0, self.wallMs() - earlier.atMs()));
      }
    }
  }

  /** Records the calls of a member that has joined, in place of any earlier ones. */
  public void replace(String fencer, List<FenceCall> calls) {
    byFencer.put(fencer, new ArrayList<>(calls));
  }

  /** Ends the call to which a result belongs, if there is one. */
  public void finish(String fencer, FencingFinished result) {
    List<FenceCall> calls = byFencer.get(fencer);
    if (calls != null
        && calls.removeIf(call -> Objects.equals(call.action().key(), result.key()))
        && result.result().unanswered()
        && !result.request().unfences()) {
      abandon(result.request().target(), result.request().timeoutMs());
    }
  }

  /** Forgets the calls of a lost member, which can no longer report them. */
  void forget(String fencer) {
    for (FenceCall call : byFencer.getOrDefault(fencer, List.of())) {
      FencingRequest request = call.action().request();
      if (!request.unfences()) {
        abandon(request.target(), 2 * request.timeoutMs()); // The call may just have begun.
      }
    }
    byFencer.remove(fencer);
  }

  private void abandon(String target, long remainingMs) {
    abandonedUntilMs.merge(target, self.nowMs() + remainingMs, Math::max);
  }

  /** Returns whether a device may still act on a node, although nobody will report it. */
  boolean isAbandoned(String node) {
    return self.nowMs() < abandonedUntilMs.getOrDefault(node, Long.MIN_VALUE);
  }

  boolean isIdle() {
    return !anyMatch(call -> !call.action().request().unfences());
  }

  /** Returns whether a device is acting on a node. */
  boolean fences(String node) {
    return anyMatch(call -> call.fences(node));
  }

  /** Returns whether a device is acting on an earlier instance of a node than the given one. */
  boolean precedes(String node, String instance) {
    return anyMatch(call -> call.precedes(node, instance));
  }

  /** Without devices, a call is a watchdog wait, which takes no node down. */
  private boolean anyMatch(Predicate<FenceCall> condition) {
    return byFencer.values().stream().flatMap(List::stream).anyMatch(condition)
        && FencingDigest.hasDevices(disk.cib());
  }
}
