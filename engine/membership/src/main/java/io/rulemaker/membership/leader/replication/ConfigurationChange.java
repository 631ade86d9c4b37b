package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.Voters;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A pending configuration change. It has no client if the leader initiated it. */
final class ConfigurationChange {
  /** The new configuration; null to keep the current one. */
  Element configuration;

  final String what;
  String origin = Housekeeping.ORIGIN;

  /** The version that the change is based on; see {@link Command.ChangeConfiguration#expected}. */
  String expected;

  /** Receives the reply; null if there is no client, or the client has already been answered. */
  Consumer<Reply> client;

  /** The requesting user, if ACLs may apply; otherwise null. */
  Command.OnBehalfOf requester;

  /** When the expected version was written; see {@link Command.ChangeConfiguration#written}. */
  String written;

  /**
   * The time until an unconfirmed change is reverted; see {@link
   * Command.ChangeConfiguration#undoAfterMs}.
   */
  long undoAfterMs;

  /** See {@link Command.ChangeConfiguration#adminEpoch}. */
  long adminEpoch;

  /** See {@link Command.ChangeConfiguration#forced}. */
  boolean forced;

  /** The new policies that passed the check on all members; null before that check. */
  Element agreed;

  /** The voters after this change is committed; null if unchanged. */
  Voters voters;

  /** The update that this change makes to the member list; null if none. */
  UnaryOperator<Members> members;

  /** The ticket change committed together with this change; null if none. */
  Event.TicketChanged ticket;

  /** The version of a partially replicated CIB that this change supersedes; null if none. */
  CibVersion insteadOf;

  /** The CIB with this change applied; set by {@link DocumentBuilder}. */
  Element cib;

  /** The warnings for the client; set by {@link DocumentBuilder}. */
  List<String> warnings = List.of();

  ConfigurationChange(Element configuration, String what, Consumer<Reply> client) {
    this.configuration = configuration;
    this.what = what;
    this.client = client;
  }

  ConfigurationChange(
      Command.ChangeConfiguration command, Command.OnBehalfOf requester, Consumer<Reply> client) {
    this(command.configuration(), command.what(), client);
    this.origin = command.origin();
    this.expected = command.expected();
    this.written = command.written();
    this.undoAfterMs = command.undoAfterMs();
    this.adminEpoch = command.adminEpoch();
    this.forced = command.forced();
    this.requester = requester;
  }

  /** Replies to the client, if one is waiting. */
  void reply(Reply reply) {
    if (client != null) {
      client.accept(reply);
    }
  }

  static Reply rejection(Reply.Kind kind, String reason) {
    return new Reply.Refused(kind, "nothing was changed: " + reason);
  }
}
