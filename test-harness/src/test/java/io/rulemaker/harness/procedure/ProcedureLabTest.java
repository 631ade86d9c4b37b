package io.rulemaker.harness.procedure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.fixtures.ClassArchive;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.cluster.PacemakerStack;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs procedures with the real pcs, crmsh and low-level tools on both products. */
@Tag("system")
@Tag("long")
class ProcedureLabTest {
  private static final ProcedureLibrary LIBRARY = ProcedureLibrary.DEFAULT;
  private static final String SAMPLE =
      String.join(
          ",",
          "agent-change",
          "cluster-restart-in-maintenance",
          "maintenance-node-stays-off",
          "no-quorum-clean-stop",
          "on-fail-fence-group",
          "rename-stopped",
          "replace-dead-node",
          "unmanage-group",
          "random-1",
          "random-2");

  private interface Run {
    void accept(String name) throws LabException;
  }

  @BeforeAll
  static void requireLab() throws LabException {
    Optional<String> problem =
        LabRequirements.unmetRequirement().or(PacemakerStack::unmetRequirement);
    assumeTrue(problem.isEmpty(), problem::orElseThrow);
    assumeTrue(
        LabRequirements.has("pcs") && LabRequirements.has("crm"), "pcs or crmsh is not installed");
    Lab.removeAbandoned();
  }

  @TestFactory
  List<DynamicTest> rulemakerMatchesRecording() throws LabException {
    List<String> program = ClassArchive.program();
    program.add(1, "-Dlogback.configurationFile=logback.xml");
    return forEachProcedure(
        name -> {
          ProcedureCheck check = LIBRARY.check(name);
          try (LabTestbed testbed =
              LabTestbed.create(check.procedure(), Product.RULEMAKER, program)) {
            check.assertPassesOn(testbed);
          }
        });
  }

  @TestFactory
  List<DynamicTest> pacemakerMatchesRecording() throws LabException {
    return forEachProcedure(
        name -> {
          Procedure procedure = LIBRARY.procedure(name);
          try (LabTestbed testbed =
              LabTestbed.create(procedure, Product.PACEMAKER, List.of("false"))) {
            Transcript transcript = testbed.run(procedure);
            if (Boolean.getBoolean("rulemaker.procedures.record")) {
              LIBRARY.store(name, transcript);
            }
            // The events depend on races within Pacemaker.
            assertEquals(
                placements(LIBRARY.recorded(procedure)), placements(transcript), transcript.text());
          }
        });
  }

  private static List<List<String>> placements(Transcript transcript) {
    return transcript.results().stream().map(StepResult::running).toList();
  }

  /** Starts the selected procedures in parallel labs, and returns tests that wait for them. */
  private static List<DynamicTest> forEachProcedure(Run run) throws LabException {
    ExecutorService labs =
        Executors.newFixedThreadPool(Integer.getInteger("rulemaker.procedures.labs", 1));
    List<DynamicTest> tests = new ArrayList<>();
    for (String name : LIBRARY.selected(SAMPLE)) {
      Future<?> result =
          labs.submit(
              () -> {
                run.accept(name);
                return null;
              });
      tests.add(DynamicTest.dynamicTest(name, result::get));
    }
    labs.shutdown();
    return tests;
  }
}
