package io.rulemaker.tools.common;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Retries a change during an election, because an agent would treat the error as a failure. */
public final class Retry {
  /** The time between two attempts. */
  public static final long DELAY_MS = 500;

  private static final int MAX_ATTEMPTS = 20;

  private Retry() {}

  /** Applies a change, and retries it for ten seconds while there is no leader or no quorum. */
  public static void apply(Admin admin, Change change) {
    apply(admin, change, ChangeListener.NONE);
  }

  /** Like {@link #apply(Admin, Change)}, and passes the warnings to a listener. */
  public static void apply(Admin admin, Change change, ChangeListener listener) {
    for (int attempt = 1; ; attempt++) {
      try {
        admin.apply(change, ChangeOptions.DEFAULT, listener);
        return;
      } catch (AdminException e) {
        if (!isDue(e, attempt)) {
          throw e;
        }
        pause();
      }
    }
  }

  /**
   * Returns a connection that retries its queries in the same way. An executor refuses them during
   * an election, because it has no status of its own.
   */
  public static LiveConnection queries(LiveConnection connection) {
    AtomicInteger refusals = new AtomicInteger(); // One limit applies to all queries of a call.
    return command -> {
      Reply reply = connection.ask(command);
      while (command instanceof Command.Query
          && reply.isRefused(Reply.Kind.NO_LEADER)
          && refusals.incrementAndGet() < MAX_ATTEMPTS) {
        pause();
        reply = connection.ask(command);
      }
      return reply;
    };
  }

  private static void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(DELAY_MS));
  }

  /** Returns whether to retry a change that has failed the given number of times. */
  public static boolean isDue(AdminException failure, int attempts) {
    return attempts < MAX_ATTEMPTS
        && (failure.kind() == AdminException.Kind.TRY_AGAIN
            || failure.kind() == AdminException.Kind.NO_QUORUM);
  }
}
