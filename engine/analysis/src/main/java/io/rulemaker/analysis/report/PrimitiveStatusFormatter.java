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
public record PrimitiveStatusFormatter(
    MaskedProbes maskedProbes, boolean showPending, Uncertainty unknown) {
  /** Creates a formatter that shows the status as recorded. */
  public PrimitiveStatusFormatter(MaskedProbes maskedProbes, boolean showPending) {
    this(maskedProbes, showPending, Uncertainty.NONE);
  }

  /** Returns the status line of a resource using its display name and current node. */
  String of(Primitive resource) {
    return of(resource, DisplayNames.shown(resource), displayedNode(resource));
  }

  /**
   * Returns the status line of a resource.
   *
   * @param node the node to display; null if the resource is on no node or on several
   */
  String of(Primitive resource, String name, Node node) {
    StringBuilder line = new StringBuilder(withoutFlags(resource, name, node));
    line.append(ResourceListFormatter.suffix(flags(resource, node)));
    if (resource.seen.activeOn.size() > 1) {
      appendNodes(resource, line);
    }
    return line.toString();
  }

  /** Returns the start of a status line: name, agent, state and node, which may be null. */
  public String withoutFlags(Primitive resource, String name, Node node) {
    Observation seen = resource.seen;
    Role role = displayedRole(resource);
    StringBuilder line = new StringBuilder();
    line.append(name).append("\t(").append(resource.config.agent()).append("):\t");
    if (seen.removed()) {
      line.append(" ORPHANED");
    }
    if (unknown.covers(resource)) {
      line.append(role == Role.STOPPED ? " UNKNOWN" : " UNKNOWN, last " + role.text());
    } else if (resource.hasFailed()) {
      line.append(role.above(Role.UNPROMOTED) ? " FAILED Promoted" : " FAILED");
    } else {
      line.append(' ').append(stateLabel(resource));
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

  private static void appendNodes(Primitive resource, StringBuilder line) {
    String description = resource.config.definition().get("description");
    if (description != null) {
      line.append(" (").append(description).append(')');
    }
    List<String> names = resource.seen.activeOn.stream().map(node -> node.name).toList();
    line.append(' ').append(NodeListFormatter.bracketed(names));
  }

  /** Returns the current role. A started resource in a promotable clone is shown as unpromoted. */
  public static Role displayedRole(Resource resource) {
    return resource.role() == Role.STARTED && resource.top().config.promotable()
        ? Role.UNPROMOTED
        : resource.role();
  }

  /** Returns the node to display (SO-13), or null if the resource is on no node or on several. */
  public static Node displayedNode(Primitive resource) {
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
  public String stateLabel(Primitive resource) {
    Task task = showPending ? resource.seen.pendingTask() : null;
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
  public List<String> flags(Primitive resource, Node node) {
    Observation seen = resource.seen;
    List<String> flags = new ArrayList<>(2);
    if (node != null && !node.online() && node.unclean()) {
      flags.add("UNCLEAN");
    }
    if (node != null && seen.lock() != null && node == seen.lock().node()) {
      flags.add("LOCKED");
    }
    if (showPending && seen.pendingTask() == Task.MONITOR) {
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
      flags.add("maintenance");
    } else if (!resource.isManaged()) {
      flags.add("unmanaged");
    }
    if (seen.failureIgnored()) {
      flags.add("failure ignored");
    }
    return flags;
  }
}
