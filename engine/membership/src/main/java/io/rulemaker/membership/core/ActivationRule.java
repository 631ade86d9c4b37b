package io.rulemaker.membership.core;

import io.rulemaker.controller.port.SelfFencing.Standing;
import java.util.function.LongFunction;

/**
 * The one rule by which a member accepts an action that activates a resource: no other node can
 * have concluded that this instance runs nothing. Others conclude that from a clean stop, or from a
 * watchdog wait, which cannot succeed while this member has standing.
 *
 * <p>The watchdog deadline derives from the same standing. An accepted activation ends the idle
 * period at once, however long it is queued or delayed, so it never outlasts the deadline.
 */
public final class ActivationRule {
  private final LocalNode self;
  private final Watchdogs watchdog;
  private LongFunction<Standing> standing = nowMs -> Standing.ALONE;
  private boolean stopped;

  ActivationRule(LocalNode self, Watchdogs watchdog) {
    this.self = self;
    this.watchdog = watchdog;
  }

  /** Sets the function that returns this member's standing at a monotonic time, in ms. */
  public void readStandingFrom(LongFunction<Standing> source) {
    standing = source;
  }

  /** Records that this instance has announced a clean stop, which it can never withdraw. */
  void recordStop() {
    stopped = true;
    self.requestShutdown();
  }

  boolean permitsActivation() {
    return !stopped
        && (!watchdog.hasDeadline() || standing.apply(self.nowMs()) == Standing.COUNTED_ON);
  }
}
