package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.Attributes;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Delays changes to a node attribute until no node has changed that attribute for the dampening
 * interval (L-26), and then applies them together. For example, if all nodes lose a ping target, no
 * resource moves, even though the nodes detect that loss at different times.
 *
 * <p>A client gets its reply only when its change takes effect. If this leader is lost before then,
 * the client resends the change to the next leader.
 */
final class Dampening {
  private static final String TIMER = "dampen ";

  private static final Reply SUPERSEDED = new Reply.Done("superseded by a later change");

  private static final int MAX_PENDING_FOR_USERS = 100;

  private final Outbox out;
  private final Term term;
  private final LeaderController control;
  private final ControlLoop loop;
  private final Map<String, Map<String, PendingChange>> byName = new LinkedHashMap<>();

  /** The attributes whose timers have not expired yet. */
  private final Set<String> waiting = new HashSet<>();

  /**
   * A change that waits for its timer.
   *
   * @param instance the service instance that ran on its node when it arrived; null if unknown
   * @param caused whether it arrived during an action, which may have caused it
   */
  private record PendingChange(
      AttributeChanged change, @Nullable String instance, boolean caused, Consumer<Reply> client) {}

  Dampening(LeaderContext leader, ControlLoop loop) {
    this.out = leader.member().out();
    this.term = leader.term();
    this.control = leader.control();
    this.loop = loop;
  }

  /**
   * Returns whether the limit on pending attributes is reached, after which only root may add more.
   */
  boolean isFullForUsers() {
    return byName.size() >= MAX_PENDING_FOR_USERS;
  }

  /** Returns the pending changes of a node. */
  List<AttributeChanged> pendingOf(String node) {
    return byName.values().stream()
        .map(byNode -> byNode.get(node))
        .filter(Objects::nonNull)
        .map(PendingChange::change)
        .toList();
  }

  /**
   * Delays a change, replacing any pending change of the same attribute on the same node. A
   * repeated value does not restart the delay, because agents such as ping send their value in
   * every monitor, and would postpone a change forever.
   */
  void delay(AttributeChanged change, long delayMs, Consumer<Reply> client) {
    PendingChange older = byName.getOrDefault(change.name(), Map.of()).get(change.node());
    String expected =
        older == null ? Attributes.currentValue(change, control.cib()) : older.change().value();
    boolean repeated = Objects.equals(change.value(), expected);
    if (repeated && older == null) {
      client.accept(new Reply.Done(""));
      return;
    }
    boolean caused =
        repeated && older != null ? older.caused() : control.controller().isInTransition();
    byName
        .computeIfAbsent(change.name(), name -> new LinkedHashMap<>())
        .put(
            change.node(), new PendingChange(change, term.instance(change.node()), caused, client));
    if (older != null) {
      older.client().accept(SUPERSEDED);
    }
    if (!repeated) {
      waiting.add(change.name());
      out.timer(TIMER + change.name(), delayMs);
    }
  }

  /** Discards the pending change that a change without a delay replaces, if there is one. */
  void supersede(AttributeChanged change) {
    Map<String, PendingChange> byNode = byName.get(change.name());
    PendingChange older = byNode == null ? null : byNode.remove(change.node());
    if (older != null) {
      older.client().accept(SUPERSEDED);
    }
  }

  /**
   * Applies the pending changes to an attribute when its dampening timer expires. Ignores all other
   * timers.
   */
  void handleTimer(String timer) {
    if (timer.startsWith(TIMER)) {
      String name = timer.substring(TIMER.length());
      waiting.remove(name);
      // The changes stay pending until then, so that a deferred request can still replace them.
      term.whenLeaseValid(new LeaderWork.ApplyDampened(name));
    }
  }

  void apply(String name) {
    if (waiting.contains(name)) {
      return; // A deferred request has restarted the delay.
    }
    Map<String, PendingChange> due = Objects.requireNonNullElse(byName.remove(name), Map.of());
    List<Event> events = new ArrayList<>();
    for (PendingChange pending : due.values()) {
      AttributeChanged change = Attributes.evaluated(pending.change(), control.cib());
      boolean restarted =
          pending.instance() != null && !pending.instance().equals(term.instance(change.node()));
      if (!restarted
          && !Objects.equals(change.value(), Attributes.currentValue(change, control.cib()))) {
        events.add(change);
        if (pending.caused()) {
          control.attributeToActions(change);
        }
      }
    }
    if (!events.isEmpty()) {
      loop.run(events);
    }
    due.values().forEach(pending -> pending.client().accept(new Reply.Done("")));
  }

  /** Drops all pending changes and cancels their timers. Does not reply to their clients. */
  void end() {
    byName.keySet().forEach(name -> out.cancel(TIMER + name));
    byName.clear();
    waiting.clear();
  }
}
