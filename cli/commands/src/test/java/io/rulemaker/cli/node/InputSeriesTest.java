package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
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

/** Tests that scheduler inputs are saved as files that {@code simulate} can read. */
class InputSeriesTest {
  @TempDir Path directory;
  private int limit = -1;

  private void save(String series, int... epochs) {
    try (InputSeries inputSeries = new InputSeries(directory, (stored, at) -> {})) {
      for (int epoch : epochs) {
        inputSeries.save(input(series, epoch));
      }
    }
  }

  private MemberOutput.SaveInput input(String series, int epoch) {
    Element cib = new Element("cib").set("epoch", Integer.toString(epoch));
    return new MemberOutput.SaveInput(1, series, limit, cib);
  }

  private String epoch(String file) throws Exception {
    return CibReader.read(directory.resolve(file)).get("epoch");
  }

  @Test
  void numbersInputsSequentially() throws Exception {
    save("pe-input", 5, 6);
    assertEquals("5", epoch("pe-input-0.bz2"));
    assertEquals("6", epoch("pe-input-1.bz2"));
  }

  @Test
  void numbersEachSeriesIndependently() throws Exception {
    save("pe-input", 5);
    save("pe-error", 6);
    save("pe-warn", 7);
    assertEquals("6", epoch("pe-error-0.bz2"));
    assertEquals("7", epoch("pe-warn-0.bz2"));
  }

  @Test
  void continuesNumberingAfterRestart() throws Exception {
    save("pe-input", 5, 6);
    save("pe-input", 7);
    assertEquals("7", epoch("pe-input-2.bz2"));
    Files.delete(directory.resolve("pe-input.last")); // Simulate a power failure.
    save("pe-input", 8);
    assertEquals("8", epoch("pe-input-3.bz2"));
  }

  @Test
  void wrapsAroundWhenSeriesIsFull() throws Exception {
    limit = 2;
    save("pe-warn", 1, 2, 3);
    assertEquals("3", epoch("pe-warn-0.bz2"));
    assertEquals("2", epoch("pe-warn-1.bz2"));
    assertFalse(Files.exists(directory.resolve("pe-warn-2.bz2")));
  }

  @Test
  void savesNothingIfLimitIsZero() {
    limit = 0;
    save("pe-input", 1);
    assertFalse(Files.exists(directory.resolve("pe-input-0.bz2")));
  }

  @Test
  void toleratesUnwritableDirectory() throws Exception {
    Path file = Files.writeString(directory.resolve("occupied"), "");
    try (InputSeries inputSeries = new InputSeries(file, (stored, at) -> {})) {
      inputSeries.save(input("pe-input", 1));
    }
    assertTrue(Files.isRegularFile(file));
  }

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
    try (InputSeries inputSeries = new InputSeries(directory, (stored, at) -> {})) {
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
