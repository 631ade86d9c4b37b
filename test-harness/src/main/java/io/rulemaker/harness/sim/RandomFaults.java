package io.rulemaker.harness.sim;

import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedPolicies.DecisionOutcome;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Injects random host, network, disk and agent faults into a simulated cluster. */
final class RandomFaults {

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final ServiceTruth truth;
  private final RandomChoices random;
  private final NetworkFaults network;
  private final long normalDecisionMs;
  private final List<HostFault> hostFaults = new ArrayList<>();
  private int faults;
  private SimulatedMachine survivor;

  RandomFaults(
      VirtualCluster cluster,
      SimulatedOperator operator,
      ServiceTruth truth,
      RandomChoices random) {
    this.truth = truth;
    this.cluster = cluster;
    this.operator = operator;
    this.random = random;
    this.network = new NetworkFaults(cluster, random);
    // Slow decisions simulate a very large cluster.
    this.normalDecisionMs = random.percent(5) ? random.between(100, 3_000) : 0;
    cluster.setDecisionDuration(normalDecisionMs);
  }

  int faults() {
    return faults;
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
    faults += 2;
    HostFault.Kind kind = random.pick(List.of(HostFault.Kind.values()));
    hostFaults.add(HostFault.inject(kind, machine, random));
    later(random.between(0, (int) withinMs), () -> breakService(random.pick(cluster.all())));
    later(random.between(0, (int) withinMs), operator::moveRandomResource);
  }

  /** Schedules {@code number} faults at random times within {@code withinMs}. */
  void plan(int number, long withinMs) {
    if (random.percent(60)) {
      cluster.faultRates().failures = (int) random.skewedLow(0, 60);
      cluster.faultRates().hangs = (int) random.skewedLow(0, 10);
    }
    for (int i = 0; i < number; i++) {
      later(random.between(0, (int) withinMs), this::injectAny);
    }
    for (int i = random.between(0, 8); i > 0; i--) {
      later(random.between(0, (int) withinMs), operator::issueRandomCommand);
    }
    if (random.percent(15)) {
      later(random.between(0, (int) withinMs), this::crashInLoop);
    }
    if (!cluster.executors().isEmpty() && random.percent(40)) {
      later(random.between(0, (int) withinMs), this::restartMembers);
    }
    if (!cluster.executors().isEmpty() && random.percent(40)) {
      later(random.between(0, (int) withinMs), this::failResourceAndPartitionLeader);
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

  private void injectAny() {
    faults++;
    if (cluster.witness() != null && random.percent(30)) {
      network.injectWitnessFault();
      return;
    }
    SimulatedMachine machine = victim();
    switch (random.between(0, 32)) {
      case 0, 1, 2 -> losePower(machine);
      case 3, 4, 5 -> kill(machine);
      case 6, 7 -> pause(machine);
      case 8, 9 -> network.partition();
      case 10 -> network.cutPath(machine);
      case 11 -> network.cutOneWay(machine);
      case 12 -> breakDisk(machine);
      case 13 -> breakFencing(machine);
      case 14 -> breakService(machine);
      case 15 -> slowDownDecisions();
      case 16, 17 -> changeAndLosePower();
      case 18, 19 -> joinDuringIsolation();
      case 20 -> restartLeaderAndIsolateNode();
      case 21 -> shutDownAndIsolate();
      case 22, 23 ->
          cluster.install(
              random.pick(List.of("first.drl", "second.drl")),
              random.pick(List.of(DecisionOutcome.values())));
      case 24 -> injectDecisionFailures();
      case 25, 26, 27 ->
          inject(HostFault.Kind.FLAPPING_LINK, machine, random.between(5_000, 90_000));
      case 28 -> inject(HostFault.Kind.HOST_FROZEN, machine, random.skewedLow(50, 40_000));
      case 29 -> confirmFencingLate();
      case 30 -> network.disconnectAll();
      case 31 -> stepClock(machine);
      default -> network.slowDown();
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
  private void crashInLoop() {
    faults++;
    SimulatedMachine machine = victim();
    long forMs = random.between(5_000, 60_000);
    if (random.percent(70)) {
      network.isolate(machine, forMs);
    }
    inject(HostFault.Kind.CRASH_LOOP, machine, forMs);
  }

  private void pause(SimulatedMachine machine) {
    SimulatedService service = machine.service();
    if (service != null) {
      service.pause(true);
      later(random.skewedLow(50, 20_000), () -> service.pause(false));
    }
  }

  private void breakDisk(SimulatedMachine machine) {
    if (random.percent(50)) {
      long forMs = random.skewedLow(100, 20_000);
      boolean full = forMs % 2 == 0;
      Consumer<Boolean> fault = full ? machine.disk()::setFull : machine.disk()::setFailing;
      log(machine.name(), full ? "the disk is full" : "the disk fails");
      fault.accept(true);
      later(forMs, () -> fault.accept(false));
    } else {
      log(machine.name(), "the disk is slow");
      machine.disk().setExtraLatency(random.skewedLow(100, 3_000));
      later(random.skewedLow(100, 20_000), () -> machine.disk().setExtraLatency(0));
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
    faults++;
    switch (random.between(0, 5)) {
      case 0, 1, 2 -> network.isolate(machine, forMs);
      case 3 -> inject(HostFault.Kind.HOST_FROZEN, machine, forMs);
      case 4 -> {
        machine.kill();
        later(forMs, machine::start);
      }
      default -> losePower(machine);
    }
  }

  private void breakService(SimulatedMachine machine) {
    List<String> running = List.copyOf(cluster.actualState().servicesOn(machine.name()));
    if (!running.isEmpty()) {
      String service = random.pick(running);
      int exitCode = random.percent(70) ? 7 : 1;
      log(machine.name(), service + " fails with " + exitCode);
      cluster.actualState().injectServiceFailure(service, machine.name(), exitCode);
      truth.serviceFailed(machine.name(), service);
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
  private void joinDuringIsolation() {
    SimulatedMachine joins = victim();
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
  private void restartLeaderAndIsolateNode() {
    SimulatedMachine other = random.pick(cluster.all());
    restartLeader(other);
    later(random.skewedLow(0, 3_000), () -> network.isolate(other, random.skewedLow(200, 40_000)));
  }

  /**
   * Restarts all members, which loses all their in-memory state. Executors keep running, and some
   * of them are isolated.
   */
  private void restartMembers() {
    faults++;
    for (SimulatedMachine executor : cluster.executors()) {
      if (random.percent(60)) {
        network.isolate(executor, random.skewedLow(500, 60_000));
      }
    }
    boolean power = random.percent(30);
    for (SimulatedMachine member : cluster.machines()) {
      if (member == survivor) {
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
    faults++;
    breakService(random.pick(cluster.all()));
    breakService(random.pick(cluster.all()));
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
  private void shutDownAndIsolate() {
    SimulatedMachine machine = victim();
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
