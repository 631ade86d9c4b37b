package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.DebianRoot;
import io.rulemaker.harness.lab.GuestImage;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.cluster.PacemakerStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The base class of the test and benchmark commands. */
abstract class HarnessCommand {
  static final Path DEFAULT_EVIDENCE =
      Path.of(System.getProperty("java.io.tmpdir"), "rulemaker-evidence");

  final Console console;

  HarnessCommand(Console console) {
    this.console = console;
  }

  /** Prints and flushes a line, so that long-running commands show their progress. */
  final void print(String line) {
    console.line(line);
    console.flush();
  }

  /**
   * Creates the directory given with {@code --evidence}, so that it cannot fail after a long run.
   */
  static void checkEvidence(Path directory) throws CommandFailure {
    try {
      if (!directory.equals(DEFAULT_EVIDENCE)) {
        Files.createDirectories(directory);
      }
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "Invalid --evidence '%s': cannot create the directory.".formatted(directory),
          e);
    }
  }

  static int exitCode(boolean passed) {
    return passed ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  /** Returns the path of the {@code ./rulemaker} script, used to start child processes. */
  static String launcher() throws CommandFailure {
    String launcher = System.getenv("RULEMAKER_LAUNCHER");
    if (launcher == null) {
      throw new CommandFailure(
          ExitCodes.USAGE, "run this command through the ./rulemaker launcher");
    }
    return launcher;
  }

  /** Returns the class path of Kafka's server jars, from a file that the build generates. */
  static String brokerClassPath() throws CommandFailure {
    Path file = Path.of(launcher()).resolveSibling("test-harness/target/broker-classpath");
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.UNAVAILABLE, "cannot read '" + file + "': run 'mvn package' first", e);
    }
  }

  /** Fails unless this machine can run a lab and, if requested, Corosync and Pacemaker. */
  static void requireLab(boolean withPacemaker) throws CommandFailure {
    failIfPresent(LabRequirements.unmetRequirement());
    if (withPacemaker) {
      failIfPresent(PacemakerStack.unmetRequirement());
    }
  }

  static void failIfPresent(Optional<String> problem) throws CommandFailure {
    if (problem.isPresent()) {
      throw new CommandFailure(ExitCodes.UNAVAILABLE, problem.get());
    }
  }

  /**
   * Builds the root image for User-Mode Linux guests from the Debian packages in the given
   * directory, or from this checkout's packages if {@code packages} is null.
   */
  final Path guestImage(Path packages) throws CommandFailure {
    failIfPresent(GuestImage.unmetRequirement());
    print("Preparing the guest image; the first build takes a few minutes.");
    return GuestImage.build(
        packages == null
            ? Path.of(launcher()).resolveSibling(GuestImage.DEFAULT_PACKAGES)
            : packages);
  }

  /** Returns the root directory for hosts of a Debian release, and builds it if necessary. */
  final Path debianRoot(int release) throws CommandFailure {
    if (!DebianRoot.supports(release)) {
      throw new CommandFailure(
          ExitCodes.USAGE, "Invalid Debian release '" + release + "': expected 12 or 13.");
    }
    failIfPresent(DebianRoot.unmetRequirement());
    print("Preparing Debian " + release + "; the first build takes a few minutes.");
    return DebianRoot.build(release);
  }
}
