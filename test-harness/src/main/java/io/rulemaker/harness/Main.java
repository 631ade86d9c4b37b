package io.rulemaker.harness;

import java.util.Map;
import java.util.TreeMap;

/**
 * The entry point that adds the test and benchmark commands to the CLI. The launcher uses it in a
 * source checkout; installed packages do not include these commands.
 */
public final class Main {
  private static final Map<String, Class<?>> COMMANDS =
      new TreeMap<>(
          Map.of(
              "bench", BenchCommand.class,
              "conformance", ConformanceCommand.class,
              "lab", LabCommand.class,
              "try", TryCommand.class));

  private Main() {}

  /** Runs a command; the exit codes are those of {@link io.rulemaker.common.command.ExitCodes}. */
  public static void main(String[] args) {
    io.rulemaker.cli.Main.runAndExit(args, COMMANDS);
  }
}
