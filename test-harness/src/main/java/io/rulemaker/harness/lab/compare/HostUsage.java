package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.bench.ProcFiles;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The resources that all hosts of a lab used during a period. Only processes that ran for the whole
 * period count, which excludes the agents.
 *
 * @param cpuPpm the CPU usage, in millionths of one core
 * @param memoryKib the proportional set size (PSS) at the end of the period
 */
record HostUsage(long cpuPpm, long memoryKib) {
  private static final long IDLE_CPU_PPM = 150_000;

  static HostUsage measure(Lab lab, long periodMs) throws LabException {
    Map<ProcessHandle, Long> before = cpuMs(lab);
    Lab.pause(periodMs);
    Map<ProcessHandle, Long> after = cpuMs(lab);
    after.keySet().retainAll(before.keySet());
    long usedMs = 0;
    long memoryKib = 0;
    for (ProcessHandle process : after.keySet()) {
      usedMs += after.get(process) - before.get(process);
      memoryKib += ProcFiles.kibibytes(Path.of("/proc/" + process.pid(), "smaps_rollup"), "Pss");
    }
    return new HostUsage(usedMs * 1_000_000 / periodMs, memoryKib);
  }

  /**
   * Waits for a limited time until the hosts use little CPU time. They share the processors, so a
   * host that is still starting would slow down the others.
   */
  static void awaitIdle(Lab lab, int maxSeconds) throws LabException {
    int seconds = 1;
    while (measure(lab, 1000).cpuPpm() > IDLE_CPU_PPM && seconds < maxSeconds) {
      seconds++;
    }
  }

  private static Map<ProcessHandle, Long> cpuMs(Lab lab) throws LabException {
    Map<ProcessHandle, Long> times = new HashMap<>();
    for (ProcessHandle process : lab.processes()) {
      process
          .info()
          .totalCpuDuration()
          .map(Duration::toMillis)
          .ifPresent(ms -> times.put(process, ms));
    }
    return times;
  }
}
