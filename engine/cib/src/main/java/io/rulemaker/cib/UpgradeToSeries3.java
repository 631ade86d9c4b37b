package io.rulemaker.cib;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Upgrades a configuration from schema 2.10 to 3.0 (CF-15). */
final class UpgradeToSeries3 {
  /** Cluster properties that older schemas also accept with underscores instead of hyphens. */
  private static final Set<String> PROPERTIES =
      Set.of(
          "no-quorum-policy",
          "symmetric-cluster",
          "maintenance-mode",
          "stonith-enabled",
          "stonith-action",
          "stonith-timeout",
          "startup-fencing",
          "cluster-delay",
          "batch-limit",
          "stop-orphan-resources",
          "stop-orphan-actions",
          "stop-all-resources",
          "remove-after-stop",
          "start-failure-is-fatal",
          "default-action-timeout",
          "default-resource-stickiness",
          "default-resource-failure-stickiness",
          "default-migration-threshold",
          "is-managed-default",
          "dc-deadtime",
          "cluster-recheck-interval",
          "election-timeout",
          "shutdown-escalation",
          "crmd-integration-timeout",
          "crmd-finalization-timeout",
          "pe-error-series-max",
          "pe-warn-series-max",
          "pe-input-series-max");

  private static final Set<String> OPERATION_META =
      Set.of(
          "interval-origin",
          "start-delay",
          "enabled",
          "on-fail",
          "record-pending",
          "role",
          "timeout");

  private final Element configuration;
  private final UpgradeIdGenerator ids;
  private final Consumer<String> notices;

  UpgradeToSeries3(Element configuration, Consumer<String> notices) {
    this.notices = notices;
    this.configuration = configuration;
    this.ids = new UpgradeIdGenerator(configuration);
  }

  void apply() {
    configuration.childrenOf("crm_config", "cluster_property_set").forEach(this::upgradeProperties);
    for (Element node : configuration.childrenOf("nodes")) {
      if ("normal".equals(node.get("type"))) {
        node.set("type", "member");
      }
    }
    configuration
        .childrenOf("resources")
        .forEach(resource -> resource.walk(this::upgradeResourcePart));
    for (Element constraint : configuration.childrenOf("constraints", "rsc_colocation")) {
      if (constraint.has("score-attribute")) {
        reportRemoval("score-attribute", constraint);
      }
      constraint.set("score-attribute", null).set("score-attribute-mangle", null);
    }
  }

  private void reportRemoval(String name, Element owner) {
    notices.accept("Ignored the obsolete setting '%s' of %s.".formatted(name, owner));
  }

  private void remove(Element pair) {
    reportRemoval(pair.get("name"), pair.parent());
    pair.detach();
  }

  private void upgradeProperties(Element block) {
    for (Element pair : block.children("nvpair")) {
      pair.set("name", currentName(pair.get("name", "")));
      if (pair.get("name").matches("default-migration-threshold|notification-.*")) {
        remove(pair);
      }
    }
    // Old releases recorded this value themselves, so its removal is not reported.
    block.removeChildren(pair -> "expected-quorum-votes".equals(pair.get("name")));
  }

  private static String currentName(String name) {
    if (name.equals("transition_idle_timeout") || name.equals("transition-idle-timeout")) {
      return "cluster-delay";
    }
    String dashes = name.replace('_', '-');
    return name.indexOf('-') < 0 && PROPERTIES.contains(dashes) ? dashes : name;
  }

  private void upgradeResourcePart(Element element) {
    if (element.is("op")) {
      upgradeOperation(element);
    } else if (element.is("meta_attributes") && !element.parent().is("op")) {
      upgradeResourceMeta(element);
    } else if (element.is("instance_attributes")) {
      for (Element pair : element.children("nvpair")) {
        String name = pair.get("name", "");
        if (name.startsWith("pcmk_") && name.endsWith("_cmd")) {
          pair.set("name", name.substring(0, name.length() - "cmd".length()) + "action");
        }
      }
    }
  }

  private void upgradeResourceMeta(Element block) {
    boolean isolated = false;
    for (Element pair : block.children("nvpair")) {
      String name = pair.get("name", "");
      if (name.equals("resource-failure-stickiness")) {
        if ("-INFINITY".equals(pair.get("value"))) {
          pair.set("name", "migration-threshold").set("value", "1");
        } else {
          remove(pair);
        }
      } else if (name.startsWith("isolation")) {
        isolated = true;
        remove(pair);
      }
    }
    if (isolated) {
      // Isolation wrappers are no longer supported. Stop the resource rather than run it without
      // one.
      block.removeChildren(pair -> "target-role".equals(pair.get("name")));
      block.addPair(ids.of(block.id() + "-target-role"), "target-role", "Stopped");
    }
  }

  private void upgradeOperation(Element op) {
    String requires = op.get("requires");
    String name = op.get("name", "");
    if (requires != null) {
      if (name.equals("start") || name.equals("promote")) {
        moveRequiresToResource(op, requires);
      } else {
        reportRemoval("requires", op);
      }
      op.set("requires", null);
    }
    for (Element block : op.children("instance_attributes")) {
      List<Element> moved =
          block.children("nvpair").stream()
              .filter(pair -> OPERATION_META.contains(pair.get("name", "")))
              .toList();
      if (!moved.isEmpty()) {
        Element meta = op.add("meta_attributes", ids.of(block.id() + "-meta"));
        block.removeChildren(moved::contains);
        moved.forEach(meta::add);
      }
      if (block.children().isEmpty()) {
        block.detach();
      }
    }
  }

  private void moveRequiresToResource(Element op, String requires) {
    Element resource = op.parent().parent();
    if (resource.pair("meta_attributes", "requires") == null) {
      Element meta = resource.insert(0, new Element("meta_attributes"));
      meta.set("id", ids.of(resource.id() + "-requires"));
      meta.addPair(ids.of(meta.id() + "-value"), "requires", requires);
    }
  }
}
