package io.rulemaker.transport.kafka;

import io.rulemaker.common.thread.ElasticPool;
import java.util.concurrent.CompletableFuture;

/**
 * Finds out why the brokers have fallen silent. It probes in the background, because the channel's
 * thread must notice at once when they return. Only that thread may call it.
 */
final class SilenceDiagnosis {
  private static final long PROBE_INTERVAL_MS = 10_000;
  private static final String UNKNOWN = "the brokers do not respond";

  private CompletableFuture<String> probe;
  private long probedMs;
  private String cause = UNKNOWN;

  /** Returns the result of the latest probe, and starts another one if it is due. */
  String latest(KafkaSettings settings) {
    long nowMs = KafkaChannel.monotonicMs();
    if (probe != null) {
      cause = probe.getNow(cause);
    }
    if (probe == null || (probe.isDone() && nowMs - probedMs > PROBE_INTERVAL_MS)) {
      probedMs = nowMs;
      probe =
          CompletableFuture.supplyAsync(
                  () ->
                      "brokers '%s' %s"
                          .formatted(settings.brokers(), new BrokerProbe(settings).diagnose()),
                  ElasticPool.shared())
              .exceptionally(failure -> UNKNOWN);
    }
    return cause;
  }

  /** Discards the results, because the brokers respond again. */
  void reset() {
    probe = null;
    cause = UNKNOWN;
  }
}
