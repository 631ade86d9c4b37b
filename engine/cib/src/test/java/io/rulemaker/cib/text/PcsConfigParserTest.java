package io.rulemaker.cib.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.pcs.PcsPrinter;
import io.rulemaker.cib.text.ClusterReader.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests parsing the {@code pcs config} output of several pcs versions, and a shell transcript. */
class PcsConfigParserTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/pcs");

  private static String read(String text) throws CibException {
    Element cib = ClusterReader.parse(text, "text", Status.NODES_UP);
    return new CrmshPrinter(cib.child("configuration")).all().strip();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.9", "0.11", "0.12", "script"})
  void parsesPcsOutputIntoEquivalentConfiguration(String name) throws IOException, CibException {
    String expected = Files.readString(DIRECTORY.resolve(name + ".crm")).strip();
    assertEquals(expected, read(Files.readString(DIRECTORY.resolve(name + ".txt"))));
  }

  /**
   * The expected text is the output of pcs 0.11.5 for this CIB. The cluster name, node lists and
   * quorum section are not compared.
   */
  @Test
  void printsSameTextAsPcs() throws IOException, CibException {
    Element cib = CibReader.read(DIRECTORY.resolve("0.11.xml"));
    String printed = new PcsPrinter(cib.child("configuration")).all().text();
    String pcs = Files.readString(DIRECTORY.resolve("0.11.txt"));
    assertEquals(
        pcs.substring(pcs.indexOf("Resources:"), pcs.indexOf("\nQuorum:")),
        printed.substring(printed.indexOf("Resources:")));
  }

  @Test
  void parsesPartialOutput() throws CibException {
    String text =
        """
         Group: web
          Resource: vip (class=ocf provider=heartbeat type=IPaddr2)
           Attributes: ip=10.0.0.1
        """;
    assertTrue(read(text).contains("group web vip"));
  }

  @Test
  void parsesOutputOfOldestPcsVersions() throws CibException {
    String read =
        read(
            """
            Resources:\u0020
             Resource: a (class=ocf provider=heartbeat type=Dummy)
             Resource: b (class=ocf provider=heartbeat type=Dummy)

            Location Constraints:
              Resource: a
                Enabled on: n1 (score:INFINITY) (role: Started) (id:cli-prefer-a)
            Ordering Constraints:
              start a then start b (Optional) (id:o)
            Colocation Constraints:
              a with b
            """);
    assertTrue(read.contains("location cli-prefer-a a role=Started inf: n1"), read);
    assertTrue(read.contains("order o Optional: a:start b:start"), read);
    assertTrue(read.contains("inf: a b"), read);
  }

  @Test
  void reportsUnrecognizedInputWithLineNumber() {
    CibException error =
        assertThrows(CibException.class, () -> read("Resources:\n Sauce: x (class=ocf type=y)\n"));
    assertTrue(error.getMessage().contains("line 2: 'Sauce: x"), error.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Fencing Levels:\n Target: n1\n  Level 1\n",
        "Location Constraints:\n Resource: a\n  Enabled on: n1\n"
      })
  void reportsIncompleteLineWithLineNumber(String text) {
    CibException error = assertThrows(CibException.class, () -> read(text));
    assertTrue(error.getMessage().contains("line 3: '"), error.getMessage());
  }
}
