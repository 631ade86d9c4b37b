package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ExpectedState;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Changes to the state of nodes. */
public final class NodeChanges {
  private static final String STANDBY = "standby";
  private static final String MAINTENANCE = "maintenance";

  private NodeChanges() {}

  /** Moves all resources off nodes, permanently or until the nodes restart. */
  public static Change standby(List<String> nodes, boolean untilRestart) {
    if (!untilRestart) {
      return attribute(nodes, STANDBY, "on", "Put %s in standby");
    }
    return context -> {
      Reply.State state = context.state();
      requireNodes(state, nodes);
      for (String node : nodes) {
        setTransient(context, node, STANDBY, "on", "Put " + node + " in standby until it restarts");
      }
      if (context.options().await()) {
        context.await(
            CibVersion.of(state.cib()),
            new ExpectedState(Set.of(), List.of(), new LinkedHashSet<>(nodes)));
      }
    };
  }

  /** Takes nodes out of standby, whether it was set permanently or until restart. */
  public static Change online(List<String> nodes) {
    return context -> {
      Reply.State state = context.state();
      requireNodes(state, nodes);
      for (String node : nodes) {
        if (NodeState.of(state.cib(), node).attributes().containsKey(STANDBY)) {
          setTransient(context, node, STANDBY, null, "Ended the temporary standby of " + node);
        }
      }
      attribute(nodes, STANDBY, null, "Took %s out of standby").run(context);
    };
  }

  /** Stops managing and monitoring the resources on nodes. */
  public static Change maintenance(List<String> nodes) {
    return attribute(nodes, MAINTENANCE, "true", "Put %s in maintenance mode");
  }

  /** Takes nodes out of maintenance mode. */
  public static Change ready(List<String> nodes) {
    return attribute(nodes, MAINTENANCE, null, "Took %s out of maintenance mode");
  }

  /** Deletes nodes from the configuration. Fails if one is a member or an online executor. */
  public static Change delete(List<String> nodes) {
    return delete(nodes, false);
  }

  /**
   * Like {@link #delete(List)}.
   *
   * @param keepReferences whether to keep the location constraints and fencing levels of the nodes
   */
  public static Change delete(List<String> nodes, boolean keepReferences) {
    return Change.edit(
        (edit, state) -> {
          for (String node : nodes) {
            delete(edit, state, node, keepReferences);
          }
          return "Deleted " + String.join(", ", nodes);
        });
  }

  static void delete(ConfigurationEdit edit, Reply.State state, String node, boolean keepReferences)
      throws EditException {
    rejectMember(state, node);
    rejectOnlineExecutor(state, node);
    if (keepReferences) {
      edit.tree().node(node).detach();
    } else {
      edit.deleteNode(node);
    }
  }

  /**
   * Sets attributes that last until a node leaves the cluster, and removes each attribute whose
   * value is null.
   */
  public static Change setTransientAttributes(String node, Map<String, String> values) {
    return context -> {
      Cibs.requireNode(context.state().cib(), node);
      values.forEach(
          (name, value) -> {
            String step = value == null ? "Unset " + name : "Set " + name + "=" + value;
            setTransient(context, node, name, value, step + " on " + node);
          });
    };
  }

  /** Sets the transient attributes that an external system reported through an integration. */
  public static Change setReportedAttributes(List<Event.AttributeChanged> attributes) {
    return context ->
        attributes.forEach(
            each -> context.submit(new Command.SubmitEvent(each), "Set " + each.name()));
  }

  /**
   * Fails if the node is a connected member. Deleting such a node would have no effect, because the
   * cluster would immediately add it again.
   */
  private static void rejectMember(Reply.State state, String node) {
    if (state.members().contains(node)) {
      throw INVALID_ARGUMENT.exception(
          "Cannot delete '%1$s': it is a member. Run 'rulemaker cluster remove %1$s' on"
              + " another host.",
          node);
    }
  }

  /** Fails if the node is an executor that the leader would immediately add again. */
  private static void rejectOnlineExecutor(Reply.State state, String node) {
    NodeState known = NodeState.of(state.cib(), node);
    // A file has no members, and no leader that adds nodes.
    if (known.isExecutor() && known.hasJoined() && !state.members().isEmpty()) {
      throw INVALID_ARGUMENT.exception(
          "Cannot delete '%s': the executor is online. Stop the Rulemaker service on it first.",
          node);
    }
  }

  static void setTransient(
      ChangeContext context, String node, String name, String value, String description) {
    context.submit(
        new Command.SubmitEvent(new Event.AttributeChanged(node, name, value)), description);
  }

  private static void requireNodes(Reply.State state, List<String> nodes) {
    nodes.forEach(node -> Cibs.requireNode(state.cib(), node));
  }

  private static Change attribute(List<String> nodes, String name, String value, String format) {
    return Change.edit(
        (edit, state) -> {
          for (String node : nodes) {
            edit.nodeAttribute(node, name, value);
          }
          return format.formatted(String.join(", ", nodes));
        });
  }
}
