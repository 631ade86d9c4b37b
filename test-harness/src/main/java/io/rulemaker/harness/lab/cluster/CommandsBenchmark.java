package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import java.time.Duration;
import java.util.List;

/**
 * Compares the speed of commands with that of Pacemaker's. Each host runs both cluster managers
 * with the same resources, so that the calls can alternate under the same conditions.
 */
public final class ToolsBenchmark {
  private static final long LIMIT_MS = 120_000;

  private ToolsBenchmark() {}

  /** Returns a table of the median times of the low-level tools, with 10 resources. */
  public static String timeTools(WebCluster cluster, int runs) throws LabException {
    startBoth(cluster, 10);
    String script = LabIo.resource(ToolsBenchmark.class, "time-tools.py");
    return cluster.lab().run(cluster.anyHost(), "python3", "-c", script, "" + runs).strip();
  }

  /**
   * Returns a table of the median times of the daily commands and their pcs equivalents, with 100
   * resources. The cluster must have at least two hosts.
   */
  public static String timeCommands(WebCluster cluster, int runs) throws LabException {
    startBoth(cluster, 100);
    String script = LabIo.resource(ToolsBenchmark.class, "time-commands.py");
    String local = cluster.lab().plan().hosts().get(0).name();
    String other = cluster.lab().plan().hosts().get(1).name();
    Duration limit = Duration.ofMinutes(3L * runs);
    return cluster
        .lab()
        .runWithin(limit, local, "python3", "-c", script, "" + runs, local, other)
        .strip();
  }

  private static void startBoth(WebCluster cluster, int resources) throws LabException {
    Lab lab = cluster.lab();
    String host = cluster.anyHost();
    PacemakerStack pacemaker = new PacemakerStack();
    for (LabHost each : lab.plan().hosts()) {
      PacemakerStack.startUnsupervised(lab, each.name());
    }
    for (ClusterStack stack : List.of(cluster.stack(), pacemaker)) {
      WebCluster.Condition idle = () -> stack.isSettled(lab, host, lab.plan().hosts());
      WebCluster.await(stack.name() + " starts", LIMIT_MS, idle);
      String prefix = stack == pacemaker ? "pacemaker" : "rulemaker";
      stack.load(lab, host, configuration(prefix, resources));
      WebCluster.await(stack.name() + " starts the resources", LIMIT_MS, idle);
    }
  }

  private static String configuration(String prefix, int resources) {
    StringBuilder text = new StringBuilder("property stonith-enabled=false\n");
    for (int i = 1; i <= resources; i++) {
      text.append("primitive " + prefix + i + " ocf:pacemaker:Dummy op monitor interval=1h\n");
    }
    return text.toString();
  }
}
