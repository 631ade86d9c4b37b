package io.rulemaker.harness.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessRunTest {
  @Test
  void doesNotTimeAFailedCommand() {
    IOException failure =
        assertThrows(
            IOException.class, () -> ProcessRun.of(List.of("false"), Duration.ofMinutes(1)));
    assertEquals("'false' exited with code 1", failure.getMessage());
  }

  @Test
  void killsACommandAtTheTimeLimit() throws Exception {
    assertTrue(ProcessRun.of(List.of("sleep", "60"), Duration.ofMillis(50)).timedOut());
  }
}
