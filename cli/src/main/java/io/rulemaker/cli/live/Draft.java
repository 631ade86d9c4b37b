package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.crmsh.CrmshPrinter;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import java.util.ArrayList;
import java.util.List;

/** Uncommitted configuration changes, which are accumulated and then sent as a single change. */
public final class Draft extends CibBackedCluster {
  private final LiveConnection live;
  private Element held;
  private List<String> before;
  private boolean changed;

  /** Creates a draft of the active configuration. */
  public Draft(LiveConnection live) throws CommandFailure {
    super("what is to be committed");
    this.live = live;
    begin();
  }

  /** Discards all changes and starts again from the active configuration. */
  public void begin() throws CommandFailure {
    Reply.State state = LiveSession.expect(Reply.State.class, live.ask(new Command.Query()));
    LiveSession.requireConfiguration(state);
    cib = state.cib();
    held = cib.copy();
    before = statements();
    changed = false;
  }

  /** Returns the crmsh statements that are new or changed. */
  public List<String> changes() {
    List<String> statements = new ArrayList<>(statements());
    statements.removeAll(before);
    return statements;
  }

  private List<String> statements() {
    Element configuration = new ConfigurationEdit(cib).result();
    return List.of(new CrmshPrinter(configuration).all().stripTrailing().split("\\n(?!\\s)"));
  }

  /** Returns whether there are uncommitted changes. */
  public boolean changed() {
    return changed;
  }

  @Override
  void store() {
    changed = true;
  }

  @Override
  public boolean isDraft() {
    return true;
  }

  /**
   * Sends all changes as one. Fails if another client has changed the configuration in the
   * meantime, or if the changes introduce errors.
   *
   * @param console receives the new problems
   * @param force whether to send the changes even if they introduce errors
   */
  public void commit(Console console, boolean force) throws CommandFailure {
    if (!changed) {
      return;
    }
    ConfigurationUpdate.verify(console, held, LiveSession.upgraded(cib), force);
    String origin = "rulemaker by " + System.getProperty("user.name");
    Element configuration = cib.child("configuration");
    Command change = Command.ChangeConfiguration.of(held, configuration, "committed", origin, 0);
    LiveSession.expect(Reply.Done.class, live.ask(change));
    begin();
  }
}
