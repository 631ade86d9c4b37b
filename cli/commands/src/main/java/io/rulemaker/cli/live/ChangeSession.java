package io.rulemaker.cli.live;

import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.cli.console.Console;
import picocli.CommandLine.Option;

/** Adds {@code --force} and {@code --undo-after} for commands that change the configuration. */
final class ChangeSession extends WaitingSession {
  @Option(
      names = {"-f", "--force"},
      description = "Apply the change even if validation fails.")
  private boolean force;

  @Option(
      names = "--undo-after",
      paramLabel = "TIME",
      description =
          "Revert the change after this duration, such as 10m, unless 'configure confirm' is run.")
  private String undoAfter;

  ChangeSession(Console console, LiveConnector connector) {
    super(console, connector);
  }

  @Override
  public ChangeOptions options() {
    ChangeOptions base = super.options();
    long undoAfterMs = undoAfter == null ? 0 : Arguments.durationMs("--undo-after", undoAfter);
    return new ChangeOptions(
        base.dryRun(), force, base.await(), base.timeoutSeconds(), undoAfterMs);
  }
}
