package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cli.console.Console;
import picocli.CommandLine.Option;

/** The options of a command that changes the configuration. */
final class ChangeSession extends WaitingSession {
  @Option(
      names = {"-f", "--force"},
      description = "Apply the change even if validation fails.")
  private boolean force;

  @Option(
      names = "--undo-after",
      paramLabel = "TIME",
      description =
          "Revert the change after this duration (10m, 90s) unless it is confirmed with"
              + " 'configure confirm'.")
  private String undoAfter;

  ChangeSession(Console console, LiveConnector connector) {
    super(console, connector);
  }

  @Override
  public ChangeOptions options() {
    ChangeOptions base = super.options();
    long undoAfterMs = undoAfter == null ? 0 : Durations.interval(undoAfter).orElse(0);
    if (undoAfter != null && undoAfterMs <= 0) {
      throw new AdminException(
          INVALID_ARGUMENT,
          "Invalid --undo-after '%s': expected a duration such as 10m or 90s.",
          undoAfter);
    }
    return new ChangeOptions(
        base.dryRun(), force, base.await(), base.timeoutSeconds(), undoAfterMs);
  }
}
