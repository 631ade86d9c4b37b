package io.rulemaker.membership.leader.replication;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.Voters;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A pending configuration change. It has no client if the leader initiated it. */
final class ConfigurationChange {
  /** The new configuration; null to keep the current one. */
  @Nullable Element configuration;

  final String what;
  String origin = Housekeeping.ORIGIN;
  ChangePurpose purpose = ChangePurpose.AUTOMATIC;

  /** The version that the change is based on; see {@link Command.ChangeConfiguration#expected}. */
  @Nullable String expected;

  /** See {@link Command.ChangeConfiguration#base}. */
  @Nullable Element base;

  /** Receives the reply; null if there is no client, or the client has already been answered. */
  @Nullable Consumer<Reply> client;

  /** The requesting user, if ACLs may apply; otherwise null. */
  Command.@Nullable OnBehalfOf requester;

  /** When the expected version was written; see {@link Command.ChangeConfiguration#written}. */
  @Nullable String written;

  /**
   * The time until an unconfirmed change is reverted; see {@link
   * Command.ChangeConfiguration#undoAfterMs}.
   */
  long undoAfterMs;

  /** See {@link Command.ChangeConfiguration#adminEpoch}. */
  long adminEpoch;

  /** The new policies that passed the check on all members; null before that check. */
  @Nullable Element agreed;

  /** The voters after this change is committed; null if unchanged. */
  @Nullable Voters voters;

  /** The update that this change makes to the member list; null if none. */
  @Nullable UnaryOperator<Members> members;

  /** The ticket change committed together with this change; null if none. */
  Event.@Nullable TicketChanged ticket;

  /** The version of a partially replicated CIB that this change supersedes; null if none. */
  @Nullable CibVersion insteadOf;

  /** The CIB with this change applied; set by {@link DocumentBuilder}. */
  @Nullable Element cib;

  /** The warnings for the client; set by {@link DocumentBuilder}. */
  List<String> warnings = List.of();

  ConfigurationChange(
      @Nullable Element configuration, String what, @Nullable Consumer<Reply> client) {
    this.configuration = configuration;
    this.what = what;
    this.client = client;
  }

  ConfigurationChange(
      Command.ChangeConfiguration command,
      Command.@Nullable OnBehalfOf requester,
      @Nullable Consumer<Reply> client) {
    this(command.configuration(), command.what(), client);
    this.origin = command.author();
    this.purpose = command.purpose();
    this.expected = command.expected();
    this.written = command.written();
    this.base = command.base();
    this.undoAfterMs = command.undoAfterMs();
    this.adminEpoch = command.adminEpoch();

    this.requester = requester;
  }

  /** Returns the CIB of a change that has been built. */
  Element cib() {
    return requireNonNull(cib);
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
