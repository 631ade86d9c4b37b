package io.rulemaker.cli.cluster;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs local programs on behalf of a command and shows their output to the operator. */
final class HostProgram {
  /** The command that enables the service at boot and starts it. */
  static final String START = "systemctl enable --now rulemaker";

  private HostProgram() {}

  /** Returns whether the systemd unit that the package provides is installed. */
  static boolean hasUnit() {
    return Stream.of("/etc/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system")
        .anyMatch(directory -> Files.exists(Path.of(directory, "rulemaker.service")));
  }

  /** Fails if the service is not installed or the command uses a non-default node.yaml. */
  static void requireService(ClusterCommand cluster) throws CommandFailure {
    if (!hasUnit()) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "--now requires the packaged systemd service, which is not installed; omit"
              + " --now to see how to start the node");
    }
    if (!cluster.option().isEmpty()) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "--now starts the service with the default node.yaml, not ["
              + cluster.file()
              + "]; omit --now");
    }
  }

  /** Enables the service at boot, and starts it. */
  static void startService(Console console) throws CommandFailure {
    run(
        text -> {
          console.line(text);
          console.flush(); // earlier lines must appear before the program's output
        },
        START.split(" "));
  }

  /**
   * Runs a program and fails unless it exits with 0. Arguments are never parsed by a shell.
   *
   * @param console receives the command line before it is run
   */
  static void run(Consumer<String> console, String... arguments) throws CommandFailure {
    String command = String.join(" ", arguments);
    console.accept("+ " + command);
    try {
      Process process = new ProcessBuilder(arguments).inheritIO().start();
      int code = process.waitFor();
      if (code != 0) {
        throw new CommandFailure(
            ExitCodes.UNAVAILABLE, "[" + command + "] failed with exit code [" + code + "]");
      }
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.UNAVAILABLE, "[" + command + "]: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(ExitCodes.TIMEOUT, "interrupted", e);
    }
  }
}
