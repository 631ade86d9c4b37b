package io.rulemaker.membership.leader.control;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.status.StatusDocument;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Evaluates values such as {@code value++}, which increment a transient attribute (L-26). The
 * leader evaluates them, not the sender, so that concurrent increments are not lost.
 */
public final class Attributes {
  private static final Pattern SUM = Pattern.compile("value(\\+\\+|\\+=(-?\\d{1,9}))");

  private Attributes() {}

  public static Event evaluated(Event event, Element cib) {
    return event instanceof AttributeChanged change ? evaluated(change, cib) : event;
  }

  public static AttributeChanged evaluated(AttributeChanged change, Element cib) {
    Matcher sum = change.value() == null ? null : SUM.matcher(change.value());
    if (sum == null || !sum.matches()) {
      return change;
    }
    int increment = sum.group(2) == null ? 1 : Integer.parseInt(sum.group(2));
    String current = currentValue(change, cib);
    String value =
        Score.text(Score.add(current == null ? 0 : Score.parse(current).orElse(0), increment));
    return new AttributeChanged(change.node(), change.name(), value, change.forAgents());
  }

  /** Returns the current value of the attribute that a change refers to, or null if it is unset. */
  public static String currentValue(AttributeChanged change, Element cib) {
    String block = StatusDocument.attributeBlockName(change.forAgents());
    return StatusDocument.stateOf(cib, change.node())
        .map(state -> StatusDocument.transientAttribute(state, block, change.name()))
        .orElse(null);
  }
}
