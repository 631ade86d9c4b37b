package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.AddressMonitor;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.harness.lab.cluster.WebMonitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Measures a recovery on a follower while an unrelated start takes two minutes on the leader. */
record RecoveryBenchmark(Fault fault, Contender contender) implements Benchmark {
  private static final int POLL_MS = 10;
  private static final long LIMIT_MS = 200_000;
  private static final String RESOURCES =
      """
      primitive slow ocf:lab:Timed params run=0 op start timeout=300s
      primitive app ocf:lab:Timed op monitor interval=1s
      """;

  /** The failure from which the cluster recovers. */
  enum Fault {
    FAILOVER("fenced failover", Metric.DOWNTIME_MS),
    RESTART("restart of a crashed service, from the failed monitor", Metric.RESTART_MS);

    private final String title;
    private final Metric metric;

    Fault(String title, Metric metric) {
      this.title = title;
      this.metric = metric;
    }

    List<RecoveryBenchmark> benchmarks() {
      return Stream.of(Contender.RULEMAKER, Contender.PACEMAKER)
          .map(each -> new RecoveryBenchmark(this, each))
          .toList();
    }
  }

  /** Returns the results of all recovery benchmarks. */
  static Table table(Results results) {
    Table table = new Table(List.of("during a start of two minutes", "Rulemaker", "Pacemaker"));
    for (Fault fault : Fault.values()) {
      List<String> row = new ArrayList<>(List.of(fault.title));
      for (RecoveryBenchmark each : fault.benchmarks()) {
        row.add(
            results.of(each).map(series -> series.headline(fault.metric)).orElse("not measured"));
      }
      table.add(row);
    }
    return table;
  }

  @Override
  public String id() {
    return "recovery/" + fault.name().toLowerCase(Locale.ROOT) + "/" + contender.id();
  }

  @Override
  public List<Run> measure(Settings settings) throws LabException {
    LabPlan plan = settings.plan(WebCluster.hosts(FailoverCase.FENCED_FOLLOWER.hosts));
    String address = plan.address(AddressService.ADDRESS_NUMBER);
    try (ClusterAddress service =
            ClusterAddress.start(plan, FailoverCase.FENCED_FOLLOWER, contender);
        WebMonitor web = new WebMonitor(service.lab(), address, POLL_MS);
        AddressMonitor addresses = new AddressMonitor(service.lab(), address)) {
      web.awaitPage(0, LIMIT_MS);
      addResources(service.cluster());
      List<Run> runs = new ArrayList<>();
      for (int number = 1; number <= settings.runs(); number++) {
        service.prepare(addresses);
        String active = AddressService.holder(addresses);
        String leader = beginSlowStart(service.cluster(), active, number);
        long ms =
            fault == Fault.FAILOVER ? failOver(service, web, active) : crash(service.lab(), active);
        runs.add(new Run(Map.of(fault.metric, ms)));
        settings.report().accept("  run " + number + ": " + runs.get(number - 1));
        service.lab().run(leader, "rm", "/run/slow.hold", "/run/slow.held");
        if (fault == Fault.FAILOVER && number < settings.runs()) {
          service.restore(active);
        }
      }
      return runs;
    }
  }

  private static void addResources(WebCluster cluster) throws LabException {
    String agent = LabIo.resource(RecoveryBenchmark.class, "Timed");
    for (String host : cluster.lab().plan().hostNames()) {
      cluster.lab().write(host, "/usr/lib/ocf/resource.d/lab/Timed", "755", agent);
    }
    cluster.stack().load(cluster.lab(), cluster.anyHost(), RESOURCES);
  }

  /** Places the resources, restarts the slow one, and returns the host on which it is starting. */
  private static String beginSlowStart(WebCluster cluster, String follower, int run)
      throws LabException {
    Lab lab = cluster.lab();
    ClusterStack stack = cluster.stack();
    String leader = stack.leader(lab, follower);
    place(cluster, "slow", leader);
    place(cluster, "app", follower);
    cluster.awaitAllConverged(LIMIT_MS);
    lab.run(leader, "touch", "/run/slow.hold");
    stack.setParameter(lab, leader, "slow", "run", String.valueOf(run));
    awaitFile(lab, leader, "/run/slow.held");
    // Do not always hit the same phase of the heartbeat timers.
    Lab.pause(ThreadLocalRandom.current().nextInt(2000, 3000));
    return leader;
  }

  private static void place(WebCluster cluster, String resource, String host) throws LabException {
    String state = "/run/" + resource + ".started";
    if (!exists(cluster.lab(), host, state)) {
      cluster.stack().move(cluster.lab(), host, resource, host);
      awaitFile(cluster.lab(), host, state);
      cluster.stack().clearMove(cluster.lab(), host, resource);
    }
  }

  private static long failOver(ClusterAddress service, WebMonitor web, String active)
      throws LabException {
    long since = System.currentTimeMillis();
    service.disrupt(active);
    WebCluster.await(
        "another host serves the page",
        LIMIT_MS,
        () -> web.pageSince(since).filter(page -> !page.equals("hello " + active)).isPresent());
    return web.longestOutage(since)
        .orElseThrow(() -> new LabException("no page was served"))
        .milliseconds();
  }

  private static long crash(Lab lab, String host) throws LabException {
    lab.run(host, "rm", "-f", "/run/app.failed", "/run/app.started");
    awaitFile(lab, host, "/run/app.started");
    return Long.parseLong(lab.run(host, "cat", "/run/app.started").strip())
        - Long.parseLong(lab.run(host, "cat", "/run/app.failed").strip());
  }

  private static void awaitFile(Lab lab, String host, String file) throws LabException {
    WebCluster.await(file + " exists on " + host, LIMIT_MS, () -> exists(lab, host, file));
  }

  private static boolean exists(Lab lab, String host, String file) throws LabException {
    return lab.attempt(host, "test", "-s", file).succeeded();
  }
}
