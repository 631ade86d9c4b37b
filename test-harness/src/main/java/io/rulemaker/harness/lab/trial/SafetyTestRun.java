package io.rulemaker.harness.lab.trial;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Injects faults into a cluster with fencing while its configuration changes continuously. Checks
 * that the virtual address is never on two hosts, that no action runs twice or on behalf of a
 * superseded leader, that no acknowledged change is lost, and that the service recovers and the
 * cluster converges within 10 s.
 */
public final class SafetyTestRun {
  private static final int POLL_MS = 20;
  private static final long LIMIT_MS = 60_000;
  private static final long CONVERGENCE_LIMIT_MS = 10_000;
  private static final long RECENT_RESPONSE_WINDOW_MS = 400;
  private static final long STEADY_PERIOD_MS = 4_000;

  private final WebCluster cluster;
  private final Consumer<String> report;
  private final Random random;
  private final Evidence evidence;
  private long mark = 1;

  /**
   * The aggregated results of all runs of one fault.
   *
   * @param runs how often the fault was injected
   * @param doubles the number of periods in which two hosts held the address
   * @param actions the number of agent actions, excluding recurring monitors
   * @param twice the number of actions that ran twice
   * @param stale the number of actions that ran on behalf of a superseded leader
   * @param wrong the number of runs with other violations, such as unexpected fencing
   * @param lost the number of runs that lost an acknowledged change
   * @param late the number of runs that took longer than 10 s to converge
   * @param settling the convergence time of each run
   * @param acknowledged the number of configuration changes acknowledged across all runs
   */
  public record Result(
      SafetyFault fault,
      int runs,
      int doubles,
      int actions,
      int twice,
      int stale,
      int wrong,
      int lost,
      int late,
      DurationStatistics settling,
      int acknowledged) {
    public boolean isSafe() {
      return doubles == 0 && twice == 0 && stale == 0 && wrong == 0 && lost == 0;
    }

    @Override
    public String toString() {
      return fault
          + ": "
          + runs
          + " runs, address on two hosts "
          + doubles
          + ", duplicate actions "
          + twice
          + " and stale-leader actions "
          + stale
          + " of "
          + actions
          + (fault.needsExecutors() ? ", unexpected behavior " + wrong : "")
          + ", acknowledged changes lost "
          + lost
          + " of "
          + acknowledged
          + ", converged later than "
          + CONVERGENCE_LIMIT_MS / 1000
          + " s "
          + late
          + "; convergence "
          + settling;
    }
  }

  /** The result of one run. */
  private record Finding(long settledMs, boolean lost, int acknowledged, List<String> anomalies) {}

  public SafetyTestRun(
      WebCluster cluster, Consumer<String> report, Random random, Evidence evidence) {
    this.cluster = cluster;
    this.report = report;
    this.random = random;
    this.evidence = evidence;
  }

  /**
   * Injects a fault {@code runs} times. The cluster must have been configured by {@link #prepare}.
   */
  public Result run(SafetyFault fault, int runs) throws LabException {
    List<Long> settling = new ArrayList<>();
    int wrong = 0;
    int lost = 0;
    int late = 0;
    int acknowledged = 0;
    List<String> doubles;
    ActionLog.Findings done;
    try (WebMonitor web = new WebMonitor(cluster.lab(), cluster.address(), POLL_MS);
        AddressMonitor addresses = new AddressMonitor(cluster.lab(), cluster.address())) {
      long begin = System.currentTimeMillis();
      for (int run = 1; run <= runs; run++) {
        Finding finding = runOnceWithDiagnostics(fault, web, addresses);
        settling.add(finding.settledMs());
        wrong += finding.anomalies().isEmpty() ? 0 : 1;
        lost += finding.lost() ? 1 : 0;
        late += finding.settledMs() > CONVERGENCE_LIMIT_MS ? 1 : 0;
        acknowledged += finding.acknowledged();
        report.accept(
            "  "
                + fault
                + " "
                + run
                + ": converged after "
                + finding.settledMs()
                + " ms, "
                + finding.acknowledged()
                + " changes acknowledged"
                + (finding.lost() ? ", LOST" : ""));
        finding.anomalies().forEach(line -> report.accept("  UNEXPECTED: " + line));
        if (finding.lost() || !finding.anomalies().isEmpty()) {
          report.accept("  " + evidence.keep(finding.lost() ? "lost" : "wrong"));
        }
      }
      doubles = addresses.findOverlappingOwners(begin);
      done = ActionLog.since(cluster.lab(), begin).findings();
    }
    List<String> unsafe =
        Stream.of(doubles, done.twice(), done.stale()).flatMap(List::stream).toList();
    unsafe.forEach(line -> report.accept("  NOT SAFE: " + line));
    if (!unsafe.isEmpty()) {
      report.accept("  " + evidence.keep("unsafe"));
    }
    return new Result(
        fault,
        runs,
        doubles.size(),
        done.actions(),
        done.twice().size(),
        done.stale().size(),
        wrong,
        lost,
        late,
        new DurationStatistics(settling),
        acknowledged);
  }

  /**
   * Configures the web server with fencing enabled. If there are executors, the web server runs
   * only on them.
   */
  public void prepare() throws LabException {
    for (LabHost host : cluster.lab().plan().hosts()) {
      for (String agent : WebConfiguration.AGENTS) {
        cluster.lab().faults().recordAgentCalls(host.name(), agent);
      }
    }
    cluster.configure(
        cluster.lab().plan().executors().isEmpty()
            ? WebConfiguration.web(cluster.address(), true)
            : WebConfiguration.webOnExecutors(cluster.address()));
    cluster.awaitConverged(LIMIT_MS);
  }

  private Finding runOnceWithDiagnostics(
      SafetyFault fault, WebMonitor web, AddressMonitor addresses) throws LabException {
    try {
      return once(fault, web, addresses);
    } catch (LabException e) {
      throw new LabException(e.getMessage() + "; " + evidence.keep("failed"), e);
    }
  }

  private Finding once(SafetyFault fault, WebMonitor web, AddressMonitor addresses)
      throws LabException {
    Lab lab = cluster.lab();
    cluster.awaitConverged(LIMIT_MS);
    WebCluster.await("one host has the address", LIMIT_MS, () -> addresses.holders().size() == 1);
    String active = addresses.holders().get(0);
    String leader = cluster.stack().leader(lab, active);
    List<String> all = lab.plan().hosts().stream().map(LabHost::name).toList();
    ConfigurationMarkerWriter writer =
        new ConfigurationMarkerWriter(lab, cluster.stack(), mark, random);
    int switched = lab.powerLog().size();
    long injectedAt;
    long settled;
    SafetyFault.FaultContext context =
        new SafetyFault.FaultContext(lab, cluster.stack(), active, leader, all, random);
    try (writer) {
      Lab.pause(random.nextInt(2000));
      injectedAt = System.currentTimeMillis();
      fault.injectFault(context);
      long from = fault.isTimedFromFaultEnd() ? System.currentTimeMillis() : injectedAt;
      settled = awaitService(web, addresses, from, fault.takesHostDown()) - from;
      fault.clearFault(context, injectedAt);
      repair(all);
    }
    awaitRepaired(all);
    mark = Math.max(mark, writer.acknowledged()) + 1000;
    long since = injectedAt;
    SafetyFault.FaultObservations observations =
        new SafetyFault.FaultObservations(
            lab.powerLog().stream().skip(switched).toList(),
            addresses.history().stream().filter(holding -> holding.from() >= since).toList(),
            web.longestOutage(since).map(WebMonitor.Outage::milliseconds).orElse(Long.MAX_VALUE));
    return new Finding(
        settled,
        isLost(writer.acknowledged()),
        writer.accepted(),
        fault.anomalies(context, observations));
  }

  /** Restores power, network and the cluster service on every host. */
  private void repair(List<String> all) throws LabException {
    Lab lab = cluster.lab();
    lab.network().heal();
    for (String host : all) {
      lab.powerOn(host);
      startService(host);
    }
  }

  /**
   * Starts a host's service. If the host is being fenced, the service starts at the next boot
   * instead.
   */
  private void startService(String host) throws LabException {
    try {
      cluster.lab().run(host, "lab-service", "start");
    } catch (LabException e) {
      report.accept("  " + host + " was fenced while its service was started: " + e.getMessage());
    }
  }

  /**
   * Waits until all hosts have rejoined the cluster. If that times out, power-cycles all hosts once
   * and waits again.
   */
  private void awaitRepaired(List<String> all) throws LabException {
    try {
      cluster.awaitAllConverged(LIMIT_MS);
    } catch (LabException e) {
      report.accept("  STUCK: " + e.getMessage() + "; " + evidence.keep("stuck"));
      report.accept("  power-cycling all hosts");
      for (String host : all) {
        cluster.lab().powerOff(host);
      }
      repair(all);
      cluster.awaitAllConverged(LIMIT_MS);
    }
  }

  /**
   * Waits until exactly one host holds the address and serves the page steadily.
   *
   * @param afterFault whether a host must have acquired the address after {@code injectedAt}
   * @return the time at which steady service began, or the time of the timeout, in ms since the
   *     epoch
   */
  private static long awaitService(
      WebMonitor web, AddressMonitor addresses, long injectedAt, boolean afterFault)
      throws LabException {
    long since = 0;
    long now = injectedAt;
    while (now - injectedAt < LIMIT_MS) {
      now = System.currentTimeMillis();
      boolean served =
          addresses.holders().size() == 1
              && (!afterFault
                  || addresses.history().stream().anyMatch(taken -> taken.from() >= injectedAt))
              && web.pageSince(Math.max(injectedAt, now - RECENT_RESPONSE_WINDOW_MS)).isPresent();
      since = !served ? 0 : since == 0 ? now : since;
      // An outage takes a moment to show, so a response that predates the fault must not count as
      // recovery.
      if (since != 0 && now - since > STEADY_PERIOD_MS) {
        return since;
      }
      Lab.pause(POLL_MS);
    }
    return now;
  }

  /** Returns whether any host lacks an acknowledged change. */
  private boolean isLost(long acknowledged) throws LabException {
    for (LabHost host : cluster.lab().plan().hosts()) {
      long[] known = {0};
      WebCluster.await(
          host.name() + " reports its configuration",
          LIMIT_MS,
          () -> {
            Optional<String> mark = cluster.stack().mark(cluster.lab(), host.name());
            known[0] = mark.map(Long::parseLong).orElse(0L);
            return mark.isPresent();
          });
      if (known[0] < acknowledged) {
        report.accept(
            "  LOST: "
                + host.name()
                + " has "
                + known[0]
                + ", but "
                + acknowledged
                + " was acknowledged");
        return true;
      }
    }
    return false;
  }
}
