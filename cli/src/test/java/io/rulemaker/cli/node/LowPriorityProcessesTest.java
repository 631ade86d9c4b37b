package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LowPriorityProcessesTest {
  /** A program that keeps running until it is killed. */
  static final class Endless {
    private Endless() {}

    public static void main(String[] arguments) throws InterruptedException {
      Thread.sleep(TimeUnit.MINUTES.toMillis(5));
    }
  }

  private static Optional<ProcessHandle> endless() {
    return ProcessHandle.current()
        .descendants()
        .filter(each -> each.info().command().orElse("").endsWith("/java"))
        .filter(LowPriorityProcessesTest::runsEndless)
        .findFirst();
  }

  /** Tests that run concurrently start JVMs, too. The JDK truncates long command lines. */
  private static boolean runsEndless(ProcessHandle process) {
    try {
      byte[] command = Files.readAllBytes(Path.of("/proc/" + process.pid() + "/cmdline"));
      return new String(command, StandardCharsets.UTF_8).contains(Endless.class.getName());
    } catch (IOException e) {
      return false; // it has exited
    }
  }

  @Test
  void terminatesChildProcessesOnClose() throws Exception {
    ProcessHandle process;
    try (LowPriorityProcesses idle = new LowPriorityProcesses()) {
      idle.run(Endless.class, List.of(), "", outcome -> {});
      while (endless().isEmpty()) {
        Thread.sleep(20);
      }
      process = endless().orElseThrow();
    }
    assertTrue(
        process
            .onExit()
            .thenApply(ended -> true)
            .completeOnTimeout(false, 20, TimeUnit.SECONDS)
            .get());
  }
}
