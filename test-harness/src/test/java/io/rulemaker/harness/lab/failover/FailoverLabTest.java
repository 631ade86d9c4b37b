package io.rulemaker.harness.lab.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.fixtures.ClassArchive;
import io.rulemaker.harness.lab.GuestImage;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabRequirements;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the packages most recently built by {@code ./package} on guest kernels. */
@Tag("long")
class FailoverLabTest {
  private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

  @ParameterizedTest
  @EnumSource(FailoverSetup.class)
  void storageClusterSurvivesEachFaultWithoutLosingWrites(FailoverSetup setup) throws LabException {
    FailoverResult result = run(setup, List.of(Fault.values()), true);

    assertEquals(List.of(), result.violations());
    assertEquals(Fault.values().length, result.outages().size());
    assertTrue(result.acknowledged() > 0);
  }

  @Test
  void detectsTwoWritersAndLostWritesAfterPartitionWithoutFencing() throws LabException {
    FailoverResult result = run(FailoverSetup.DRBD, List.of(Fault.PARTITION), false);

    String report = String.join("\n", result.lines());
    assertTrue(report.contains("Two writers"), report);
    assertTrue(result.lost() > 0, report);
  }

  private static FailoverResult run(FailoverSetup setup, List<Fault> faults, boolean fencing)
      throws LabException {
    Path packages = CHECKOUT.resolve(GuestImage.DEFAULT_PACKAGES);
    assumeTrue(
        GuestImage.unmetRequirement().isEmpty(), () -> GuestImage.unmetRequirement().orElseThrow());
    assumeTrue(LabRequirements.has("mariadb"), "mariadb-client is not installed");
    assumeTrue(Files.isDirectory(packages), "there are no packages: run ./package");
    FailoverTestRun.Options options =
        new FailoverTestRun.Options(
            GuestImage.build(packages),
            ClassArchive.program(),
            faults,
            fencing,
            Path.of("target", "evidence"));
    return FailoverTestRun.run(setup, options, System.out::println);
  }
}
