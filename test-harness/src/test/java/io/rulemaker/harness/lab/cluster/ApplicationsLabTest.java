package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.application.Application;
import io.rulemaker.harness.lab.application.ApplicationCatalog;
import io.rulemaker.harness.lab.application.LifecycleResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the applications in the catalog that start quickly. The {@code lab applications} command
 * tests the whole catalog.
 */
@Tag("system")
class ApplicationsLabTest {
  private static final Path CATALOG = Path.of("..", "scenarios", "applications");
  private static final Path EVIDENCE =
      Path.of(System.getProperty("java.io.tmpdir"), "rulemaker-evidence");

  @Test
  void webApplicationPassesAllLifecycleSteps() throws LabException {
    assumeTrue(
        LabRequirements.unmetRequirement().isEmpty(),
        () -> LabRequirements.unmetRequirement().orElseThrow());
    ApplicationCatalog catalog = ApplicationCatalog.read(CATALOG);
    List<Application> quick = catalog.choose(List.of("web"));
    quick.forEach(
        application ->
            assumeTrue(
                application.unmetRequirement().isEmpty(),
                application.unmetRequirement()::toString));
    Lab.removeAbandoned();
    LabPlan plan = LabPlan.temporary("apps", ApplicationCatalog.HOSTS, 256, LiveCluster.program());
    List<LifecycleResult> results =
        catalog.test(
            quick, plan, new RulemakerStack().withShortTimeout(), System.out::println, EVIDENCE);
    assertEquals(quick.size(), results.size());
    assertTrue(
        results.stream().allMatch(LifecycleResult::hasPassedAllSteps),
        () -> LifecycleResult.table(results, List.of()));
  }
}
