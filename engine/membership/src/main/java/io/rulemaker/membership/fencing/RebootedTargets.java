package io.rulemaker.membership.fencing;

import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Outbox;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps a rebooted node out while a device may still act on it. The device would take it down
 * again, and that loss would look like a new failure.
 */
public final class RebootedTargets {
  private final LocalNode self;
  private final Outbox out;

  private final List<PendingFencing> running;
  private final UnansweredCalls unanswered;
  private final InheritedCalls inherited;
  private final Predicate<String> quarantined;

  /** The nodes that this leader has fenced, and that have not joined since. */
  private final Set<String> fenced = new HashSet<>();

  /**
   * Creates the view of a coordinator's fencings.
   *
   * @param quarantined tests whether a node must stay out until its watchdog has reset it
   */
  RebootedTargets(
      MemberContext member,
      List<PendingFencing> running,
      UnansweredCalls unanswered,
      InheritedCalls inherited,
      Predicate<String> quarantined) {
    this.self = member.self();
    this.out = member.out();

    this.running = running;
    this.unanswered = unanswered;
    this.inherited = inherited;
    this.quarantined = quarantined;
    self.tables().addForTerm(fenced);
  }

  /**
   * Returns whether a service instance must not join yet.
   *
   * @param follows whether an earlier instance is still a follower, and would be fenced if its
   *     successor stayed out for a call that no pending fencing accounts for
   * @param quorate if false, the cluster needs the node, and risks one abandoned call
   */
  public boolean isDeviceActing(String node, String instance, boolean follows, boolean quorate) {
    boolean abandoned =
        unanswered.excludes(node, instance, self.nowMs())
            && (quorate || unanswered.isRepeated(node));
    return running.stream()
            .anyMatch(
                each ->
                    each.precedes(node, instance) && each.callsDevices() && !each.targetRestarted)
        || (!follows && (abandoned || inherited.precedes(node, instance)));
  }

  /**
   * Returns whether a fenced node waits for the fencing of another one. Starts need a moment at
   * which no node is unclean, which two nodes that keep failing would otherwise never leave.
   */
  public boolean awaitsOtherFencing(String node) {
    return fenced.contains(node)
        && running.stream().anyMatch(each -> each.isUnderWay() && each.callsDevices());
  }

  void recordFenced(String node) {
    fenced.add(node);
  }

  void recordJoined(String node) {
    fenced.remove(node);
  }

  /** Returns whether a rebooted node has asked to join, and a device may still act on it. */
  public boolean isKeptOut(String node) {
    return unanswered.isWaiting(node, self.nowMs())
        || running.stream()
            .anyMatch(
                each ->
                    each.target().equals(node)
                        && each.isUnderWay()
                        && each.returnedInstance != null);
  }

  /** Records that a service instance has accepted this leader. No further device is called. */
  public void recordJoinRequest(String node, String instance) {
    unanswered.recordJoinRequest(node, instance);
    for (PendingFencing fencing : running) {
      if (fencing.precedes(node, instance) && fencing.callsDevices()) {
        fencing.returnedInstance = instance;
        fencing.noRetry = true;
        if (fencing.waitsForWatchdog()
            ? !quarantined.test(node)
            : fencing.request().precedence() != null) {
          out.add(new MemberOutput.CancelFencingWait(node));
        }
      }
    }
  }
}
