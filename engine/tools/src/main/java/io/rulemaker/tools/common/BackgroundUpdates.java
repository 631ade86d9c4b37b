package io.rulemaker.tools.common;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Sends dampened attribute updates after the call that requested them has returned, so that an
 * agent's monitor does not wait for a leader. The node service has one instance. Thread-safe.
 */
public final class BackgroundUpdates {
  private static final Executor DIRECT = Runnable::run;

  private final Executor executor;
  private final Map<Object, Object> latest = new ConcurrentHashMap<>();

  /** Creates a queue on an executor that runs its tasks one at a time and in order. */
  public BackgroundUpdates(Executor executor) {
    this.executor = executor;
  }

  /** Returns a queue that sends each update before {@link #submit} returns. */
  public static BackgroundUpdates synchronous() {
    return new BackgroundUpdates(DIRECT);
  }

  /** Returns whether an update's exception reaches the caller of {@link #submit}. */
  public boolean isSynchronous() {
    return executor.equals(DIRECT);
  }

  /**
   * Queues an update that supersedes earlier ones with an equal key.
   *
   * @param update receives a test of whether it is still the latest update for its key
   */
  public void submit(Object key, Consumer<BooleanSupplier> update) {
    Object token = new Object();
    latest.put(key, token);
    executor.execute(
        () -> {
          try {
            update.accept(() -> token.equals(latest.get(key)));
          } finally {
            latest.remove(key, token);
          }
        });
  }
}
