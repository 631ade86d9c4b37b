package io.rulemaker.membership.leader.control;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Increment;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.status.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates values such as {@code value++}, which increment a transient attribute (L-26). The
 * leader evaluates them, not the sender, so that concurrent increments are not lost.
 */
public final class Attributes {
  private Attributes() {}

  public static Event evaluated(Event event, Element cib) {
    return event instanceof AttributeChanged change ? evaluated(change, cib) : event;
  }

  public static AttributeChanged evaluated(AttributeChanged change, Element cib) {
    if (!Increment.matches(change.value())) {
      return change;
    }
    String value = Increment.apply(currentValue(change, cib), change.value());
    return new AttributeChanged(
        change.node(), change.name(), value, change.forAgents(), change.set());
  }

  /** Returns the current value of the attribute that a change refers to, or null if it is unset. */
  public static @Nullable String currentValue(AttributeChanged change, Element cib) {
    return NodeState.of(cib, change.node()).attribute(change.name(), change.forAgents());
  }
}
