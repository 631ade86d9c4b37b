package io.rulemaker.cib;

import java.util.Map;

/**
 * Converts legacy cluster options to resource and operation defaults (CF-15). This applies to every
 * schema version, because examples on the web still use these options. Ignoring {@code
 * default-resource-stickiness}, for example, would make resources fail back.
 */
final class LegacyDefaultsUpgrade {
  private static final Map<String, String> RESOURCE_DEFAULTS =
      Map.of(
          "default-resource-stickiness", "resource-stickiness",
          "is-managed-default", "is-managed");

  private final Element configuration;
  private final UpgradeIdGenerator ids;

  LegacyDefaultsUpgrade(Element configuration) {
    this.configuration = configuration;
    this.ids = new UpgradeIdGenerator(configuration);
  }

  void apply() {
    for (Element block : configuration.childrenOf("crm_config", "cluster_property_set")) {
      block.removeChildren(
          pair -> pair.is("nvpair") && convert(pair.get("name", ""), pair.get("value")));
    }
  }

  /**
   * Adds the default that replaces a legacy option. Returns false if the name is not a legacy
   * option, or if its value has no equivalent.
   */
  private boolean convert(String name, String value) {
    if (name.equals("default-action-timeout")) {
      addDefault("op_defaults", "timeout", value);
    } else if (RESOURCE_DEFAULTS.containsKey(name)) {
      addDefault("rsc_defaults", RESOURCE_DEFAULTS.get(name), value);
    } else if (!name.equals("default-resource-failure-stickiness")) {
      return false;
    } else if ("-INFINITY".equals(value)) {
      addDefault("rsc_defaults", "migration-threshold", "1");
    } else {
      return "0".equals(value); // Only the default can be removed without a loss.
    }
    return true;
  }

  /**
   * Inserts a default as the first block of its section, so that any explicitly configured default
   * takes precedence.
   */
  private void addDefault(String section, String name, String value) {
    Element block = new Element("meta_attributes").set("id", ids.of(section + "-" + name));
    block.addPair(ids.of(section + "-" + name + "-value"), name, value);
    configuration.getOrCreateChild(section).insert(0, block);
  }
}
