package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.PossiblyActiveNodes;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Holder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects a change that deletes a node, or deletes, renames or redefines a resource, while the
 * cluster may be unable to stop what is running. The resource could otherwise start a second time.
 */
record DeletionCheck(LeaderContext leader) {
  private static final String MIGRATING =
      "'%1$s' cannot be deleted, renamed or given another agent or parameters until its live"
          + " migration to %2$s has ended; try again later."
          + " If %2$s is lost, power it off and run 'rulemaker fence confirm %2$s --force'";

  /** Returns why the CIB {@code changed} must not replace {@code active}; empty if it may. */
  Optional<String> problem(Element active, Element changed, boolean forced) {
    for (Holder holder : leader.registry().guard().unverifiable()) {
      if (deletes(holder, active, changed) || deletes(holder.node(), active, changed)) {
        return Optional.of(
            "cannot delete or rename a blocked resource or its node: " + holder.describe());
      }
    }
    for (Holder target : leader.registry().guard().holdersToCommit()) {
      // A target has only the configuration to find the instance. After a forced deletion it is
      // still reported as a holder, but a stop with another definition would wrongly release it.
      if (deletes(target, active, changed)
          ? !forced
          : target.contact() != Holder.Contact.LEFT && redefines(target, active, changed)) {
        return Optional.of(MIGRATING.formatted(target.resource(), target.node()));
      }
    }
    if (!leader.member().self().options(changed).fencingEnabled()) {
      return Optional.empty();
    }
    return PossiblyActiveNodes.of(changed).stream()
        .filter(node -> !leader.term().followers().has(node))
        .filter(node -> deletes(node, active, changed))
        .findFirst()
        .map(DeletionCheck::reason);
  }

  /** Returns whether a change deletes a holder's resource, or alters its agent or parameters. */
  static boolean redefines(Holder holder, Element active, Element changed) {
    return holder.isConfiguredIn(active)
        && !definition(holder, active).equals(definition(holder, changed));
  }

  /** Returns the agent and parameters of a resource, including the inherited and shared ones. */
  private static Set<String> definition(Holder holder, Element cib) {
    Element configuration = cib.child("configuration");
    Deque<Element> parts = new ArrayDeque<>(configuration.descendants("primitive"));
    parts.removeIf(primitive -> !holder.mayHold(primitive.get("id", "")));
    for (Element primitive : List.copyOf(parts)) {
      for (Element outer = primitive.parent(); !outer.is("configuration"); outer = outer.parent()) {
        parts.addAll(outer.children("instance_attributes"));
      }
    }
    Set<String> references = new HashSet<>();
    Set<String> definition = new HashSet<>();
    for (Element part = parts.poll(); part != null; part = parts.poll()) {
      String reference = part.get("id-ref", part.get("template", ""));
      if (!reference.isEmpty() && references.add(reference)) {
        parts.addAll(configuration.findAll(each -> reference.equals(each.id())));
      }
      if (part.is("nvpair")) {
        definition.add(part.get("name") + "=" + part.get("value"));
      } else if (part.has("type")) {
        definition.add(AgentName.of(part).toString());
      }
      parts.addAll(part.children("instance_attributes"));
      parts.addAll(part.children("nvpair"));
    }
    return definition;
  }

  private static boolean deletes(Holder holder, Element active, Element changed) {
    return holder.isConfiguredIn(active) && !holder.isConfiguredIn(changed);
  }

  private static boolean deletes(String node, Element active, Element changed) {
    return hasEntry(active, node) && !hasEntry(changed, node);
  }

  private static boolean hasEntry(Element cib, String node) {
    return cib.child("configuration").childrenOf("nodes", "node").stream()
        .anyMatch(each -> node.equals(each.get("uname")));
  }

  private static String reason(String node) {
    return ("'%1$s' cannot be deleted, because it is lost and may be running resources; run"
            + " 'rulemaker fence node %1$s', or power it off and run 'rulemaker fence confirm %1$s"
            + " --force'")
        .formatted(node);
  }
}
