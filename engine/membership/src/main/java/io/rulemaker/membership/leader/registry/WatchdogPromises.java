package io.rulemaker.membership.leader.registry;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.WatchdogPromise;
import io.rulemaker.membership.MemberMessage.HeartbeatResponse;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.Watchdogs;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.LastContacts;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.WatchdogOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Enters each member's promise to self-fence ({@link Watchdogs}) in its {@link NodeRecord}. The
 * status has a copy for operators and the scheduler.
 */
public final class WatchdogPromises {
  private final LocalNode self;
  private final Outbox out;
  private final Quorum quorum;
  private final Watchdogs watchdog;
  private final Term term;
  private final CommittedCib committed;
  private final LeaderController control;
  private final NodeRegistry registry;
  private final FencingCoordinator fencings;
  private final LastContacts contacts;

  /** The members whose missing watchdog promise has already been reported to the operator. */
  private final Map<String, Long> missingSinceMs = new HashMap<>();

  private final Set<String> reportedMissing = new HashSet<>();

  /** The instance of each member that last made or declined a promise in this term. */
  private final Map<String, String> responded = new HashMap<>();

  public WatchdogPromises(
      MemberContext member,
      Term term,
      CommittedCib committed,
      LeaderController control,
      NodeRegistry registry,
      FencingCoordinator fencings,
      LastContacts contacts) {
    this.self = member.self();
    this.out = member.out();
    this.quorum = member.quorum();
    this.watchdog = member.watchdog();
    this.term = term;
    this.committed = committed;
    this.control = control;
    this.registry = registry;
    this.fencings = fencings;
    this.contacts = contacts;
    List.of(missingSinceMs.keySet(), reportedMissing, responded.keySet())
        .forEach(self.tables()::addForTerm);
  }

  /** Returns the longest wait for a node's watchdog, in ms; 0 if it is not relied on. */
  public long waitMs(String node) {
    WatchdogPromise promise = promiseOf(node);
    // The previous leader may have announced a longer time that this one does not use yet.
    long configuredMs = self.lossDetection(committed.cib()).ms();
    return control
        .controller()
        .watchdogMs(
            promise == null ? null : promise.extendedToLossDetection(configuredMs),
            quorum.voters().areWitnessAnd(self.name(), node));
  }

  /**
   * Returns when the wait of a fencing that begins now may end at the earliest, in monotonic ms. It
   * counts from the last contact, unless the user has configured a minimum.
   */
  public long resetByMs(String node) {
    WatchdogPromise promise = promiseOf(node);
    if (promise == null || !term.quorate() || node.equals(self.name())) {
      return Long.MAX_VALUE;
    }
    LossDetection longest =
        new LossDetection(
            promise
                .extendedToLossDetection(self.lossDetection(committed.cib()).ms())
                .extendedToLossDetection(self.lossDetection(control.cib()).ms())
                .lossDetectionMs());
    return Math.max(
        contacts.of(node, longest.leaseMs()) + longest.watchdogResetMs(promise.deviceMs()),
        self.nowMs() + new WatchdogOptions(self.options(control.cib())::value).minWaitMs());
  }

  private @Nullable WatchdogPromise promiseOf(String node) {
    WatchdogPromise promise = registry.recordOf(node).watchdog();
    // A member may have adopted the loss detection time that this leader announces.
    return promise == null
            || control.controller().ignoresWatchdogs()
            || quorum.counter().usesTwoNodeQuorum()
        ? null
        : promise.extendedToLossDetection(self.lossDetectionMs());
  }

  /**
   * Returns whether a node has no promise, or has repeated it to a leader that gives it standing.
   */
  public boolean permitsActivation(String node) {
    NodeRecord known = registry.recordOf(node);
    return known.watchdog() == null
        || (term.quorate() && Objects.equals(known.instance(), responded.get(node)));
  }

  /** Records the promise of a follower. Returns true if that has changed anything. */
  public boolean recordResponse(String node, HeartbeatResponse response) {
    // A response to an earlier heartbeat may be based on the previous loss detection time.
    return (response.sentMs() > self.lease().changedMs() || response.watchdogMs() == 0)
        && term.followers().has(node, response.instance())
        && recordPromise(node, response.instance(), response.watchdogMs());
  }

  /** Brings all promises up to date, and returns the events that copy the changes to the status. */
  public List<Event> refresh() {
    recordPromise(self.name(), self.instance(), watchdog.promisedMs());
    applySettings();
    List<Event> events = new ArrayList<>();
    for (String node : quorum.members().names()) {
      WatchdogPromise promise = promiseOf(node);
      if (!Objects.equals(promise, control.controller().watchdogPromise(node).orElse(null))) {
        String value = promise == null ? null : promise.value();
        events.add(new Event.AttributeChanged(node, WatchdogPromise.ATTRIBUTE, value, true));
      }
    }
    return events;
  }

  /**
   * Applies the settings to the promises, and releases the members once no later leader can rely on
   * one.
   */
  public void applySettings() {
    for (String node : quorum.members().names()) {
      registry.change(node, known -> known.withWatchdog(promiseOf(node)));
    }
    boolean released =
        committed.isWrittenIn(term)
            && (control.controller().ignoresWatchdogs() || watchdog.canBothBeQuorate())
            && quorum.members().names().stream()
                .flatMap(committed::recordsOf)
                .allMatch(stored -> stored.watchdog() == null);
    watchdog.released(released && !fencings.targets().contains(self.name()));
    term.heartbeats().releaseWatchdogs(released);
  }

  /** Sends a heartbeat now, so that new followers report their promises before resources start. */
  public void collectFromNewFollowers() {
    if (watchdog.isReliedUpon()) {
      out.timer(Timers.HEARTBEAT, 1);
    }
  }

  /** A member arms its watchdog only after it has received the setting. */
  private boolean hasHadTimeToArm(String node) {
    long sinceMs = missingSinceMs.computeIfAbsent(node, any -> self.nowMs());
    return watchdog.canBothBeQuorate() || self.nowMs() - sinceMs >= self.leaseMs();
  }

  private boolean recordPromise(String node, String instance, long deviceMs) {
    if (deviceMs > 0 || !watchdog.isReliedUpon()) {
      missingSinceMs.remove(node);
      reportedMissing.remove(node);
    } else if (hasHadTimeToArm(node) && reportedMissing.add(node)) {
      control.note(
          watchdog.canBothBeQuorate()
              ? "stonith-watchdog-timeout has no effect with two_node, because both nodes would"
                  + " have quorum: add a witness, a third member, or a fence device"
              : "'"
                  + node
                  + "' has no armed watchdog, so stonith-watchdog-timeout cannot fence it:"
                  + " run 'rulemaker cluster watchdog enable', or configure a fence device",
          () -> watchdog.isReliedUpon() && reportedMissing.contains(node));
    }
    WatchdogPromise promise =
        deviceMs > 0 && !control.controller().ignoresWatchdogs()
            ? new WatchdogPromise(deviceMs, self.lossDetectionMs())
            : null;
    NodeRecord before = registry.recordOf(node);
    registry.change(node, known -> known.withWatchdog(promise));
    boolean first = !instance.equals(responded.put(node, instance));
    return (first && promise != null) || !before.equals(registry.recordOf(node));
  }
}
