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
    "bench --runs 0, Invalid --runs '0': expected at least 1",
    "bench --limit -1, Invalid --limit '-1'",
    "bench running-0x5, invalid cluster 'running-0x5'",
    "bench start-99999999999x1, invalid cluster 'start-99999999999x1'",
    "bench --runs 2 bus, do not apply to 'bench bus'",
    "bench start-2x2 bus, do not apply to 'bench bus'",
    "bench bus --events 0, Invalid --events '0'",
    "bench bus --at-once 0, Invalid --at-once '0'",
    "try executors --count 0, Invalid --count '0'",
    "try executors --count 5, Invalid --lost '100': expected 1 to 4",
    "try executors --lost -1, Invalid --lost '-1'",
    "try executors --count 5 --lost 1 --places 9, Invalid --places '9': expected 0 to 5",
    "try executors --limit 0, Invalid --limit '0'",
    "try faults --count 0, Invalid --count '0'",
    "try inputs --length -1, Invalid --length '-1'",
    "try orders --late -1, Invalid --late '-1'",
    "try mutants --count 0, Invalid --count '0'",
    "try mutants --trace, --trace applies only to a single mutant",
    "try damage --out DIR --count -1, Invalid --count '-1'",
    "lab bench load --seconds 0, Invalid --seconds '0'",
    "lab soak --evidence /proc/x, Invalid --evidence '/proc/x'",
    "lab bench safety --fault kill-broker, Stack 'rulemaker' does not support fault 'kill-broker'",
    "lab bench load --fault partition, --fault applies only to the safety benchmark",
    "lab bench load --brokers 3, --brokers applies only with --stack rulemaker-kafka",
    "lab bench load --runs 3, --runs applies only to the safety benchmark and the timings",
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
