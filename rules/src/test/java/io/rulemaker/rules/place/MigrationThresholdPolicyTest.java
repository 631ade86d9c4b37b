package io.rulemaker.rules.place;

import static io.rulemaker.rules.FactBuilder.fact;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.ResourceKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests bans caused by the migration threshold (specification PL-15, ST-55). */
class MigrationThresholdPolicyTest extends PolicyTest {
  MigrationThresholdPolicyTest() {
    super(Phase.PLACE);
  }

  private static ConfiguredResource db(int threshold, String collective) {
    return new ConfiguredResource(
        "db", ResourceKind.PRIMITIVE, "", "", 0, true, 0, threshold, collective);
  }

  private static FailCount failed(int count, boolean ignored) {
    return new FailCount("db", "n1", count, ignored);
  }

  @Test
  void bansResourceThatReachesThreshold() {
    given(db(3, ""), failed(3, false)).derives(new NodeBan("db", "n1", NodeBan.FAIL_LIMIT));
  }

  @Test
  void bansCloneWhenAnonymousInstanceReachesThreshold() {
    given(db(3, "dbs"), failed(5, false)).derives(new NodeBan("dbs", "n1", NodeBan.FAIL_LIMIT));
  }

  @Test
  void doesNotBanGroupForTheSumOfItsMembersFailures() {
    ConfiguredResource group =
        new ConfiguredResource("g", ResourceKind.GROUP, "", "", 0, true, 0, 3, "");
    given(group, fact(FailCount.class, "g", "n1", 3).with(FailCount::implied))
        .derivesNo(NodeBan.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "dbs"})
  void doesNotBanBelowThresholdOrForIgnoredOrUnrelatedFailures(String collective) {
    given(db(3, collective), failed(2, false)).derivesNo(NodeBan.class);
    given(db(0, collective), failed(1000000, false)).derivesNo(NodeBan.class);
    given(db(3, collective), failed(3, true)).derivesNo(NodeBan.class);
    given(db(3, collective), new FailCount("web", "n1", 3, false)).derivesNo(NodeBan.class);
  }
}
