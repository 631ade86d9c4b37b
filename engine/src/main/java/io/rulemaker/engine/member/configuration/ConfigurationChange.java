package io.rulemaker.engine.member.configuration;

import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.control.Voters;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A change of the configuration on its way; without a client if the leader made it. */
final class ConfigurationChange {
  /** The origin of changes that no client asked for. */
  static final String LEADER = "rulemaker";

  final String expected;
  Element configuration;
  final String what;
  final String origin;

  /** Gets the answer; null if the leader made this change, or after its client was answered. */
  Consumer<Reply> client;

  /** The user that asks for it, if access lists may restrict that user; else null. */
  Command.AskedBy asker;

  /** As {@link Command.ChangeConfiguration#written} says. */
  String written;

  /** As {@link Command.ChangeConfiguration#undoAfterMs} says. */
  long undoAfterMs;

  /** The policies in it that all members can use; null if the members were not asked. */
  Element agreed;

  /** The voters once this is in force; null if they stay. */
  Voters voters;

  /** Changes the members list once this is in force; null if it stays. */
  UnaryOperator<Members> members;

  /** The ticket change that is committed with this document; null for none. */
  Event.TicketChanged ticket;

  /** The version that this change replaces, and that some disks may have; null for none. */
  CibVersion insteadOf;

  /** The document with this change; set by {@link DocumentBuilder}. */
  Element cib;

  ConfigurationChange(
      String expected, Element configuration, String what, String origin, Consumer<Reply> client) {
    this.expected = expected;
    this.configuration = configuration;
    this.what = what;
    this.origin = origin;
    this.client = client;
  }

  /** Creates a change that the leader makes by itself; null leaves the configuration as it is. */
  ConfigurationChange(Element configuration, String what) {
    this(null, configuration, what, LEADER, null);
  }
}
