package io.rulemaker.cib.pcs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that removing fencing levels honors the given level, target and devices. */
class PcsFencingLevelsTest {
  private static final String CLUSTER =
      """
      primitive ipmi stonith:fence_dummy
      primitive pdu stonith:fence_dummy
      fencing_topology n1: ipmi pdu n2: pdu ipmi,pdu pattern:x.*: pdu
      """;

  /** Returns the remaining levels, each as {@code TARGET/INDEX}. */
  private static String remainingAfter(String command) throws CibException, EditException {
    ConfigurationEdit edit =
        new ConfigurationEdit(ClusterReader.parse(CLUSTER, "test", Status.NODES_UP));
    PcsChange.apply(edit, List.of(("stonith level " + command).split(" ")));
    return edit.result().child("fencing-topology").children().stream()
        .map(level -> level.get("target", "pattern") + "/" + level.get("index"))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      delete 1                            | n1/2 n2/2
      delete 1 stonith pdu                | n1/1 n1/2 n2/2
      delete 2 n2 ipmi,pdu                | n1/1 n1/2 n2/1 pattern/1
      delete 2 target n2 stonith ipmi pdu | n1/1 n1/2 n2/1 pattern/1
      clear stonith pdu                   | n1/1 n2/2
      clear n1 pdu                        | n1/1 n2/1 n2/2 pattern/1
      clear target n2                     | n1/1 n1/2 pattern/1
      clear                               | ''
      """)
  void removesOnlyMatchingLevels(String command, String expected) throws Exception {
    assertEquals(expected, remainingAfter(command));
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete 1 n1 pdu", "delete 2 n2 pdu", "clear pdu", "clear n1 stonith"})
  void rejectsArgumentsThatMatchNoLevel(String command) {
    assertThrows(EditException.class, () -> remainingAfter(command));
  }
}
