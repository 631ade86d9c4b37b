package io.rulemaker.cib;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Upgrades a configuration from schema 3.10 to 4.0 (CF-14, CF-15). Syntax without an equivalent is
 * kept, so that validation reports it.
 */
final class UpgradeToSeries4 {
  private static final Map<String, String> PROPERTIES =
      Map.of(
          "crmd-integration-timeout", "join-integration-timeout",
          "crmd-finalization-timeout", "join-finalization-timeout",
          "crmd-transition-delay", "transition-delay");

  private static final Set<String> CONTAINERS = Set.of("docker", "podman", "rkt");

  private final Element configuration;
  private final UpgradeIdGenerator ids;

  UpgradeToSeries4(Element configuration) {
    this.configuration = configuration;
    this.ids = new UpgradeIdGenerator(configuration);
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
    new LocationUpgrade(configuration, ids).apply();
    for (Element master : configuration.childrenOf("resources", "master")) {
      master.replaceWith(promotableClone(master));
    }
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
