package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.ReconnectGrace;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder.Contact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Pauses the leader's decisions while a node is within its {@link ReconnectGrace}. A node that
 * joins in time is therefore not fenced, whatever the status has recorded about it during the
 * outage.
 *
 * <p>A leader without quorum does not wait for nodes, because it must apply {@code
 * no-quorum-policy} before a quorum takes over its resources. It cannot fence the missing nodes,
 * unless it ignores quorum. It pauses only at the beginning of a broker outage.
 */
final class ReconnectPause {
  private static final String TIMER = "reconnecting nodes";
  private static final long CHECK_INTERVAL_MS = 100;

  private final Outbox out;
  private final Term term;
  private final Quorum quorum;
  private final ReconnectGrace grace;
  private final ExclusionGuard guard;
  private final LeaderController control;
  private boolean paused;
  private boolean reported;

  ReconnectPause(LeaderContext leader) {
    this.out = leader.member().out();
    this.term = leader.term();
    this.quorum = leader.member().quorum();
    this.grace = leader.member().grace();
    this.guard = leader.registry().guard();
    this.control = leader.control();
  }

  /** Returns the events of a controller step, preceded by a pause if one must begin. */
  List<Event> addTo(List<Event> events) {
    if ((reconnecting().isEmpty() && !grace.awaitsBrokers()) || paused) {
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
    paused = !nodes.isEmpty() || grace.awaitsBrokers();
    if (!paused) {
      return Optional.of(new Event.DecisionsPaused(false));
    }
    if (!reported && !nodes.isEmpty()) {
      reported = true;
      control.note(
          "Decisions are paused while nodes reconnect: " + String.join(", ", nodes), () -> paused);
      control.publish(false);
    }
    out.timer(TIMER, CHECK_INTERVAL_MS);
    return Optional.empty();
  }

  /** Returns the nodes that the leader must wait for. */
  List<String> reconnecting() {
    List<String> missing = new ArrayList<>(guard.nodes(Contact.LOST));
    missing.addAll(guard.nodes(Contact.AWAITED));
    List<String> nodes =
        Stream.concat(grace.reconnecting(missing).stream(), grace.lateVoters().stream())
            .filter(node -> !term.followers().has(node))
            .distinct()
            .toList();
    return nodes.isEmpty() || term.quorate() || quorum.isIgnoredBy(control.cib())
        ? nodes
        : List.of();
  }
}
