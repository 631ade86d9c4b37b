package io.rulemaker.tools.attribute;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.tools.common.BackgroundUpdates;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.LiveCluster;
import io.rulemaker.tools.common.Retry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes transient attributes in the running cluster (L-26). Updates that change nothing are
 * skipped, because every change triggers a scheduler run.
 */
final class LiveAttributes {
  private static final Logger LOG = LoggerFactory.getLogger(LiveAttributes.class);

  private final Admin admin;
  private final BackgroundUpdates background;

  /**
   * An update of a transient attribute.
   *
   * @param value null removes the attribute; see also {@link Increment}
   * @param createPrivate whether to hide the attribute from the scheduler if no node has it yet
   * @param delayMs how long the leader delays the update, so that a later one can replace it
   */
  record Update(String node, String name, String value, boolean createPrivate, long delayMs) {
    Update {
      try {
        new Command.Dampen(new Event.AttributeChanged(node, name, value), delayMs);
      } catch (Require.InvalidFieldException e) { // Fail now, not later in the background.
        throw ExitStatus.USAGE.exception(e.getMessage());
      }
    }
  }

  LiveAttributes(LiveCluster cluster) {
    this.admin = cluster.admin();
    this.background = cluster.backgroundUpdates();
  }

  /** Returns the regular or private values of an attribute, by node. */
  static Map<String, String> values(Element cib, String name, boolean isPrivate) {
    Map<String, String> values = new LinkedHashMap<>();
    String block = StatusDocument.attributeBlockName(isPrivate);
    for (Element state : cib.childrenOf("status", "node_state")) {
      String value = StatusDocument.transientAttribute(state, block, name);
      if (value != null) {
        values.put(state.get("uname", state.id()), value);
      }
    }
    return values;
  }

  /** Updates an attribute, and waits for the result unless the update is dampened. */
  void set(Update update) {
    if (update.delayMs() == 0) {
      Retry.apply(admin, context -> send(update, context));
    } else {
      background.submit(
          List.of(update.node(), update.name()), isLatest -> sendDampened(update, isLatest));
    }
  }

  private void sendDampened(Update update, BooleanSupplier isLatest) {
    try {
      Retry.apply(
          admin,
          context -> {
            if (isLatest.getAsBoolean()) {
              send(update, context);
            }
          });
    } catch (AdminException e) {
      LOG.warn(
          "Dropped a delayed update of attribute '{}' on node {}: {}",
          update.name(),
          update.node(),
          e.getMessage());
      if (background.isSynchronous()) {
        throw e;
      }
    }
  }

  private static void send(Update update, ChangeContext context) {
    Element cib = context.state().cib();
    boolean isPrivate = isPrivate(update, cib);
    String before = values(cib, update.name(), isPrivate).get(update.node());
    String value = Increment.apply(before, update.value());
    Event.AttributeChanged event =
        new Event.AttributeChanged(update.node(), update.name(), value, isPrivate);
    String description = "Updated " + update.name() + " on " + update.node();
    if (update.delayMs() > 0) {
      // Send even an unchanged value, because it must replace any pending update.
      context.submit(new Command.Dampen(event, update.delayMs()), description);
    } else if (!Objects.equals(before, value)) {
      context.submit(new Command.SubmitEvent(event), description);
    }
  }

  /** An existing attribute keeps its visibility: that on the node itself, or else on the others. */
  private static boolean isPrivate(Update update, Element cib) {
    Map<String, String> regular = values(cib, update.name(), false);
    Map<String, String> hidden = values(cib, update.name(), true);
    if (regular.containsKey(update.node()) || hidden.containsKey(update.node())) {
      return !regular.containsKey(update.node());
    }
    return regular.isEmpty() && (update.createPrivate() || !hidden.isEmpty());
  }
}
