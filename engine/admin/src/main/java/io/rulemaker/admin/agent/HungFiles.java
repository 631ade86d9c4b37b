package io.rulemaker.admin.agent;

import io.rulemaker.common.process.ChildProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Finds the files on a mount that hangs. A child process tries each one, because a command cannot
 * exit while one of its own threads waits for a mount.
 */
final class HungFiles {
  private static final long TIMEOUT_SECONDS = 3;

  private final Map<Path, Boolean> known = new ConcurrentHashMap<>();

  boolean contains(Path file) {
    return known.computeIfAbsent(file, HungFiles::hangs);
  }

  private static boolean hangs(Path file) {
    try {
      Process test = ChildProcesses.start(new ProcessBuilder("test", "-e", file.toString()));
      boolean answered = test.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      test.destroyForcibly();
      return !answered;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    } catch (IOException e) {
      return false; // Without a process, there is no way to tell.
    }
  }
}
