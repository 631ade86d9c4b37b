package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.place.LossPolicy;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.rules.place.TicketConstraint;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Ticket;
import java.util.List;
import java.util.Locale;

/** Parses {@code <rsc_ticket>} (T-2) into one fact per affected primitive. */
record TicketConstraints(Cluster cluster, ConstraintIdResolver names, PlaceFacts facts) {

  void read(Element constraint) {
    List<Element> sets = constraint.children("resource_set");
    if (sets.isEmpty()) {
      add(constraint, names.leading(constraint, constraint.get("rsc")), constraint.get("rsc-role"));
      return;
    }
    for (Element written : sets) {
      Element set = cluster.document.resolve(written);
      if (set != null) {
        add(constraint, names.ofSet(constraint, set), set.get("role"));
      }
    }
  }

  private void add(Element constraint, List<Resource> resources, String roleText) {
    RoleFilter role = names.role(constraint, roleText).unlessStarted();
    if (role == RoleFilter.INVALID) {
      return;
    }
    String ticket = constraint.get("ticket", "");
    cluster.tickets.computeIfAbsent(ticket, Ticket::new);
    LossPolicy loss = lossPolicy(constraint.get("loss-policy", ""), role);
    for (Resource resource : resources) {
      for (Primitive primitive : resource.primitives()) {
        facts.add(
            new TicketConstraint(
                constraint.get("id", "rsc_ticket"),
                ticket,
                primitive.id,
                resource.config.promotable() ? resource.id : "",
                role,
                loss));
      }
    }
  }

  /**
   * Parses the loss policy. Behavior on ticket loss must always be defined, so a missing or invalid
   * policy falls back to {@code demote} for the Promoted role and to {@code stop} for other roles
   * (T-2).
   */
  private LossPolicy lossPolicy(String text, RoleFilter role) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "stop" -> LossPolicy.STOP;
      case "demote" -> LossPolicy.DEMOTE;
      case "freeze" -> LossPolicy.FREEZE;
      case "fence" -> cluster.options().fencingEnabled ? LossPolicy.FENCE : LossPolicy.STOP;
      default -> role == RoleFilter.PROMOTED ? LossPolicy.DEMOTE : LossPolicy.STOP;
    };
  }
}
