package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.WatchdogPromise;
import io.rulemaker.engine.member.MemberMessage.Alive;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.lease.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Records each member's promise to self-fence ({@link Watchdogs}) in the status, where the
 * controller reads it, and in the persisted CIB, where it survives a restart of all other members.
 */
final class WatchdogPromises {
  private final Core core;
  private final Term term;
  private final ControlLoop control;

  /** The members without a promise that have already been reported to the operator. */
  private final Set<String> without = new HashSet<>();

  /**
   * The latest promise of each member. Unlike the status, this retains the promises of fenced
   * members.
   */
  private final Map<String, WatchdogPromise> latest;

  WatchdogPromises(Core core, Term term, ControlLoop control, Element document) {
    this.latest = WatchdogPromise.readAll(document);
    this.core = core;
    this.term = term;
    this.control = control;
  }

  /** Returns the events that restore the stored promises to a new leader's status. */
  List<Event> restore() {
    List<Event> events = new ArrayList<>();
    latest.forEach(
        (node, stored) -> {
          WatchdogPromise promise = stored.extendedToLease(core.leaseMs());
          boolean covered =
              control
                  .controller()
                  .watchdogPromise(node)
                  .filter(known -> known.waitMs() >= promise.waitMs())
                  .isPresent();
          if (!covered && core.votes(node) && !core.watchdogs.canBothBeQuorate()) {
            events.add(
                new Event.AttributeChanged(node, WatchdogPromise.ATTRIBUTE, promise.value(), true));
          }
        });
    return events;
  }

  /** Returns the promises that the next CIB must store, by node name. */
  Map<String, WatchdogPromise> promisesToPersist() {
    if (control.controller().ignoresWatchdogs()) {
      latest.clear();
    }
    latest.keySet().retainAll(core.votes.members().names());
    return Map.copyOf(latest);
  }

  /** Handles the promise in a follower's heartbeat response. */
  void answered(String node, Alive answer) {
    // A response to an older heartbeat does not show that the follower uses the current lease.
    if (answer.sentMs() > core.lease.changedMs() || answer.watchdogMs() == 0) {
      promised(node, answer.watchdogMs());
    }
  }

  /**
   * Records the leader's own promise, and extends all promises to cover the lease that it
   * announces.
   */
  void review() {
    promised(core.node(), core.watchdogs.promisedMs());
    latest.replaceAll((node, promise) -> promise.extendedToLease(core.leaseMs()));
    if (control.hasStarted() && !term.guard().waits()) {
      for (String node : core.votes.members().names()) {
        update(
            node,
            recorded ->
                recorded
                    .or(() -> lastKnown(node))
                    .map(promise -> promise.extendedToLease(core.leaseMs())));
      }
    }
  }

  /**
   * Releases the members from self-fencing once no leader can rely on it any more.
   *
   * @param committed whether the active configuration was committed in this leader's epoch
   * @return whether the followers need a new heartbeat
   */
  boolean maybeReleasePromises(boolean committed) {
    boolean released = committed && control.hasStarted() && control.controller().ignoresWatchdogs();
    core.watchdogs.released(released);
    return term.followers().releaseWatchdogs(released);
  }

  /** A member may fail after it has rejoined and before it has repeated its promise. */
  private Optional<WatchdogPromise> lastKnown(String node) {
    return Optional.ofNullable(core.watchdogs.canBothBeQuorate() ? null : latest.get(node));
  }

  /** Collects the promises of new followers now, before their first resources start. */
  static void collectNewPromises(Core core) {
    if (core.watchdogs.isReliedUpon()) {
      core.out.timer(Timers.HEARTBEAT, 1);
    }
  }

  private void promised(String node, long deviceMs) {
    if (!term.followers().isIntroduced(node) || term.guard().waits()) {
      return;
    }
    if (deviceMs > 0) {
      without.remove(node);
    } else if (core.watchdogs.isReliedUpon() && without.add(node)) {
      control.note(
          core.watchdogs.canBothBeQuorate()
              ? "stonith-watchdog-timeout fences no node with two_node, because both nodes would"
                  + " have quorum: add a witness, a third member, or a fence device"
              : "["
                  + node
                  + "] has no armed watchdog, so that stonith-watchdog-timeout does not fence it:"
                  + " set 'watchdog' in its node.yaml, or configure a fence device");
    }
    WatchdogPromise promise = deviceMs > 0 ? new WatchdogPromise(deviceMs, core.leaseMs()) : null;
    latest.compute(node, (name, previous) -> promise);
    update(node, recorded -> Optional.ofNullable(promise));
  }

  private void update(String node, UnaryOperator<Optional<WatchdogPromise>> change) {
    Optional<WatchdogPromise> recorded = control.controller().watchdogPromise(node);
    Optional<WatchdogPromise> wanted = change.apply(recorded);
    if (control.controller().ignoresWatchdogs()) {
      wanted = Optional.empty(); // A node that is now lost may have been released earlier.
    }
    if (!wanted.equals(recorded)) {
      String value = wanted.map(WatchdogPromise::value).orElse(null);
      control.take(new Event.AttributeChanged(node, WatchdogPromise.ATTRIBUTE, value, true));
      control.complete(); // updates have-watchdog in the configuration
    }
  }
}
