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

  /** Returns the event with its value evaluated. */
  public static Event evaluated(Event event, Element cib) {
    return event instanceof AttributeChanged change ? evaluated(change, cib) : event;
  }

  /** Returns the change with its value evaluated. */
  public static AttributeChanged evaluated(AttributeChanged change, Element cib) {
    Matcher sum = change.value() == null ? null : SUM.matcher(change.value());
    if (sum == null || !sum.matches()) {
      return change;
    }
    int by = sum.group(2) == null ? 1 : Integer.parseInt(sum.group(2));
    String value = Score.text(Score.add(current(change, cib), by));
    return new AttributeChanged(change.node(), change.name(), value, change.forAgents());
  }

  private static int current(AttributeChanged change, Element cib) {
    for (Element state : cib.child("status").children("node_state")) {
      if (change.node().equals(state.get("uname"))) {
        String value =
            StatusDocument.transientAttribute(
                state, StatusDocument.attributeBlockName(change.forAgents()), change.name());
        return value == null ? 0 : Score.parse(value).orElse(0);
      }
    }
    return 0;
  }
}
