package io.rulemaker.harness.lab.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.life.Application;
import io.rulemaker.harness.lab.life.ApplicationCatalog;
import io.rulemaker.harness.lab.life.LabRecipes;
import io.rulemaker.harness.lab.life.LifecycleResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the fast applications of the catalogue; {@code lab applications} tests all of them. */
class ApplicationsLabTest {
  private static final Path CATALOGUE = Path.of("..", "scenarios", "applications");
  private static final Path EVIDENCE =
      Path.of(System.getProperty("java.io.tmpdir"), "rulemaker-evidence");

  @Test
  void hostsReachRequestedStateAfterEachLifecycleStep() throws LabException {
    assumeTrue(LabRequirements.whyNot().isEmpty(), () -> LabRequirements.whyNot().orElseThrow());
    ApplicationCatalog catalogue =
        ApplicationCatalog.read(CATALOGUE, new LabRecipes(LabPlan.numbered(2)));
    List<Application> quick = catalogue.choose(List.of("web"));
    quick.forEach(
        application -> assumeTrue(application.whyNot().isEmpty(), application.whyNot()::toString));
    Lab.removeAbandoned();
    long process = ProcessHandle.current().pid();
    LabPlan plan =
        new LabPlan("life" + process, LabPlan.numbered(2), 256, LiveCluster.program(), process);
    List<LifecycleResult> results =
        catalogue.live(quick, plan, new RulemakerStack(), System.out::println, EVIDENCE);
    assertEquals(quick.size(), results.size());
    assertTrue(
        results.stream().allMatch(LifecycleResult::hasPassedAllSteps),
        () -> LifecycleResult.table(results, List.of()));
  }
}
