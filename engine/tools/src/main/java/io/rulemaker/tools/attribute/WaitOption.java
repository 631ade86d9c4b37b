package io.rulemaker.tools.attribute;

import io.rulemaker.tools.common.ExitStatus;
import picocli.CommandLine.Option;

/** The {@code --wait} option of the tools that change transient attributes. */
final class WaitOption {
  @Option(
      names = {"-W", "--wait"},
      paramLabel = "no|local|cluster",
      description = "Accepted for compatibility; a change without a delay is always awaited.")
  void until(String event) {
    if (!event.matches("no|local|cluster")) {
      throw ExitStatus.USAGE.exception(
          "Invalid --wait value '%s': expected no, local or cluster", event);
    }
  }
}
