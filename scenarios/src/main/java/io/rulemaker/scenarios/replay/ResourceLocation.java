package io.rulemaker.scenarios.replay;

import java.util.List;

/**
 * The nodes on which a resource is actually running.
 *
 * @param resource a top-level resource, or one of its primitives if they are on different nodes
 * @param nodes the nodes on which it runs without being promoted
 * @param promoted the nodes on which it is promoted
 * @param remark notes that the cluster status disagrees, or that the resource is blocked or
 *     unmanaged; otherwise empty
 */
public record ResourceLocation(
    String resource, List<String> nodes, List<String> promoted, String remark) {

  /** Formats the location as one line. */
  public String text() {
    StringBuilder text = new StringBuilder(resource).append(": ");
    if (!promoted.isEmpty()) {
      text.append("promoted on ").append(String.join(", ", promoted));
      if (!nodes.isEmpty()) {
        text.append(", running on ");
      }
    }
    if (!nodes.isEmpty() || promoted.isEmpty()) {
      text.append(nodes.isEmpty() ? "stopped" : String.join(", ", nodes));
    }
    return remark.isEmpty() ? text.toString() : text + " (" + remark + ")";
  }
}
