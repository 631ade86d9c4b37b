package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Injects faults into a cluster with fencing while its configuration changes continuously. Checks
 * that the virtual address is never on two hosts, that no action runs twice or on behalf of a
 * superseded leader, and that no acknowledged change is lost. Also measures the time until the
 * service recovers.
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
  private long marker = 1;

  /**
   * The result of one injection.
   *
   * @param lostChange whether an acknowledged configuration change was lost
   * @param acknowledged the number of acknowledged changes
   * @param anomalies other violations, such as unexpected fencing
   */
  public record Run(
      long convergenceMs, boolean lostChange, int acknowledged, List<String> anomalies) {
    /** Returns whether the web service was available again before the time limit. */
    public boolean hasRecovered() {
      return convergenceMs < LIMIT_MS;
    }

    boolean isSafe() {
      return !lostChange && anomalies.isEmpty();
    }
  }

  /**
   * The results of all injections of one fault.
   *
   * @param overlaps the number of periods in which two hosts held the address
   */
  public record Result(SafetyFault fault, List<Run> runs, int overlaps, ActionLog.Findings log) {
    public boolean isSafe() {
      return overlaps == 0 && log.isSafe() && runs.stream().allMatch(Run::isSafe);
    }

    private long count(Predicate<Run> condition) {
      return runs.stream().filter(condition).count();
    }

    @Override
    public String toString() {
      return String.join(
          ", ",
          fault + ": " + runs.size() + " runs",
          overlaps + " periods with the address on two hosts",
          "%s duplicate and %s stale-leader actions of %s"
              .formatted(log.duplicates().size(), log.stale().size(), log.actions()),
          count(run -> !run.anomalies().isEmpty()) + " runs with unexpected behavior",
          "%s runs lost any of %s acknowledged changes"
              .formatted(count(Run::lostChange), runs.stream().mapToInt(Run::acknowledged).sum()),
          "%s runs took over %s s to converge"
              .formatted(
                  count(run -> run.convergenceMs() > CONVERGENCE_LIMIT_MS),
                  CONVERGENCE_LIMIT_MS / 1000),
          "convergence " + new DurationStatistics(runs.stream().map(Run::convergenceMs).toList()));
    }
  }

  public SafetyTestRun(
      WebCluster cluster, Consumer<String> report, Random random, Evidence evidence) {
    this.cluster = cluster;
    this.report = report;
    this.random = random;
    this.evidence = evidence;
  }

  /** Injects a fault {@code count} times. Call {@link #prepare} first. */
  public Result run(SafetyFault fault, int count) throws LabException {
    List<Run> runs = new ArrayList<>();
    List<String> overlaps;
    ActionLog.Findings log;
    try (WebMonitor web = new WebMonitor(cluster.lab(), cluster.address(), POLL_MS);
        AddressMonitor addresses = new AddressMonitor(cluster.lab(), cluster.address())) {
      long begin = System.currentTimeMillis();
      for (int number = 1; number <= count; number++) {
        try {
          runs.add(runOnce(fault, web, addresses));
        } catch (LabException e) {
          throw new LabException(e.getMessage() + "; " + evidence.save("failed"), e);
        }
        reportRun(fault + " " + number, runs.get(number - 1));
      }
      overlaps = addresses.findOverlappingOwners(begin);
      log = ActionLog.since(cluster.lab(), begin).findings();
    }
    List<String> unsafe =
        Stream.of(overlaps, log.duplicates(), log.stale()).flatMap(List::stream).toList();
    unsafe.forEach(line -> report.accept("  NOT SAFE: " + line));
    if (!unsafe.isEmpty()) {
      report.accept("  " + evidence.save("unsafe"));
    }
    return new Result(fault, runs, overlaps.size(), log);
  }

  private void reportRun(String name, Run run) {
    report.accept(
        "  %s: converged after %s ms, %s changes acknowledged%s"
            .formatted(
                name, run.convergenceMs(), run.acknowledged(), run.lostChange() ? ", LOST" : ""));
    run.anomalies().forEach(line -> report.accept("  UNEXPECTED: " + line));
    if (!run.isSafe()) {
      report.accept("  " + evidence.save(run.lostChange() ? "lost" : "wrong"));
    }
  }

  /**
   * Configures the web server with fencing. If there are executors, the web server runs only on the
   * executors.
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

  private Run runOnce(SafetyFault fault, WebMonitor web, AddressMonitor addresses)
      throws LabException {
    Lab lab = cluster.lab();
    cluster.awaitConverged(LIMIT_MS);
    WebCluster.await("one host has the address", LIMIT_MS, () -> addresses.holders().size() == 1);
    String active = addresses.holders().get(0);
    String leader = cluster.stack().leader(lab, active);
    ConfigurationMarkerWriter writer =
        new ConfigurationMarkerWriter(lab, cluster.stack(), marker, random);
    int powerEventsBefore = lab.powerLog().size();
    long injectedAt;
    long convergenceMs;
    FaultInjection injection =
        new FaultInjection(fault, lab, cluster.stack(), active, leader, random);
    try (writer) {
      // Without an acknowledged change, the check for lost changes could not fail.
      WebCluster.await("a change is acknowledged", LIMIT_MS, () -> writer.accepted() > 0);
      Lab.pause(random.nextInt(2000));
      injectedAt = System.currentTimeMillis();
      injection.inject();
      long from = fault.isTimedFromFaultEnd() ? System.currentTimeMillis() : injectedAt;
      convergenceMs = awaitService(web, addresses, from, fault.takesHostDown()) - from;
      injection.clear(injectedAt);
      repair();
    }
    awaitRepaired();
    marker = Math.max(marker, writer.acknowledged()) + 1000;
    long since = injectedAt;
    List<String> anomalies =
        injection.anomalies(
            lab.powerLog().stream().skip(powerEventsBefore).toList(),
            addresses.history().stream().filter(period -> period.from() >= since).toList(),
            web.longestOutage(since).map(WebMonitor.Outage::milliseconds).orElse(Long.MAX_VALUE));
    return new Run(convergenceMs, isLost(writer.acknowledged()), writer.accepted(), anomalies);
  }

  /** Restores power, network and the cluster service on every host. */
  private void repair() throws LabException {
    Lab lab = cluster.lab();
    lab.network().heal();
    for (String host : cluster.lab().plan().hostNames()) {
      lab.powerOn(host);
      startService(host);
    }
  }

  /**
   * Starts the cluster service on a host. If the host is being fenced, the service starts at the
   * next boot instead.
   */
  private void startService(String host) throws LabException {
    try {
      cluster.lab().run(host, "lab-service", "start");
    } catch (LabException e) {
      report.accept("  " + host + " was fenced while its service was started: " + e.getMessage());
    }
  }

  /** Waits until all hosts have rejoined. After a timeout, power-cycles them and waits again. */
  private void awaitRepaired() throws LabException {
    try {
      cluster.awaitAllConverged(LIMIT_MS);
    } catch (LabException e) {
      report.accept("  STUCK: " + e.getMessage() + "; " + evidence.save("stuck"));
      report.accept("  power-cycling all hosts");
      for (String host : cluster.lab().plan().hostNames()) {
        cluster.lab().powerOff(host);
      }
      repair();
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
      // An outage may begin some time after the fault, so wait until service has been steady.
      if (since != 0 && now - since > STEADY_PERIOD_MS) {
        return since;
      }
      Lab.pause(POLL_MS);
    }
    return now;
  }

  /** Returns whether any host reports a marker older than the last acknowledged marker. */
  private boolean isLost(long acknowledged) throws LabException {
    for (LabHost host : cluster.lab().plan().hosts()) {
      long[] known = {0};
      WebCluster.await(
          host.name() + " reports its configuration",
          LIMIT_MS,
          () -> {
            Optional<String> marker = cluster.stack().readMarker(cluster.lab(), host.name());
            known[0] = marker.map(Long::parseLong).orElse(0L);
            return marker.isPresent();
          });
      if (known[0] < acknowledged) {
        report.accept(
            "  LOST: %s has marker %s, but %s was acknowledged"
                .formatted(host.name(), known[0], acknowledged));
        return true;
      }
    }
    return false;
  }
}
