package io.rulemaker.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * The inputs from which a result was computed. Each input must be added before it is read, so that
 * a change during the computation is not missed.
 *
 * <p>Inputs are polled by name. Unlike notifications, this also works for files that are replaced,
 * missing, behind symbolic links, or on a network file system.
 */
final class WatchedInputs {
  private final List<Callable<?>> probes = new ArrayList<>();
  private final List<Object> original = new ArrayList<>();

  /** Adds a file, or the policies and YAML files in a directory. The path need not exist. */
  void add(Path path) {
    addValue(() -> Files.isDirectory(path) ? versionsIn(path) : version(path));
  }

  /** Adds a value that is computed again on each poll, such as a list of files. */
  void addValue(Callable<?> probe) {
    probes.add(probe);
    original.add(valueOf(probe));
  }

  /** Adds the inputs of another result, which this one includes. */
  void addAll(WatchedInputs other) {
    probes.addAll(other.probes);
    original.addAll(other.original);
  }

  /** Returns whether any input differs from when it was added. */
  boolean haveChanged() {
    return !poll().equals(original);
  }

  /** Returns the current state of all inputs, for comparison with another poll. */
  List<Object> poll() {
    return probes.stream().map(WatchedInputs::valueOf).toList();
  }

  private static Object valueOf(Callable<?> probe) {
    try {
      return probe.call();
    } catch (Exception e) {
      return e.toString(); // The command reports the error when it reads the input.
    }
  }

  /** Ignores other files, such as an editor's swap file or a report that the command writes. */
  private static List<Object> versionsIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().matches("[^.].*\\.(?i:drl|ya?ml)"))
          .sorted()
          .map(file -> valueOf(() -> version(file)))
          .toList();
    }
  }

  private static String version(Path file) throws IOException {
    return file + " " + Files.readAttributes(file, "unix:ino,ctime,size");
  }
}
