package io.rulemaker.agents;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.rulemaker.common.thread.ElasticPool;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reads from a file system that may hang, for callers that have no deadline of their own. A key has
 * at most one blocked thread, and fails at once until that thread returns.
 */
public final class TimeLimitedLookup<K, V> {
  private static final ElasticPool THREADS = new ElasticPool(1, "file-lookup");

  /** An operation that may block. */
  public interface Lookup<K, V> {
    V find(K key) throws IOException;
  }

  /** Thrown if the file system has not answered in time. */
  public static final class BlockedException extends IOException {
    private static final long serialVersionUID = 1L;

    BlockedException(Object key, Exception cause) {
      super("reading '" + key + "' is blocked; check for a hung mount", cause);
    }
  }

  private record Pending<V>(CompletableFuture<V> result, long deadlineNanos) {}

  private final Duration limit;
  private final Lookup<K, V> lookup;
  private final Map<K, Pending<V>> pending = new ConcurrentHashMap<>();

  public TimeLimitedLookup(Duration limit, Lookup<K, V> lookup) {
    this.limit = limit;
    this.lookup = lookup;
  }

  /** Returns the result of the lookup, or throws {@link BlockedException}. */
  public V find(K key) throws IOException {
    Pending<V> own = new Pending<>(new CompletableFuture<>(), System.nanoTime() + limit.toNanos());
    Pending<V> call = Objects.requireNonNullElse(pending.putIfAbsent(key, own), own);
    if (call.equals(own)) {
      THREADS.execute(() -> run(key, own.result()));
    }
    try {
      return Uninterruptibles.getUninterruptibly(
          call.result(), call.deadlineNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new BlockedException(key, e);
    } catch (ExecutionException e) {
      throw new IOException(Throwables.getRootCause(e).getMessage(), e);
    }
  }

  private void run(K key, CompletableFuture<V> result) {
    try {
      V value = lookup.find(key);
      pending.remove(key);
      result.complete(value);
    } catch (IOException | RuntimeException e) {
      pending.remove(key);
      result.completeExceptionally(e);
    }
  }
}
