package io.rulemaker.controller;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.transition.ConcurrencyLimits;

/** The cluster options that the controller uses, as of the last decision. */
record Settings(Options options) {
  private static final long DEFAULT_RECHECK_INTERVAL_MS = 15 * 60_000L;
  private static final int MAX_FENCING_ATTEMPTS = 10;

  boolean startFailureIsFatal() {
    return options.startFailureIsFatal;
  }

  /** Returns the allowance for message latency that is added to an action's timeout, in ms. */
  long clusterDelayMs() {
    return Durations.interval(options.clusterDelay).orElse(60_000);
  }

  long fencingTimeoutMs() {
    return Durations.interval(options.fencingTimeout).orElse(60_000);
  }

  /** Returns how long to batch events before a decision, in ms. */
  long transitionDelayMs() {
    return Durations.interval(options.texts.get("transition-delay")).orElse(0);
  }

  /** Returns the interval at which an idle cluster is re-evaluated, in ms; 0 for never. */
  long recheckMs() {
    return Durations.interval(options.texts.get("cluster-recheck-interval"))
        .orElse(DEFAULT_RECHECK_INTERVAL_MS);
  }

  /** Returns how long to wait for a node's watchdog, in ms; 0 if watchdog fencing is inactive. */
  long watchdogWaitMs(WatchdogPromise promise, boolean witnessPair) {
    WatchdogOptions watchdog = watchdog();
    // The node may already use a longer loss detection time than the one in its recorded promise.
    long lossDetectionMs =
        LossDetection.configured(options.texts::get).map(LossDetection::ms).orElse(0L);
    long waitMs =
        Math.max(
            promise.extendedToLossDetection(lossDetectionMs).waitMs(witnessPair),
            watchdog.minWaitMs());
    return watchdog.isActive() ? waitMs : 0;
  }

  WatchdogOptions watchdog() {
    return new WatchdogOptions(options.texts::get);
  }

  /** Returns the time from the start of a failed fencing to its retry, in ms. */
  long fencingRetryMs(int failures) {
    int attempts =
        Score.parse(options.texts.get("stonith-max-attempts")).orElse(MAX_FENCING_ATTEMPTS);
    return failures >= attempts
        ? FencingRequest.MAX_RETRY_MS
        : Math.min(FencingRequest.MAX_RETRY_MS, 1_000L << Math.min(failures, Short.SIZE));
  }

  ConcurrencyLimits limits() {
    return new ConcurrencyLimits(
        Integers.exact(options.texts.get("batch-limit"), 0),
        Integers.exact(options.texts.get("node-action-limit"), 0),
        options.migrationLimit);
  }
}
