package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.rules.event.MoveCause;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Determines from a CIB why a healthy resource is leaving a node. */
@NullMarked
final class MoveCauses {
  private MoveCauses() {}

  static MoveCause of(Element cib, String resource, String node) {
    Map<String, String> attributes = NodeState.of(cib, node).attributes();
    if (!attributes.getOrDefault("shutdown", "0").equals("0")) {
      return MoveCause.SHUTDOWN;
    }
    if (Booleans.isTrue(attributes.getOrDefault("standby", permanentStandby(cib, node)))) {
      return MoveCause.STANDBY;
    }
    return isMovedByOperator(cib, resource, node) ? MoveCause.OPERATOR : MoveCause.PLACEMENT;
  }

  private static String permanentStandby(Element cib, String node) {
    return cib.childrenOf("configuration", "nodes").stream()
        .flatMap(nodes -> nodes.children("node").stream())
        .filter(each -> node.equals(each.get("uname")))
        .map(each -> NameValueBlocks.all(each, "instance_attributes").getOrDefault("standby", ""))
        .findFirst()
        .orElse("");
  }

  /** Looks for the constraints of {@code resource move} and {@code resource ban}. */
  private static boolean isMovedByOperator(Element cib, String resource, String node) {
    Set<String> moved =
        cib.childrenOf("configuration", "constraints").stream()
            .flatMap(constraints -> constraints.children("rsc_location").stream())
            .filter(
                each ->
                    each.get("id", "").startsWith("cli-prefer-")
                        ? !node.equals(each.get("node"))
                        : each.get("id", "").startsWith("cli-ban-")
                            && each.get("id", "").endsWith("-on-" + node))
            .map(each -> each.get("rsc", ""))
            .collect(Collectors.toSet());
    String id = InstanceIds.stripInstanceNumber(resource);
    return !moved.isEmpty()
        && cib.childrenOf("configuration", "resources").stream()
            .flatMap(resources -> resources.children().stream())
            .map(MoveCauses::ids)
            .anyMatch(ids -> ids.contains(id) && ids.stream().anyMatch(moved::contains));
  }

  private static Set<String> ids(Element top) {
    Set<String> ids = new HashSet<>();
    top.walk(each -> ids.add(each.get("id", "")));
    return ids;
  }
}
