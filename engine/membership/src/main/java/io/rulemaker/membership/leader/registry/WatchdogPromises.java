package io.rulemaker.membership.leader.registry;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.WatchdogPromise;
import io.rulemaker.membership.MemberMessage.HeartbeatResponse;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.Watchdogs;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records each member's promise to self-fence ({@link Watchdogs}) in the status, where the
 * controller reads it, and in the persisted CIB, where it survives a restart of all other members.
 * Methods that change a promise return the event that updates the status.
 */
public final class WatchdogPromises {
  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final Quorum quorum;
  private final Watchdogs watchdog;
  private final Term term;
  private final CommittedCib committed;
  private final LeaderController control;
  private final ExclusionGuard guard;

  /** The members whose missing watchdog promise has already been reported to the operator. */
  private final Set<String> reportedMissing = new HashSet<>();

  /**
   * The latest promise of each member, including fenced members. No other promise counts, because
   * an inherited status may still contain one that was withdrawn.
   */
  private final Map<String, WatchdogPromise> latest;

  public WatchdogPromises(
      MemberContext member,
      Term term,
      CommittedCib committed,
      LeaderController control,
      ExclusionGuard guard) {
    this.self = member.self();
    this.out = member.out();
    this.view = member.view();
    this.quorum = member.quorum();
    this.watchdog = member.watchdog();
    this.term = term;
    this.committed = committed;
    this.control = control;
    this.guard = guard;
    this.latest = WatchdogPromise.readAll(committed.cib());
  }

  /** Returns the events that restore the stored promises to a new leader's status. */
  public List<Event> restore() {
    List<Event> events = new ArrayList<>();
    latest.forEach(
        (node, stored) -> {
          WatchdogPromise promise = stored.extendedToLossDetection(self.lossDetectionMs());
          Optional<WatchdogPromise> known = control.controller().watchdogPromise(node);
          boolean covered = known.isPresent() && known.get().covers(promise);
          if (!covered && view.isMember(node) && !watchdog.canBothBeQuorate()) {
            events.add(attributeChange(node, known.orElse(promise).extendedTo(promise).value()));
          }
        });
    return events;
  }

  /** Returns how long to wait for a node's watchdog, in ms; 0 if it is not relied on. */
  public long waitMs(String node) {
    boolean witnessPair = quorum.voters().areWitnessAnd(self.name(), node);
    return latest.containsKey(node) ? control.controller().watchdogMs(node, witnessPair) : 0;
  }

  /**
   * Withdraws the promise of a member that shuts down without stopping all resources. It disarms
   * its watchdog once that is committed, so a wait would prove nothing.
   */
  public void withdrawIfLeftRunning(String node) {
    if (hasLeftRunning(node)) {
      latest.remove(node);
    }
  }

  private boolean hasLeftRunning(String node) {
    return guard.contact(node) == Holder.Contact.LEFT;
  }

  /** Returns the promises that the next CIB must store, by node name. */
  public Map<String, WatchdogPromise> promisesToPersist() {
    if (control.controller().ignoresWatchdogs()) {
      latest.clear();
    }
    latest.keySet().retainAll(quorum.members().names());
    return Map.copyOf(latest);
  }

  public Optional<Event> recordResponse(String node, HeartbeatResponse response) {
    // Accept a promise only if the heartbeat was sent after the last change of loss-detection.
    // An earlier promise may be based on the previous timeout.
    boolean current = response.sentMs() > self.lease().changedMs() || response.watchdogMs() == 0;
    return current ? recordPromise(node, response.watchdogMs()) : Optional.empty();
  }

  public Optional<Event> recordOwn() {
    return recordPromise(self.name(), watchdog.promisedMs());
  }

  /**
   * Extends all promises to cover the loss detection time that the leader currently announces.
   *
   * @return the members for which the caller must call {@link #extendInStatus}
   */
  public Collection<String> extendToLossDetection() {
    latest.replaceAll((node, promise) -> promise.extendedToLossDetection(self.lossDetectionMs()));
    return control.hasStarted() && !term.guard().isLeaseInDoubt()
        ? quorum.members().names()
        : List.of();
  }

  public Optional<Event> extendInStatus(String node) {
    Optional<WatchdogPromise> known =
        control.controller().watchdogPromise(node).or(() -> lastKnown(node));
    return update(
        node, known.map(promise -> promise.extendedToLossDetection(self.lossDetectionMs())));
  }

  /**
   * Releases the members from their promises if watchdog fencing is disabled and this leader has
   * committed a CIB in its term.
   */
  public void releaseIfUnused() {
    boolean released =
        committed.isWrittenIn(term)
            && control.hasStarted()
            && control.controller().ignoresWatchdogs();
    watchdog.released(released);
    term.heartbeats().releaseWatchdogs(released);
  }

  /**
   * Returns a member's last known promise. This is needed if the member fails after rejoining but
   * before repeating its promise.
   */
  private Optional<WatchdogPromise> lastKnown(String node) {
    return Optional.ofNullable(watchdog.canBothBeQuorate() ? null : latest.get(node));
  }

  /** Sends a heartbeat now, so that new followers report their promises before resources start. */
  public void collectFromNewFollowers() {
    if (watchdog.isReliedUpon()) {
      out.timer(Timers.HEARTBEAT, 1);
    }
  }

  private Optional<Event> recordPromise(String node, long deviceMs) {
    if (!term.followers().isIntroduced(node)
        || term.guard().isLeaseInDoubt()
        || hasLeftRunning(node)) {
      return Optional.empty();
    }
    if (deviceMs > 0 || !watchdog.isReliedUpon()) {
      reportedMissing.remove(node);
    } else if (reportedMissing.add(node)) {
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
        deviceMs > 0 ? new WatchdogPromise(deviceMs, self.lossDetectionMs()) : null;
    latest.compute(node, (name, previous) -> promise);
    return update(node, Optional.ofNullable(promise));
  }

  private Optional<Event> update(String node, Optional<WatchdogPromise> promise) {
    // Drop the promise while watchdog fencing is disabled, because the node may already have
    // disarmed its watchdog.
    Optional<WatchdogPromise> wanted =
        control.controller().ignoresWatchdogs() || !latest.containsKey(node)
            ? Optional.empty()
            : promise;
    if (wanted.equals(control.controller().watchdogPromise(node))) {
      return Optional.empty();
    }
    return Optional.of(attributeChange(node, wanted.map(WatchdogPromise::value).orElse(null)));
  }

  private static Event attributeChange(String node, @Nullable String value) {
    return new Event.AttributeChanged(node, WatchdogPromise.ATTRIBUTE, value, true);
  }
}
