package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import java.util.List;

/**
 * Compares the speed of the low-level tools with that of Pacemaker's. One host runs both cluster
 * managers with the same resources, so that the calls can alternate under the same conditions.
 */
public final class ToolsBenchmark {
  private static final int RESOURCES = 10;
  private static final long LIMIT_MS = 120_000;

  private ToolsBenchmark() {}

  /** Starts Pacemaker next to a one-node Rulemaker cluster, and returns a table of median times. */
  public static String run(WebCluster cluster, int runs) throws LabException {
    Lab lab = cluster.lab();
    String host = cluster.anyHost();
    PacemakerStack pacemaker = new PacemakerStack();
    PacemakerStack.startUnsupervised(lab, host);
    for (ClusterStack stack : List.of(cluster.stack(), pacemaker)) {
      WebCluster.Condition idle = () -> stack.isSettled(lab, host, lab.plan().hosts());
      WebCluster.await(stack.name() + " starts", LIMIT_MS, idle);
      stack.load(lab, host, configuration(stack == pacemaker ? "pacemaker" : "rulemaker"));
      WebCluster.await(stack.name() + " starts the resources", LIMIT_MS, idle);
    }
    String script = LabIo.resource(ToolsBenchmark.class, "time-tools.py");
    return lab.run(host, "python3", "-c", script, String.valueOf(runs)).strip();
  }

  private static String configuration(String prefix) {
    StringBuilder text = new StringBuilder("property stonith-enabled=false\n");
    for (int i = 1; i <= RESOURCES; i++) {
      text.append("primitive " + prefix + i + " ocf:pacemaker:Dummy op monitor interval=1h\n");
    }
    return text.toString();
  }
}
