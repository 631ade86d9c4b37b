package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * The session of a command that may make changes. With {@code --dry-run} it talks to a {@link
 * Preview}, so the command cannot change anything.
 */
public class MutatingSession extends LiveSession {
  @Option(
      names = {"-n", "--dry-run"},
      description = "Show what the cluster would do without changing anything.")
  private boolean dryRun;

  /** Called by the CLI's command factory. */
  public MutatingSession(Console console, LiveConnector source) {
    super(console, source);
  }

  @Override
  LiveConnection open() throws CommandFailure {
    LiveConnection live = super.open();
    return dryRun && !(live instanceof Preview) ? new Preview(live) : live;
  }

  /**
   * Executes a command and reports the result.
   *
   * @param done the message to print on success
   */
  public void carryOut(Command command, String done) throws CommandFailure {
    expect(Reply.Done.class, ask(command));
    tell(done);
  }

  /** Prints the success message and, in a preview, the actions that the cluster would take. */
  void tell(String done) throws CommandFailure {
    if (!(live() instanceof Preview preview)) {
      line(done);
      return;
    }
    line(done + ": not sent; the cluster would");
    tell(preview);
  }

  /** Prints the actions that the cluster would take for a command, without sending it. */
  void preview(Command command) throws CommandFailure {
    Preview preview = new Preview(live());
    expect(Reply.Done.class, preview.ask(command));
    line("The cluster would");
    tell(preview);
  }

  private void tell(Preview preview) throws CommandFailure {
    List<String> actions = preview.news();
    actions.forEach(action -> line("  * " + action));
    if (actions.isEmpty()) {
      line("  * do nothing");
    }
    preview.reasons().forEach(reason -> line("    " + reason));
    preview.warn(console());
  }

  /** Returns whether this session is a preview, which changes nothing. */
  public boolean isPreview() {
    return dryRun || live() instanceof Preview;
  }
}
