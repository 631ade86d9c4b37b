package io.rulemaker.harness.generate;

import static io.rulemaker.harness.generate.CibBuilder.add;

import io.rulemaker.cib.Element;

/** Generates random cluster options, resource and operation defaults, and cluster nodes. */
final class RandomOptions {
  private final RandomCluster draft;
  private final CibBuilder cib;
  private final RandomRules rules;

  RandomOptions(RandomCluster draft) {
    this.draft = draft;
    this.cib = draft.cib;
    this.rules = new RandomRules(draft);
  }

  void addNodes(int count) {
    for (int i = 1; i <= count; i++) {
      String name = "node" + i;
      draft.nodes.add(name);
      Element node = add(cib.nodes, "node", "id", "" + i, "uname", name);
      attribute(node, 25, "site", "a", "b");
      attribute(node, 20, "preference", "10", "-10", "200", "INFINITY", "x");
      if (draft.percent(5)) {
        cib.parameter(node, draft.pick("standby", "maintenance"), "true");
      }
      attribute(node, 6, "#health-disk", "red", "yellow", "green", "-10", "5");
      cib.utilization(node, "cpu", 1 + draft.upTo(6));
      if (draft.percent(30)) {
        cib.utilization(node, "memory", 1 + draft.upTo(8));
      }
    }
  }

  private void attribute(Element node, int percent, String name, String... values) {
    if (draft.percent(percent)) {
      cib.parameter(node, name, draft.pick(values));
    }
  }

  void addOptions() {
    draft.fencing = draft.percent(45);
    cib.property("stonith-enabled", Boolean.toString(draft.fencing));
    option(70, "no-quorum-policy", "ignore", "stop", "freeze", "demote", "suicide");
    option(12, "symmetric-cluster", "false");
    option(20, "placement-strategy", "utilization", "minimal", "balanced");
    if (draft.percent(15)) {
      cib.property(
          "node-health-strategy",
          draft.pick("migrate-on-red", "only-green", "progressive", "custom"));
      option(40, "node-health-red", "-100", "-INFINITY");
      option(40, "node-health-green", "10");
      option(40, "node-health-base", "5", "-5");
    }
    option(5, "maintenance-mode", "true");
    option(5, "stop-all-resources", "true");
    option(8, "enable-startup-probes", "false");
    option(8, "stop-orphan-resources", "false");
    option(8, "stop-orphan-actions", "false");
    option(10, "startup-fencing", "false");
    option(10, "stonith-action", "off", "reboot");
    option(10, "priority-fencing-delay", "15s");
    option(10, "start-failure-is-fatal", "false");
    option(10, "cluster-delay", "30s");
    option(10, "node-pending-timeout", "10min");
    if (draft.percent(10)) {
      cib.property("shutdown-lock", "true");
      option(50, "shutdown-lock-limit", "1h", "10000d");
    }
    // Always set this option, because its default differs between releases.
    cib.property("concurrent-fencing", Boolean.toString(!draft.percent(15)));
  }

  private void option(int percent, String name, String... values) {
    if (draft.percent(percent)) {
      cib.property(name, draft.pick(values));
    }
  }

  void addDefaults() {
    if (draft.percent(25)) {
      Element block = add(cib.rscDefaults, "meta_attributes", "id", "rsc-defaults");
      cib.nvpair(block, "resource-stickiness", draft.pick("1", "50", "100", "INFINITY"));
      if (draft.percent(20)) {
        cib.nvpair(block, "migration-threshold", "" + (1 + draft.upTo(3)));
      }
      if (draft.percent(15)) {
        cib.nvpair(block, "failure-timeout", draft.pick("60s", "20000d"));
      }
    }
    if (draft.percent(12)) {
      Element block = add(cib.rscDefaults, "meta_attributes", "id", "rsc-defaults-ruled");
      if (draft.percent(50)) {
        rules.addDateRule(block);
      } else {
        rules.addResourceDefaultsRule(block);
      }
      cib.nvpair(block, "resource-stickiness", draft.pick("7", "70"));
    }
    if (draft.percent(15)) {
      Element block = add(cib.opDefaults, "meta_attributes", "id", "op-defaults");
      cib.nvpair(block, "timeout", "42s");
      if (draft.percent(30)) {
        rules.addOperationDefaultsRule(block);
      }
    }
  }
}
