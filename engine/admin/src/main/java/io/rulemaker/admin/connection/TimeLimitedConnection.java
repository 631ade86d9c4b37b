package io.rulemaker.admin.connection;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A connection that applies a timeout to each reply. Do not reuse it after a timeout. */
public record TimeLimitedConnection(LiveConnection connection, Duration limit)
    implements LiveConnection {

  @Override
  public Reply ask(Command command) {
    FutureTask<Reply> request = new FutureTask<>(() -> connection.ask(command));
    new DaemonThread(request, "time-limited-request").start();
    try {
      return request.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw timedOut();
    } catch (TimeoutException e) {
      throw timedOut();
    } finally {
      request.cancel(true);
    }
  }

  private static AdminException timedOut() {
    return AdminException.Kind.TIMEOUT.exception(
        "No reply within the timeout; the request may still succeed.");
  }

  @Override
  public boolean isOnThisMachine() {
    return connection.isOnThisMachine();
  }

  @Override
  public boolean isOffline() {
    return connection.isOffline();
  }
}
