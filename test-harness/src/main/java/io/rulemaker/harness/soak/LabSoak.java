package io.rulemaker.harness.soak;

import static io.rulemaker.harness.lab.cluster.SafetyFault.FREEZE_ACTIVE;
import static io.rulemaker.harness.lab.cluster.SafetyFault.FREEZE_LEADER_SERVICE;
import static io.rulemaker.harness.lab.cluster.SafetyFault.KILL_ACTIVE;
import static io.rulemaker.harness.lab.cluster.SafetyFault.KILL_BROKER;
import static io.rulemaker.harness.lab.cluster.SafetyFault.KILL_LEADER;
import static io.rulemaker.harness.lab.cluster.SafetyFault.PARTITION_OF_ACTIVE;
import static io.rulemaker.harness.lab.cluster.SafetyFault.POWER_LOSS_OF_ACTIVE;
import static io.rulemaker.harness.lab.cluster.SafetyFault.POWER_LOSS_OF_LEADER;
import static io.rulemaker.harness.lab.cluster.SafetyFault.UNPLUG_ACTIVE;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.cluster.Evidence;
import io.rulemaker.harness.lab.cluster.SafetyFault;
import io.rulemaker.harness.lab.cluster.SafetyTestRun;
import io.rulemaker.harness.lab.cluster.WebCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a lab cluster under faults and changes, and checks that the resource usage of one service,
 * the survivor, levels off. Each round creates resources with new names, injects one fault with the
 * checks of {@link SafetyTestRun}, and deletes the resources. The survivor is never restarted, and
 * alternates between leading and following.
 */
public final class LabSoak {
  /** The loss detection time. It is raised so that the test can share a small machine. */
  public static final long LOSS_DETECTION_MS = 3_000;

  private static final long CONVERGENCE_LIMIT_MS = 120_000;
  private static final int ROUNDS_PER_LEADERSHIP = 2;
  private static final int ROUNDS_PER_POLICY = 3;
  private static final int STORED_CONFIGURATIONS = 100;

  private static final List<SafetyFault> LEADER_FAULTS =
      List.of(KILL_LEADER, FREEZE_LEADER_SERVICE, POWER_LOSS_OF_LEADER);
  private static final List<SafetyFault> OTHER_FAULTS =
      List.of(
          KILL_ACTIVE,
          FREEZE_ACTIVE,
          PARTITION_OF_ACTIVE,
          UNPLUG_ACTIVE,
          POWER_LOSS_OF_ACTIVE,
          KILL_BROKER);

  /**
   * Keeps the web server, and thus its faults, away from the survivor. The series of scheduler
   * inputs and the event history are shortened so that they fill during the warm-up.
   */
  private static final String SETUP =
      """
      location web-not-on-survivor web -inf: %s
      property pe-input-series-max=50 pe-warn-series-max=5 pe-error-series-max=5
      property event-history-max=20
      """;

  private static final String RESOURCES =
      """
      primitive single-%1$d ocf:heartbeat:Dummy op monitor interval=5s
      primitive instance-%1$d ocf:heartbeat:Dummy op monitor interval=5s
      clone clone-%1$d instance-%1$d
      """;

  private static final String POLICY =
      """
      package soak;

      import io.rulemaker.rules.fact.Running;
      import io.rulemaker.rules.place.Stickiness;

      rule "a running resource stays on its node"
      when
          Running( $resource : resource, $node : node, !failed )
      then
          insertLogical( new Stickiness( $resource, $node, %d, "soak test" ) );
      end
      """;

  private final WebCluster cluster;
  private final Lab lab;
  private final Consumer<String> out;
  private final Evidence evidence;
  private final SafetyTestRun safety;
  private final String survivor;
  private final ServiceGauges gauges;
  private final FaultCounts faults;
  private int rounds;
  private int roundsInTerm;

  public LabSoak(WebCluster cluster, Consumer<String> out, Random random, Evidence evidence) {
    this.cluster = cluster;
    this.lab = cluster.lab();
    this.out = out;
    this.evidence = evidence;
    this.safety = new SafetyTestRun(cluster, out, random, evidence);
    this.survivor = lab.plan().hostNames().get(0);
    this.gauges = new ServiceGauges(lab, survivor);
    this.faults =
        new FaultCounts(
            Stream.concat(LEADER_FAULTS.stream(), OTHER_FAULTS.stream())
                .filter(fault -> fault.isSupportedBy(cluster.stack()))
                .toList());
  }

  /** Runs the test, prints its results, and returns whether it passed. */
  public boolean run(long durationMs) throws LabException {
    safety.prepare();
    cluster.stack().load(lab, survivor, SETUP.formatted(survivor));
    fillConfigurationHistory();
    UsageHistory usage = new UsageHistory(durationMs);
    try {
      runRounds(usage, durationMs);
    } catch (LabException e) {
      out.accept(evidence.save("soak"));
      throw e;
    } finally {
      faults.print(out);
      usage.print(out);
    }
    List<String> failures = new ArrayList<>(faults.failures());
    failures.addAll(usage.failures());
    failures.forEach(failure -> out.accept("FAILED: " + failure));
    out.accept("%s after %d rounds".formatted(failures.isEmpty() ? "passed" : "failed", rounds));
    return failures.isEmpty();
  }

  /** Fills the bounded history, which would otherwise grow for longer than a short test lasts. */
  private void fillConfigurationHistory() throws LabException {
    // Negative markers cannot hide the loss of a later change.
    for (int marker = -STORED_CONFIGURATIONS; marker < 0; marker++) {
      if (!cluster.stack().writeMarker(lab, survivor, String.valueOf(marker))) {
        throw new LabException("a configuration change was not acknowledged before any fault");
      }
    }
  }

  private void runRounds(UsageHistory usage, long durationMs) throws LabException {
    String processes = gauges.processes();
    long startMs = nowMs();
    while (nowMs() - startMs < durationMs) {
      if (roundsInTerm == ROUNDS_PER_LEADERSHIP) {
        deposeSurvivor();
      }
      runRound();
      if (!gauges.processes().equals(processes)) {
        throw new LabException("the service or its worker on " + survivor + " was restarted");
      }
      long atMs = nowMs() - startMs;
      out.accept("  usage after %d s: %s".formatted(atMs / 1000, gauges.sample(usage, atMs)));
    }
  }

  private static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private void runRound() throws LabException {
    if (rounds++ % ROUNDS_PER_POLICY == 0) {
      lab.write(survivor, "/tmp/soak.drl", "644", POLICY.formatted(rounds));
      lab.run(survivor, "rulemaker", "policy", "load", "/tmp/soak.drl");
    }
    cluster.stack().load(lab, survivor, RESOURCES.formatted(rounds));
    cluster.awaitAllConverged(CONVERGENCE_LIMIT_MS);
    boolean leads = cluster.stack().leader(lab, survivor).equals(survivor);
    out.accept("round %d: %s %s".formatted(rounds, survivor, leads ? "leads" : "follows"));
    roundsInTerm = leads ? roundsInTerm + 1 : 0;
    inject(faults.rarestOf(leads ? OTHER_FAULTS : LEADER_FAULTS));
    List<String> names =
        Stream.of("clone-", "instance-", "single-").map(name -> name + rounds).toList();
    cluster.stack().delete(lab, survivor, names);
    cluster.awaitAllConverged(CONVERGENCE_LIMIT_MS);
  }

  private void inject(SafetyFault fault) throws LabException {
    long before = powerOffs();
    SafetyTestRun.Result result = safety.run(fault, 1);
    faults.record(result, powerOffs() - before);
  }

  private long powerOffs() throws LabException {
    return lab.powerLog().stream().filter(line -> line.contains(" off ")).count();
  }

  /** Freezes the survivor until another member leads. Fencing is disabled in the meantime. */
  private void deposeSurvivor() throws LabException {
    String other = lab.plan().hostsExcept(survivor).get(0);
    out.accept("deposing " + survivor);
    setFencing(false);
    lab.faults().freezeService(survivor);
    WebCluster.await(
        "another member leads",
        CONVERGENCE_LIMIT_MS,
        () -> cluster.stack().isSettled(lab, other, lab.plan().hosts().subList(1, 3)));
    lab.script(survivor, "kill -CONT $(lab-service pid)");
    cluster.awaitAllConverged(CONVERGENCE_LIMIT_MS);
    setFencing(true);
  }

  private void setFencing(boolean enabled) throws LabException {
    lab.run(survivor, "rulemaker", "property", "set", "stonith-enabled=" + enabled);
    cluster.awaitAllConverged(CONVERGENCE_LIMIT_MS);
  }
}
