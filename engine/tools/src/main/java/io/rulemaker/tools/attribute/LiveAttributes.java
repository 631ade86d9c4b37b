package io.rulemaker.tools.attribute;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Increment;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.LiveCluster;
import io.rulemaker.tools.common.Retry;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Changes transient attributes in the running cluster (L-26). Updates that change nothing are
 * skipped, because every change triggers a scheduler run.
 */
record LiveAttributes(LiveCluster cluster, Element cib) {

  /** Creates an updater that compares with a CIB which the caller has just read. */
  /**
   * An update of a transient attribute.
   *
   * @param value null removes the attribute. The leader evaluates an {@link Increment}.
   * @param set the set for a new attribute; null for the default set
   * @param createPrivate whether to hide the attribute from the scheduler if no node has it yet
   * @param delayMs how long the leader delays the update, so that a later one can replace it
   */
  record Update(
      String node, String name, String value, String set, boolean createPrivate, long delayMs) {}

  /** Returns the regular or private values of an attribute, by node. */
  static Map<String, String> values(Element cib, String name, boolean isPrivate) {
    Map<String, String> values = new LinkedHashMap<>();
    for (NodeState state : NodeState.all(cib)) {
      String value = state.attribute(name, isPrivate);
      if (value != null) {
        values.put(state.xml().get("uname", state.id()), value);
      }
    }
    return values;
  }

  /** Updates an attribute, and waits for the result unless the update is dampened. */
  void set(Update update) {
    try {
      send(update);
    } catch (Require.InvalidFieldException e) {
      throw ExitStatus.USAGE.exception("%s", e.getMessage());
    }
  }

  private void send(Update update) {
    boolean isPrivate = isPrivate(update);
    Event.AttributeChanged event =
        new Event.AttributeChanged(
            update.node(), update.name(), update.value(), isPrivate, update.set());
    String before = values(cib, update.name(), isPrivate).get(update.node());
    if (update.delayMs() > 0) {
      if (Increment.matches(update.value())) {
        throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
            "An increment cannot be delayed, because the next one would replace it");
      }
      // Send even an unchanged value, because it must replace any pending update.
      cluster.dampen(new Command.Dampen(event, update.delayMs()));
    } else if (cluster.withdrawDampened(update.node(), update.name())
        || !Objects.equals(before, update.value())) {
      String description = "Updated " + update.name() + " on " + update.node();
      Retry.apply(
          cluster.admin(), context -> context.submit(new Command.SubmitEvent(event), description));
    }
  }

  /**
   * An existing attribute stays private or public. Its setting on this node takes precedence over
   * its setting on other nodes.
   */
  private boolean isPrivate(Update update) {
    Map<String, String> regular = values(cib, update.name(), false);
    Map<String, String> hidden = values(cib, update.name(), true);
    if (regular.containsKey(update.node()) || hidden.containsKey(update.node())) {
      return !regular.containsKey(update.node());
    }
    return regular.isEmpty() && (update.createPrivate() || !hidden.isEmpty());
  }
}
