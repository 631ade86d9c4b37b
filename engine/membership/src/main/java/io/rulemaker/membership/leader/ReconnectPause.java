package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Holder.Contact;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.ReconnectGrace;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Pauses the leader's decisions while a node is within its {@link ReconnectGrace}. A node that
 * joins in time is therefore not fenced, whatever the status has recorded about it during the
 * outage.
 */
final class ReconnectPause {
  private static final String TIMER = "reconnecting nodes";
  private static final long CHECK_INTERVAL_MS = 100;

  private final Outbox out;
  private final ReconnectGrace grace;
  private final ExclusionGuard guard;
  private final LeaderController control;
  private boolean paused;
  private boolean reported;

  ReconnectPause(LeaderContext leader) {
    this.out = leader.member().out();
    this.grace = leader.member().grace();
    this.guard = leader.registry().guard();
    this.control = leader.control();
    grace.beginTerm();
  }

  /** Returns the events of a controller step, preceded by a pause if one must begin. */
  List<Event> addTo(List<Event> events) {
    if (reconnecting().isEmpty() || paused) {
      return events;
    }
    paused = true;
    reported = false;
    out.timer(TIMER, CHECK_INTERVAL_MS);
    List<Event> all = new ArrayList<>(events);
    all.add(0, new Event.DecisionsPaused(true));
    return all;
  }

  /** Returns the event that ends the pause, if it is due. Ignores all other timers. */
  Optional<Event> handleTimer(String name) {
    if (!name.equals(TIMER) || !paused) {
      return Optional.empty();
    }
    List<String> nodes = reconnecting();
    paused = !nodes.isEmpty();
    if (!paused) {
      return Optional.of(new Event.DecisionsPaused(false));
    }
    if (!reported) {
      reported = true;
      control.note(
          "Decisions are paused while nodes reconnect through the brokers: "
              + String.join(", ", nodes),
          () -> paused);
      control.publish(false);
    }
    out.timer(TIMER, CHECK_INTERVAL_MS);
    return Optional.empty();
  }

  private List<String> reconnecting() {
    List<String> missing = new ArrayList<>(guard.nodes(Contact.LOST));
    missing.addAll(guard.nodes(Contact.AWAITED));
    return grace.reconnecting(missing);
  }
}
