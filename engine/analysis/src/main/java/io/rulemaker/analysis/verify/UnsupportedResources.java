package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the resources that cannot run under Rulemaker, for example because they need the
 * distributed lock manager (DLM) or a pacemaker_remote guest. The scheduler can still simulate
 * them.
 */
public final class UnsupportedResources {
  private static final String DLM = "needs the DLM, which works only with Corosync";

  private static final Set<String> DLM_AGENTS =
      Set.of("controld", "dlm", "dlm.service", "o2cb", "clvm", "lvmlockd", "lvmlockd.service");

  private static final Set<String> CLASSES = Set.of("ocf", "lsb", "systemd", "service", "stonith");

  /** The reason why each of the other unsupported agent types cannot work. */
  private static final Map<String, String> OTHER_AGENTS =
      Map.of(
          "ClusterMon",
          "runs crm_mon as a daemon",
          "fence_watchdog",
          "limits watchdog fencing to some nodes: delete it, and give only those nodes a"
              + " 'watchdog' in node.yaml");

  /** The parameter settings, as {@code NAME=VALUE}, that require the DLM. */
  private static final Set<String> DLM_PARAMETERS =
      Set.of("fstype=gfs2", "vg_access_mode=lvmlockd", "vg_access_mode=clvmd");

  private UnsupportedResources() {}

  /** Returns one sentence for each agent or setting in a configuration that cannot work. */
  public static List<String> find(Element configuration) {
    List<String> found = new ArrayList<>();
    for (AgentUse use : AgentUse.of(configuration)) {
      if (!use.template()) {
        obstacle(use.agent())
            .ifPresent(text -> found.add(use.resource() + " (" + use.agent() + ") " + text));
      }
    }
    configuration.walk(element -> check(element, found));
    return found;
  }

  /** Returns why an agent cannot work, as the predicate of a sentence; empty if it can. */
  public static Optional<String> obstacle(AgentId agent) {
    if (!CLASSES.contains(agent.standard())) {
      return Optional.of("has an unsupported class: use an OCF agent or a systemd unit");
    }
    return DLM_AGENTS.contains(agent.type())
        ? Optional.of(DLM)
        : Optional.ofNullable(OTHER_AGENTS.get(agent.type()));
  }

  private static void check(Element element, List<String> found) {
    if (element.is("bundle") && element.child("primitive") != null) {
      found.add(element.id() + " runs pacemaker_remote in its containers");
    } else if (element.is("nvpair")) {
      String name = element.get("name", "");
      if (name.equals("remote-node")) {
        found.add(describe(element) + " defines a guest node, which requires pacemaker_remote");
      } else if (DLM_PARAMETERS.contains(name + "=" + element.get("value", ""))) {
        found.add(describe(element) + " " + DLM);
      } else if (element.get("value", "").startsWith("lrm://")) {
        found.add(
            describe(element)
                + " is stored in Pacemaker's secret files: write its value into the configuration");
      }
    }
  }

  /** Names an {@code <nvpair>} and the object that it belongs to. */
  private static String describe(Element pair) {
    Element owner = pair.parent().parent();
    return "'" + pair.get("name") + "' of " + (owner.id() == null ? owner.name() : owner.id());
  }
}
