package io.rulemaker.harness.procedure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.harness.lab.LabException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares simulated clusters with what Pacemaker did in the lab. */
class ProcedureReplayTest {
  private static final ProcedureLibrary LIBRARY = ProcedureLibrary.DEFAULT;

  static List<String> procedures() throws LabException {
    return LIBRARY.selected("all");
  }

  @ParameterizedTest
  @MethodSource("procedures")
  void keepsAndRestoresServicesLikePacemaker(String name) throws LabException {
    ProcedureCheck check = LIBRARY.check(name);
    Consumer<String> trace =
        Boolean.getBoolean("rulemaker.procedures.trace") ? System.out::println : null;

    check.assertPassesOn(new SimulatedTestbed(check.procedure(), check.pacemaker(), trace));
  }

  @Test
  void rejectsRecordingOfChangedProcedure() throws LabException {
    Procedure original = LIBRARY.procedure("rolling-reboot");
    Procedure otherSteps =
        new Procedure(original.name(), original.configuration(), original.steps().subList(0, 1));
    Procedure otherCluster =
        new Procedure(original.name(), original.configuration() + "node node4", original.steps());

    assertThrows(LabException.class, () -> LIBRARY.recorded(otherSteps));
    assertThrows(LabException.class, () -> LIBRARY.recorded(otherCluster));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "events: stop db node1 | events: start db node1 | ''",
        "events: stop db node1 | events: stop db node1, stop db node1 | additional stop db node1",
        "events: stop db node1 | events: demote db node2 | additional demote db node2",
        "events: stop db node1 | events: fence node1 | additional fence node1",
        "events: fence node1 | events: stop db node1, stop db node2 | additional stop db node2",
        "running: db@node1* | running: db@node1 | missing db@node1*, unexpected db@node1",
        "running: db@node1 | running: db@node1, db@node2 | unexpected db@node2"
      })
  void reportsAdditionalDisruptionsAndOtherPlacements(
      String pacemaker, String rulemaker, String expected) {
    List<String> differences =
        StepResult.parse("step\n  " + rulemaker)
            .differencesFrom(StepResult.parse("step\n  " + pacemaker));

    assertEquals(expected, String.join(", ", differences));
  }
}
