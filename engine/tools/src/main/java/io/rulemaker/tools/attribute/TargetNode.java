package io.rulemaker.tools.attribute;

import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.CallingProcess;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.KnownNode;

/** Determines the node whose attributes a call refers to. */
final class TargetNode {
  private static final String META = "OCF_RESKEY_CRM_meta_";

  private TargetNode() {}

  /** Returns the requested node or, by default, the node for which the calling agent runs. */
  static String name(Invocation call, String requested) {
    if (requested != null && !requested.matches("(?i)auto|localhost")) {
      return requested;
    }
    CallingProcess process = call.process();
    return process
        .variable(META + "container_attribute_target")
        .filter("host"::equalsIgnoreCase)
        .flatMap(host -> process.variable(META + "physical_host"))
        .or(() -> process.variable(META + "on_node"))
        .orElseGet(call.live()::localNode);
  }

  /** Finds a cluster, remote or guest node by name, or fails. */
  static KnownNode find(Element cib, String name) {
    return KnownNode.all(cib).stream()
        .filter(node -> node.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(() -> ExitStatus.NOSUCH.exception("Could not map name=%s to a UUID", name));
  }
}
