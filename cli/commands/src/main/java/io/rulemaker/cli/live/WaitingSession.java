package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.cli.console.Console;
import picocli.CommandLine.Option;

/** Adds {@code --wait} and {@code --timeout} for commands that can wait for a change's effects. */
class WaitingSession extends MutatingSession {
  @Option(
      names = "--wait",
      description = "Wait until the cluster has completed the actions that the change causes.")
  private boolean await;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "600",
      description = "With --wait, time out after this many seconds (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  WaitingSession(Console console, LiveConnector connector) {
    super(console, connector);
  }

  @Override
  public ChangeOptions options() {
    if (timeoutSeconds < 0) {
      throw INVALID_ARGUMENT.exception(
          "Invalid --timeout '%s': expected a number of seconds from 0.", timeoutSeconds);
    }
    return new ChangeOptions(super.options().dryRun(), false, await, timeoutSeconds, 0);
  }
}
