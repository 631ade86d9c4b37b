package io.rulemaker.cli.live;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.function.Supplier;

/** Connects on first use, and again after a failure. */
final class ReconnectingConnection implements LiveConnection {
  private final Supplier<LiveConnection> connector;
  private LiveConnection current;

  ReconnectingConnection(Supplier<LiveConnection> connector) {
    this.connector = connector;
  }

  @Override
  public Reply ask(Command command) {
    LiveConnection connection = current();
    try {
      return connection.ask(command);
    } catch (AdminException e) {
      connection.close(); // a late reply must not be mistaken for the reply to the next request
      current = null;
      throw e;
    }
  }

  @Override
  public boolean isOnThisMachine() {
    return current().isOnThisMachine();
  }

  @Override
  public boolean isDraft() {
    return current().isDraft();
  }

  private LiveConnection current() {
    if (current == null) {
      current = connector.get();
    }
    return current;
  }
}
