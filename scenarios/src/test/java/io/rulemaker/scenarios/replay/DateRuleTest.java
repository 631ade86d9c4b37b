package io.rulemaker.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scenarios.ScenarioReader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that date rules take effect on time. Each replay begins a minute before that time. */
class DateRuleTest {
  private static final String APP = "primitive app Dummy";
  private static final String BEFORE_TWO = "2026-06-10T01:59+02:00";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "2026-06-10T01:59+02:00, date spec hours=2-3, stop",
    "2026-06-10T03:59+02:00, date spec hours=2-3, start",
    "2026-06-12T23:59+02:00, date spec weekdays=6-7, stop",
    "2026-03-29T01:59+01:00, date spec hours=3, stop",
    "2026-10-25T02:59+02:00, date spec hours=2 minutes=0-29, stop",
    "2026-06-10T23:59+02:00, date in start=00:00:00 end=01:00:00, stop",
    "2026-06-10T23:59+02:00, date gt 2026-06-11, stop",
    "2026-01-10T23:59+01:00, date lt 2026-01-11, start",
    "2026-03-31T23:59+02:00, date in start=2026-03-01T00:00 months=1, start",
    "2026-03-29T23:59+02:00, date in start=2026-03-29 days=1, start",
    "2026-03-31T23:59+09:00, date in start=2026-03-01T00:00+09:00 months=1, start"
  })
  void locationRuleTakesEffectOnTime(String start, String condition, String task) throws Exception {
    assertActsAfterOneMinute(start, APP + "\nlocation l app rule -inf: " + condition, "", task);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        " params 2: rule date spec hours=2 state=night params 1: state=day",
        " meta rule date spec hours=2 target-role=Stopped",
        "\nrsc_defaults night: rule date spec hours=2 target-role=Stopped",
        "\nproperty night: rule date spec hours=2 stop-all-resources=true"
      })
  void attributeRuleTakesEffectOnTime(String block) throws Exception {
    assertActsAfterOneMinute(BEFORE_TWO, APP + block, "", "stop");
  }

  @Test
  void policyFollowsDaylightSavingTime() throws Exception {
    String policy =
        "night.drl: 'import io.rulemaker.rules.fact.*; import io.rulemaker.rules.place.*;"
            + " import io.rulemaker.rules.demand.*; rule \"r\" when DecisionTime( hour == 3 )"
            + " then insertLogical( new NodeBan( \"app\", \"\", \"night\" ) ); end'";
    assertActsAfterOneMinute("2026-03-29T01:59+01:00", APP, policy, "stop");
  }

  private void assertActsAfterOneMinute(String start, String resources, String policy, String task)
      throws Exception {
    Files.writeString(
        directory.resolve("cluster.crm"),
        "node n1\nproperty stonith-enabled=false time-zone=Europe/Vienna\n" + resources + "\n");
    String scenario =
        """
        title: t
        cluster: cluster.crm
        start: %s
        inline-policies: {%s}
        steps:
          - {wait: 56s, expect: {nothing-moved: true}}
          - {wait: 6s, expect: {done: %s app}}
        """
            .formatted(start, policy, task);
    Path file = Files.writeString(directory.resolve("scenario.yaml"), scenario);
    ReplayResult result = Replay.run(ScenarioReader.read(file), new ReplayListener() {});
    assertTrue(result.passed(), () -> ReplayPrinter.verdict(result).toString());
  }
}
