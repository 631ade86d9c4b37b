package io.rulemaker.analysis.report;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Lock;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Observation;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;

/** Formats the status line of a primitive: agent, state, node and flags (SO-11 to SO-15). */
public record PrimitiveStatusFormatter(View view, MaskedProbes maskedProbes) {
  /**
   * Returns the status line of a resource.
   *
   * @param location the node to display if the resource is not on several; may be null
   */
  String line(Primitive resource, String name, Node location) {
    boolean several = resource.seen.activeOn.size() > 1;
    boolean withoutNode = view.shows(Show.WITHOUT_NODE);
    Node node = several || withoutNode ? null : location;
    String line = withoutFlags(resource, name, node) + ResourceText.suffix(flags(resource, node));
    String description = resource.config.definition().get("description");
    if (description != null && (several || withoutNode || view.shows(Show.DESCRIPTIONS))) {
      line +=
          view.shows(Show.DESCRIPTIONS_IN_PARENTHESES)
              ? " (" + description + ")"
              : " " + description;
    }
    if (several && !withoutNode) {
      List<String> names = resource.seen.activeOn.stream().map(each -> each.name).toList();
      line += " " + NodeListFormatter.bracketed(names);
    }
    return line;
  }

  /** Returns the start of a status line: name, agent, state and node, which may be null. */
  private String withoutFlags(Primitive resource, String name, Node node) {
    Observation seen = resource.seen;
    Role role = displayedRole(resource);
    StringBuilder line = new StringBuilder();
    line.append(name).append("\t(").append(resource.config.agent()).append("):\t");
    if (seen.removed()) {
      line.append(" ORPHANED");
    }
    if (view.unknown().covers(resource)) {
      line.append(role == Role.STOPPED ? " UNKNOWN" : " UNKNOWN, last " + role.text());
    } else if (resource.hasFailed()) {
      line.append(role.above(Role.UNPROMOTED) ? " FAILED Promoted" : " FAILED");
    } else {
      line.append(' ').append(stateLabel(view, resource));
    }
    if (node != null) {
      line.append(' ').append(node.name);
    }
    if (role == Role.STOPPED) {
      String masked = maskedProbes.text(resource, node);
      if (masked != null) {
        line.append(" (").append(masked).append(") ");
      }
    }
    return line.toString();
  }

  /** Returns the current role. A started resource in a promotable clone is shown as unpromoted. */
  public static Role displayedRole(Resource resource) {
    return resource.role() == Role.STARTED && resource.top().config.promotable()
        ? Role.UNPROMOTED
        : resource.role();
  }

  /** Returns the node to display (SO-13), or null if the resource is on no node or on several. */
  static Node displayedNode(Primitive resource) {
    if (resource.seen.activeOn.size() > 1) {
      return null;
    }
    Node current = resource.currentNode();
    if (current != null) {
      return current;
    }
    Lock lock = resource.seen.lock();
    Node pending = resource.seen.pendingNode();
    return pending == null && lock != null ? lock.node() : pending;
  }

  /** Returns the label of the pending operation, or the role if no operation is pending (SO-12). */
  static String stateLabel(View view, Primitive resource) {
    Task task = view.shows(Show.PENDING) ? resource.seen.pendingTask() : null;
    return switch (task == null ? Task.OTHER : task) {
      case START -> "Starting";
      case STOP -> "Stopping";
      case MIGRATE_TO, MIGRATE_FROM -> "Migrating";
      case PROMOTE -> "Promoting";
      case DEMOTE -> "Demoting";
      default -> displayedRole(resource).text();
    };
  }

  /** Returns the flags that follow the state, such as "disabled". */
  private List<String> flags(Primitive resource, Node node) {
    Observation seen = resource.seen;
    List<String> flags = new ArrayList<>(2);
    if (node != null && !node.online() && node.unclean()) {
      flags.add("UNCLEAN");
    }
    if (node != null && seen.lock() != null && node == seen.lock().node()) {
      flags.add("LOCKED");
    }
    if (view.shows(Show.PENDING) && seen.pendingTask() == Task.MONITOR) {
      flags.add("Monitoring");
    }
    if (resource.config.disabled()) {
      flags.add(
          resource.config.requestedRole() == Role.UNPROMOTED
              ? "target-role:" + resource.config.meta("target-role")
              : "disabled");
    }
    if (resource.isBlocked()) {
      flags.add("blocked");
    } else if (seen.maintenance()) {
      flags.add(view.shows(Show.MAINTENANCE_FLAG) ? "maintenance" : "unmanaged");
    } else if (!resource.isManaged()) {
      flags.add("unmanaged");
    }
    if (seen.failureIgnored()) {
      flags.add("failure ignored");
    }
    return flags;
  }
}
