package io.rulemaker.cli.https;

import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.channel.LiveClient;
import io.rulemaker.cli.channel.PendingReply;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import java.util.List;

/**
 * Submits a user's commands to the member, attributing changes to that user and recording how to
 * undo them.
 */
final class UserCommandSubmitter implements LiveConnection {
  private final MemberCommandSubmitter asking;
  private final User user;
  private List<String> undo = List.of();

  UserCommandSubmitter(MemberCommandSubmitter asking, User user) {
    this.asking = asking;
    this.user = user;
  }

  @Override
  public Reply ask(Command command) {
    String who = user.name() + " over https";
    Reply reply =
        PendingReply.get(
            callback ->
                asking.ask(
                    user.name(),
                    command instanceof Command.ChangeConfiguration change
                        ? change.withOriginUser(who)
                        : command,
                    callback),
            LiveClient.TIMEOUT_MS);
    if (reply == null) {
      throw new AdminException(
          UNREACHABLE, "the member did not answer in time; whether it was done is unknown");
    }
    if (reply instanceof Reply.Done && undo.isEmpty()) {
      undo = undoCommand(command);
    }
    return reply;
  }

  /**
   * Returns the command that undoes the first change and all later ones; empty if nothing was
   * changed.
   */
  List<String> undo() {
    return undo;
  }

  private static List<String> undoCommand(Command command) {
    if (command instanceof Command.ChangeConfiguration change && change.expected() != null) {
      return List.of("configure", "undo", change.expected());
    }
    if (command instanceof Command.Happen happen
        && happen.event() instanceof Event.TicketChanged ticket) {
      String verb =
          ticket.granted() != null
              ? ticket.granted() ? "revoke" : "grant"
              : ticket.standby() ? "activate" : "standby";
      return List.of("ticket", verb, ticket.ticket());
    }
    return List.of();
  }
}
