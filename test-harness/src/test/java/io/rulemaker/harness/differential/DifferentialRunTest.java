package io.rulemaker.harness.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a few random clusters with {@code crm_simulate}, if it is installed. */
class DifferentialRunTest {
  private static final long NOW = 1_700_000_000L;

  @TempDir Path directory;

  @Test
  void matchesPeerOnRandomClustersExceptForKnownDifferences() throws Exception {
    assumeTrue(DifferentialRun.possible(), "crm_simulate is not installed");
    StringWriter shown = new StringWriter();
    DifferentialRun run = new DifferentialRun(directory, new PrintWriter(shown), false, NOW);
    DifferentialRun.Result result = run.run(1, 31);
    assertEquals(0, result.unexplained(), shown.toString());
    assertTrue(result.equal() > result.decided() / 3, "most differ: " + result);
    assertTrue(result.refused() <= 1, "refused: " + shown);
  }
}
