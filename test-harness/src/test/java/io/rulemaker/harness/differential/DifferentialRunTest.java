package io.rulemaker.harness.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a few random clusters with {@code crm_simulate}, if it is installed. */
@Tag("system")
class DifferentialRunTest {
  private static final long NOW = 1_700_000_000L;

  @TempDir Path directory;

  @Test
  void matchesCrmSimulateOnRandomClustersExceptForKnownDifferences() throws Exception {
    assumeTrue(DifferentialRun.isPeerInstalled(), "crm_simulate is not installed");
    List<String> shown = new ArrayList<>();
    DifferentialRun run = new DifferentialRun(directory, shown::add, false, NOW);
    DifferentialRun.Result result = run.run(1, 31);
    assertEquals(0, result.unexplained(), shown.toString());
    assertEquals(0, result.pathDependent(), shown.toString());
    assertTrue(result.equal() > result.decided() / 3, "too few identical decisions: " + result);
    assertTrue(result.rejected() <= 1, "too many rejected clusters: " + shown);
  }
}
