package io.rulemaker.node.channel;

import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.nio.file.Path;

/** A connection to a member over its local socket. */
public final class SocketConnection implements LiveConnection {
  private final LiveClient client;

  /** Connects; throws {@link AdminException} if the node service is unreachable. */
  public SocketConnection(Path socket) {
    try {
      client = LiveClient.connect(socket);
    } catch (IOException e) {
      throw UNREACHABLE.exception(e);
    }
  }

  @Override
  public Reply ask(Command command) {
    try {
      return client.ask(command);
    } catch (IOException e) {
      throw UNREACHABLE.exception(e);
    }
  }

  @Override
  public boolean isOnThisMachine() {
    return true;
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (IOException e) {
      return; // A failed close is harmless, because no further replies are needed.
    }
  }
}
