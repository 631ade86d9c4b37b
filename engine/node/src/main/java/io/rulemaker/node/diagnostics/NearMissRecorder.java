package io.rulemaker.node.diagnostics;

import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** Logs and counts the near misses that this service sees. Thread-safe. */
public final class NearMissRecorder {
  static final int MAX_NODES = 1_000;

  private final String node;
  private final Clock clock;

  /** One summary per node, the most recent first. */
  private final List<NearMissSummary> summaries = new ArrayList<>();

  private volatile LossDetection lossDetection = LossDetection.DEFAULT;
  private boolean probing;
  private long probeWaitedMs;

  /** Creates the recorder of a node, with its wall clock. */
  public NearMissRecorder(String node, Clock clock) {
    this.node = node;
    this.clock = clock;
  }

  public void setLossDetection(LossDetection timeout) {
    lossDetection = timeout;
  }

  public synchronized void record(NearMiss miss) {
    long count = 1;
    long localStalls = miss.localStallMs() > 0 ? 1 : 0;
    for (NearMissSummary before : summaries) {
      if (before.last().node().equals(miss.node())) {
        count += before.count();
        localStalls += before.localStalls();
        summaries.remove(before);
        break;
      }
    }
    NearMissSummary summary = new NearMissSummary(miss, clock.nowMs(), count, localStalls);
    summaries.add(0, summary);
    if (summaries.size() > MAX_NODES) {
      summaries.remove(MAX_NODES);
    }
    EventLogger.LOG.warn(
        "Near miss: {}; {} is {}", summary.describe(), LossDetection.PROPERTY, lossDetection);
  }

  /** Returns a summary for each node that has had a near miss, the most recent first. */
  public synchronized List<NearMissSummary> summaries() {
    return List.copyOf(summaries);
  }

  /**
   * Detects a stall of the member thread, and records it as a near miss of this node. It counts the
   * calls instead of reading a clock, because the bus already reports a pause of the whole service.
   *
   * @param intervalMs the interval at which this method is called
   */
  public synchronized void probe(Executor memberThread, long intervalMs) {
    if (probing) {
      probeWaitedMs += intervalMs;
    } else {
      probing = true;
      probeWaitedMs = 0;
      memberThread.execute(this::onProbeProcessed);
    }
  }

  private synchronized void onProbeProcessed() {
    probing = false;
    if (probeWaitedMs > lossDetection.ms() / 2) {
      record(new NearMiss(node, probeWaitedMs, probeWaitedMs));
    }
  }
}
