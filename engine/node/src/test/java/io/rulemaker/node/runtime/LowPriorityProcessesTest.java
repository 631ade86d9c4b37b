package io.rulemaker.node.runtime;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests low-priority child processes. The timeouts are long because the child process runs only
 * when the CPU is otherwise idle.
 */
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class LowPriorityProcessesTest {
  /** A program that keeps running until it is killed. */
  static final class Endless {
    private Endless() {}

    public static void main(String[] arguments) throws InterruptedException {
      Thread.sleep(TimeUnit.MINUTES.toMillis(15));
    }
  }

  private static Optional<ProcessHandle> endless() {
    return ProcessHandle.current()
        .descendants()
        .filter(each -> each.info().command().orElse("").endsWith("/java"))
        .filter(LowPriorityProcessesTest::runsEndless)
        .findFirst();
  }

  /**
   * Returns whether a process runs {@link Endless} and not another test's JVM. Reads {@code /proc}
   * directly, because the JDK truncates long command lines.
   */
  private static boolean runsEndless(ProcessHandle process) {
    try {
      byte[] command = Files.readAllBytes(Path.of("/proc/" + process.pid() + "/cmdline"));
      return new String(command, StandardCharsets.UTF_8).contains(Endless.class.getName());
    } catch (IOException e) {
      return false; // The process has exited.
    }
  }

  @Test
  void terminatesChildProcessesOnClose() throws Exception {
    ProcessHandle process;
    try (LowPriorityProcesses idle = new LowPriorityProcesses()) {
      idle.run(Endless.class, List.of(), "", outcome -> {});
      while ((process = endless().orElse(null)) == null) {
        Thread.sleep(20);
      }
    }
    assertTrue(
        process
            .onExit()
            .thenApply(ended -> true)
            .completeOnTimeout(false, 3, TimeUnit.MINUTES)
            .get());
  }
}
