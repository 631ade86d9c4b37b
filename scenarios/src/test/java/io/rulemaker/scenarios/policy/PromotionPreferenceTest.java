package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.CLONE;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static io.rulemaker.scenarios.policy.PolicyReplay.rule;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PromotionPreferenceTest {
  @TempDir Path directory;

  private static String prefer(String node, int score) {
    return rule("", "PromotionPreference( \"db\", \"%s\", %d, \"rank\" )".formatted(node, score));
  }

  @ParameterizedTest
  @ValueSource(ints = {-100, -1_000_000})
  void avoidedReplicaIsPromotedOnlyAsLastResort(int score) throws Exception {
    passes(
        directory,
        CLONE,
        prefer("n1", score),
        "standby: n3, expect: {promoted: {db: n2}}",
        "node-lost: n2, expect: {promoted: {db: n1}}");
  }

  @Test
  void doesNotPromoteReplicaThatItsAgentExcludes() throws Exception {
    passes(
        directory,
        CLONE,
        prefer("n3", 1_000_000),
        "expect: {promoted: {db: n3}}",
        "attribute: {node: n3, name: master-db, value: -1}, expect: {done: [demote db on n3]}");
  }

  @Test
  void mandatoryConstraintWins() throws Exception {
    passes(
        directory,
        CLONE + "location fixed db-clone rule $role=Promoted inf: #uname eq n2\n",
        prefer("n3", 1_000_000),
        "expect: {promoted: {db: n2}}");
  }
}
