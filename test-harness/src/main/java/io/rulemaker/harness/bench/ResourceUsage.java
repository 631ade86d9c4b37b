package io.rulemaker.harness.bench;

import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Measures a benchmark phase: the time, CPU, memory and messages used since construction. */
final class ResourceUsage {
  private final ExecutorFleet fleet;
  private final Consumer<String> out;
  private final long startedNanos = System.nanoTime();
  private final Map<String, Long> initialCounts;
  private final Map<ProcessHandle, Long> initialCpuMs = new HashMap<>();

  ResourceUsage(ExecutorFleet fleet, Consumer<String> out) {
    this.fleet = fleet;
    this.out = out;
    initialCounts = fleet.network().counts();
    initialCpuMs.put(ProcessHandle.current(), cpuMs(ProcessHandle.current()));
    fleet.processes().values().forEach(process -> initialCpuMs.put(process, cpuMs(process)));
  }

  long elapsedMs() {
    return (System.nanoTime() - startedNanos) / 1_000_000;
  }

  /**
   * Prints the usage of this process and of each child process, one line each. If the executors are
   * child processes, this process is the leader, with its Kafka clients, decisions, garbage
   * collection and JIT compiler.
   */
  void report(String phase) {
    Runtime runtime = Runtime.getRuntime();
    Map<String, Long> counts = new HashMap<>(fleet.network().counts());
    counts.replaceAll((name, count) -> count - initialCounts.get(name));
    out.accept(
        String.format(
            Locale.ROOT,
            "%s: %.1f s, %s %s, heap %d MB, %d messages, %d bytes, %d decisions, %d writes",
            phase,
            elapsedMs() / 1000.0,
            fleet.processes().isEmpty() ? "CPU of all nodes" : "leader CPU",
            cpuUsage(ProcessHandle.current()),
            (runtime.totalMemory() - runtime.freeMemory()) >> 20,
            counts.get("messages"),
            counts.get("bytes"),
            counts.get("decisions"),
            counts.get("writes")));
    fleet.processes().forEach(this::reportChild);
  }

  private void reportChild(String name, ProcessHandle process) {
    long residentMb = ProcFiles.statusKibibytes(process.pid(), "VmRSS") / 1024;
    out.accept("  %s: CPU %s, resident %s MB".formatted(name, cpuUsage(process), residentMb));
  }

  private String cpuUsage(ProcessHandle process) {
    long spentMs = cpuMs(process) - initialCpuMs.getOrDefault(process, 0L);
    long percent = 100 * spentMs / Math.max(1, elapsedMs());
    return String.format(Locale.ROOT, "%.1f s (%d %%)", spentMs / 1000.0, percent);
  }

  private static long cpuMs(ProcessHandle process) {
    return process.info().totalCpuDuration().map(Duration::toMillis).orElse(0L);
  }
}
