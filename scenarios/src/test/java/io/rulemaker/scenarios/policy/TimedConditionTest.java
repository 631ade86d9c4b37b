package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.APP;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rules that conclude only after a condition has held for some time. */
class TimedConditionTest {
  private static final String CLUSTER = APP + "location app-on-n3 app 10: n3\n";
  private static final String STAYS = ", expect: {running: {app: n3}}";
  private static final String LEAVES = ", expect: {running: {app: {one-of: [n1, n2]}}}";
  private static final String HIGH_LOAD =
      "NodeAttribute( $n : node, name == \"load\", value > 80 )";

  @TempDir Path directory;

  private static String policy(String condition) {
    return """
        rule busy when %s then insertLogical( new TimedCondition( "busy: 1", $n ) ); end
        rule leave when ConditionAge( name == "busy: 1", $n : subject, seconds >= 100 )
        then insertLogical( new NodeBan( "app", $n, "busy" ) ); end
        """
        .formatted(condition);
  }

  private static String load(String node, int value) {
    return "attribute: {node: %s, name: load, value: %d}".formatted(node, value);
  }

  @Test
  void changingValuesKeepTheAgeAndAnInterruptionRestartsIt() throws Exception {
    passes(
        directory,
        CLUSTER,
        policy(HIGH_LOAD),
        load("n3", 90) + ", wait: 60s",
        load("n3", 80),
        load("n3", 93) + ", wait: 60s",
        load("n3", 91) + ", wait: 35s" + STAYS,
        "wait: 7s" + LEAVES,
        load("n3", 10) + STAYS);
  }

  @Test
  void eachSubjectHasItsOwnAge() throws Exception {
    passes(
        directory,
        CLUSTER,
        policy(HIGH_LOAD),
        load("n1", 90) + ", wait: 90s",
        load("n3", 90) + ", wait: 90s" + STAYS,
        "wait: 15s, expect: {running: {app: n2}}");
  }

  @Test
  void ageSurvivesLeaderChanges() throws Exception {
    passes(
        directory,
        CLUSTER,
        policy(HIGH_LOAD),
        load("n3", 90) + ", wait: 50s",
        "node-lost: n1",
        "node-joined: n1",
        "node-lost: n2" + STAYS,
        "wait: 50s" + LEAVES);
  }

  /** No action marks the beginning of the second condition. */
  @Test
  void conditionThatBeginsWithTimeAloneIsMeasuredFromThen() throws Exception {
    passes(
        directory,
        CLUSTER,
        policy("ConditionAge( name == \"high\", $n : subject, seconds >= 200 )")
            + "rule high when %s then insertLogical( new TimedCondition( \"high\", $n ) ); end"
                .formatted(HIGH_LOAD),
        load("n3", 90) + ", wait: 295s" + STAYS,
        "wait: 10s" + LEAVES);
  }

  @Test
  void ageCanChangeTheReactionToFailures() throws Exception {
    passes(
        directory,
        CLUSTER,
        policy(HIGH_LOAD).replace("NodeBan( \"app\", $n, \"busy\" )", "FailureLimit( \"app\", 2 )"),
        load("n3", 90),
        "service-fails: app",
        "service-fails: app" + STAYS,
        "wait: 100s" + LEAVES);
  }

  @Test
  void warnsAboutMisspelledAndSharedNames() throws Exception {
    String policy = policy(HIGH_LOAD);
    List<PolicySource> files =
        List.of(
            new PolicySource("a.drl", policy),
            new PolicySource("b.drl", policy.replace("name == \"busy", "name == \"bussy")));

    assertEquals(
        List.of(
            "b.drl:1: rule 'busy' shares the condition 'busy: 1' with a.drl, so either keeps it true; rename one",
            "b.drl:2: rule 'leave' never matches: no rule concludes the TimedCondition 'bussy: 1'; did you mean 'busy: 1'"),
        UserPolicies.compile(files).warnings());
  }

  @Test
  void conditionThatItsOwnAgeEndsIsPolicyFailure() throws Exception {
    String policy =
        "rule r when not ConditionAge() then insertLogical( new TimedCondition( \"x\" ) ); end";
    Scheduler scheduler = new Scheduler(PolicySet.of(List.of(new PolicySource("a.drl", policy))));
    Element cib =
        ClusterReader.read(
            Files.writeString(directory.resolve("c.crm"), "node n1"), ClusterReader.Status.NONE);

    PolicyFailure failure =
        assertThrows(PolicyFailure.class, () -> scheduler.schedule(new ClusterSnapshot(cib, 0)));

    assertTrue(failure.getMessage().contains("by its own age"), failure::getMessage);
  }
}
