package io.rulemaker.harness.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The measurements of one run of a process.
 *
 * @param wallSeconds the time from start to exit
 * @param cpuSeconds user and system time, as last sampled while the process ran
 * @param peakMegabytes the high-water mark of resident memory
 * @param timedOut whether the process was killed at the time limit
 */
record ProcessRun(double wallSeconds, double cpuSeconds, long peakMegabytes, boolean timedOut) {
  private static final int POLL_MS = 5;

  /**
   * Runs a command until it exits or reaches the time limit.
   *
   * @throws IOException if the command fails, because its time would be meaningless
   */
  static ProcessRun of(List<String> command, Duration limit)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    long peak = 0;
    Duration cpu = Duration.ZERO;
    boolean stopped = false;
    while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
      peak = Math.max(peak, ProcFiles.statusKibibytes(process.pid(), "VmHWM"));
      cpu = process.info().totalCpuDuration().orElse(cpu);
      if (System.nanoTime() - start > limit.toNanos()) {
        process.destroyForcibly();
        stopped = true;
      }
    }
    double wall = (System.nanoTime() - start) / 1e9;
    if (!stopped && process.exitValue() != 0) {
      throw new IOException(
          "'%s' exited with code %d".formatted(String.join(" ", command), process.exitValue()));
    }
    return new ProcessRun(wall, cpu.toMillis() / 1e3, peak / 1024, stopped);
  }
}
