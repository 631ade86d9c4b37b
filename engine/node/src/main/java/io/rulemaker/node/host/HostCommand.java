package io.rulemaker.node.host;

import io.rulemaker.common.process.ChildProcesses;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Runs short system commands, such as {@code mkfifo}, for which Java has no equivalent. */
public final class HostCommand {
  private static final long TIMEOUT_SECONDS = 10;

  private HostCommand() {}

  /** Runs a command; if it fails, throws an exception whose message is its error output. */
  public static void run(String... command) throws IOException {
    Process process = await(command);
    if (process.exitValue() != 0) {
      throw new IOException(String.join(" ", process.errorReader().lines().toList()));
    }
  }

  /**
   * Runs a command and returns its process after it has exited. The output is not read while the
   * command runs, so it must fit into the pipe buffer.
   */
  public static Process await(String... command) throws IOException {
    Process process = ChildProcesses.start(new ProcessBuilder(command));
    try {
      if (process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        return process;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    process.destroyForcibly();
    throw new IOException("'" + command[0] + "' timed out or was interrupted");
  }
}
