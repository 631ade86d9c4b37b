package io.rulemaker.node.channel;

import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;

import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Sends commands to the local member, either directly or through a wrapper such as the access gate.
 */
@FunctionalInterface
public interface MemberClient {
  /** Sends a command without blocking. The callback is invoked once, on any thread. */
  void ask(Command command, Consumer<Reply> callback);

  /**
   * Computes a reply. If that fails, returns a refusal, so that the client does not keep waiting.
   */
  static Reply answer(Command command, Supplier<Reply> handler) {
    try {
      return handler.get();
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      String name = command.getClass().getSimpleName();
      LoggerFactory.getLogger(MemberClient.class)
          .error("Internal error while handling a {} command; rejecting the command", name, e);
      return new Reply.Refused(
          Reply.Kind.INVALID, "internal error in a " + name + " command; see the node's log");
    }
  }

  /** Sends a command and waits for the reply. Returns null on timeout or if interrupted. */
  default Reply await(Command command, long timeoutMs) {
    BlockingQueue<Reply> reply = new LinkedBlockingQueue<>();
    ask(command, reply::add);
    try {
      return reply.poll(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  /** Returns a client whose {@link #connection} lets the admin API inspect this host's agents. */
  default MemberClient onThisMachine() {
    MemberClient member = this;
    return new MemberClient() {
      @Override
      public void ask(Command command, Consumer<Reply> callback) {
        member.ask(command, callback);
      }

      @Override
      public LiveConnection connection() {
        return new LiveConnection() {
          @Override
          public Reply ask(Command command) {
            return member.connection().ask(command);
          }

          @Override
          public boolean isOnThisMachine() {
            return true;
          }
        };
      }
    };
  }

  /** Returns a blocking connection for the admin API. It must not be used on the member thread. */
  default LiveConnection connection() {
    return command -> {
      // A call that was cancelled must not send anything further.
      Reply reply =
          Thread.currentThread().isInterrupted() ? null : await(command, LiveClient.TIMEOUT_MS);
      if (reply == null) {
        throw UNREACHABLE.exception(
            "The member timed out; the request may or may not have succeeded.");
      }
      return reply;
    };
  }
}
