package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats each node with its active resources, followed by the inactive resources, like {@code
 * crm_mon -n -r}.
 */
final class NodeResourceFormatter {
  private final Cluster cluster;
  private final PrimitiveStatusFormatter line;
  private final List<Primitive> primitives = new ArrayList<>();

  /**
   * Creates a formatter for a cluster.
   *
   * @param showPending whether to show pending operations instead of roles; only for the current
   *     status
   */
  NodeResourceFormatter(Cluster cluster, boolean showPending) {
    this.cluster = cluster;
    this.line = new PrimitiveStatusFormatter(new MaskedProbes(cluster), showPending);
    for (Resource resource : cluster.resources) {
      primitives.addAll(resource.primitives());
    }
  }

  void write(OutlineWriter out) {
    out.begin("Node List");
    for (Node node : cluster.nodes) {
      String health = HealthStatus.of(cluster, node).suffix();
      out.begin(
          NodeListFormatter.kind(node)
              + " "
              + node.name
              + ": "
              + NodeListFormatter.state(node)
              + health);
      List<Primitive> here =
          primitives.stream().filter(each -> each.seen.activeOn.contains(node)).toList();
      if (!here.isEmpty()) {
        out.begin("Resources");
        here.forEach(each -> out.item(text(each)));
        out.end();
      }
      out.end();
    }
    out.end();
    out.spacer();
    out.begin("Inactive Resources");
    List<Primitive> inactive =
        primitives.stream()
            .filter(each -> each.seen.activeOn.isEmpty() && !each.seen.removed())
            .filter(each -> !each.config.internal())
            .toList();
    inactive.forEach(each -> out.item(text(each)));
    if (inactive.isEmpty()) {
      out.item("No inactive resources");
    }
    out.end();
  }

  private String text(Primitive resource) {
    return line.of(resource, DisplayNames.shown(resource), null);
  }
}
