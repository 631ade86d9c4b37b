package io.rulemaker.admin.connection;

import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;

/** A connection to a member of the running cluster, or to a {@link CibBackedCluster}. */
public interface LiveConnection extends AutoCloseable {

  /**
   * Sends a command and returns the reply, which may be a rejection.
   *
   * @throws AdminException if no reply was received, in which case the command may or may not have
   *     been executed
   */
  Reply ask(Command command);

  /** Sends a command, and throws {@link AdminException} unless the reply has the expected type. */
  default <T extends Reply> T ask(Command command, Class<T> expected) {
    Reply reply = ask(command);
    if (!expected.isInstance(reply)) {
      throw AdminException.of(reply);
    }
    return expected.cast(reply);
  }

  /** Returns the current cluster state, which always includes a CIB. */
  default Reply.State state() {
    return requireConfiguration(ask(new Command.Query(), Reply.State.class));
  }

  /** Returns the state, or fails if the member has just started and has no configuration yet. */
  static Reply.State requireConfiguration(Reply.State state) {
    if (state.cib() == null) {
      throw TRY_AGAIN.exception("The member has no configuration yet. Try again in a moment.");
    }
    return state;
  }

  /** Returns the state from which to predict decisions, given the state that was reported. */
  default Reply.State forPrediction(Reply.State reported) {
    return reported;
  }

  /** Returns whether the member runs on this machine, so that its agents can be inspected. */
  default boolean isOnThisMachine() {
    return false;
  }

  @Override
  default void close() {}

  /** Returns whether a stored CIB answers the commands, and not a running cluster. */
  default boolean isOffline() {
    return false;
  }
}
