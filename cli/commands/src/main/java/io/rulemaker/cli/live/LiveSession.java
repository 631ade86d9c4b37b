package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.UNCONFIRMED;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import java.util.List;
import picocli.CommandLine.Mixin;

/**
 * The options that every command for a running cluster inherits: the member and the output format.
 */
public class LiveSession {
  private final Console console;
  private final LiveConnection connection;

  @Mixin public final Output output;
  @Mixin private final MemberOptions member = new MemberOptions();

  /** Called by the command factory. */
  public LiveSession(Console console, LiveConnector connector) {
    this.console = console;
    this.output = new Output(console);
    this.connection = new ReconnectingConnection(() -> connector.open(member));
  }

  /** Returns the admin API of the selected member, which is connected on first use. */
  public Admin admin() {
    return new Admin(connection, Caller.local());
  }

  /** Applies a change and prints its result. Text is printed step by step, before any wait. */
  public void apply(Change change, ChangeOptions options) {
    output.rejectXml();
    ChangeResult result =
        admin()
            .apply(change, options, new ChangePrinter(console, output.isText(), options.dryRun()));
    output.show(result, () -> printPrediction(result));
  }

  /** Shows what a change would do, and asks the user to confirm it. */
  void confirm(Change change, boolean force, String question) throws CommandFailure {
    if (!output.isText()) {
      throw new AdminException(
          UNCONFIRMED, "Only text output can ask for confirmation. Use --yes or --dry-run.");
    }
    apply(change, ChangeOptions.DEFAULT.withDryRun(true).withForce(force));
    console.confirm(question);
  }

  private void printPrediction(ChangeResult result) {
    if (result.dryRun() && result.changed()) {
      line("The cluster would:");
      List<String> actions = result.prediction().actions();
      (actions.isEmpty() ? List.of("do nothing") : actions)
          .forEach(action -> line("  * " + action));
      result.prediction().reasons().forEach(reason -> line("    " + reason));
    }
  }

  boolean isDraft() {
    return connection.isDraft();
  }

  Console console() {
    return console;
  }

  void line(String text) {
    console.line(text);
  }
}
