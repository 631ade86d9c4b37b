package io.rulemaker.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verifies that a test or benchmark does not start if it would have to ignore an option. */
class HarnessOptionsTest {
  private static final Map<String, Class<?>> COMMANDS =
      Map.of("bench", BenchCommand.class, "lab", LabCommand.class, "try", TryCommand.class);

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "bench --only typo, Invalid value for option '--only'",
    "bench --only processes --policy DIR, --policy applies only to the warm JVM",
    "lab bench safety --fault kill-broker, Stack 'rulemaker' does not support fault 'kill-broker'",
    "lab bench load --fault partition, --fault applies only to the safety benchmark",
    "lab bench load --brokers 3, --brokers applies only with --stack rulemaker-kafka",
    "lab bench load --runs 3, --runs applies only to the safety and tools benchmarks",
    "lab bench safety --busy 2, --busy applies only to the load benchmark",
    "lab compare --list --lab other, --lab does not apply",
    "lab --lab other compare --list, --lab does not apply",
    "lab compare --only failover/typo, No benchmark matches 'failover/typo'",
    "'lab compare --no-save --only ,', No benchmark is selected",
    "lab compare --runs 0, Invalid --runs '0'",
    "lab compare --only scale --show-logs, --show-logs applies only to the failover benchmarks",
    "try peer --out DIR --count 0 --changed 1, --changed applies only with FILE",
    "try peer --out DIR --count 1 DIR/cib.xml, --count applies only without FILE"
  })
  void rejectsInvalidOrInapplicableOption(String command, String error) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] words = command.replace("DIR", directory.toString()).split(" ");
    Console console = new Console(new PrintWriter(out), new PrintWriter(err));

    int exitCode = io.rulemaker.cli.Main.run(words, console, COMMANDS);

    assertTrue(err.toString().contains(error), err + "" + out);
    assertEquals("", out.toString());
    assertEquals(ExitCodes.USAGE, exitCode);
  }
}
