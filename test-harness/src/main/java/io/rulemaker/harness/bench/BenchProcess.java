package io.rulemaker.harness.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs part of a benchmark in a JVM that exits when this JVM exits. */
final class BenchProcess {
  /**
   * The command prefix that gives a process its own session. Linux divides CPU time between
   * sessions first, so a process that emulates hundreds of hosts cannot starve the others by its
   * number of threads.
   */
  static final List<String> OWN_SESSION = List.of("setsid");

  private BenchProcess() {}

  /** Starts a main class from the class path of this JVM. */
  static Process start(List<String> options, Class<?> main, List<String> arguments, Path log)
      throws IOException {
    List<String> command = new ArrayList<>(OWN_SESSION);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(arguments);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }

  /** Halts this JVM once standard input is closed, which signals that the parent has exited. */
  static void haltWithParent() throws IOException {
    System.in.readAllBytes();
    Runtime.getRuntime().halt(0);
  }
}
