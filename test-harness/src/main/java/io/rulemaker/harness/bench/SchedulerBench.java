package io.rulemaker.harness.bench;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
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
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntConsumer;

/** Times decisions on large clusters and prints a table of medians. */
public final class SchedulerBench {
  private static final long NOW = 1_700_000_000L;

  /**
   * The number of elements and probes above which the graph is streamed instead of kept in memory.
   */
  private static final long STREAMING_THRESHOLD = 1_000_000;

  /** The CPU time allowed for JIT warm-up, in seconds. */
  private static final double WARM_UP_SECONDS = 10;

  /** The stride that spreads the failures of successive runs over the nodes. */
  private static final int FAILURE_STRIDE = 37;

  private static final Path PEER = Path.of("/usr/sbin/crm_simulate");

  private final List<String> own;
  private final Path directory;
  private final PrintWriter out;
  private final int runs;
  private final Duration limit;

  /**
   * Creates a benchmark.
   *
   * @param own the command that starts Rulemaker's {@code simulate}, without options
   * @param directory the directory for the generated clusters
   * @param runs the number of measured runs of each command, whose median is printed
   * @param limit the time after which a process is killed
   */
  public SchedulerBench(
      List<String> own, Path directory, PrintWriter out, int runs, Duration limit) {
    this.own = List.copyOf(own);
    this.directory = directory;
    this.out = out;
    this.runs = runs;
    this.limit = limit;
  }

  /** The size and initial state of a generated cluster. */
  public record Size(boolean running, int nodes, int resources) {
    /** Parses {@code start-64x1000} or {@code running-64x1000}. */
    public static Size parse(String text) {
      var matcher = java.util.regex.Pattern.compile("(start|running)-(\\d+)x(\\d+)").matcher(text);
      if (!matcher.matches()) {
        throw new IllegalArgumentException(
            "invalid cluster ["
                + text
                + "]: expected start-NODESxRESOURCES or running-NODESxRESOURCES");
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

  /** Returns ten typical user rules for the generated clusters. */
  public static PolicySource sampleUserRules() {
    String name = "ten-rules.drl";
    try (InputStream in = SchedulerBench.class.getResourceAsStream(name)) {
      return new PolicySource(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Measures cold processes of this scheduler and, if it is installed, of crm_simulate. */
  public void processes(List<Size> sizes) throws IOException, InterruptedException {
    out.printf("%-18s %-14s %9s %9s %9s%n", "cluster", "scheduler", "wall s", "cpu s", "peak MB");
    for (Size size : sizes) {
      Path cib = directory.resolve(size.toString().replace(' ', '-') + ".xml");
      if (size.elements() > CibReader.MAX_ELEMENTS) {
        out.printf("%-18s exceeds the file size limit: measured in memory only%n", size);
        continue;
      }
      try (Writer file = Files.newBufferedWriter(cib)) {
        CibWriter.write(size.cluster(), file);
      }
      List<String> arguments =
          List.of("-x", cib.toString(), "-Q", "-G", directory.resolve("graph.xml").toString());
      row(size, "rulemaker", own, arguments);
      if (Files.isExecutable(PEER)) {
        row(size, "crm_simulate", List.of(PEER.toString()), arguments);
      }
    }
  }

  private void row(Size size, String name, List<String> command, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> whole = new ArrayList<>(command);
    whole.addAll(arguments);
    List<ProcessRun> results = new ArrayList<>();
    ProcessRun.of(whole, limit);
    for (int i = 0; i < runs; i++) {
      results.add(ProcessRun.of(whole, limit));
    }
    boolean stopped = results.stream().anyMatch(run -> run.exit() == -1);
    out.printf(
        Locale.ROOT,
        "%-18s %-14s %9.2f %9.2f %9.0f%s%n",
        size,
        name,
        median(results.stream().mapToDouble(ProcessRun::wallSeconds).toArray()),
        median(results.stream().mapToDouble(ProcessRun::cpuSeconds).toArray()),
        median(results.stream().mapToDouble(ProcessRun::peakMegabytes).toArray()),
        stopped ? "  (killed at the time limit)" : "");
    out.flush();
  }

  /**
   * Measures decisions in this JVM after warm-up: from scratch and, for running clusters,
   * incrementally after one failed monitor.
   *
   * @param policies the policies used for the decisions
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
        printWarmRow(size, "from scratch", run -> {}, () -> scheduler.schedule(snapshot));
      } else {
        // The graph of a cluster start has an action for every resource and node, which is too
        // large to keep.
        printWarmRow(
            size,
            "graph not kept",
            run -> {},
            () -> scheduler.decide(scheduler.observe(snapshot), ScoreListener.NONE, synapse -> {}));
      }
      if (size.running()) {
        SchedulerSession session = new SchedulerSession(scheduler);
        session.decide(snapshot);
        printWarmRow(
            size,
            "one failed monitor",
            run -> {
              ScaleClusters.passMonitor(cib, failed(run - 1, size));
              session.decide(snapshot);
              ScaleClusters.failMonitor(cib, failed(run, size));
            },
            () -> session.decide(snapshot));
      }
    }
  }

  private static int failed(int run, Size size) {
    return Math.floorMod(run * FAILURE_STRIDE, size.resources());
  }

  /**
   * Warms up the JIT compiler for several seconds, then prints the median of the measured runs.
   *
   * @param before the untimed setup before each run, given the run number
   */
  private void printWarmRow(Size size, String name, IntConsumer before, Runnable decision) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long enough = threads.getCurrentThreadCpuTime() + (long) (1e9 * WARM_UP_SECONDS);
    int run = 0;
    do {
      before.accept(run++);
      decision.run();
    } while (threads.getCurrentThreadCpuTime() < enough);
    double[] wall = new double[runs];
    double[] cpu = new double[runs];
    for (int i = 0; i < runs; i++) {
      before.accept(run++);
      long cpuStart = threads.getCurrentThreadCpuTime();
      long start = System.nanoTime();
      decision.run();
      wall[i] = 1e3 * seconds(start);
      cpu[i] = (threads.getCurrentThreadCpuTime() - cpuStart) / 1e6;
    }
    out.printf(Locale.ROOT, "%-18s %-20s %9.1f %9.1f%n", size, name, median(wall), median(cpu));
    out.flush();
  }

  private static double seconds(long sinceNanos) {
    return (System.nanoTime() - sinceNanos) / 1e9;
  }

  private static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }
}
