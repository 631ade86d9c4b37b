package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import picocli.CommandLine.Mixin;

/** The session of a command that changes the configuration. */
final class ChangeSession extends MutatingSession {
  @Mixin final ChangeOptions options = new ChangeOptions();

  /** Called by the CLI's command factory. */
  ChangeSession(Console console, LiveConnector source) {
    super(console, source);
  }

  /** Applies a change, reports the result and returns the exit code. */
  int change(ConfigurationUpdate.Edit edit) throws CommandFailure {
    return new ConfigurationUpdate(this, options).make(edit);
  }

  /** Replaces the configuration, reports the result and returns the exit code. */
  int replace(String what, ConfigurationUpdate.Replacement replacement) throws CommandFailure {
    return new ConfigurationUpdate(this, options).replace(what, replacement);
  }
}
