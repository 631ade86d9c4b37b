package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.cluster.WebMonitor.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Measures the HTTP outage that a client sees after a failure of the active node.
 *
 * @param report receives a line for each run
 * @param random randomizes the time of each fault within one second, so that faults do not always
 *     hit the same phase of the cluster's timers
 */
public record OutageBenchmark(WebCluster cluster, Consumer<String> report, Random random) {
  private static final int POLL_MS = 10;
  private static final long LIMIT_MS = 60_000;

  /**
   * Measures the outage by powering off the active node repeatedly. The node rejoins as a passive
   * node after each run.
   */
  public DurationStatistics powerOff(int runs, boolean fencing) throws LabException {
    cluster.configure(WebConfiguration.web(cluster.address(), fencing));
    return measure(
        runs, active -> cluster.lab().powerOff(active), active -> cluster.lab().powerOn(active));
  }

  /** Measures a planned move of the virtual address while web servers keep running on all hosts. */
  public DurationStatistics measurePlannedMove(int runs) throws LabException {
    Lab lab = cluster.lab();
    for (LabHost host : lab.plan().hosts()) {
      lab.run(host.name(), "apache2", "-f", "/etc/httpd/conf/httpd.conf");
    }
    cluster.configure(WebConfiguration.addressOnly(cluster.address()));
    return measure(
        runs,
        active -> cluster.stack().move(lab, active, "vip", lab.plan().hostsExcept(active).get(0)),
        active -> cluster.stack().clearMove(lab, active, "vip"));
  }

  /** An action applied to the active node, to cause or to clear an outage. */
  private interface NodeAction {
    void perform(String active) throws LabException;
  }

  private DurationStatistics measure(int runs, NodeAction injector, NodeAction remedy)
      throws LabException {
    List<Long> outages = new ArrayList<>();
    try (WebMonitor web = new WebMonitor(cluster.lab(), cluster.address(), POLL_MS);
        AddressMonitor addresses = new AddressMonitor(cluster.lab(), cluster.address())) {
      long begin = System.currentTimeMillis();
      web.awaitPage(begin, LIMIT_MS);
      for (int run = 1; run <= runs; run++) {
        cluster.awaitConverged(LIMIT_MS);
        Lab.pause(500 + random.nextInt(1000));
        Outage outage = measureOnce(web, addresses, injector, remedy);
        outages.add(outage.milliseconds());
        report.accept(
            "  run " + run + ": " + outage.milliseconds() + " ms, next page: " + outage.page());
      }
      List<String> violations = addresses.findOverlappingOwners(begin);
      if (!violations.isEmpty()) {
        throw new LabException("split brain: " + String.join("; ", violations));
      }
    }
    return new DurationStatistics(outages);
  }

  private Outage measureOnce(
      WebMonitor web, AddressMonitor addresses, NodeAction injector, NodeAction remedy)
      throws LabException {
    List<String> holders = addresses.holders();
    if (holders.size() != 1) {
      throw new LabException("the address is on " + holders + ", but must be on exactly one host");
    }
    String active = holders.get(0);
    long since = System.currentTimeMillis();
    injector.perform(active);
    WebCluster.await(
        "another host serves the page",
        LIMIT_MS,
        () -> web.pageSince(since).filter(page -> !page.equals("hello " + active)).isPresent());
    Lab.pause(300);
    Outage outage =
        web.longestOutage(since).orElseThrow(() -> new LabException("no page was served"));
    remedy.perform(active);
    return outage;
  }
}
