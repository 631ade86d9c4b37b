package io.rulemaker.harness.sim;

import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedPolicies.DecisionOutcome;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Injects random host, network, disk and agent faults into a simulated cluster. */
final class RandomFaults {

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final ServiceFaults services;
  private final RandomChoices random;
  private final NetworkFaults network;
  private final long normalDecisionMs;
  private final List<HostFault> hostFaults = new ArrayList<>();
  private final List<String> history = new ArrayList<>();
  private PresenceTopic brokers;
  private boolean ended;
  private SimulatedMachine survivor;

  RandomFaults(
      VirtualCluster cluster,
      SimulatedOperator operator,
      ServiceTruth truth,
      RandomChoices random) {
    this.services = new ServiceFaults(cluster, operator, truth, random);
    this.cluster = cluster;
    this.operator = operator;
    this.random = random;
    this.network = new NetworkFaults(cluster, random);
    // Slow decisions simulate a very large cluster.
    this.normalDecisionMs = random.percent(5) ? random.between(100, 3_000) : 0;
    cluster.setDecisionDuration(normalDecisionMs);
  }

  int faults() {
    return history.size();
  }

  /** Returns the faults so far, each with its time in seconds. */
  List<String> history() {
    return history;
  }

  /** Adds a fault to the history and the trace. */
  void record(String fault) {
    log("fault", fault);
    history.add(cluster.trace().sinceStartMs() / 1000 + " s " + fault);
  }

  /** Enables the faults of the broker's clock. */
  void useBrokers(PresenceTopic topic) {
    brokers = topic;
  }

  /** Exempts a machine from the faults that would end its service. It can still be partitioned. */
  void spare(SimulatedMachine machine) {
    survivor = machine;
  }

  private SimulatedMachine victim() {
    return random.pick(cluster.all().stream().filter(machine -> machine != survivor).toList());
  }

  /** Schedules a host fault that lasts until {@link #end}, a resource failure and a change. */
  void planOnOneHost(SimulatedMachine machine, long withinMs) {

    HostFault.Kind kind = random.pick(List.of(HostFault.Kind.values()));
    record(kind + " " + machine.name());
    hostFaults.add(HostFault.inject(kind, machine, random));
    later(
        random.between(0, (int) withinMs),
        () -> inject(FaultKind.SERVICE_FAILURE, random.pick(cluster.all())));
    later(random.between(0, (int) withinMs), operator::moveRandomResource);
  }

  /**
   * Schedules {@code number} faults of a few kinds within {@code withinMs}. Faults interact only if
   * they meet, so many follow the previous one closely, or affect the same machine.
   */
  void plan(int number, long withinMs) {
    if (random.percent(35)) {
      cluster.faultRates().failures = (int) random.skewedLow(0, 60);
      cluster.faultRates().hangs = (int) random.skewedLow(0, 10);
    }
    List<FaultKind> kinds = FaultKind.swarm(this::isPossible, random);
    SimulatedMachine favorite = victim();
    long atMs = 0;
    for (int i = 0; i < number; i++) {
      atMs =
          random.percent(40)
              ? atMs + random.skewedLow(0, 15_000)
              : random.between(0, (int) withinMs);
      later(
          atMs % withinMs,
          () -> inject(random.pick(kinds), random.percent(40) ? favorite : victim()));
      if (random.percent(50)) {
        later((atMs + random.skewedLow(0, 30_000)) % withinMs, operator::issueRandomCommand);
      }
    }
  }

  /**
   * Schedules changes of the tie breaker within {@code withinMs}. Each moves the quorum of a half.
   */
  void planQuorumChanges(long withinMs, RandomChoices changes) {
    for (int left = changes.percent(20) ? changes.between(1, 4) : 0; left > 0; left--) {
      later(
          changes.between(0, (int) withinMs - 1),
          () -> {
            String node = changes.percent(80) ? changes.pick(cluster.machines()).name() : "";
            SimulatedMachine asked = changes.pick(cluster.machines());
            if (asked.serves()) {
              record("tie breaker '" + node + "'");
              Map<String, String> settings =
                  Map.of(
                      "auto_tie_breaker",
                      Boolean.toString(!node.isEmpty()),
                      "auto_tie_breaker_node",
                      node);
              asked.service().ask(new Command.ChangeQuorum(settings), reply -> {});
            }
          });
    }
  }

  /** Schedules up to two crashes within {@code withinMs}, after which the host boots by itself. */
  void planCrashes(long withinMs, RandomChoices crashes) {
    for (int left = crashes.between(0, 2); left > 0; left--) {
      later(
          crashes.between(0, (int) withinMs - 1),
          () -> {
            SimulatedMachine machine = crashes.pick(cluster.all());
            record("crash " + machine.name());
            cluster.crash(machine);
          });
    }
  }

  /**
   * Starts the nodes at different times, with some links initially down in one or both directions.
   */
  void startStaggered(RandomChoices start) {
    cluster.network().delivery().setAcceptsUnknownSenders(start.percent(50));
    if (start.percent(20)) {
      cluster.network().delivery().loses(start.between(1, 50));
      later(20_000, () -> cluster.network().delivery().loses(0));
    }
    for (SimulatedMachine machine : cluster.all()) {
      later(start.skewedLow(0, 15_000), () -> cluster.boot(machine));
      for (SimulatedMachine other : cluster.all()) {
        if (other != machine && start.percent(30)) {
          network.cut(machine.name(), other.name(), start.skewedLow(500, 30_000));
        }
      }
    }
  }

  boolean isPossible(FaultKind kind) {
    return switch (kind) {
      case WITNESS_FAULT, WITNESS_RESTARTS -> cluster.witness() != null;
      case BROKER_CLOCK_STEP -> brokers != null;
      case DATE_RULE -> survivor == null; // A soak test would accumulate the rules.

      case BROKEN_PATH, ONE_WAY_LOSS -> !cluster.network().usesBrokers();
      default -> true;
    };
  }

  /** Injects a fault for a random time, unless the faults have ended. */
  void inject(FaultKind kind, SimulatedMachine machine) {
    inject(kind, machine, "");
  }

  /** Injects a fault, and appends its occasion to the entry in the history. */
  void inject(FaultKind kind, SimulatedMachine machine, String occasion) {
    if (ended || !cluster.all().contains(machine)) {
      return;
    }
    record(kind + " " + machine.name() + occasion);
    long forMs = durationMs();
    switch (kind) {
      case POWER_LOSS -> losePower(machine);
      case KILL -> kill(machine);
      case PAUSE, STALL -> pause(machine, kind == FaultKind.STALL, Math.min(forMs, 20_000));
      case HOST_FREEZE -> inject(HostFault.Kind.HOST_FROZEN, machine, Math.min(forMs, 40_000));
      case CRASH_LOOP -> crashInLoop(machine);
      case CLOCK_STEP -> stepClock(machine);
      case ISOLATION -> isolate(machine, forMs);
      case PARTITION -> network.partition();
      case BROKEN_PATH -> network.cutPath(machine, forMs);
      case ONE_WAY_LOSS -> network.cutOneWay(machine, forMs);
      case FLAPPING_LINK ->
          inject(HostFault.Kind.FLAPPING_LINK, machine, random.between(5_000, 90_000));
      case SLOW_LINK -> network.slowDown(machine, forMs);
      case SLOW_NETWORK -> network.slowDown();
      case NETWORK_OUTAGE -> network.disconnectAll();
      case LATE_MESSAGES -> network.delayMessages(machine, Math.min(forMs, 20_000));
      case WITNESS_FAULT -> network.injectWitnessFault();
      case WITNESS_RESTARTS ->
          network.restartWitnessRepeatedly(machine, random.between(5_000, 40_000));
      case BROKER_CLOCK_STEP -> brokers.stepClock(random);
      case FULL_DISK -> during(forMs, machine.disk()::setFull);
      case READ_ONLY_DISK -> during(forMs, machine.disk()::setFailing);
      case SLOW_DISK ->
          during(
              forMs, on -> machine.disk().setExtraLatency(on ? random.skewedLow(100, 6_000) : 0));
      case BROKEN_FENCING -> breakFencing(machine);
      case LATE_FENCING_RESULT -> confirmFencingLate();
      case SERVICE_FAILURE -> services.breakService(machine);
      case FAILING_MONITORS -> services.failMonitors(machine, random.between(10_000, 60_000));
      case SLOW_OPERATIONS -> services.slowDownOperations(machine, forMs);
      case DATE_RULE -> services.addDateRule(machine, forMs);
      case SLOW_DECISIONS -> slowDownDecisions();
      case FAILING_DECISIONS -> injectDecisionFailures();
      case FAILING_POLICY ->
          cluster.install(
              random.pick(List.of("first.drl", "second.drl")),
              random.pick(List.of(DecisionOutcome.values())));
      case RESIGNATION ->
          Optional.ofNullable(cluster.leader())
              .ifPresent(
                  leader -> leader.service().take(new MemberInput.DeciderUnavailable("simulated")));
      case POWER_LOSS_IN_CHANGE -> changeAndLosePower();
      case JOIN_IN_ISOLATION -> joinDuringIsolation(machine);
      case LEADER_RESTART -> restartLeaderAndIsolate(machine);
      case ISOLATED_SHUTDOWN -> shutDownAndIsolate(machine);
      case ISOLATED_LEADER -> failResourceAndPartitionLeader();
      case CLUSTER_RESTART -> restartMembers(machine);
      case ALTERNATING_OUTAGE -> alternateOutages(machine);
      case GRACEFUL_RESTART -> restartGracefully(machine);
    }
  }

  /**
   * Delays the messages of a machine for longer than a lease, but less than the response timeout.
   */
  void delayBriefly(SimulatedMachine sender, String occasion) {
    LossDetection timeout = new LossDetection(cluster.lossDetectionMs());
    record(FaultKind.LATE_MESSAGES + " " + sender.name() + occasion);
    network.delayMessages(
        sender, random.between((int) timeout.leaseMs() * 3 / 2, (int) timeout.responseTimeoutMs()));
  }

  /** Returns a duration near a lease, near the loss detection time, or beyond a fencing, in ms. */
  private long durationMs() {
    LossDetection timeout = new LossDetection(cluster.lossDetectionMs());
    return switch (random.between(0, 3)) {
      case 0 -> random.between(50, 4 * (int) timeout.leaseMs());
      case 1 -> random.between((int) timeout.ms() / 2, 2 * (int) timeout.responseTimeoutMs());
      default -> random.between(15_000, 60_000);
    };
  }

  private void during(long forMs, Consumer<Boolean> fault) {
    fault.accept(true);
    later(forMs, () -> fault.accept(false));
  }

  /** Disconnects a machine. Its services may need the network, and then fail too. */
  private void isolate(SimulatedMachine machine, long forMs) {
    inject(HostFault.Kind.ISOLATED, machine, forMs);
    if (random.percent(40)) {
      services.failMonitors(machine, forMs);
    }
  }

  /** Lets a machine miss a change, and return just as the leader that made the change fails. */
  private void alternateOutages(SimulatedMachine machine) {
    long backMs = 2 * cluster.lossDetectionMs() + random.between(5_000, 15_000);
    inject(
        random.pick(List.of(HostFault.Kind.POWER_LOSS, HostFault.Kind.ISOLATED)), machine, backMs);
    later(backMs - random.between(500, 4_000), () -> operator.submitMarkerChange(() -> {}));
    later(
        backMs,
        () ->
            cluster.machines().stream()
                .filter(
                    other ->
                        other != machine
                            && other != survivor
                            && other.serves()
                            && other.service().leads())
                .forEach(
                    leader ->
                        inject(
                            random.pick(List.of(FaultKind.POWER_LOSS, FaultKind.ISOLATION)),
                            leader)));
  }

  /** Shuts a node down gracefully, and starts it again as soon as it has exited. */
  private void restartGracefully(SimulatedMachine machine) {
    operator.shutDown(machine);
    for (long atMs = 0; atMs < 30_000; atMs += random.between(200, 4_000)) {
      later(atMs, machine::start);
    }
  }

  private void inject(HostFault.Kind kind, SimulatedMachine machine, long forMs) {
    HostFault fault = HostFault.inject(kind, machine, random);
    hostFaults.add(fault);
    later(forMs, fault::repair);
  }

  private void stepClock(SimulatedMachine machine) {
    long byMs = random.between(-3_600_000, 3_600_000);
    log(machine.name(), "clock is stepped by " + byMs + " ms");
    machine.stepClock(byMs);
  }

  /** Temporarily makes fence agents report success long after they have switched the power. */
  private void confirmFencingLate() {
    log("fencing", "confirms late");
    cluster.fencer().setConfirmDelay(random.between(1_000, 30_000));
    later(random.between(1_000, 40_000), () -> cluster.fencer().setConfirmDelay(0));
  }

  private void losePower(SimulatedMachine machine) {
    machine.powerOff("power loss");
    if (random.percent(70)) {
      later(random.between(1_000, 40_000), () -> cluster.boot(machine));
    }
  }

  private void kill(SimulatedMachine machine) {
    machine.kill();
    if (random.percent(85)) {
      later(random.skewedLow(50, 20_000), machine::start);
    }
  }

  /** Makes a service crash repeatedly, usually while its node is isolated. */
  private void crashInLoop(SimulatedMachine machine) {
    long forMs = random.between(5_000, 60_000);
    if (random.percent(70)) {
      isolate(machine, forMs);
    }
    inject(HostFault.Kind.CRASH_LOOP, machine, forMs);
  }

  private void pause(SimulatedMachine machine, boolean onlyMember, long forMs) {
    SimulatedService service = machine.service();
    if (service != null) {
      during(forMs, onlyMember ? service::stall : service::pause);
    }
  }

  private void breakFencing(SimulatedMachine machine) {
    if (random.percent(50)) {
      breakFenceDevice(machine, random.between(1_000, 40_000));
    } else {
      log("fencing", "is slow");
      cluster.fencer().setExtraLatency(random.between(1_000, 20_000));
      later(random.between(1_000, 30_000), () -> cluster.fencer().setExtraLatency(0));
    }
  }

  /** Makes the fencing of a machine fail for a time in ms. */
  void breakFenceDevice(SimulatedMachine machine, long forMs) {
    log(machine.name(), "its fence device is broken");
    cluster.fencer().setBroken(machine.name(), true);
    later(forMs, () -> cluster.fencer().setBroken(machine.name(), false));
  }

  /** Makes a node unreachable for a time in ms. Its resources usually keep running. */
  void loseNode(SimulatedMachine machine, long forMs) {
    record("lost-node " + machine.name());
    switch (random.between(0, 5)) {
      case 0, 1 -> network.isolate(machine, forMs);
      case 2 -> isolate(machine, forMs);
      case 3 -> inject(HostFault.Kind.HOST_FROZEN, machine, forMs);
      case 4 -> {
        machine.kill();
        later(forMs, machine::start);
      }
      default -> losePower(machine);
    }
  }

  /** Temporarily makes each decision take up to three times the loss detection time. */
  private void slowDownDecisions() {
    long ms = random.between(500, 3 * (int) cluster.lossDetectionMs());
    log("world", "decisions take " + ms + " ms");
    cluster.setDecisionDuration(ms);
    later(random.skewedLow(1_000, 20_000), () -> cluster.setDecisionDuration(normalDecisionMs));
  }

  /** Temporarily makes decisions fail or hang, even with only the built-in policies. */
  private void injectDecisionFailures() {
    cluster
        .simulatedPolicies()
        .builtIn(random.percent(50) ? DecisionOutcome.FAILS : DecisionOutcome.HANGS);
    later(
        random.skewedLow(500, 20_000),
        () -> cluster.simulatedPolicies().builtIn(DecisionOutcome.DECIDES));
  }

  /** Powers off random members while a configuration change is being persisted. */
  private void changeAndLosePower() {
    operator.submitMarkerChange(
        () -> {
          for (SimulatedMachine machine : cluster.machines()) {
            if (machine != survivor && random.percent(50)) {
              later(random.between(0, 60), () -> losePower(machine));
            }
          }
        });
  }

  /**
   * Tries to make the cluster forget that a machine has joined. Machine A joins while machine B is
   * isolated. The leader is then restarted, and A is isolated just as B reconnects, so the
   * connected members may have no record that A joined.
   */
  private void joinDuringIsolation(SimulatedMachine joins) {
    SimulatedMachine misses = random.pick(cluster.all());
    if (joins == misses) {
      return;
    }
    if (random.percent(50)) {
      joins.powerOff("power loss");
    } else {
      joins.kill();
    }
    long joinsAfterMs = random.skewedLow(100, 15_000);
    long killedAfterMs = joinsAfterMs + random.skewedLow(500, 6_000);
    long cutAtMs = joinsAfterMs - random.skewedLow(-1_000, 3_000);
    later(
        Math.max(0, cutAtMs), () -> network.isolate(misses, killedAfterMs - Math.max(0, cutAtMs)));
    later(joinsAfterMs, () -> cluster.boot(joins));
    later(killedAfterMs, () -> restartLeader(misses));
    later(
        killedAfterMs + random.between(-200, 200),
        () -> network.isolate(joins, random.skewedLow(1_000, 40_000)));
  }

  /** Kills and restarts the leader, and isolates another node shortly afterwards. */
  private void restartLeaderAndIsolate(SimulatedMachine other) {
    restartLeader(other);
    later(random.skewedLow(0, 3_000), () -> network.isolate(other, random.skewedLow(200, 40_000)));
  }

  /**
   * Restarts the members, which loses all their in-memory state. Executors keep running, and some
   * of them are isolated. The given machine may keep running too.
   */
  private void restartMembers(SimulatedMachine machine) {
    for (SimulatedMachine executor : cluster.executors()) {
      if (random.percent(60)) {
        network.isolate(executor, random.skewedLow(500, 60_000));
      }
    }
    boolean power = random.percent(30);
    for (SimulatedMachine member : cluster.machines()) {
      if (member == survivor || (member == machine && random.percent(50))) {
        continue;
      }
      if (power) {
        member.powerOff("power loss of all members");
        later(random.skewedLow(200, 10_000), () -> cluster.boot(member));
      } else {
        member.kill();
        later(random.skewedLow(20, 5_000), member::start);
      }
    }
  }

  /**
   * Fails a resource and, at about the same time, partitions the leader from the other members.
   * Until the leader detects the partition, it may dispatch actions to executors that the other
   * members never learn about. Some executors are disconnected from the leader shortly afterwards.
   */
  private void failResourceAndPartitionLeader() {
    services.breakService(random.pick(cluster.all()));
    services.breakService(random.pick(cluster.all()));
    later(random.skewedLow(0, 10_000), network::partitionLeader);
  }

  private void restartLeader(SimulatedMachine spared) {
    SimulatedMachine leader = cluster.leader();
    if (leader != null && leader != spared && leader != survivor) {
      if (random.percent(70)) {
        leader.kill();
        later(random.skewedLow(20, 3_000), leader::start);
      } else {
        leader.powerOff("power loss");
        later(random.skewedLow(200, 5_000), () -> cluster.boot(leader));
      }
    }
  }

  /** Requests a graceful shutdown of a node, and isolates the node up to 3 s later. */
  private void shutDownAndIsolate(SimulatedMachine machine) {
    operator.shutDown(machine);
    later(
        random.skewedLow(0, 3_000), () -> network.isolate(machine, random.skewedLow(200, 20_000)));
  }

  private void later(long delayMs, Runnable task) {
    cluster.time().after(delayMs, task);
  }

  private void log(String source, String text) {
    cluster.trace().log(source, () -> text);
  }

  /** Clears all faults and starts all machines. */
  void end() {
    log("world", "all faults end");
    cluster.faultRates().failures = 0;
    cluster.faultRates().hangs = 0;
    cluster.faultRates().extraMs = request -> 0;
    ended = true;
    hostFaults.forEach(HostFault::repair);
    network.end();
    cluster.fencer().setExtraLatency(0);
    cluster.fencer().setConfirmDelay(0);
    cluster.setDecisionDuration(normalDecisionMs);
    cluster.simulatedPolicies().recover();
    cluster.actualState().repair(null, null);
    for (SimulatedMachine machine : cluster.all()) {
      machine.disk().setFull(false);
      machine.disk().setFailing(false);
      machine.disk().setExtraLatency(0);
      cluster.fencer().setBroken(machine.name(), false);
      if (machine.service() != null) {
        machine.service().pause(false);
        machine.service().stall(false);
      }
    }
    restartStoppedNodes();
  }

  /** Starts all stopped machines and services, as an operator would. */
  void restartStoppedNodes() {
    for (SimulatedMachine machine : cluster.all()) {
      if (machine.isOn()) {
        machine.start();
      } else {
        cluster.boot(machine);
      }
    }
  }
}
