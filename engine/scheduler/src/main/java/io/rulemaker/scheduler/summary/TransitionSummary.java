package io.rulemaker.scheduler.summary;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The transition summary: the effects of a scheduler decision (SO-21 to SO-26).
 *
 * @param fencings the nodes to fence or unfence, newest request first (SO-22)
 * @param rows the resources that change, in assignment order (SO-23)
 */
public record TransitionSummary(List<Fencing> fencings, List<Row> rows) {
  private static final int INITIAL_WIDTH = 5;

  /**
   * A fencing operation on a node.
   *
   * @param action {@code reboot}, {@code off} or {@code on}
   * @param node the target node
   * @param reason the reason for fencing
   */
  public record Fencing(String action, Node node, String reason) {
    /** Returns the name of the node and, for a guest, of the resource that runs it. */
    public String target() {
      return node.isGuest()
          ? node.name + " (resource: " + node.connection().launcher().id + ")"
          : node.name;
    }

    @Override
    public String toString() {
      return "Fence (" + action + ") " + target() + " '" + reason + "'";
    }
  }

  /**
   * A planned change to a resource.
   *
   * @param kind the label, such as {@code Move}
   * @param resource the resource
   * @param role its current role
   * @param nextRole its next role
   * @param from its current node; null if there is none or it is not shown
   * @param to its next node; null if there is none or it is not shown
   * @param reason the recorded reason; null if there is none
   * @param blocked whether the change cannot be executed
   */
  public record Row(
      String kind,
      Primitive resource,
      Role role,
      Role nextRole,
      Node from,
      Node to,
      String reason,
      boolean blocked) {

    /** Returns the nodes involved and, where relevant, the roles (SO-25). */
    public String details() {
      boolean roles = role.above(Role.STARTED) || nextRole.above(Role.UNPROMOTED);
      String change = role.text() + " -> " + nextRole.text();
      if (from == null) {
        return roles ? change + " " + to.name : to.name;
      }
      if (to == null) {
        return roles ? role.text() + " " + from.name : from.name;
      }
      if (role == nextRole) {
        String place = from == to ? from.name : from.name + " -> " + to.name;
        if (!roles) {
          return place;
        }
        return from == to ? role.text() + " " + place : place + " " + role.text();
      }
      return from == to
          ? change + " " + from.name
          : role.text() + " " + from.name + " -> " + nextRole.text() + " " + to.name;
    }

    /** Returns the reason as displayed in the summary, or an empty string if there is none. */
    public String why() {
      if (reason == null) {
        return blocked ? "blocked" : "";
      }
      return "due to " + reason + (blocked ? " (blocked)" : "");
    }
  }

  public static TransitionSummary of(Cluster cluster) {
    List<Row> rows = new ArrayList<>();
    for (Resource resource : cluster.resources) {
      collect(resource, rows::add);
    }
    return new TransitionSummary(fencings(cluster.actions), List.copyOf(rows));
  }

  private static List<Fencing> fencings(List<Action> actions) {
    List<Fencing> fencings = new ArrayList<>();
    for (int i = actions.size() - 1; i >= 0; i--) {
      Action action = actions.get(i);
      if (action.resource == null
          && action.required()
          && action.is(Task.STONITH)
          && action.reason() != null) {
        fencings.add(
            new Fencing(action.meta.get("stonith_action"), action.node(), action.reason()));
      }
    }
    return List.copyOf(fencings);
  }

  /** Returns the summary as lines of text, fencing operations first. */
  public List<String> lines() {
    int idWidth = INITIAL_WIDTH;
    int detailsWidth = INITIAL_WIDTH;
    for (Row row : rows) {
      int id = row.resource().id.length();
      idWidth = id > idWidth ? id + 2 : idWidth;
      detailsWidth = Math.max(detailsWidth, row.details().length());
    }
    List<String> lines = new ArrayList<>();
    fencings.forEach(fencing -> lines.add(fencing.toString()));
    String format = "%-8s   %-" + idWidth + "s   ( %" + detailsWidth + "s )";
    for (Row row : rows) {
      String line = format.formatted(row.kind(), row.resource().id, row.details());
      lines.add(row.why().isEmpty() ? line : line + "  " + row.why());
    }
    return lines;
  }

  private static void collect(Resource resource, Consumer<Row> into) {
    if (resource instanceof Primitive primitive) {
      SummaryRows.collect(primitive, into);
    } else if (resource instanceof Bundle bundle) {
      for (Bundle.Replica replica : bundle.replicas) {
        replica.parts().forEach(part -> collect(part, into));
        if (replica.instance() != null) {
          collect(replica.instance(), into);
        }
      }
    } else {
      resource.children().forEach(child -> collect(child, into));
    }
  }
}
