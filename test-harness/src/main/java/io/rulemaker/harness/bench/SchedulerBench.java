package io.rulemaker.harness.bench;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cli.live.PacemakerPrograms;
import io.rulemaker.harness.generate.ScaleClusters;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.place.ScoreListener;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Times decisions on large clusters and prints a table of medians.
 *
 * @param simulate the command that starts Rulemaker's {@code simulate}, without options
 * @param runs the number of measured runs of each command
 * @param limit the time after which a process is killed
 */
public record SchedulerBench(List<String> simulate, PrintWriter out, int runs, Duration limit) {
  private static final long NOW = 1_700_000_000L;

  /** The number of CIB elements plus probes above which the transition graph is not stored. */
  private static final long STREAMING_THRESHOLD = 1_000_000;

  /** The CPU time allowed for JIT warm-up, in seconds. */
  private static final double WARM_UP_SECONDS = 10;

  /** The limit of the unmeasured first run, which only has to fill the caches on disk. */
  private static final Duration PROCESS_WARM_UP_LIMIT = Duration.ofSeconds(30);

  /** The distance between the indexes of the resources that fail in consecutive runs. */
  private static final int FAILURE_STRIDE = 37;

  private static final LongSupplier THREAD_CPU =
      ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime;
  private static final Path PEER = Path.of("/usr/sbin/crm_simulate");

  /** The size and initial state of a generated cluster. */
  public record Size(boolean running, int nodes, int resources) {
    /** Parses a size such as {@code start-64x1000} or {@code running-64x1000}. */
    public static Size parse(String text) {
      Matcher matcher =
          Pattern.compile("(start|running)-([1-9]\\d{0,5})x([1-9]\\d{0,5})").matcher(text);
      if (!matcher.matches()) {
        throw new IllegalArgumentException(
            ("invalid cluster '%s': expected start-NODESxRESOURCES or running-NODESxRESOURCES,"
                    + " with numbers from 1 to 999999")
                .formatted(text));
      }
      return new Size(
          matcher.group(1).equals("running"),
          Integer.parseInt(matcher.group(2)),
          Integer.parseInt(matcher.group(3)));
    }

    /** Returns the approximate number of elements in the cluster's CIB. */
    long elements() {
      return 3L * resources + (running ? 2L * nodes * resources : nodes);
    }

    Element cluster() {
      return running
          ? ScaleClusters.running(nodes, resources)
          : ScaleClusters.starting(nodes, resources);
    }

    @Override
    public String toString() {
      return (running ? "running " : "start ") + nodes + "x" + resources;
    }
  }

  /** Returns a policy file with ten typical custom rules for the generated clusters. */
  public static PolicySource sampleUserRules() {
    String name = "ten-rules.drl";
    try (InputStream in = SchedulerBench.class.getResourceAsStream(name)) {
      return new PolicySource(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Measures decisions in newly started processes, both for Rulemaker and, if installed, for
   * crm_simulate.
   */
  public void processes(List<Size> sizes, Path directory) throws IOException, InterruptedException {
    out.printf("%-18s %-14s %9s %9s %9s%n", "cluster", "scheduler", "wall s", "cpu s", "peak MB");
    for (Size size : sizes) {
      Path cib = directory.resolve(size.toString().replace(' ', '-') + ".xml");
      if (size.elements() > Limit.CIB_ELEMENTS.max()) {
        out.printf("%-18s exceeds the file size limit: measured in memory only%n", size);
        continue;
      }
      try (Writer file = Files.newBufferedWriter(cib)) {
        // Only crm_simulate would validate the input against the schema.
        CibWriter.write(size.cluster().set("validate-with", "none"), file);
      }
      List<String> arguments =
          List.of("-x", cib.toString(), "-Q", "-G", directory.resolve("graph.xml").toString());
      compare(size, arguments);
    }
  }

  /** Runs the schedulers in turn, so that a change in the machine's speed affects both. */
  private void compare(Size size, List<String> arguments) throws IOException, InterruptedException {
    Map<String, List<String>> commands = new LinkedHashMap<>();
    commands.put("rulemaker", new ArrayList<>(simulate));
    if (PacemakerPrograms.isOriginal(PEER)) {
      commands.put("crm_simulate", new ArrayList<>(List.of(PEER.toString())));
    }
    for (List<String> command : commands.values()) {
      command.addAll(arguments);
      ProcessRun.of(command, Collections.min(List.of(limit, PROCESS_WARM_UP_LIMIT)));
    }
    Map<String, List<ProcessRun>> results = new LinkedHashMap<>();
    for (int i = 0; i < runs; i++) {
      for (Map.Entry<String, List<String>> command : commands.entrySet()) {
        ProcessRun result = ProcessRun.of(command.getValue(), limit);
        results.computeIfAbsent(command.getKey(), name -> new ArrayList<>()).add(result);
      }
    }
    results.forEach((name, all) -> printProcessRow(size, name, all));
  }

  private void printProcessRow(Size size, String name, List<ProcessRun> results) {
    long killed = results.stream().filter(ProcessRun::timedOut).count();
    out.printf(
        Locale.ROOT,
        "%-18s %-14s %9.2f %9.2f %9.0f%s%n",
        size,
        name,
        median(results.stream().mapToDouble(ProcessRun::wallSeconds).toArray()),
        median(results.stream().mapToDouble(ProcessRun::cpuSeconds).toArray()),
        median(results.stream().mapToDouble(ProcessRun::peakMegabytes).toArray()),
        killed == 0 ? "" : "  (%d of %d killed at the time limit)".formatted(killed, runs));
    out.flush();
  }

  /**
   * Measures decisions in this JVM after warm-up: from scratch and, for running clusters,
   * incrementally after one failed monitor. The latter is also measured through a worker process,
   * where the CPU time covers all threads of both processes.
   */
  public void warm(List<Size> sizes, PolicySet policies) throws CibException {
    out.printf(
        "%n%-18s %-20s %9s %9s   with the built-in rules%s%n",
        "cluster",
        "warm decision",
        "wall ms",
        "cpu ms",
        policies.user().map(user -> " and " + user.size() + " custom rules").orElse(""));
    Scheduler scheduler = new Scheduler(policies);
    for (Size size : sizes) {
      Element cib = size.cluster();
      SchemaUpgrade.upgrade(cib, notice -> {});
      ClusterSnapshot snapshot = new ClusterSnapshot(cib, NOW);
      if (size.elements() + (long) size.nodes() * size.resources() < STREAMING_THRESHOLD) {
        printWarmRow(
            size, "from scratch", THREAD_CPU, run -> {}, () -> scheduler.schedule(snapshot));
      } else {
        // Discard the graph as it is built: with one probe for each resource on each node, it would
        // not fit in memory.
        printWarmRow(
            size,
            "graph not kept",
            THREAD_CPU,
            run -> {},
            () -> scheduler.decide(scheduler.observe(snapshot), ScoreListener.NONE, synapse -> {}));
      }
      if (size.running()) {
        SchedulerSession session = new SchedulerSession(scheduler);
        printEventRow(size, "one failed monitor", cib, THREAD_CPU, () -> session.decide(snapshot));
        try (WorkerDecisions worker = new WorkerDecisions(policies.sources())) {
          printEventRow(
              size,
              "the same in a worker",
              cib,
              WorkerDecisions::cpuNanos,
              () -> worker.decide(snapshot));
        }
      }
    }
  }

  /** Measures the decision that follows a monitor failure, then clears that failure. */
  private void printEventRow(
      Size size, String name, Element cib, LongSupplier cpuNanos, Runnable decision) {
    int[] last = {0};
    IntConsumer failNext =
        run -> {
          ScaleClusters.passMonitor(cib, last[0]);
          decision.run();
          last[0] = failed(run, size);
          ScaleClusters.failMonitor(cib, last[0]);
        };
    printWarmRow(size, name, cpuNanos, failNext, decision);
    ScaleClusters.passMonitor(cib, last[0]);
  }

  private static int failed(int run, Size size) {
    return Math.floorMod(run * FAILURE_STRIDE, size.resources());
  }

  /**
   * Warms up the JIT compiler for several seconds, then prints the median of the measured runs.
   *
   * @param before the untimed setup before each run, given the run number
   */
  private void printWarmRow(
      Size size, String name, LongSupplier cpuNanos, IntConsumer before, Runnable decision) {
    long warmUpEnd = cpuNanos.getAsLong() + (long) (1e9 * WARM_UP_SECONDS);
    int run = 0;
    do {
      before.accept(run++);
      decision.run();
    } while (cpuNanos.getAsLong() < warmUpEnd);
    double[] wall = new double[runs];
    double[] cpu = new double[runs];
    for (int i = 0; i < runs; i++) {
      before.accept(run++);
      long cpuStart = cpuNanos.getAsLong();
      long start = System.nanoTime();
      decision.run();
      wall[i] = (System.nanoTime() - start) / 1e6;
      cpu[i] = (cpuNanos.getAsLong() - cpuStart) / 1e6;
    }
    out.printf(Locale.ROOT, "%-18s %-20s %9.1f %9.1f%n", size, name, median(wall), median(cpu));
    out.flush();
  }

  private static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }
}
