package io.rulemaker.harness.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class FuzzRunTest {
  @TempDir Path directory;

  @Test
  void schedulesOrRejectsCorruptedCibsWithoutCrashing() throws Exception {
    List<String> shown = new ArrayList<>();
    FuzzRun.Result result = new FuzzRun(directory, shown::add, List.of()).run(20_000, 20_250);
    assertEquals(0, result.crashed() + result.tooSlow(), shown.toString());
    assertTrue(
        result.rejected() > 0 && result.decided() > 0,
        "expected both rejected and scheduled inputs: " + result);
  }
}
