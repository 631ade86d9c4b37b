package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds the resources that cannot run under Rulemaker because they need the distributed lock
 * manager (DLM), a pacemaker_remote guest or crm_mon as a daemon. The scheduler can still simulate
 * them.
 */
public final class UnsupportedResources {
  private static final String DLM = "needs the DLM, which works only with Corosync";

  private static final Set<String> DLM_AGENTS =
      Set.of("controld", "dlm", "dlm.service", "o2cb", "clvm", "lvmlockd", "lvmlockd.service");

  /** The parameter settings, as {@code NAME=VALUE}, that require the DLM. */
  private static final Set<String> DLM_PARAMETERS =
      Set.of("fstype=gfs2", "vg_access_mode=lvmlockd", "vg_access_mode=clvmd");

  private UnsupportedResources() {}

  /** Returns one sentence for each agent or setting in a configuration that cannot work. */
  public static List<String> find(Element configuration) {
    List<String> found = new ArrayList<>();
    for (AgentUse use : AgentUse.of(configuration)) {
      if (!use.template() && needsDlm(use.agent())) {
        found.add(use.resource() + " (" + use.agent() + ") " + DLM);
      } else if (!use.template() && use.agent().type().equals("ClusterMon")) {
        found.add(use.resource() + " (" + use.agent() + ") runs crm_mon as a daemon");
      }
    }
    configuration.walk(element -> check(element, found));
    return found;
  }

  /** Returns whether the agent runs the DLM or a service that depends on it. */
  public static boolean needsDlm(AgentId agent) {
    return DLM_AGENTS.contains(agent.type());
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
      }
    }
  }

  /** Names an {@code <nvpair>} and the object that it belongs to. */
  public static String describe(Element pair) {
    Element owner = pair.parent().parent();
    return "'" + pair.get("name") + "' of " + (owner.id() == null ? owner.name() : owner.id());
  }
}
