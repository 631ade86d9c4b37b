package io.rulemaker.harness.lab.failover;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabDiagnostics;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.failover.FailoverResult.Outage;
import io.rulemaker.harness.lab.failover.WriteHistory.Write;
import io.rulemaker.harness.lab.failover.WriteHistory.WriterPeriod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Injects faults into a storage cluster while clients write to it. After each fault the service
 * must recover, the cluster must regain redundancy, no two servers may have accepted writes at the
 * same time, and the storage must contain every acknowledged write.
 */
public final class FailoverTestRun {
  private static final int DISK_MB = 512;

  /** How long to keep a fault active after the service recovers, to detect a second writer. */
  private static final long OBSERVATION_MS = 2_000;

  /** A service that acknowledges no write within this time is considered down. */
  private static final long SERVING_TIMEOUT_MS = 1_000;

  private final FailoverSetup setup;
  private final Lab lab;
  private final GuestCluster cluster;
  private final List<String> members;
  private final List<String> frontEnds;
  private final WriteHistory history = new WriteHistory();
  private final Random random = new Random();
  private final List<Outage> outages = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private int acknowledged;
  private int lost;

  /**
   * The options of a failover test.
   *
   * @param image the root image of the guests
   * @param program the command that runs Rulemaker on this machine, for the witness
   * @param faults the faults to inject, in order
   * @param fencing false disables fencing, to demonstrate that the checks can fail
   * @param evidence the directory in which the logs of a failed test are saved
   */
  public record Options(
      Path image, List<String> program, List<Fault> faults, boolean fencing, Path evidence) {}

  private FailoverTestRun(FailoverSetup setup, Lab lab, GuestCluster cluster) {
    this.setup = setup;
    this.lab = lab;
    this.cluster = cluster;
    members = names(setup.members());
    frontEnds = names(setup.frontEnds());
  }

  /**
   * Tests a setup in a dedicated lab.
   *
   * @param progress receives a line after each fault
   * @throws LabException if the lab cannot be created or removed
   */
  public static FailoverResult run(FailoverSetup setup, Options options, Consumer<String> progress)
      throws LabException {
    LabPlan plan = LabPlan.temporary(setup.toString(), setup.hosts(), DISK_MB, options.program());
    try (Lab lab = Lab.create(plan.withGuests(options.image()));
        GuestCluster cluster = new GuestCluster(lab, setup, options.fencing())) {
      return new FailoverTestRun(setup, lab, cluster).run(options, progress);
    }
  }

  private FailoverResult run(Options options, Consumer<String> progress) throws LabException {
    List<WritingClient> clients = new ArrayList<>();
    try {
      cluster.install();
      for (LabHost host : setup.hosts()) {
        clients.add(new WritingClient(host.name(), setup.protocol(lab, host), history));
      }
      awaitRecovery(System.currentTimeMillis());
      for (int i = 0; i < options.faults().size() && violations.isEmpty(); i++) {
        progress.accept(setup + ": " + test(options.faults().get(i)));
      }
    } catch (LabException e) {
      violations.add(e.getMessage());
      checkWriters(); // Two concurrent writers may be the cause of the failure.
    } finally {
      clients.forEach(WritingClient::close);
    }
    if (!violations.isEmpty()) {
      Path directory = options.evidence().resolve(lab.plan().name());
      new LabDiagnostics(lab)
          .collect(directory, Map.of("status", "rulemaker status -Af"), List.of());
      progress.accept(setup + ": the logs are in " + directory);
    }
    return new FailoverResult(setup, outages, acknowledged, lost, violations);
  }

  /**
   * Injects one fault, repairs it, and checks the write history. Returns a one-line description of
   * the outcome.
   */
  private String test(Fault fault) throws LabException {
    WriterPeriod before = current();
    String standby = members.get(1 - members.indexOf(before.host()));
    long startMs = WriteHistory.nowMs();
    long startEpochMs = System.currentTimeMillis();
    fault.inject(lab, before.host(), standby, random);
    if (fault.isPersistent()) {
      GuestCluster.await(
          "the cluster reacts to " + fault,
          () ->
              current().fromMs() != before.fromMs()
                  || cluster.fencedSince(startEpochMs).contains(standby));
      awaitService();
      Lab.pause(OBSERVATION_MS);
    }
    if (history.findConcurrentWriters(members).isEmpty()) {
      lab.network().heal();
      awaitRecovery(startEpochMs);
    }
    long outageMs = history.longestOutageMs(frontEnds, startMs, WriteHistory.nowMs());
    checkStorage();
    checkWriters();
    if (violations.isEmpty()) {
      outages.add(new Outage(fault, outageMs));
    }
    return "%s of %s: outage %d ms, now on %s, %d writes acknowledged, %d lost"
        .formatted(fault, before.host(), outageMs, current().host(), acknowledged, lost);
  }

  private void checkWriters() {
    history.findConcurrentWriters(members).forEach(each -> violations.add("Two writers: " + each));
  }

  private void checkStorage() throws LabException {
    List<Write> writes = history.to(names(setup.hosts()));
    List<Long> missing = WriteHistory.lost(writes, cluster.storedIds(current().host()));
    acknowledged = writes.size();
    lost = missing.size();
    if (lost > 0) {
      violations.add("Lost writes: %d, the first with id %d".formatted(lost, missing.get(0)));
    }
  }

  /** Waits until the cluster is healthy and serving. Reboots nodes that fencing left running. */
  private void awaitRecovery(long faultEpochMs) throws LabException {
    long[] rebootedEpochMs = {faultEpochMs};
    GuestCluster.await(
        "the cluster is healthy",
        () -> {
          if (setup.needsRebootAfterFencing()) {
            Set<String> fenced = cluster.fencedSince(rebootedEpochMs[0]);
            for (String node : fenced) {
              rebootedEpochMs[0] = System.currentTimeMillis();
              lab.powerOff(node);
            }
          }
          for (String member : members) {
            lab.powerOn(member);
          }
          return cluster.isHealthy() && isServing();
        });
  }

  private boolean isServing() throws LabException {
    long sinceMs = WriteHistory.nowMs();
    Lab.pause(SERVING_TIMEOUT_MS);
    return history.isServingSince(frontEnds, sinceMs) && history.isServingSince(members, sinceMs);
  }

  private void awaitService() throws LabException {
    GuestCluster.await("the service accepts writes", this::isServing);
  }

  /** Returns the write period of the server that most recently began to accept writes. */
  private WriterPeriod current() {
    List<WriterPeriod> writerPeriods = history.writerPeriods(members);
    return writerPeriods.get(writerPeriods.size() - 1);
  }

  private static List<String> names(List<LabHost> hosts) {
    return hosts.stream().map(LabHost::name).toList();
  }
}
