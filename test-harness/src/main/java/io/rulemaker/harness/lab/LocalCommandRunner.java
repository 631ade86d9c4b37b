package io.rulemaker.harness.lab;

import io.rulemaker.common.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs programs on this machine and waits for them to exit. */
public final class LocalCommandRunner {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private LocalCommandRunner() {}

  /** The exit code, standard output and standard error of a program. */
  public record Outcome(int exitCode, String output, String errors) {
    public boolean succeeded() {
      return exitCode == 0;
    }

    /** Returns the last line of standard error or, if that is blank, of standard output. */
    public String lastLine() {
      String text = errors.isBlank() ? output : errors;
      return text.strip().lines().reduce("", (first, second) -> second);
    }

    /** Returns the output. If the program failed, throws an error prefixed with {@code what}. */
    String outputOrThrow(String what) throws LabException {
      if (!succeeded()) {
        throw new LabException("%s exited with code %s: %s".formatted(what, exitCode, lastLine()));
      }
      return output;
    }
  }

  /** Runs a program and returns its output. Throws if the program fails. */
  public static String run(String... command) throws LabException {
    return attempt(command).outputOrThrow("'" + String.join(" ", command) + "'");
  }

  static String run(List<String> command, String... arguments) throws LabException {
    return run(Stream.concat(command.stream(), Stream.of(arguments)).toArray(String[]::new));
  }

  /** Runs a program and returns its outcome, even if it fails. */
  static Outcome attempt(String... command) throws LabException {
    return attempt(List.of(command), LIMIT);
  }

  /** Like {@link #attempt(String...)}, but kills the program and throws after a timeout. */
  static Outcome attempt(List<String> command, Duration limit) throws LabException {
    // Use files, not pipes: a daemon that the program leaves behind would keep a pipe open.
    try (TemporaryDirectory directory = new TemporaryDirectory()) {
      Path output = directory.file("output");
      Path errors = directory.file("errors");
      Process process =
          new ProcessBuilder(command)
              .redirectInput(Path.of("/dev/null").toFile())
              .redirectOutput(output.toFile())
              .redirectError(errors.toFile())
              .start();
      if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly();
        throw new LabException(
            "'" + String.join(" ", command) + "' timed out after " + limit.toSeconds() + " s");
      }
      return new Outcome(process.exitValue(), Files.readString(output), Files.readString(errors));
    } catch (IOException e) {
      throw new LabException("cannot run '" + command.get(0) + "': " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while running '" + command.get(0) + "'", e);
    }
  }
}
