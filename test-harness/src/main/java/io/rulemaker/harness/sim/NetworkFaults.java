package io.rulemaker.harness.sim;

import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedWitness;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;

/** Injects temporary faults into the network and the witness. */
final class NetworkFaults {
  /** The normal maximum latency of a message to or from the witness, in ms. */
  private static final long NORMAL_WITNESS_LATENCY_MS = 20;

  private final VirtualCluster cluster;
  private final RandomChoices random;
  private boolean ended;

  NetworkFaults(VirtualCluster cluster, RandomChoices random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** Drops all messages from and to a machine for a period, unless fault injection has ended. */
  void isolate(SimulatedMachine machine, long forMs) {
    if (!ended) {
      log(machine.name() + " is isolated for " + forMs + " ms");
      cluster.network().isolate(machine.name());
      later(forMs, () -> cluster.network().reconnect(machine.name()));
    }
  }

  /** Injects a random witness fault: a restart, a disk wipe, high latency or a disconnection. */
  void injectWitnessFault() {
    SimulatedWitness witness = cluster.witness();
    SimulatedMachine machine = random.pick(cluster.machines());
    switch (random.between(0, 4)) {
      case 0, 1 -> {
        witness.stop();
        if (random.percent(20)) {
          witness.wipeDisk();
        }
        later(random.skewedLow(50, 40_000), witness::start);
      }
      case 2 -> {
        witness.slowestMs(random.between(50, 3_000));
        later(random.skewedLow(500, 40_000), () -> witness.slowestMs(NORMAL_WITNESS_LATENCY_MS));
      }
      case 3 -> {
        witness.cut(machine.name(), random.percent(50), random.percent(50));
        later(random.skewedLow(200, 40_000), () -> witness.heal(machine.name()));
      }
      default -> {
        witness.cut(machine.name(), /* receives= */ false, /* answers= */ false);
        isolate(machine, random.skewedLow(200, 40_000));
        later(random.skewedLow(200, 40_000), () -> witness.heal(machine.name()));
      }
    }
  }

  /** Temporarily isolates all machines, to simulate an outage of the switch or the brokers. */
  void disconnectAll() {
    if (cluster.network().usesBrokers() && !ended) {
      new BrokerOutages(cluster, random).inject();
      return;
    }
    long forMs = random.skewedLow(200, 40_000);
    cluster.all().forEach(machine -> isolate(machine, forMs));
  }

  /** Divides the network into two partitions. */
  void partition() {
    List<String> side = new ArrayList<>();
    List<String> rest = new ArrayList<>();
    cluster.all().forEach(m -> (random.percent(50) ? side : rest).add(m.name()));
    log("is partitioned into " + side + " and " + rest);
    long forMs = random.skewedLow(200, 40_000);
    if (cluster.network().usesBrokers()) {
      // Members communicate through the brokers, so also cut one side off from the brokers.
      side.forEach(name -> isolate(cluster.machine(name), forMs));
    }
    for (String one : side) {
      for (String other : rest) {
        cutBothWays(one, other, forMs);
      }
    }
  }

  /** Cuts the path between a machine and another, randomly chosen machine. */
  void cutPath(SimulatedMachine machine, long forMs) {
    SimulatedMachine other = random.pick(cluster.all());
    if (other != machine) {
      log(machine.name() + " is disconnected from " + other.name());
      cutBothWays(machine.name(), other.name(), forMs);
    }
  }

  void cutOneWay(SimulatedMachine machine, long forMs) {
    boolean mute = random.percent(50);
    log(machine.name() + (mute ? " cannot send" : " cannot receive"));

    for (SimulatedMachine other : cluster.all()) {
      if (other != machine) {
        SimulatedMachine from = mute ? machine : other;
        SimulatedMachine to = mute ? other : machine;
        cut(from.name(), to.name(), forMs);
      }
    }
  }

  void partitionLeader() {
    SimulatedMachine leader = cluster.leader();
    if (leader == null) {
      return;
    }
    log(leader.name() + " is isolated from the other members");
    long forMs = random.skewedLow(200, 40_000);
    for (SimulatedMachine member : cluster.machines()) {
      if (member != leader) {
        cutBothWays(leader.name(), member.name(), forMs);
      }
    }
    for (SimulatedMachine executor : cluster.executors()) {
      if (random.percent(40)) {
        later(
            random.skewedLow(0, 2 * (int) cluster.lossDetectionMs()),
            () -> cutBothWays(leader.name(), executor.name(), forMs));
      }
    }
  }

  private void cutBothWays(String one, String other, long forMs) {
    cut(one, other, forMs);
    cut(other, one, forMs);
  }

  void cut(String from, String to, long forMs) {
    cluster.network().cut(from, to);
    later(forMs, () -> cluster.network().heal(from, to));
  }

  void slowDown() {
    log("is slow");
    cluster.network().delivery().slowestMs(random.between(50, 1_500));
    later(random.skewedLow(500, 20_000), () -> cluster.network().delivery().slowestMs(3));
  }

  /** Delays the messages of a machine by up to three leases, for a time in ms. */
  void slowDown(SimulatedMachine machine, long forMs) {
    int leaseMs = (int) new LossDetection(cluster.lossDetectionMs()).leaseMs();
    cluster.network().delivery().slow(machine.name(), random.between(50, 3 * leaseMs));
    later(forMs, () -> cluster.network().delivery().slow(machine.name(), 0));
  }

  void delayMessages(SimulatedMachine sender, long forMs) {
    cluster.network().delivery().suspend(sender.name());
    later(forMs, () -> cluster.network().delivery().resume(sender.name()));
  }

  /** Lets the witness crash in a loop, usually while a machine can reach only the witness. */
  void restartWitnessRepeatedly(SimulatedMachine machine, long forMs) {
    if (random.percent(70)) {
      isolate(machine, forMs);
    }
    for (long atMs = 0; atMs < forMs; atMs += random.between(500, 2_000)) {
      later(
          atMs,
          () -> {
            if (!ended) {
              cluster.witness().stop();
            }
          });
      later(atMs + random.between(10, 500), cluster.witness()::start);
    }
  }

  /** Repairs the network and the witness. */
  void end() {
    ended = true;
    cluster.network().delivery().slowestMs(3);
    cluster.network().delivery().loses(0);
    cluster.network().delivery().setDuplicateRate(0);
    cluster.network().heal();
    cluster.all().forEach(machine -> cluster.network().delivery().resume(machine.name()));
    cluster.all().forEach(machine -> cluster.network().delivery().slow(machine.name(), 0));
    if (cluster.witness() != null) {
      cluster.witness().slowestMs(NORMAL_WITNESS_LATENCY_MS);
      cluster.machines().forEach(machine -> cluster.witness().heal(machine.name()));
      cluster.witness().start();
    }
  }

  private void later(long delayMs, Runnable task) {
    cluster.time().after(delayMs, task);
  }

  private void log(String text) {
    cluster.trace().log("network", () -> text);
  }
}
