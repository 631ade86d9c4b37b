package io.rulemaker.simulator;

import io.rulemaker.scheduler.config.LossDetection;

/**
 * Durations in a simulated cluster.
 *
 * @param operationMs the duration of a start, stop, promote or similar operation, in ms
 * @param monitorMs the duration of a probe, monitor or notification, in ms
 * @param fencingMs the duration of fencing a node, in ms
 * @param lossMs the loss detection time, in ms, unless the configuration sets one
 * @param rebootMs the time until a reset node is up again, in ms; negative if it stays off
 */
public record Timing(long operationMs, long monitorMs, long fencingMs, long lossMs, long rebootMs) {

  /** Typical durations in a small cluster. */
  public static final Timing USUAL = new Timing(1_000, 100, 3_000, LossDetection.DEFAULT.ms(), -1);

  long of(String task) {
    return task.equals("monitor") || task.equals("notify") ? monitorMs : operationMs;
  }
}
