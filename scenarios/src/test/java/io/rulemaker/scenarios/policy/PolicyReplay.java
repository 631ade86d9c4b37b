package io.rulemaker.scenarios.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplayPrinter;
import io.rulemaker.scenarios.replay.ReplayResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Replays steps on a three-node cluster with one policy. */
final class PolicyReplay {
  static final String GROUP =
      """
      primitive ip Dummy op monitor interval=10s
      primitive web Dummy op monitor interval=10s
      group shop ip web
      """;
  static final String CLONE =
      """
      primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted \
      op monitor interval=11s role=Unpromoted
      clone db-clone db meta promotable=true
      """;
  static final String APP = "primitive app Dummy op monitor interval=10s\n";

  private static final String NODES =
      """
      node 1: n1 utilization memory=10
      node 2: n2 utilization memory=20
      node 3: n3 utilization memory=15
      """;
  private static final String IMPORTS =
      """
      import io.rulemaker.rules.event.*;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;
      import io.rulemaker.rules.demand.*;
      """;

  private PolicyReplay() {}

  /** Returns a policy with one rule. */
  static String rule(String conditions, String conclusion) {
    return IMPORTS
        + "rule \"r\" when %s then insertLogical( new %s ); end".formatted(conditions, conclusion);
  }

  /** Asserts that the steps pass. Fencing is disabled unless there is a fence device. */
  static ReplayResult passes(Path directory, String resources, String policy, String... steps)
      throws Exception {
    String fencing = "property stonith-enabled=" + resources.contains("stonith:") + "\n";
    Files.writeString(directory.resolve("cluster.crm"), NODES + fencing + resources);
    Files.writeString(directory.resolve("policy.drl"), policy);
    Path scenario =
        Files.writeString(
            directory.resolve("scenario.yaml"),
            "title: t\ncluster: cluster.crm\npolicies: [policy.drl]\nsteps: [{%s}]"
                .formatted(String.join("}, {", steps)));
    ReplayResult result = Replay.run(ScenarioReader.read(scenario), new ReplayListener() {});
    assertTrue(result.checks() > 0);
    assertEquals(List.of(), result.passed() ? List.of() : ReplayPrinter.verdict(result));
    assertEquals(List.of(), result.disabledPolicies());
    return result;
  }
}
