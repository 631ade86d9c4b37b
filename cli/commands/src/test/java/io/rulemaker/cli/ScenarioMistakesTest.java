package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests that the commands that run a scenario report all of its mistakes. */
class ScenarioMistakesTest extends CommandInDirectory {
  private static final String CLUSTER =
      """
      node n1
      primitive web Dummy op monitor interval=10s
      property stonith-enabled=false
      """;

  private String scenario(String steps) throws IOException {
    write("cluster.crm", CLUSTER);
    return write("s.yaml", "cluster: cluster.crm\nsteps:\n" + steps);
  }

  @Test
  void everyCommandReportsConfigurationError() throws IOException {
    String file = scenario("- property: {time-zone: europe/berlin}\n- wait: 1s\n");
    String[][] commands = {
      {"policy", "test", file},
      {"replay", "-q", file},
      {"policy", "trace", "--scenario", file},
      {"explore", "--runs=1", "--steps=1", "--out=" + directory, file}
    };
    for (String[] command : commands) {
      run(0, command);
      assertMentionsOnce("warning: " + file + ": configuration error: ", "europe/berlin");
    }
  }

  @Test
  void reportsInvalidKeysValuesAndNamesAtOnce() throws IOException {
    String file =
        scenario(
            """
            - standby: n9
              expect: {running: {wbe: n1}}
            - wait: 5 minuts
              node-lots: n1
            - expect: {stoped: web}
            """);
    assertEquals(5, run(65, "replay", "-q", file).lines().count(), output);
    assertMentionsOnce("'n9'", "'wbe'", "'5 minuts'", "'node-lots'", "'stoped'");
  }

  @Test
  void invalidSettingDoesNotHideInvalidStep() throws IOException {
    run(65, "replay", scenario("- wait: soon\ntitle: [a, b]\n"));
    assertMentionsOnce("s.yaml:3:", "s.yaml:4:");
  }

  @Test
  void reportsUnknownNamesOfLaterSteps() throws IOException {
    String file =
        scenario(
            """
            - standby: n9
              expect: {running: {wbe: n1}}
            - service-fails: mial
            - during: {action: start web, node-lost: n8}
            """);
    assertEquals(4, run(65, "replay", "-q", file).lines().count(), output);
    assertMentionsOnce("n9", "'wbe'", "s.yaml:5: unknown resource 'mial'", "'n8'");
  }

  @Test
  void acceptsNamesThatALaterConfigurationMayAdd() throws IOException {
    write("more.crm", CLUSTER + "primitive mail Dummy\n");
    for (String mistake : new String[] {"standby: n9", "wait: soon"}) {
      run(65, "replay", scenario("- " + mistake + "\n- configure: more.crm\n- clear: mail\n"));
      assertFalse(output.contains("'mail'"), output);
    }
  }
}
