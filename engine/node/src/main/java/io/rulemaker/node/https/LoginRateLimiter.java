package io.rulemaker.node.https;

import com.google.common.cache.CacheBuilder;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Rate-limits failed logins. Failures are counted per address and user name, so that a client with
 * an outdated token does not lock out other users on the same machine.
 */
final class LoginRateLimiter {
  /** The maximum burst of failed attempts. */
  static final int MAX_BURST = 10;

  private static final long REFILL_INTERVAL_NANOS = 5_000_000_000L;

  /** The maximum number of tracked clients. Evicting a client only resets its failure count. */
  private static final int MAX_CLIENTS = 1_000;

  private final LongSupplier nanos;
  private final Map<String, Failures> failures =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(MAX_CLIENTS)
          .<String, Failures>build()
          .asMap();

  /**
   * A client's failed logins. One failure expires per refill interval, measured from {@code
   * sinceNanos}.
   */
  private record Failures(long count, long sinceNanos) {}

  LoginRateLimiter(LongSupplier nanos) {
    this.nanos = nanos;
  }

  synchronized boolean allowed(String client) {
    return current(client).count() < MAX_BURST;
  }

  /** Records a failed login. Returns true if it is the client's only recent failure. */
  synchronized boolean failed(String client) {
    Failures before = current(client);
    failures.put(client, new Failures(before.count() + 1, before.sinceNanos()));
    return before.count() == 0;
  }

  private Failures current(String client) {
    long nowNanos = nanos.getAsLong();
    Failures recorded = failures.get(client);
    if (recorded == null) {
      return new Failures(0, nowNanos);
    }
    long expired = (nowNanos - recorded.sinceNanos()) / REFILL_INTERVAL_NANOS;
    return expired >= recorded.count()
        ? new Failures(0, nowNanos)
        : new Failures(
            recorded.count() - expired, recorded.sinceNanos() + expired * REFILL_INTERVAL_NANOS);
  }
}
