package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that reinstalled hosts create no cluster beside a running member of their old one. */
@Tag("system")
class WipedHostsLabTest {
  private static final String LISTED = "demo node1=10.77.0.1 node2=10.77.0.2";
  private static final String ALL = LISTED + " node3=10.77.0.3";
  private static final String SETUP =
      "echo 0123456789abcdef0123456789abcdef | rulemaker cluster setup --secret-file - --timeout 25s ";

  @Test
  void survivorPreventsSecondClusterEvenIfItIsNotListed() throws LabException {
    try (LiveCluster cluster = LiveCluster.bare("wiped", LabPlan.numbered(3))) {
      Lab lab = cluster.lab();
      List<String> wiped = List.of("node1", "node2");
      lab.script("node3", "rulemaker cluster init " + ALL + "; lab-service start");
      cluster.await(
          "node3 runs", () -> lab.attempt("node3", "rulemaker", "node", "list").succeeded());

      for (String host : wiped) {
        String command = "(" + SETUP + LISTED + "; echo exit $?) > /tmp/setup 2>&1 &";
        lab.run(host, "setsid", "sh", "-c", command);
      }

      for (String host : wiped) {
        cluster.await("setup exits", () -> lab.run(host, "cat", "/tmp/setup").contains("exit "));
        String output = lab.run(host, "cat", "/tmp/setup");
        assertTrue(output.contains("'node3' is running") && output.endsWith("exit 108\n"), output);
        lab.script(host, "test ! -e /etc/rulemaker/node.yaml");
      }
      for (String members : List.of(ALL, "demo node1=10.77.0.1")) {
        var init = lab.attempt("node1", "sh", "-c", "rulemaker cluster init " + members + " 2>&1");
        assertEquals(ExitCodes.EXISTS, init.exitCode(), init.output());
        assertTrue(init.output().contains("invite node1 --new-key"), init.output());
        lab.script("node1", "test ! -e /etc/rulemaker/node.yaml");
      }
    }
  }
}
