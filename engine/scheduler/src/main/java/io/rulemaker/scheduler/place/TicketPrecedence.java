package io.rulemaker.scheduler.place;

import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Conflict;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.demand.FencingHold;
import io.rulemaker.rules.place.LeaveAlone;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.PromotionVeto;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.model.Role;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Drops the conclusions of custom rules that would keep a resource active after its ticket is lost.
 * Another site may start the resource as soon as it gets the ticket, so the ticket's {@code
 * loss-policy} must take precedence.
 */
record TicketPrecedence(Cluster cluster, Conclusions builtIn, Conclusions user) {
  private static final Set<String> LOSS_SOURCES =
      Set.of("__loss_of_ticket__", "__ticket_standby__", "__stateful_without_ticket__");

  static void apply(Cluster cluster) {
    if (!cluster.tickets.isEmpty()) {
      new TicketPrecedence(cluster, cluster.placeConclusions, cluster.userConclusions).apply();
    }
  }

  private void apply() {
    builtIn.of(FencingDemand.class).forEach(this::dropHolds);
    for (NodeBan ban : builtIn.of(NodeBan.class)) {
      if (LOSS_SOURCES.contains(ban.source())) {
        keepManaged(ban, "stop", ban.resource(), each -> each.seen.active());
      }
    }
    for (PromotionVeto veto : builtIn.of(PromotionVeto.class)) {
      if (LOSS_SOURCES.contains(veto.source())) {
        keepManaged(veto, "demote", veto.resource(), each -> each.role() == Role.PROMOTED);
      }
    }
  }

  private void dropHolds(FencingDemand demand) {
    Node node = cluster.nodes.named(demand.node());
    for (FencingHold hold : List.copyOf(user.of(FencingHold.class))) {
      if (node != null && cluster.nodes.named(hold.node()) == node) {
        cluster.fencingHeld.remove(node);
        drop("node " + node.name, demand, "fence", hold, "hold");
      }
    }
  }

  private void keepManaged(
      Object loss, String action, String resource, Predicate<Primitive> affected) {
    for (LeaveAlone leave : List.copyOf(user.of(LeaveAlone.class))) {
      List<Primitive> unmanaged = primitives(leave.resource());
      if (primitives(resource).stream().filter(affected).anyMatch(unmanaged::contains)) {
        drop("resource " + resource, loss, action, leave, "leave alone");
      }
    }
  }

  private List<Primitive> primitives(String name) {
    return ResourceNames.resolve(cluster, name).stream()
        .flatMap(resource -> resource.primitives().stream())
        .toList();
  }

  private void drop(String setting, Object winner, String value, Object loser, String otherValue) {
    cluster.report(
        new Conflict(
            setting, builtIn.derivationOf(winner), value, user.derivationOf(loser), otherValue));
    user.remove(loser);
  }
}
