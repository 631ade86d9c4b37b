package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.decision.InputSeries;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the analysis commands on a scheduler input that the node service saved. */
class SavedInputTest {
  @TempDir Path directory;

  @Test
  void savedInputIsSimulatedAtItsOriginalDecisionTime() throws Exception {
    Path cib =
        Files.writeString(
            directory.resolve("cib.xml"),
            """
            <cib validate-with="pacemaker-4.0" execution-date="1735689600" have-quorum="1">
              <configuration><crm_config><cluster_property_set id="o">
                <nvpair id="o1" name="fencing-enabled" value="false"/>
                <nvpair id="o2" name="no-quorum-policy" value="perhaps"/>
              </cluster_property_set></crm_config>
              <nodes><node id="1" uname="n1"/></nodes>
              <resources>
                <primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>
              </resources><constraints/></configuration>
              <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member"
                expected="member"/></status>
            </cib>
            """);
    try (InputSeries inputSeries = new InputSeries(directory)) {
      inputSeries.save(new MemberOutput.SaveInput(1, "pe-error", -1, CibReader.read(cib)));
    }
    String file = directory.resolve("pe-error-0.bz2").toString();
    String simulated = run("simulate", "-S", "-x", file);
    assertTrue(simulated.contains("execution date of: 2025-01-01 00:00:00Z"), simulated);
    assertTrue(simulated.contains("start on n1"), simulated);
    String explained = run("explain", "-x", file, "db");
    assertTrue(explained.contains("n1"), explained);
  }

  private static String run(String... arguments) {
    StringWriter out = new StringWriter();
    Console console = new Console(new PrintWriter(out), new PrintWriter(out));
    assertEquals(0, Main.run(arguments, console), out::toString);
    return out.toString();
  }
}
