package io.rulemaker.cli.adopt;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the resources of a configuration that cannot work under Rulemaker on this host. */
final class AdoptionBlockers {
  private static final String DLM = "needs the DLM, which works only with Corosync";

  private static final Set<String> SUPPORTED_CLASSES =
      Set.of("ocf", "lsb", "systemd", "service", "stonith");

  /** The reason why each unsupported agent type cannot work. */
  private static final Map<String, String> UNSUPPORTED_TYPES =
      Map.of(
          "controld", DLM,
          "dlm", DLM,
          "o2cb", DLM,
          "clvm", DLM,
          "lvmlockd", DLM,
          "booth-site", "needs booth, which is not supported: its tickets would not be renewed",
          "remote",
              "uses pacemaker_remote: convert it to an executor (docs/reference/executors.md)",
          "fence_watchdog",
              "limits watchdog fencing to some nodes: delete it, and give only those nodes a"
                  + " 'watchdog' in node.yaml");

  /**
   * The parameter settings, as {@code NAME=VALUE}, that require the distributed lock manager (DLM).
   */
  private static final Set<String> DLM_PARAMETERS =
      Set.of("fstype=gfs2", "vg_access_mode=lvmlockd", "vg_access_mode=clvmd");

  private final Findings findings;

  private AdoptionBlockers(Findings findings) {
    this.findings = findings;
  }

  /**
   * Reports each agent and resource setting that blocks adoption.
   *
   * @param isMissing tests whether an agent is not installed on this host
   */
  static void find(Element configuration, Predicate<AgentId> isMissing, Findings findings) {
    AdoptionBlockers blockers = new AdoptionBlockers(findings);
    for (AgentUse use : AgentUse.of(configuration)) {
      if (!use.template()) {
        blockers.checkAgent(use.resource() + " (" + use.agent() + ") ", use.agent(), isMissing);
      }
    }
    configuration.walk(blockers::checkElement);
  }

  /**
   * Reports a blocker for each node that no single member can fence, because the devices of its
   * fencing level run on different members. Pacemaker supports such levels, but Rulemaker does not.
   */
  static void findSplitLevels(Element cib, Findings findings) {
    Element upgraded = cib.copy();
    try {
      SchemaUpgrade.upgrade(upgraded, notice -> {});
    } catch (CibException e) {
      findings.block(e.getMessage());
      return;
    }
    Cluster cluster = new Scheduler(PolicySet.builtIn()).observe(new ClusterSnapshot(upgraded, 0));
    FenceDeviceCoverage reach = new FenceDeviceCoverage(cluster);
    cluster.nodes.stream()
        .filter(node -> cluster.options().fencingEnabled && reach.needsSeveralFencers(node))
        .forEach(node -> findings.block(node.name + " cannot be fenced: " + reach.remedy(node)));
  }

  private void checkAgent(String subject, AgentId agent, Predicate<AgentId> isMissing) {
    String type = agent.type().replaceFirst("\\.service$", "");
    String reason = UNSUPPORTED_TYPES.get(type.startsWith("booth@") ? "booth-site" : type);
    if (reason != null) {
      findings.block(subject + reason);
    } else if (!SUPPORTED_CLASSES.contains(agent.standard())) {
      findings.block(subject + "has an unsupported class: use an OCF agent or a systemd unit");
    } else if (isMissing.test(agent)) {
      findings.block(subject + "needs an agent that is not installed on this host: install it");
    }
  }

  private void checkElement(Element element) {
    if (element.is("bundle") && element.child("primitive") != null) {
      findings.block(element.id() + " runs pacemaker_remote in its containers");
    } else if (element.is("nvpair")) {
      String name = element.get("name", "");
      String value = element.get("value", "");
      if (name.equals("remote-node")) {
        block(element, "defines a guest node, which requires pacemaker_remote");
      } else if (value.startsWith("lrm://")) {
        block(
            element,
            "is stored in Pacemaker's secret files: write its value into the configuration");
      } else if (DLM_PARAMETERS.contains(name + "=" + value)) {
        block(element, DLM);
      }
    }
  }

  private void block(Element pair, String reason) {
    Element owner = pair.parent().parent();
    String subject = owner.id() == null ? owner.name() : owner.id();
    findings.block("'" + pair.get("name") + "' of " + subject + " " + reason);
  }
}
