package io.rulemaker.node.runtime;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.Reply;
import java.util.Objects;

/** Keeps a private attribute of this node up to date on all members. Thread-safe. */
public final class AttributePublisher {
  private static final long RECONCILE_INTERVAL_MS = 3_000;

  private final String node;
  private final String name;
  private final MemberLoop loop;
  private String value;

  /**
   * Whether the cluster status is known to hold no value for the attribute, not even one from a
   * previous run of the service.
   */
  private boolean knownAbsent;

  public AttributePublisher(String node, String name, MemberLoop loop) {
    this.node = node;
    this.name = name;
    this.loop = loop;
  }

  /**
   * Publishes a value, or removes the attribute if the value is null. The member receives the
   * update before the result of any operation that finishes later. Returns true if the value
   * changed.
   */
  public synchronized boolean set(String newValue) {
    if (Objects.equals(value, newValue)) {
      return false;
    }
    value = newValue;
    knownAbsent = false;
    publish();
    return true;
  }

  /**
   * Periodically republishes the value, because the attribute is cleared when this node rejoins.
   */
  public void start(NodeTimers timers) {
    timers.every(RECONCILE_INTERVAL_MS, this::reconcile);
  }

  private synchronized void reconcile() {
    if (!knownAbsent) {
      loop.ask(new Command.Query(), this::compare);
    }
  }

  private synchronized void compare(Reply reply) {
    if (reply instanceof Reply.State state && state.leader() != null && state.cib() != null) {
      if (Objects.equals(value, NodeState.privateValues(state.cib(), name).get(node))) {
        knownAbsent = value == null && state.settled();
      } else {
        publish();
      }
    }
  }

  private void publish() {
    loop.offer(new MemberInput.LocalEvent(new Event.AttributeChanged(node, name, value, true)));
  }
}
