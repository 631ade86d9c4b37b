package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.Disturbance;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.AddressMonitor;
import io.rulemaker.harness.lab.cluster.AddressMonitor.OwnershipPeriod;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Measures the longest pause and the longest blackout of the host with the virtual IP address that
 * neither restart nor move the address, and power off no host. It has one run, because each result
 * takes several trials.
 *
 * @param cluster the failover case whose cluster is disturbed
 */
record ToleranceBenchmark(FailoverCase cluster, Contender contender) implements Benchmark {
  /** How long a trial waits for a delayed reaction after the disturbance has ended, in ms. */
  private static final long OBSERVATION_MS = 4_000;

  @Override
  public String id() {
    return "tolerance/" + cluster.id() + "/" + contender.id();
  }

  @Override
  public List<Run> measure(Settings settings) throws LabException {
    LabPlan plan = settings.plan(WebCluster.hosts(cluster.hosts));
    String address = plan.address(AddressService.ADDRESS_NUMBER);
    ToleranceSearch search = new ToleranceSearch(contender.exclusionMs(cluster.hosts));
    Map<Metric, Long> values = new EnumMap<>(Metric.class);
    values.put(Metric.RESOLUTION_MS, search.stepMs());
    try (AddressService service = AddressService.start(plan, cluster, contender);
        AddressMonitor addresses = new AddressMonitor(service.lab(), address)) {
      WebCluster.await("a host has the address", 60_000, () -> !addresses.holders().isEmpty());
      Session session = new Session(settings, service, addresses);
      for (Metric metric : Metric.TOLERANCES) {
        values.put(
            metric, search.longestMs(maxStartMs(metric), ms -> session.isTolerated(metric, ms)));
      }
    }
    return List.of(new Run(values));
  }

  /** A pause that outlasts the watchdog resets the host, whatever the loss detection time is. */
  private long maxStartMs(Metric metric) {
    return metric == Metric.PAUSE_MS && cluster.fencing == FailoverCase.Fencing.WATCHDOG
        ? RulemakerStack.WITNESS_WATCHDOG_SECONDS * 1_000L
        : Long.MAX_VALUE;
  }

  /** The running lab and its monitor. */
  private record Session(Settings settings, AddressService service, AddressMonitor addresses) {
    boolean isTolerated(Metric metric, long durationMs) throws LabException {
      Lab lab = service.lab();
      for (String host : lab.plan().hostNames()) {
        if (!lab.isOn(host)) {
          service.restore(host);
        }
      }
      service.prepare(addresses);
      // Do not always hit the same phase of the heartbeat timers.
      Lab.pause(ThreadLocalRandom.current().nextInt(1000));
      String active = AddressService.holder(addresses);
      List<OwnershipPeriod> owners = addresses.history();
      List<String> power = lab.powerLog();
      if (metric == Metric.PAUSE_MS) {
        new Disturbance(lab).pause(active, durationMs);
      } else {
        new Disturbance(lab).blackout(active, durationMs);
      }
      Lab.pause(OBSERVATION_MS);
      service.awaitConverged();
      boolean tolerated = owners.equals(addresses.history()) && power.equals(lab.powerLog());
      String outcome = tolerated ? "yes" : "no";
      settings.report().accept("  %s of %s ms: %s".formatted(metric.label, durationMs, outcome));
      return tolerated;
    }
  }
}
