package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.AddressMonitor;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.harness.lab.cluster.WebMonitor;
import io.rulemaker.harness.lab.cluster.WebMonitor.Outage;
import io.rulemaker.harness.lab.compare.Contender.Product;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** Measures the HTTP outage that a client sees when the virtual IP address changes its host. */
record FailoverBenchmark(FailoverCase failover, Contender contender) implements Benchmark {
  private static final int POLL_MS = 10;
  private static final long LIMIT_MS = 60_000;

  @Override
  public String id() {
    return "failover/" + failover.id() + "/" + contender.id();
  }

  @Override
  public List<Run> measure(Settings settings) throws LabException {
    LabPlan plan = settings.plan(WebCluster.hosts(failover.hosts));
    String address = plan.address(AddressService.ADDRESS_NUMBER);
    try (AddressService service = AddressService.start(plan, failover, contender);
        WebMonitor web = new WebMonitor(service.lab(), address, POLL_MS);
        AddressMonitor addresses = new AddressMonitor(service.lab(), address)) {
      web.awaitPage(0, LIMIT_MS);
      return new Session(settings, service, web, addresses).repeat();
    }
  }

  String label() {
    return contender.label(failover.hosts);
  }

  /** Returns the benchmark that disturbs the leader of the same kind of cluster. */
  ToleranceBenchmark tolerance() {
    FailoverCase cluster =
        switch (failover) {
          case FOLLOWER,
              LEADER,
              FENCED_FOLLOWER,
              FENCED_LEADER,
              UNPLUGGED_LEADER,
              IPMI_FOLLOWER,
              IPMI_LEADER ->
              contender.product == Product.KEEPALIVED
                  ? FailoverCase.LEADER
                  : FailoverCase.FENCED_LEADER;
          case WITNESS_FOLLOWER, WITNESS_LEADER -> FailoverCase.WITNESS_LEADER;
          case APACHE, MOVE -> FailoverCase.APACHE;
        };
    return new ToleranceBenchmark(cluster, contender);
  }

  /** The running lab and its monitors. */
  private record Session(
      Settings settings, AddressService service, WebMonitor web, AddressMonitor addresses) {
    List<Run> repeat() throws LabException {
      long begin = System.currentTimeMillis();
      List<Run> runs = new ArrayList<>();
      while (true) {
        service.prepare(addresses);
        // Do not always hit the same phase of the heartbeat timers.
        Lab.pause(ThreadLocalRandom.current().nextInt(1000));
        String active = AddressService.holder(addresses);
        Run run = measureOnce(active);
        runs.add(run);
        settings.report().accept("  run " + runs.size() + ": " + run);
        List<String> violations = addresses.findOverlappingOwners(begin);
        if (!violations.isEmpty()) {
          throw new LabException("split brain: " + String.join("; ", violations));
        }
        if (runs.size() == settings.runs() || run.timedOut() != null) {
          return runs;
        }
        service.restore(active);
      }
    }

    private Run measureOnce(String active) throws LabException {
      long since = System.currentTimeMillis();
      service.disrupt(active);
      while (web.pageSince(since).filter(page -> !page.equals("hello " + active)).isEmpty()) {
        if (System.currentTimeMillis() > since + LIMIT_MS) {
          return new Run(Map.of(Metric.DOWNTIME_MS, LIMIT_MS), Metric.DOWNTIME_MS);
        }
        Lab.pause(300);
      }
      Outage outage =
          web.longestOutage(since).orElseThrow(() -> new LabException("no page was served"));
      if (settings.showLogs()) {
        service
            .log(outage, active)
            .lines()
            .forEach(line -> settings.report().accept("    " + line));
      }
      Map<Metric, Long> values = new HashMap<>(service.phases(outage, active));
      values.put(Metric.DOWNTIME_MS, outage.milliseconds());
      return new Run(values);
    }
  }
}
