package io.rulemaker.admin.connection;

import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;

/**
 * The connection of a low-level tool. Its configuration changes skip the fault tolerance analysis,
 * whose warnings no tool prints, and which would delay agents and fence handlers by seconds.
 */
public record ToolConnection(LiveConnection connection) implements LiveConnection {
  @Override
  public Reply ask(Command command) {
    return connection.ask(
        command instanceof Command.ChangeConfiguration change ? change.withoutAnalysis() : command);
  }

  @Override
  public boolean isOnThisMachine() {
    return connection.isOnThisMachine();
  }
}
