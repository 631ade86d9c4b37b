package io.rulemaker.admin.change;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.membership.Command.FindMissing;
import io.rulemaker.membership.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * A new resource whose agent a member lacks. The cluster finds that out and then avoids the node,
 * which a preview simulates with a ban.
 */
@NullMarked
record MissingAgent(String resource, String node) {
  /** Combines the answers of the other members with the agents of this machine. */
  static List<MissingAgent> ofNewResources(
      Reply.State state, Element configuration, Map<String, Reply.Missing> others) {
    Element before = Cibs.configuration(Objects.requireNonNull(state.cib()));
    List<String> agents = MissingSoftware.agentsAdded(before, configuration);
    if (agents.isEmpty()) {
      return List.of();
    }
    Map<String, Reply.Missing> members = new TreeMap<>(others);
    members.put(
        state.node(),
        MissingSoftware.onThisMachine(new FindMissing(state.node(), agents, List.of())));
    // The agent of a bundle's primitive is in its container.
    Set<String> bundled =
        configuration.descendants("bundle").stream()
            .flatMap(bundle -> bundle.children("primitive").stream())
            .map(Element::id)
            .collect(Collectors.toSet());
    List<MissingAgent> found = new ArrayList<>();
    for (AgentUse use : MissingSoftware.usesAdded(before, configuration)) {
      members.forEach(
          (node, missing) -> {
            if (missing.agents().contains(use.agent().toString())
                && !use.template()
                && !bundled.contains(use.resource())) {
              found.add(new MissingAgent(use.resource(), node));
            }
          });
    }
    return found;
  }

  /** Returns a copy of a configuration that bans each resource from its node. */
  static Element withBans(Element configuration, List<MissingAgent> all) {
    Element banned = configuration.copy();
    all.stream().distinct().forEach(each -> banned.getOrCreateChild("constraints").add(each.ban()));
    return banned;
  }

  /** Returns a CIB without those bans. It is a copy unless there are none. */
  static Element withoutBans(Element cib, List<MissingAgent> all) {
    if (all.isEmpty()) {
      return cib;
    }
    Set<String> ids = all.stream().map(MissingAgent::banId).collect(Collectors.toSet());
    Element clean = cib.copy();
    clean
        .getOrCreateChild("configuration")
        .getOrCreateChild("constraints")
        .removeChildren(constraint -> ids.contains(constraint.id()));
    return clean;
  }

  private Element ban() {
    return new Element("rsc_location")
        .set("id", banId())
        .set("rsc", resource)
        .set("node", node)
        .set("score", "-INFINITY");
  }

  /** The ID appears in the reasons of the preview. */
  private String banId() {
    return "agent-of-" + resource + "-is-missing-on-" + node;
  }
}
