package io.rulemaker.admin.status;

import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import java.util.Comparator;
import java.util.List;

/** Lists the most recent and the recurring operations on each node, like {@code crm_mon -o}. */
public final class OperationList {
  private OperationList() {}

  /** Writes the operations section for a {@code <status>} element. */
  public static void write(Element status, Cluster cluster, OutlineWriter out) {
    out.spacer();
    out.begin("Operations");
    for (Element node : status.children("node_state")) {
      out.begin("Node: " + node.get("uname"));
      node.walk(
          element -> {
            if (element.is("lrm_resource")) {
              history(element, cluster, out);
            }
          });
      out.end();
    }
    out.end();
  }

  private static void history(Element history, Cluster cluster, OutlineWriter out) {
    List<Element> operations =
        history.children("lrm_rsc_op").stream()
            .filter(operation -> !isProbe(operation))
            .sorted(Comparator.comparingInt(OperationList::call))
            .toList();
    if (operations.isEmpty()) {
      return;
    }
    String threshold =
        cluster.resource(history.id()) instanceof Primitive primitive
            ? " migration-threshold=" + cluster.migrationThreshold(primitive) + ":"
            : "";
    out.begin((history.id() + ":" + threshold).replaceFirst(":$", ""));
    for (Element operation : operations) {
      String interval = operation.get("interval", "0");
      String code = operation.get("rc-code", "0");
      out.item(
          "(%s) %s".formatted(call(operation), operation.get("operation"))
              + (interval.equals("0") ? "" : ": interval=\"" + interval + "ms\"")
              + (code.equals("0") ? "" : " rc=" + code));
    }
    out.end();
  }

  private static boolean isProbe(Element operation) {
    return "monitor".equals(operation.get("operation"))
        && operation.get("interval", "0").equals("0");
  }

  private static int call(Element operation) {
    return Integer.parseInt(operation.get("call-id", "0"));
  }
}
