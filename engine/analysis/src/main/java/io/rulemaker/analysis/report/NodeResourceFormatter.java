package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.List;

/** Formats the resources by node, then the inactive ones, like {@code crm_mon -n -r}. */
record NodeResourceFormatter(Cluster cluster, PrimitiveStatusFormatter line) {
  void write(OutlineWriter out) {
    List<Primitive> primitives = cluster.primitives();
    out.begin("Node List");
    for (Node node : cluster.nodes) {
      out.begin(NodeListFormatter.line(cluster, node, line.unknown()));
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
