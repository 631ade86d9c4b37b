package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.AttributeChanged;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.simulate.StatusDocument;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Delays changes to a node attribute until no node has changed that attribute for the dampening
 * interval (L-26), and then applies them together. For example, if all nodes lose a ping target,
 * nothing moves even though they detect the failure at different times.
 *
 * <p>A client gets its reply only when its change takes effect. If this leader is lost before then,
 * the client resends the change to the next leader.
 */
final class Dampening {
  private static final String TIMER = "dampen ";

  private final Core core;
  private final ControlLoop control;
  private final Consumer<Runnable> whenSure;
  private final Map<String, Map<String, Waiting>> byName = new LinkedHashMap<>();

  private record Waiting(AttributeChanged change, Consumer<Reply> client) {}

  /**
   * Creates an instance with no pending changes.
   *
   * @param whenSure runs a callback once this member's lease is known to be valid
   */
  Dampening(Core core, ControlLoop control, Consumer<Runnable> whenSure) {
    this.core = core;
    this.control = control;
    this.whenSure = whenSure;
  }

  /** Delays a change, replacing any pending change of the same attribute on the same node. */
  void hold(AttributeChanged change, long delayMs, Consumer<Reply> client) {
    Waiting older =
        byName
            .computeIfAbsent(change.name(), name -> new LinkedHashMap<>())
            .put(change.node(), new Waiting(change, client));
    if (older != null) {
      older.client().accept(new Reply.Done("a later change took its place"));
    }
    core.out.timer(TIMER + change.name(), delayMs);
  }

  /** Handles a timer; returns false if it is not a dampening timer. */
  boolean timer(String timer) {
    if (!timer.startsWith(TIMER)) {
      return false;
    }
    Map<String, Waiting> due = byName.remove(timer.substring(TIMER.length()));
    if (due != null) {
      whenSure.accept(() -> write(due));
    }
    return true;
  }

  private void write(Map<String, Waiting> due) {
    List<Event> events = new ArrayList<>();
    for (Waiting one : due.values()) {
      AttributeChanged change = Attributes.evaluated(one.change(), control.cib());
      if (!Objects.equals(change.value(), current(change))) {
        events.add(change);
      }
    }
    if (!events.isEmpty()) {
      control.run(events);
    }
    due.values().forEach(one -> one.client().accept(new Reply.Done("")));
  }

  private String current(AttributeChanged change) {
    for (var state : control.cib().child("status").children("node_state")) {
      if (change.node().equals(state.get("uname"))) {
        return StatusDocument.transientAttribute(
            state, StatusDocument.attributeBlockName(change.forAgents()), change.name());
      }
    }
    return null;
  }

  /**
   * Drops all pending changes; {@link PendingCommands} notifies the clients that the leader was
   * lost.
   */
  void end() {
    byName.keySet().forEach(name -> core.out.cancel(TIMER + name));
    byName.clear();
  }
}
