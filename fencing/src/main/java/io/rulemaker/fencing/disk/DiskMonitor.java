package io.rulemaker.fencing.disk;

import io.rulemaker.controller.port.TaskTimer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Detects a disk whose writes fail, hang, or are too slow for an election. An idle cluster writes
 * nothing, so the monitor makes test writes. Thread-safe.
 */
public final class DiskMonitor {
  /** How often to call {@link #test}, in ms. */
  public static final long INTERVAL_MS = 5_000;

  /** How long a disk may be slow without a report, in ms, so that a spike raises no warning. */
  private static final long MAX_SPIKE_MS = 7_000;

  private final TaskTimer timer;
  private final LongSupplier monotonicMs;
  private final Disk disk;
  private final Consumer<String> report;
  private boolean writing;
  private long finishedWrites;

  /** The total duration of the latest successive slow writes, in ms. */
  private long slowMs;

  /** The disk under test. */
  @FunctionalInterface
  public interface Disk {
    /** Starts a write without blocking. The callback receives its problem, or null. */
    void testWrite(Consumer<String> whenDone);
  }

  /** Creates a monitor that repeatedly reports the current problem, or null if there is none. */
  public DiskMonitor(
      TaskTimer timer, LongSupplier monotonicMs, Disk disk, Consumer<String> report) {
    this.timer = timer;
    this.monotonicMs = monotonicMs;
    this.disk = disk;
    this.report = report;
  }

  /** Starts a test write that must complete within a limit, unless one is in progress. */
  public synchronized void test(long limitMs) {
    if (writing) {
      return;
    }
    writing = true;
    long write = finishedWrites;
    long startMs = monotonicMs.getAsLong();
    TaskTimer.Timer timeout =
        timer.after(Math.max(limitMs, MAX_SPIKE_MS - slowMs) + 1, () -> timedOut(write, limitMs));
    disk.testWrite(
        problem -> {
          timeout.cancel();
          finished(problem, monotonicMs.getAsLong() - startMs, limitMs);
        });
  }

  /** Returns whether a test write is in progress. */
  public synchronized boolean isWriting() {
    return writing;
  }

  private synchronized void timedOut(long write, long limitMs) {
    if (write == finishedWrites) {
      reportSlow(limitMs);
    }
  }

  private synchronized void finished(String problem, long durationMs, long limitMs) {
    writing = false;
    finishedWrites++;
    slowMs = durationMs > limitMs ? slowMs + durationMs : 0;
    if (slowMs == 0) {
      report.accept(problem);
    } else if (slowMs > MAX_SPIKE_MS) {
      reportSlow(limitMs);
    } else {
      test(limitMs); // The next write shows whether this was a spike.
    }
  }

  private void reportSlow(long limitMs) {
    report.accept("writes take longer than the " + limitMs + " ms that loss-detection allows");
  }
}
