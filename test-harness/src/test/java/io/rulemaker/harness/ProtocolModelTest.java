package io.rulemaker.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the checks of the formal model; see {@code model/README.md}. */
@Tag("system")
class ProtocolModelTest {
  static List<String> quickChecks() {
    return List.of(
        "witness-one-election",
        "witness-failover",
        "no-fresh-fencing",
        "timing",
        "timing-shorter-wait",
        "contact",
        "contact-no-confirmation",
        "two-node-two-elections",
        "two-node-no-vote-record",
        "record-watchdog",
        "record-no-standing");
  }

  static List<String> otherChecks() throws IOException {
    return verify("--list").lines().filter(name -> !quickChecks().contains(name)).toList();
  }

  @ParameterizedTest
  @MethodSource("quickChecks")
  void quickModelCheckProducesExpectedResult(String name) throws IOException {
    verify(name);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("otherChecks")
  void longModelCheckProducesExpectedResult(String name) throws IOException {
    verify(name);
  }

  private static String verify(String argument) throws IOException {
    Process process =
        new ProcessBuilder("model/verify", argument).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int exitCode = process.onExit().join().exitValue();
    assumeFalse(exitCode == ExitCodes.UNAVAILABLE, output);
    assertEquals(ExitCodes.OK, exitCode, output);
    return output;
  }
}
