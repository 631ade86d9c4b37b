package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.cluster.WebMonitor.Outage;
import java.util.Optional;
import java.util.function.Consumer;

/** Saturates the CPUs of all hosts and checks that no resource moves and no node is fenced. */
public record CpuLoadTestRun(WebCluster cluster, Consumer<String> report) {
  private static final int POLL_MS = 100;
  private static final long LIMIT_MS = 60_000;

  /**
   * Runs the load test.
   *
   * @param seconds how long the load lasts
   * @param perProcessor the number of busy processes per CPU on each host
   * @return the number of failovers and fencing events
   * @throws LabException if the page is no longer served after the load
   */
  public int run(long seconds, int perProcessor) throws LabException {
    cluster.configure(WebConfiguration.web(cluster.address(), true));
    try (WebMonitor web = new WebMonitor(cluster.lab(), cluster.address(), POLL_MS);
        AddressMonitor addresses = new AddressMonitor(cluster.lab(), cluster.address())) {
      long begin = System.currentTimeMillis();
      web.awaitPage(begin, LIMIT_MS);
      cluster.awaitConverged(LIMIT_MS);
      int powerBefore = cluster.lab().powerLog().size();
      int movesBefore = addresses.history().size();
      long busySince = System.currentTimeMillis();
      saturateCpus(seconds, perProcessor);
      Lab.pause(seconds * 1000);
      // A service that stopped for good causes no move, and leaves no gap between two responses.
      web.awaitPage(System.currentTimeMillis(), LIMIT_MS);
      int powerEvents = cluster.lab().powerLog().size() - powerBefore;
      int moves = addresses.history().size() - movesBefore;
      Optional<Outage> longest = web.longestOutage(busySince);
      report.accept(
          "  longest gap between responses: "
              + longest.map(outage -> outage.milliseconds() + " ms").orElse("no page was served"));
      return powerEvents + moves;
    }
  }

  private void saturateCpus(long seconds, int perProcessor) throws LabException {
    int processes = perProcessor * Runtime.getRuntime().availableProcessors();
    String loop =
        "setsid timeout " + seconds + " sh -c 'while :; do /bin/true; done' > /dev/null 2>&1 &";
    for (LabHost host : cluster.lab().plan().hosts()) {
      cluster.lab().run(host.name(), "sh", "-c", loop.repeat(processes));
    }
  }
}
