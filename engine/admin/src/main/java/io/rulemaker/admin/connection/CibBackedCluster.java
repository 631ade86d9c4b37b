package io.rulemaker.admin.connection;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.List;

/**
 * A connection that operates on a CIB instead of a running cluster. It answers queries and accepts
 * configuration changes, so that the same commands also work on a file or on uncommitted changes.
 */
public abstract class CibBackedCluster implements LiveConnection {
  private final String name;

  /** The current CIB; null until it is loaded. */
  protected Element cib;

  protected CibBackedCluster(String name) {
    this.name = name;
  }

  /** Stores the changed CIB. */
  protected abstract void store();

  @Override
  public Reply ask(Command command) {
    if (command instanceof Command.Query) {
      boolean quorate = Booleans.parse(cib.get("have-quorum")).orElse(true);
      return new Reply.State(
          name, null, 0, quorate, List.of(), true, cib.copy(), List.of(), List.of());
    }
    if (command instanceof Command.ChangeConfiguration change && change.undoAfterMs() == 0) {
      cib = Cibs.with(cib, change.configuration());
      CibVersion.of(cib).afterConfigurationChange(change.adminEpoch()).writeTo(cib);
      store();
      return new Reply.Done("");
    }
    return new Reply.Refused(
        Reply.Kind.INVALID,
        "This operation requires a running cluster and cannot be applied to " + name + ".");
  }

  @Override
  public boolean isOffline() {
    return true;
  }
}
