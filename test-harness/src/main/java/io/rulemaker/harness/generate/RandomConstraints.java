package io.rulemaker.harness.generate;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.RandomCluster.ResourceReference;
import java.util.ArrayList;
import java.util.List;

/** Generates random constraints. Ordering constraints never form a cycle. */
final class RandomConstraints {
  private final RandomCluster draft;
  private final CibBuilder cib;
  private final RandomRules rules;

  RandomConstraints(RandomCluster draft) {
    this.draft = draft;
    this.cib = draft.cib;
    this.rules = new RandomRules(draft);
  }

  void add() {
    switch (draft.upTo(20)) {
      case 0, 1, 2, 3, 4, 5, 6 -> addLocation();
      case 7, 8, 9, 10 -> addColocation();
      case 11, 12, 13, 14 -> addOrder();
      case 15, 16 -> addSet();
      case 17 -> addTicket();
      case 18 -> addTag();
      default -> addMultiResourceLocation();
    }
  }

  private void addLocation() {
    ResourceReference resource = draft.pick(draft.named);
    Element location = cib.constraint("rsc_location", "loc").set("rsc", resource.id());
    if (draft.percent(65)) {
      preferNode(location);
      if (resource.promotable() && draft.percent(15)) {
        location.set("role", "Master");
      }
      return;
    }
    Element rule = rules.addLocationRule(location, draft.score());
    if (resource.promotable() && draft.percent(50)) {
      rule.set("role", "Master");
    }
  }

  private void preferNode(Element location) {
    location.set("score", draft.score()).set("node", draft.randomNodeName());
    draft.maybeSetAny(10, location, "resource-discovery", "always", "never", "exclusive");
  }

  /** Adds a location constraint that selects resources by pattern, template, tag or set. */
  private void addMultiResourceLocation() {
    Element location = cib.constraint("rsc_location", "loc");
    switch (draft.upTo(3)) {
      case 0 -> {
        location.set("rsc-pattern", draft.pick("^rsc([0-9])", "grp", "!cln", "."));
        if (draft.percent(50)) {
          preferNode(location);
        } else {
          rules.addLocationRule(location, draft.score());
        }
      }
      case 1 -> {
        List<String> ids = new ArrayList<>(draft.templates);
        ids.addAll(draft.tags);
        if (ids.isEmpty()) {
          location.detach();
        } else {
          preferNode(location.set("rsc", draft.pick(ids)));
        }
      }
      default -> {
        Element set = CibBuilder.add(location, "resource_set", "id", cib.id("rset"));
        for (ResourceReference resource : draft.named) {
          if (draft.percent(40) || set.children().isEmpty()) {
            CibBuilder.add(set, "resource_ref", "id", resource.id());
          }
        }
        location.set("node", draft.randomNodeName()).set("score", draft.score());
      }
    }
  }

  private void addTag() {
    if (draft.named.size() < 2 || draft.tags.size() > 1) {
      return;
    }
    String id = "tag" + draft.tags.size();
    Element tag = CibBuilder.add(cib.tags, "tag", "id", id);
    int first = draft.upTo(draft.named.size() - 1);
    CibBuilder.add(tag, "obj_ref", "id", draft.named.get(first).id());
    CibBuilder.add(tag, "obj_ref", "id", draft.named.get(first + 1).id());
    draft.tags.add(id);
  }

  private void addTicket() {
    ResourceReference resource = draft.pick(draft.named);
    Element ticket =
        cib.constraint("rsc_ticket", "tick")
            .set("rsc", resource.id())
            .set("ticket", draft.pick("ticketA", "ticketB"));
    draft.maybeSetAny(70, ticket, "loss-policy", "stop", "demote", "fence", "freeze");
    if (resource.promotable() && draft.percent(50)) {
      ticket.set("rsc-role", "Master");
    }
  }

  private void addColocation() {
    ResourceReference dependent = draft.pick(draft.named);
    ResourceReference primary = draft.pick(draft.named);
    boolean known =
        cib.constraints.children("rsc_colocation").stream()
            .anyMatch(
                other ->
                    dependent.id().equals(other.get("rsc"))
                        && primary.id().equals(other.get("with-rsc")));
    if (known || dependent.root().equals(primary.root())) {
      return;
    }
    Element colocation =
        cib.constraint("rsc_colocation", "col")
            .set("rsc", dependent.id())
            .set("with-rsc", primary.id())
            .set("score", draft.score());
    if (primary.promotable() && draft.percent(50)) {
      colocation.set("with-rsc-role", "Master");
    }
    if (dependent.promotable() && draft.percent(20)) {
      colocation.set("rsc-role", "Master");
    }
    draft.maybeSetAny(8, colocation, "influence", "true", "false");
    draft.maybeSet(6, colocation, "node-attribute", "site");
  }

  private void addOrder() {
    // Order resources by list position to avoid cycles.
    int first = draft.upTo(draft.named.size());
    int then = draft.upTo(draft.named.size());
    ResourceReference firstResource = draft.named.get(first);
    if (first >= then || firstResource.root().equals(draft.named.get(then).root())) {
      return;
    }
    Element order =
        cib.constraint("rsc_order", "ord")
            .set("first", firstResource.id())
            .set("then", draft.named.get(then).id())
            .set("kind", draft.pick("Mandatory", "Mandatory", "Optional", "Serialize"));
    if (firstResource.promotable() && draft.percent(50)) {
      order.set("first-action", draft.pick("promote", "demote")).set("then-action", "start");
    } else if (draft.percent(8)) {
      order.set("first-action", "stop").set("then-action", draft.pick("start", "stop"));
    }
    draft.maybeSet(15, order, "symmetrical", "false");
    if (firstResource.cloned() && draft.percent(15)) {
      order.set("require-all", "false");
    }
  }

  private void addSet() {
    List<ResourceReference> members = new ArrayList<>();
    for (ResourceReference resource : draft.named) {
      boolean related = members.stream().anyMatch(m -> m.root().equals(resource.root()));
      if (!resource.promotable() && !related && draft.percent(70)) {
        members.add(resource);
      }
    }
    if (members.size() < 2) {
      return;
    }
    boolean order = draft.percent(50);
    Element constraint =
        order
            ? cib.constraint("rsc_order", "set").set("kind", draft.pick("Mandatory", "Optional"))
            : cib.constraint("rsc_colocation", "set").set("score", draft.score());
    if (order && draft.percent(20)) {
      constraint.set("symmetrical", "false");
    }
    int split = draft.upTo(members.size());
    if (split > 0) {
      addSetMembers(constraint, members.subList(0, split), order);
    }
    addSetMembers(constraint, members.subList(split, members.size()), order);
  }

  private void addSetMembers(Element constraint, List<ResourceReference> members, boolean order) {
    Element set = CibBuilder.add(constraint, "resource_set", "id", cib.id("rset"));
    if (draft.percent(50)) {
      set.set("sequential", Boolean.toString(draft.percent(50)));
    }
    if (order && draft.percent(25)) {
      set.set("require-all", "false").set("sequential", "false");
    }
    members.forEach(member -> CibBuilder.add(set, "resource_ref", "id", member.id()));
  }
}
