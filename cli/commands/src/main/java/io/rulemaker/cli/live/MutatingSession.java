package io.rulemaker.cli.live;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.cli.console.Console;
import picocli.CommandLine.Option;

/** Adds {@code --dry-run} to the options of a command that changes the cluster. */
public class MutatingSession extends LiveSession {
  @Option(
      names = {"-n", "--dry-run"},
      description =
          "Show the configuration diff and the resulting actions without changing anything.")
  private boolean dryRun;

  public MutatingSession(Console console, LiveConnector connector) {
    super(console, connector);
  }

  /** Applies a change with the options given on the command line, and prints its result. */
  public void apply(Change change) {
    apply(change, options());
  }

  public ChangeOptions options() {
    return ChangeOptions.DEFAULT.withDryRun(dryRun);
  }
}
