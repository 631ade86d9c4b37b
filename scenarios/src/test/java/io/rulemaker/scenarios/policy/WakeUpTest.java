package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.APP;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static io.rulemaker.scenarios.policy.PolicyReplay.rule;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the cluster acts when a time condition changes. Replays begin at midnight UTC. */
class WakeUpTest {
  private static final String CLUSTER = APP + "property time-zone=UTC\n";
  private static final String BAN = "NodeBan( \"app\", \"\", \"time\" )";
  private static final String RUNS = "expect: {running: {app: n1}}";
  private static final String STOPPED = "expect: {stopped: app}";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          121  | LastStart( resource == "app", seconds >= 120 )
          200  | NodeUptime( node == "n2", seconds >= 200, seconds < 231 )
          1000 | NodeUptime( node == "n2", $s : seconds ) DecisionTime( $s * 2 >= 2000 )
          420  | DecisionTime( minute == 7 )
          7200 | DecisionTime( hour == 2 )
          91   | $start : ResourceStarted() not OperationFailed( this after[ 0s, 90s ] $start )
          """)
  @Tag("system")
  void actsWhenTimeConditionBecomesTrue(int seconds, String condition) throws Exception {
    passes(
        directory,
        CLUSTER + "property cluster-recheck-interval=0\n",
        rule(condition, BAN),
        "wait: 30s",
        // This extra decision prevents the later rechecks from coinciding with the full hour.
        "attribute: {node: n3, name: load, value: low}",
        "wait: " + (seconds - 35) + "s, " + RUNS,
        "wait: 5s, " + STOPPED);
  }

  @Test
  void schedulesRecheckForTimeConditionInOverridingRule() throws Exception {
    passes(
        directory,
        CLUSTER,
        "package io.rulemaker.policies.place;\n"
            + rule("NodeUptime( node == \"n2\", seconds >= 100 )", BAN),
        "wait: 96s, " + RUNS,
        "wait: 4s, " + STOPPED);
  }

  @Test
  @Tag("long")
  void schedulesRecheckForTimeWindowInOverridingRule() throws Exception {
    passes(
        directory,
        CLUSTER,
        "package io.rulemaker.policies.place;\n"
            + rule("not NodeJoined() over window:time( 100s )", BAN),
        "wait: 96s, " + RUNS,
        "wait: 4s, " + STOPPED);
  }

  @Test
  @Tag("long")
  void schedulesRecheckOnEffectiveDateOfRule() throws Exception {
    passes(
        directory,
        CLUSTER + "property cluster-recheck-interval=7min\n",
        rule("ClusterNode( name == \"n1\" )", BAN)
            .replace(" when ", " date-effective \"02-Jan-2026\" when "),
        "wait: 86395s, " + RUNS,
        "wait: 5s, " + STOPPED);
  }

  @Test
  void windowEndsOnTimeAfterTheClockIsSetBack() throws Exception {
    passes(
        directory,
        CLUSTER,
        rule("not NodeJoined() over window:time( 100s )", BAN),
        "clock-step: {node: [n1, n2, n3], back: 1h}",
        "wait: 90s, " + RUNS,
        "wait: 15s, " + STOPPED);
  }

  /** The oscillation detector must treat its simulated moves as events to see the cooldown. */
  @Test
  void cooldownAfterAMoveIsNotMistakenForOscillation() throws Exception {
    passes(
        directory,
        CLUSTER + "rsc_defaults resource-stickiness=100\n",
        rule(
            "Running( resource == \"app\", $n : node ) not NodeJoined() over window:time( 1m )"
                + " not ResourceMoved( resource == \"app\" ) over window:time( 10m )",
            "NodeBan( \"app\", $n, \"rotate\" )"),
        "wait: 9m, expect: {running: {app: n2}}",
        "wait: 3m, expect: {running: {app: n1}}");
  }

  @Test
  void timeDependentScoreTriggersDecisionOnlyWhenActionIsNeeded() throws Exception {
    int decisions =
        passes(
                directory,
                CLUSTER + "location home app 300: n1\n",
                rule(
                    "NodeUptime( node == \"n2\", $s : seconds )",
                    "LocationScore( \"app\", \"n2\", Math.round( $s ), \"uptime\" )"),
                "wait: 296s, " + RUNS,
                "wait: 60s, expect: {running: {app: n2}}")
            .decisions();
    assertEquals(4, decisions, "the start, the move, and one follow-up for each");
  }

  /** The many rechecks during the wait must not be mistaken for a failure to converge. */
  @Test
  @Tag("long")
  void wakesUpOnTimeAlthoughIdlePeriodsAreSkipped() throws Exception {
    passes(
        directory,
        CLUSTER + "property cluster-recheck-interval=90s\n",
        rule("DecisionTime( hour == 6 )", BAN),
        "wait: 21595s, expect: {nothing-moved: true, fenced: []}",
        "wait: 5s, " + STOPPED);
  }
}
