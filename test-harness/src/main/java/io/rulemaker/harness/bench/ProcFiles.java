package io.rulemaker.harness.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the files in {@code /proc} whose lines have the form {@code NAME: VALUE}. */
public final class ProcFiles {
  private ProcFiles() {}

  /** Returns the first value of a field; empty if the field or the file does not exist. */
  public static Optional<String> field(Path file, String name) {
    try {
      return Files.readAllLines(file).stream()
          .map(line -> line.split("\\s*:\\s*", 2))
          .filter(parts -> parts.length == 2 && parts[0].equals(name))
          .map(parts -> parts[1])
          .findFirst();
    } catch (IOException e) {
      return Optional.empty(); // The process has exited.
    }
  }

  /** Returns a size in KiB from {@code /proc/PID/status}; 0 if the process has exited. */
  static long statusKibibytes(long pid, String name) {
    return kibibytes(Path.of("/proc/" + pid, "status"), name);
  }

  /** Returns a size in KiB; 0 if the field or the file does not exist. */
  public static long kibibytes(Path file, String name) {
    return field(file, name).map(value -> Long.parseLong(value.split(" ")[0])).orElse(0L);
  }
}
