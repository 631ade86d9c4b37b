package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.APP;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static io.rulemaker.scenarios.policy.PolicyReplay.rule;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a policy that leaves a node once an attribute has had a value for 100 seconds. */
class AttributeAgeTest {
  private static final String CLUSTER = APP + "location app-on-n3 app 10: n3\n";
  private static final String POLICY =
      rule(
          "AttributeAge( $node : node, name == \"disk\", value == \"slow\", seconds >= 100 )",
          "NodeBan( \"app\", $node, \"slow\" )");
  private static final String STAYS = ", expect: {running: {app: n3}}";
  private static final String LEAVES = ", expect: {running: {app: {one-of: [n1, n2]}}}";

  @TempDir Path directory;

  private static String set(String step, String value) {
    return "%s: {node: n3, name: disk, value: %s}".formatted(step, value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"attribute", "node-attribute"})
  void onlyAnotherValueRestartsTheAge(String step) throws Exception {
    passes(
        directory,
        CLUSTER,
        POLICY,
        set(step, "slow"),
        "wait: 60s",
        set(step, "fast"),
        set(step, "slow"),
        "wait: 60s",
        set(step, "slow"),
        "wait: 30s" + STAYS,
        "wait: 12s" + LEAVES,
        set(step, "fast") + STAYS);
  }

  @Test
  void conditionCausesDecisionWithoutAnyOtherEvent() throws Exception {
    passes(
        directory,
        CLUSTER,
        POLICY,
        set("attribute", "slow"),
        "wait: 95s" + STAYS,
        "wait: 7s" + LEAVES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"attribute", "node-attribute"})
  void ageSurvivesLeaderChanges(String step) throws Exception {
    passes(
        directory,
        CLUSTER,
        POLICY,
        set(step, "slow"),
        "wait: 50s",
        "node-lost: n1",
        "node-joined: n1",
        "node-lost: n2" + STAYS,
        "wait: 50s" + LEAVES);
  }

  @Test
  void ageOfPermanentAttributeRestartsWhenNodeReboots() throws Exception {
    passes(
        directory,
        CLUSTER,
        POLICY,
        set("node-attribute", "slow"),
        "wait: 110s" + LEAVES,
        "node-reboots: n3" + STAYS,
        "wait: 110s" + LEAVES);
  }
}
