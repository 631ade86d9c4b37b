package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.status.FailCounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Formats the Migration Summary and Failed Resource Actions sections (SO-46). */
public final class FailureFormatter {
  private FailureFormatter() {}

  private static String time(long epochSeconds) {
    return Dates.formatUtc(Instant.ofEpochSecond(epochSeconds));
  }

  /** Writes the Migration Summary section. The title is written even if nothing failed. */
  static void writeMigrationSummary(Cluster cluster, OutlineWriter out) {
    out.spacer();
    out.begin("Migration Summary");
    for (Node node : cluster.nodes) {
      List<String> lines = node.online() ? failCounts(cluster, node) : List.of();
      if (!lines.isEmpty()) {
        out.begin("Node: " + node.name);
        lines.forEach(out::item);
        out.end();
      }
    }
    out.end();
  }

  private static List<String> failCounts(Cluster cluster, Node node) {
    List<String> lines = new ArrayList<>();
    if (node.attributes.keySet().stream().noneMatch(name -> name.startsWith("fail-count-"))) {
      return lines;
    }
    for (Primitive primitive : cluster.primitives()) {
      int count = FailCounts.of(cluster, primitive, node, false, false);
      if (count > 0) {
        lines.add(failCount(cluster, primitive, node, count));
      }
    }
    return lines;
  }

  private static String failCount(Cluster cluster, Primitive primitive, Node node, int count) {
    String name = DisplayNames.shown(primitive);
    String line =
        "%s: migration-threshold=%s fail-count=%s"
            .formatted(name, cluster.migrationThreshold(primitive), count);
    long last = lastFailure(node, name);
    return last > 0 ? line + " last-failure='" + time(last) + "'" : line;
  }

  private static long lastFailure(Node node, String resource) {
    String prefix = "last-failure-" + resource + "#";
    long last = 0;
    for (Map.Entry<String, String> attribute : node.attributes.entrySet()) {
      if (attribute.getKey().startsWith(prefix)) {
        last = Math.max(last, Integers.parse(attribute.getValue()).orElse(0));
      }
    }
    return last;
  }

  /** Returns the time of the operation's last result change, or null if it is not recorded. */
  static String changed(Element entry) {
    long changed = Integers.parse(entry.get("last-rc-change")).orElse(0);
    return changed > 0 ? time(changed) : null;
  }

  /** Returns the failed operations, except for masked probes. */
  public static List<FailedOperationEntry> failures(Cluster cluster) {
    return cluster.failedOperations.stream()
        .filter(failed -> !MaskedProbes.isMasked(failed.xml()))
        .toList();
  }

  static void writeFailedActions(Cluster cluster, OutlineWriter out) {
    List<FailedOperationEntry> failures = failures(cluster);
    if (!failures.isEmpty()) {
      out.spacer();
      out.begin("Failed Resource Actions");
      failures.forEach(failed -> out.item(failedAction(failed)));
      out.end();
    }
  }

  private static String failedAction(FailedOperationEntry failed) {
    Element entry = failed.xml();
    int exitCode = Integers.parse(entry.get("rc-code"), -1);
    StringBuilder line = new StringBuilder();
    line.append(failed.key()).append(" on ").append(failed.node());
    line.append(" '").append(ExitText.of(exitCode)).append("' (").append(exitCode).append(')');
    line.append(": call=").append(entry.get("call-id", "-1"));
    int state = Integers.parse(entry.get("op-status"), -1);
    line.append(", status='").append(ExitText.ofState(state)).append('\'');
    String reason = entry.get("exit-reason", "");
    if (!reason.isEmpty()) {
      line.append(", exitreason='").append(reason).append('\'');
    }
    String changed = changed(entry);
    if (changed != null) {
      line.append(", last-rc-change='").append(changed).append('\'');
      appendDuration(line, "queued", entry.get("queue-time"));
      appendDuration(line, "exec", entry.get("exec-time"));
    }
    return line.toString();
  }

  private static void appendDuration(StringBuilder line, String name, String milliseconds) {
    if (milliseconds != null) {
      line.append(", ").append(name).append('=').append(milliseconds).append("ms");
    }
  }
}
