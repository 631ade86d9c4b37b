package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;

/** A connection to a member of the running cluster. */
public interface LiveConnection extends AutoCloseable {

  /**
   * Sends a command and waits for the reply.
   *
   * @throws CommandFailure if no reply was received, in which case the command may or may not have
   *     been executed
   */
  Reply ask(Command command) throws CommandFailure;

  /** Returns whether the member runs on this machine, so that its agents can be inspected. */
  default boolean isOnThisMachine() {
    return false;
  }

  /**
   * Returns whether changes are only accumulated, to be validated when they are committed together.
   */
  default boolean isDraft() {
    return false;
  }

  @Override
  default void close() {}
}
