package io.rulemaker.cli.live;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.function.Supplier;

/** A connection that is opened on first use and reopened after a failure. */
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
      connection.close(); // A late reply must not be mistaken for the next request's reply.
      current = null;
      throw e;
    }
  }

  @Override
  public Reply.State forPrediction(Reply.State reported) {
    return current().forPrediction(reported);
  }

  @Override
  public boolean isOnThisMachine() {
    return current().isOnThisMachine();
  }

  @Override
  public boolean isOffline() {
    return current().isOffline();
  }

  private LiveConnection current() {
    if (current == null) {
      current = connector.get();
    }
    return current;
  }
}
