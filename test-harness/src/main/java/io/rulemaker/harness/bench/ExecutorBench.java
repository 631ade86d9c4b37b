package io.rulemaker.harness.bench;

import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.rules.PolicySet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Benchmarks one leader with hundreds of executors in real time, using the real member, scheduler
 * and executors. Agents are no-ops.
 */
public final class ExecutorBench {
  private static final String LEADER = "v1";
  private static final long POLL_INTERVAL_MS = 250;

  private final ExecutorCluster cluster;
  private final int lost;
  private final ExecutorFleet fleet;
  private final Consumer<String> out;
  private final long isolationTimeoutMs;
  private final long idlePeriodMs;

  /**
   * The benchmark size: the number of executors, how many of them fail, and on how many each
   * resource may run.
   */
  public record Size(int executors, int lost, int places) {}

  private ExecutorBench(
      Size size,
      ExecutorFleet fleet,
      long isolationTimeoutMs,
      long idlePeriodMs,
      Consumer<String> out) {
    this.cluster = new ExecutorCluster(size.executors(), size.places());
    this.lost = size.lost();
    this.fleet = fleet;
    this.isolationTimeoutMs = isolationTimeoutMs;
    this.idlePeriodMs = idlePeriodMs;
    this.out = out;
  }

  /**
   * Creates a benchmark that runs entirely in this process. Messages are encoded but not sent over
   * a network.
   *
   * @param isolationTimeoutMs the timeout of each phase, in ms
   * @param idlePeriodMs how long to measure the idle cluster, in ms
   * @param out receives the result lines
   */
  public static ExecutorBench inProcess(
      Size size, long isolationTimeoutMs, long idlePeriodMs, Consumer<String> out) {
    ExecutorFleet fleet =
        new ExecutorFleet.InProcess(new BenchNetwork(), size.executors(), size.lost());
    return new ExecutorBench(size, fleet, isolationTimeoutMs, idlePeriodMs, out);
  }

  /**
   * Creates a benchmark that uses a real broker and runs the executors in two processes, one of
   * which is killed.
   *
   * @param classPath the class path of Kafka's server jars
   */
  public static ExecutorBench onBroker(
      Size size, String classPath, long isolationTimeoutMs, long idlePeriodMs, Consumer<String> out)
      throws IOException, InterruptedException, LinkException {
    ExecutorFleet fleet = new BrokerFleet(size.executors(), size.lost(), classPath);
    return new ExecutorBench(size, fleet, isolationTimeoutMs, idlePeriodMs, out);
  }

  /**
   * Runs the benchmark.
   *
   * @return whether every phase completed within its timeout
   */
  public boolean run() throws IOException, InterruptedException, LinkException {
    int executors = cluster.executors();
    try (fleet) {
      ResourceUsage figures = new ResourceUsage();
      fleet.network().attach(LEADER, leader());
      fleet.start();
      boolean started =
          await("all monitors reported", figures, () -> monitored(List.of()) == executors);
      if (!started) {
        return false;
      }
      figures.report("cluster of " + executors + " executors started, all monitors reported");
      ResourceUsage idle = new ResourceUsage();
      Thread.sleep(idlePeriodMs);
      idle.report(idlePeriodMs / 1000 + " s idle");
      ResourceUsage loss = new ResourceUsage();
      fleet.lose();
      List<String> gone = ExecutorFleet.names(0, lost);
      boolean recovered =
          await("all resources run elsewhere", loss, () -> monitored(gone) == executors);
      loss.report(lost + " executors lost, all their resources monitored elsewhere");
      return recovered;
    }
  }

  static MemberSettings settings(String node, long leaseMs) {
    QuorumCounter.Settings votes =
        new QuorumCounter.Settings(Set.of(LEADER), false, false, false, null);
    return new MemberSettings(node, "bench", votes, leaseMs, "run-1");
  }

  private Participant leader() {
    return new Member(
        settings(LEADER, fleet.leaseMs()),
        PolicySet.builtIn(),
        new MemberDocument(0, 0, cluster.cib()));
  }

  /** Returns how many resources have a recurring monitor whose last result was a success. */
  private int monitored(List<String> gone) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    fleet.network().ask(LEADER, new Command.Query(), answer::complete);
    try {
      if (answer.get(isolationTimeoutMs, TimeUnit.MILLISECONDS) instanceof Reply.State state
          && state.settled()) {
        return ExecutorCluster.monitored(state.cib(), Set.copyOf(gone));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      return 0; // the caller polls again
    }
    return 0;
  }

  private boolean await(String what, ResourceUsage since, BooleanSupplier condition)
      throws InterruptedException {
    while (!condition.getAsBoolean()) {
      if (since.elapsedMs() > isolationTimeoutMs) {
        since.report("TIMED OUT: " + what);
        fleet.network().notes().forEach(note -> out.accept("  noted by " + note));
        return false;
      }
      Thread.sleep(POLL_INTERVAL_MS);
    }
    return true;
  }

  /** Measures elapsed time, CPU and memory usage since its creation. */
  private final class ResourceUsage {
    private final long startedNanos = System.nanoTime();
    private final long cpuMs = cpuMs(ProcessHandle.current());
    private final Map<String, Long> before = fleet.network().counts();
    private final Map<String, Long> initialCpuMsByProcess = new HashMap<>();

    ResourceUsage() {
      fleet.processes().forEach((what, process) -> initialCpuMsByProcess.put(what, cpuMs(process)));
    }

    private static long cpuMs(ProcessHandle process) {
      return process.info().totalCpuDuration().map(Duration::toMillis).orElse(0L);
    }

    long elapsedMs() {
      return (System.nanoTime() - startedNanos) / 1_000_000;
    }

    void report(String what) {
      long elapsedMs = elapsedMs();
      Runtime runtime = Runtime.getRuntime();
      long usedMb = (runtime.totalMemory() - runtime.freeMemory()) >> 20;
      Map<String, Long> now = fleet.network().counts();
      out.accept(
          String.format(
              Locale.ROOT,
              "%s: %.1f s, CPU %s, heap %d MB, %d messages, %d bytes, %d decisions",
              what,
              elapsedMs / 1000.0,
              share(cpuMs(ProcessHandle.current()) - cpuMs, elapsedMs),
              usedMb,
              now.get("messages") - before.get("messages"),
              now.get("bytes") - before.get("bytes"),
              now.get("decisions") - before.get("decisions")));
      fleet
          .processes()
          .forEach(
              (name, process) -> {
                long spentMs = cpuMs(process) - initialCpuMsByProcess.getOrDefault(name, 0L);
                out.accept("  " + name + ": CPU " + share(spentMs, elapsedMs) + memory(process));
              });
    }

    private static String share(long spentMs, long elapsedMs) {
      return String.format(
          Locale.ROOT, "%.1f s (%d %%)", spentMs / 1000.0, 100 * spentMs / Math.max(1, elapsedMs));
    }

    private static String memory(ProcessHandle process) {
      try (Stream<String> lines = Files.lines(Path.of("/proc/" + process.pid() + "/status"))) {
        return lines
            .filter(line -> line.startsWith("VmRSS:"))
            .map(line -> ", resident " + Long.parseLong(line.replaceAll("\\D", "")) / 1024 + " MB")
            .findFirst()
            .orElse("");
      } catch (IOException e) {
        return ""; // not Linux, or the process has exited
      }
    }
  }
}
