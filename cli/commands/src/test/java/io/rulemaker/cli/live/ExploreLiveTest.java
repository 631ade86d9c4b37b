package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that {@code explore --live} starts from the running cluster and does not change it. */
class ExploreLiveTest extends LiveConnectionTest {

  @Test
  void startsFromCurrentPlacement(@TempDir Path directory) {
    String invariant = "only-on: {resource: web, nodes: n2}";
    assertEquals(
        1,
        run("explore", "--live", "--invariants", invariant, "--out", directory.toString()),
        errors);
    assertTrue(output.contains("Result: web runs on n1"), output);
    assertEquals(List.of(), cluster.receivedCommands);

    assertEquals(1, run("replay", directory.toString()), errors);
    assertTrue(output.contains("resuming from the recorded status with n1, n2 online"), output);
  }
}
