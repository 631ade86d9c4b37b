package io.rulemaker.admin;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.connection.CibBackedCluster;
import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.List;

/** Uncommitted configuration changes, which are accumulated and then applied as a single change. */
public final class Draft extends CibBackedCluster {
  private final Admin admin;
  private Element original;
  private boolean changed;

  /** Creates a draft of the active configuration. */
  public Draft(Admin admin) {
    super("the uncommitted configuration");
    this.admin = admin;
    begin();
  }

  /** Discards all changes and starts again from the active configuration. */
  public void begin() {
    original = admin.state().cib();
    cib = original.copy();
    changed = false;
  }

  /** Returns the crmsh statements that are new or changed. */
  public List<String> changes() {
    List<String> statements = new ArrayList<>(new ConfigurationView(cib, List.of()).statements());
    statements.removeAll(new ConfigurationView(original, List.of()).statements());
    return statements;
  }

  /** Returns whether there are uncommitted changes. */
  public boolean changed() {
    return changed;
  }

  @Override
  protected void store() {
    changed = true;
  }

  @Override
  public boolean isDraft() {
    return true;
  }

  /** Applies all changes. Fails if another client has changed the configuration in the meantime. */
  public void commit(boolean force, ChangeListener listener) {
    if (!changed) {
      return;
    }
    Change change =
        Change.edit(
            (edit, state) -> {
              DocumentChanges.requireUnchanged(original, state.cib());
              DocumentChanges.overwrite(edit, cib.child("configuration"));
              return "Committed a batch of changes";
            });
    admin.apply(change, ChangeOptions.DEFAULT.withForce(force), listener);
    begin();
  }
}
