package io.rulemaker.scenarios.replay;

import java.util.List;

/**
 * The nodes on which a resource is actually running.
 *
 * @param resource a top-level resource, or one of its primitives if they are on different nodes
 * @param nodes the nodes on which the resource runs unpromoted
 * @param promoted the nodes on which the resource is promoted
 * @param remark notes that the cluster status disagrees, or that the resource is blocked or
 *     unmanaged; otherwise empty
 */
public record ResourceLocation(
    String resource, List<String> nodes, List<String> promoted, String remark) {

  ResourceLocation withResource(String id) {
    return new ResourceLocation(id, nodes, promoted, remark);
  }

  public String text() {
    String where = nodes.isEmpty() ? "stopped" : String.join(", ", nodes);
    if (!promoted.isEmpty()) {
      String others = nodes.isEmpty() ? "" : ", running on " + where;
      where = "promoted on " + String.join(", ", promoted) + others;
    }
    return resource + ": " + where + (remark.isEmpty() ? "" : " (" + remark + ")");
  }
}
