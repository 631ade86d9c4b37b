package io.rulemaker.tools.monitor;

import io.rulemaker.analysis.report.InstanceCounts;
import io.rulemaker.analysis.report.SummarySection;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.tools.common.ToolOutput;
import java.util.ArrayList;
import java.util.List;

/** The one-line status for monitoring systems. */
final class SimpleStatus {
  private SimpleStatus() {}

  static void print(Cluster cluster, ToolOutput output) {
    List<String> warnings = new ArrayList<>();
    if (cluster.dc() == null) {
      warnings.add("No DC");
    }
    cluster.nodes.stream()
        .filter(node -> !node.online())
        .forEach(node -> warnings.add("offline node: " + node.name));
    if (warnings.isEmpty()) {
      output.line("CLUSTER OK: " + counts(cluster));
    } else {
      output.line("CLUSTER WARN: " + String.join(" ", warnings));
      output.error("Error outputting status info from the fencer or CIB");
    }
  }

  private static String counts(Cluster cluster) {
    long standby = cluster.nodes.stream().filter(Node::standby).count();
    long maintenance =
        cluster.nodes.stream().filter(node -> node.maintenance() && !node.standby()).count();
    List<String> parts = new ArrayList<>();
    parts.add(
        SummarySection.count(cluster.nodes.size() - standby - maintenance, "node") + " online");
    if (standby > 0) {
      parts.add(SummarySection.count(standby, "standby node"));
    }
    if (maintenance > 0) {
      parts.add(SummarySection.count(maintenance, "maintenance node"));
    }
    int instances = InstanceCounts.of(cluster).total();
    parts.add(SummarySection.count(instances, "resource instance") + " configured");
    return String.join(", ", parts);
  }
}
