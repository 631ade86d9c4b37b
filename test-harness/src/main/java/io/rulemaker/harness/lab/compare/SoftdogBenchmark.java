package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.GuestImage;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.PhysicalServers;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.LabWitness;
import io.rulemaker.harness.lab.cluster.PacemakerStack;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Measures the time from a power loss until a resource starts elsewhere, on guest kernels with
 * {@code softdog} and default timeouts. Pacemaker uses diskless SBD. The runs alternate between the
 * leader and a follower.
 */
record SoftdogBenchmark(int members, Contender contender) implements Benchmark {
  static final List<SoftdogBenchmark> ALL =
      List.of(
          new SoftdogBenchmark(3, Contender.RULEMAKER),
          new SoftdogBenchmark(3, Contender.PACEMAKER),
          new SoftdogBenchmark(2, Contender.RULEMAKER));

  private static final long LIMIT_MS = 300_000;
  private static final long POLL_MS = 2_000;

  static Table table(Results results) {
    Table table = new Table(List.of("cluster", "downtime", "range", "runs"));
    for (SoftdogBenchmark each : ALL) {
      results.of(each).ifPresent(series -> table.add(each.row(series)));
    }
    return table;
  }

  private List<String> row(Series series) {
    return List.of(
        (contender == Contender.PACEMAKER ? "Pacemaker with diskless SBD" : "Rulemaker")
            + (members == 2 ? ", two members and a witness" : ", three members"),
        series.headline(Metric.DOWNTIME_MS),
        series.range(Metric.DOWNTIME_MS),
        String.valueOf(series.runs().size()));
  }

  @Override
  public String id() {
    return "softdog/" + (members == 2 ? "witness/" : "three/") + contender.id();
  }

  @Override
  public List<Run> measure(Settings settings) throws LabException {
    Path packages = Path.of(settings.launcher()).resolveSibling(GuestImage.DEFAULT_PACKAGES);
    LabPlan plan = settings.plan(LabPlan.numbered(members)).withGuests(GuestImage.build(packages));
    try (Lab lab = Lab.create(plan);
        LabWitness witness = members == 2 ? new LabWitness(lab) : null) {
      ClusterStack stack =
          contender == Contender.PACEMAKER ? startPacemaker(lab) : startRulemaker(lab, witness);
      stack.load(lab, plan.hostNames().get(0), "primitive db ocf:lab:Stamped\n");
      List<Run> runs = new ArrayList<>();
      for (int number = 1; number <= settings.runs(); number++) {
        boolean onLeader = number % 2 == 1;
        String victim = place(lab, stack, onLeader);
        runs.add(new Run(Map.of(Metric.DOWNTIME_MS, failOver(lab, victim))));
        String role = onLeader ? "leader" : "follower";
        settings.report().accept("  run %d, %s: %s".formatted(number, role, runs.get(number - 1)));
        if (settings.showLogs()) {
          for (String host : plan.hostsExcept(victim)) {
            settings.report().accept(lab.script(host, "journalctl -q -o short-unix --since=-40s"));
          }
        }
        if (number < settings.runs()) {
          lab.powerOn(victim);
        }
      }
      return runs;
    }
  }

  private static void runOnAll(Lab lab, String function) throws LabException {
    for (String host : lab.plan().hostNames()) {
      lab.write(host, "/root/softdog.sh", "644", LabIo.resource(Benchmark.class, "softdog.sh"));
      lab.script(host, ". /root/softdog.sh; " + function);
    }
  }

  private static ClusterStack startRulemaker(Lab lab, LabWitness witness) throws LabException {
    String first = lab.plan().hostNames().get(0);
    ClusterStack stack = new RulemakerStack();
    stack.install(lab);
    PhysicalServers.imitate(lab);
    runOnAll(lab, "start_rulemaker");
    awaitSettled(lab, stack);
    if (witness != null) {
      witness.join(lab, first);
      awaitSettled(lab, stack);
    }
    lab.run(first, "rulemaker", "cluster", "watchdog", "enable");
    return stack;
  }

  /** Guests have no network access, so they get the files of this machine's packages. */
  private static ClusterStack startPacemaker(Lab lab) throws LabException {
    String script = LabIo.resource(Benchmark.class, "softdog.sh");
    lab.script(Lab.CLIENT, script + "\narchive_pacemaker " + lab.sharedDirectory());
    runOnAll(lab, "unpack_pacemaker");
    ClusterStack stack = new PacemakerStack();
    stack.install(lab);
    runOnAll(lab, "start_pacemaker");
    awaitSettled(lab, stack);
    stack.load(lab, lab.plan().hostNames().get(0), "property stonith-watchdog-timeout=10s\n");
    return stack;
  }

  private static void awaitSettled(Lab lab, ClusterStack stack) throws LabException {
    WebCluster.await(
        "the cluster is idle",
        LIMIT_MS,
        () -> {
          Lab.pause(POLL_MS); // Each query takes processor time from a guest.
          return stack.isSettled(lab, lab.plan().hostNames().get(0), lab.plan().hosts());
        });
  }

  /** Moves the resource to the leader or a follower, and returns that host. */
  private static String place(Lab lab, ClusterStack stack, boolean onLeader) throws LabException {
    awaitSettled(lab, stack);
    String leader = stack.leader(lab, lab.plan().hostNames().get(0));
    String host = onLeader ? leader : lab.plan().hostsExcept(leader).get(0);
    stack.load(lab, leader, "location home db 100: " + host + "\n");
    WebCluster.await(
        "db runs on " + host, LIMIT_MS, () -> lab.attempt(host, "ls", "/run/db").succeeded());
    awaitSettled(lab, stack);
    // Do not always hit the same phase of the heartbeat timers.
    Lab.pause(ThreadLocalRandom.current().nextInt(10_000, 11_000));
    return host;
  }

  private static long failOver(Lab lab, String victim) throws LabException {
    Path stamp = lab.sharedDirectory().resolve("started");
    LabIo.run("remove " + stamp, () -> Files.delete(stamp));
    long offMs = System.currentTimeMillis();
    lab.powerOff(victim);
    WebCluster.await("db starts on another host", LIMIT_MS, () -> Files.exists(stamp));
    return LabIo.get("read " + stamp, () -> Files.getLastModifiedTime(stamp)).toMillis() - offMs;
  }
}
