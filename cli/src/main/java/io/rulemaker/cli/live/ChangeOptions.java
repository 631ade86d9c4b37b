package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.value.Durations;
import picocli.CommandLine.Option;

/** The options of every command that changes the configuration. */
public final class ChangeOptions {
  @Option(
      names = {"-f", "--force"},
      description = "Apply the change even if validation fails.")
  boolean force;

  @Option(
      names = "--wait",
      description = "Wait until the cluster has completed the resulting actions.")
  boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "600",
      description = "With --wait, time out after this many seconds (default: ${DEFAULT-VALUE}).")
  int timeoutSeconds;

  @Option(
      names = "--undo-after",
      paramLabel = "TIME",
      description =
          "Revert the change after this duration (10m, 90s) unless it is confirmed with"
              + " 'configure confirm'.")
  String undoAfter;

  /**
   * Returns the delay in milliseconds after which the change is reverted, or 0 if it is permanent.
   */
  long undoAfterMs() throws CommandFailure {
    if (undoAfter == null) {
      return 0;
    }
    long ms = Durations.interval(undoAfter).orElse(0);
    if (ms <= 0) {
      throw new CommandFailure(
          ExitCodes.USAGE, "--undo-after [" + undoAfter + "] has to be a time such as 10m or 90s");
    }
    return ms;
  }
}
