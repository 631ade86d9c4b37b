package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The configuration entries in which agents and DRBD's fence handler record which copy of the data
 * is current. If one is lost, or an old value returns, an outdated instance can be promoted.
 */
public final class AgentEntries {
  /** The ID prefix of the constraints that DRBD's fence handler creates. */
  public static final String DRBD_FENCE_PREFIX = "drbd-fence-by-handler-";

  private static final String SET = "instance_attributes";

  private final Element current;
  private final Element target;

  /** The resources that exist in both configurations; only their entries are affected. */
  private final List<Element> resources;

  /**
   * Prepares to carry entries over.
   *
   * @param current the active configuration
   * @param target the configuration that is to replace it, which is modified in place
   */
  public AgentEntries(Element current, Element target) {
    this.current = current;
    this.target = target;
    Set<String> existing =
        new ConfigurationTree(current)
            .resources().stream().map(Element::id).collect(Collectors.toSet());
    this.resources =
        new ConfigurationTree(target)
            .resources().stream().filter(resource -> existing.contains(resource.id())).toList();
  }

  /** Replaces the target's entries, which may be outdated, with the current ones. */
  public void overwrite() {
    target.childrenOf("constraints", "rsc_location").stream()
        .filter(this::isFence)
        .toList()
        .forEach(Element::detach);
    for (Element node : target.childrenOf("nodes", "node")) {
      node.removeChildren(this::hasOnlyAgentAttributes);
      node.children(SET).forEach(set -> set.removeChildren(this::isAgentAttribute));
    }
    addMissing();
  }

  /** Adds the current entries that the target lacks. */
  public void addMissing() {
    ConfigurationTree tree = new ConfigurationTree(target);
    for (Element location : current.childrenOf("constraints", "rsc_location")) {
      if (isFence(location) && tree.find(location.id()) == null) {
        Counterparts.insertLike(location, target.getOrCreateChild("constraints"), location.copy());
      }
    }
    for (Element node : current.childrenOf("nodes", "node")) {
      Element other = tree.findNode(node.get("uname", node.id()));
      for (Element pair : node.grandchildren(SET, "nvpair")) {
        if (other != null && isAgentAttribute(pair) && other.pair(SET, pair.get("name")) == null) {
          Counterparts.copyPair(pair, other, target);
        }
      }
    }
  }

  private boolean isFence(Element location) {
    return location.get("id", "").startsWith(DRBD_FENCE_PREFIX)
        && resources.stream().anyMatch(resource -> resource.id().equals(location.get("rsc")));
  }

  private boolean hasOnlyAgentAttributes(Element set) {
    return set.is(SET)
        && !set.children().isEmpty()
        && set.children().stream().allMatch(this::isAgentAttribute);
  }

  private boolean isAgentAttribute(Element pair) {
    String name = pair.get("name", "");
    return resources.stream().anyMatch(resource -> maintains(resource, name));
  }

  private static boolean maintains(Element resource, String attribute) {
    if (attribute.startsWith("hana_") || attribute.startsWith("lpa_")) {
      return resource.get("type", "").startsWith("SAPHana");
    }
    return attribute.contains(resource.id())
        && attribute.matches(
            "master-%1$s(:\\d+)?|%1$s-data-status".formatted(Pattern.quote(resource.id())));
  }
}
