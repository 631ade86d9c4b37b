package io.rulemaker.cib;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Upgrades a configuration from schema 3.10 to 4.0 (CF-14, CF-15). */
final class UpgradeToSeries4 {
  private static final Set<String> BLOCKS =
      Set.of("cluster_property_set", "meta_attributes", "instance_attributes", "utilization");

  private static final Map<String, String> PROPERTIES =
      Map.of(
          "crmd-integration-timeout", "join-integration-timeout",
          "crmd-finalization-timeout", "join-finalization-timeout",
          "crmd-transition-delay", "transition-delay");

  private static final Set<String> DROPPED_OPERATION_META =
      Set.of("can_fail", "role_after_failure");

  private static final Set<String> CONTAINERS = Set.of("docker", "podman", "rkt");
  private static final int MAX_FENCING_LEVEL = 9;

  private final Element configuration;
  private final UpgradeIdGenerator ids;
  private Map<String, Element> pairsById;

  UpgradeToSeries4(Element configuration) {
    this.configuration = configuration;
    this.ids = new UpgradeIdGenerator(configuration);
  }

  /** Removes what the 4.0 schema does not allow, and has no equivalent for. */
  void removeObsoleteSyntax() {
    configuration.walk(this::removeObsoleteSyntax);
    new ObsoleteAgentRemover(configuration).remove();
    Element topology = configuration.child("fencing-topology");
    if (topology != null) {
      topology.removeChildren(level -> level(level) > MAX_FENCING_LEVEL);
    }
    configuration.childrenOf("constraints").stream()
        .filter(constraint -> !constraint.is("rsc_location"))
        .forEach(constraint -> constraint.removeChildren(child -> child.is("lifetime")));
  }

  /** Replaces the 3.x syntax that has an equivalent. This loses nothing, and is idempotent. */
  void translate() {
    for (Element block : configuration.childrenOf("crm_config", "cluster_property_set")) {
      block.children("nvpair").forEach(UpgradeToSeries4::translateProperty);
      // Old releases recorded this value themselves, so it appears in many published examples.
      block.removeChildren(pair -> "expected-quorum-votes".equals(pair.get("name")));
    }
    for (Element bundle : configuration.childrenOf("resources", "bundle")) {
      bundle.children().forEach(UpgradeToSeries4::translateContainer);
    }
    configuration.childrenOf("nodes", "node").stream()
        .filter(node -> "normal".equals(node.get("type")))
        .forEach(node -> node.set("type", "member"));
    configuration.childrenOf("nodes", "node").stream()
        .filter(node -> "ping".equals(node.get("type")))
        .forEach(this::convertPingNode);
    Element constraints = configuration.child("constraints");
    if (constraints != null) {
      new LocationUpgrade(constraints, ids).apply();
    }
    for (Element master : configuration.childrenOf("resources", "master")) {
      master.replaceWith(promotableClone(master));
    }
  }

  private static long level(Element level) {
    String index = level.get("index", "");
    return index.matches("\\d{1,18}") ? Long.parseLong(index) : 0;
  }

  private static void translateProperty(Element pair) {
    String name = pair.get("name", "");
    if (PROPERTIES.containsKey(name)) {
      pair.set("name", PROPERTIES.get(name));
    }
    boolean action = name.equals("stonith-action") || name.equals("fencing-action");
    if (action && "poweroff".equals(pair.get("value"))) {
      pair.set("value", "off");
    }
  }

  private static void translateContainer(Element element) {
    if (CONTAINERS.contains(element.name()) && element.has("masters")) {
      String promotedMax = element.get("promoted-max", element.get("masters"));
      element.set("masters", null).set("promoted-max", promotedMax);
    }
  }

  private void removeObsoleteSyntax(Element element) {
    if (BLOCKS.contains(element.name())) {
      upgradeBlock(element);
    } else if (element.is("date_spec")) {
      element.set("moon", null);
    }
  }

  private void upgradeBlock(Element block) {
    Set<Element> obsolete = new HashSet<>();
    Map<String, Element> first = new HashMap<>();
    boolean unsets = block.children().stream().anyMatch(UpgradeToSeries4::isUnsetPair);
    for (Element pair : block.children("nvpair")) {
      if (pair.has("id-ref")) {
        if (pair.has("name")) {
          inlinePairReference(pair, obsolete);
        }
        continue;
      }
      if (!pair.has("value") || isObsolete(block, pair)) {
        obsolete.add(pair);
      } else if (!unsets && first.putIfAbsent(pair.get("name", ""), pair) != null) {
        // Drop the duplicate: only the first nvpair with a given name has an effect (CF-18).
        obsolete.add(pair);
      }
    }
    block.removeChildren(obsolete::contains);
  }

  private static boolean isUnsetPair(Element pair) {
    return "#default".equalsIgnoreCase(pair.get("value"));
  }

  private static boolean isObsolete(Element block, Element pair) {
    String name = pair.get("name", "");
    if (block.is("cluster_property_set")) {
      return name.equals("remove-after-stop");
    }
    if (!block.is("meta_attributes")) {
      return false;
    }
    String owner = block.parent().name();
    return owner.equals("op") || owner.equals("op_defaults")
        ? DROPPED_OPERATION_META.contains(name)
        : name.equals("restart-type");
  }

  /**
   * Converts an nvpair that has both {@code id-ref} and {@code name} to a plain nvpair with the
   * referenced value.
   */
  private void inlinePairReference(Element pair, Set<Element> obsolete) {
    String reference = pair.get("id-ref");
    Element target = pairs().get(reference);
    if (target == null || !target.has("value")) {
      obsolete.add(pair);
      return;
    }
    String name = pair.get("name");
    pair.set("id-ref", null).set("name", null);
    pair.set("id", ids.of(reference + "-" + name));
    pair.set("name", name).set("value", target.get("value"));
  }

  /** Returns the nvpairs by ID. An ID that occurs more than once maps to null. */
  private Map<String, Element> pairs() {
    if (pairsById == null) {
      pairsById = new HashMap<>();
      for (Element pair : configuration.findAll(each -> each.is("nvpair") && each.has("id"))) {
        pairsById.put(pair.id(), pairsById.containsKey(pair.id()) ? null : pair);
      }
    }
    return pairsById;
  }

  /**
   * Converts a ping node, which runs no resources, to a member node from which all resources are
   * banned.
   */
  private void convertPingNode(Element node) {
    node.set("type", "member");
    String name = node.get("uname", node.get("id", ""));
    configuration
        .getOrCreateChild("constraints")
        .add("rsc_location", ids.of("ping-node-ban-" + name))
        .set("rsc-pattern", ".*")
        .set("node", name)
        .set("score", "-INFINITY")
        .set("resource-discovery", "never");
  }

  private Element promotableClone(Element master) {
    Element clone = new Element("clone");
    master.forEachAttribute(clone::set);
    Element meta = clone.add("meta_attributes", ids.of(master.id() + "-promotable"));
    meta.set("score", "INFINITY").addPair(ids.of(meta.id() + "-value"), "promotable", "true");
    List.copyOf(master.children()).forEach(clone::add);
    return clone;
  }
}
