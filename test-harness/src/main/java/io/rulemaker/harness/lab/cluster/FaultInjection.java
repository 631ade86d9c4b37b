package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.cluster.AddressMonitor.OwnershipPeriod;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One injection of a fault into a cluster.
 *
 * @param active the host that holds the virtual address when the fault begins
 * @param leader the cluster leader at that time
 */
record FaultInjection(
    SafetyFault fault, Lab lab, ClusterStack stack, String active, String leader, Random random) {
  private static final long FREEZE_MS = 10_000;
  private static final int BROKER_DOWNTIME_MS = 6_000;
  private static final int MAX_BROKER_OUTAGE_MS = 60_000;
  private static final int WITNESS_DOWNTIME_MS = 5_000;

  /** The longest gap between HTTP responses allowed for faults that must cause no outage. */
  private static final long MAX_RESPONSE_GAP_MS = 1_000;

  void inject() throws LabException {
    switch (fault) {
      case KILL_LEADER -> lab.faults().killService(leader);
      case KILL_ACTIVE -> lab.faults().killService(active);
      case KILL_ACTIVE_THEN_LEADER -> killActiveThenLeader();
      case FREEZE_ACTIVE -> lab.faults().freeze(active);
      case FREEZE_LEADER_SERVICE -> lab.faults().freezeService(leader);
      case FREEZE_ACTIVE_SERVICE -> lab.faults().freezeService(active);
      case HANGING_STOP -> {
        setStopBehavior("hang");
        lab.network().partition(List.of(active));
      }
      case KILL_BROKER -> restartBrokers(stack.brokerCount(), random.nextInt(BROKER_DOWNTIME_MS));
      case KILL_ONE_OF_THREE_BROKERS -> rulemaker().brokers().kill(1);
      case KILL_TWO_OF_THREE_BROKERS ->
          restartBrokers(2, BROKER_DOWNTIME_MS + random.nextInt(2 * BROKER_DOWNTIME_MS));
      case BROKER_OUTAGE -> interruptBrokers();
      case ROLLING_BROKER_RESTART -> rulemaker().brokers().restartGracefully();
      case PARTITION -> lab.network().partition(List.of(randomHost()));
      case PARTITION_OF_ACTIVE -> lab.network().partition(List.of(active));
      case ONE_WAY_PARTITION -> mute(randomHost());
      case UNPLUG_ACTIVE -> lab.network().unplug(active);
      case LOSE_WITNESS -> {
        rulemaker().witness().process().destroyForcibly();
        Lab.pause(WITNESS_DOWNTIME_MS);
      }
      case SLOW_WITNESS_AND_POWER_LOSS -> {
        slowDownWitness();
        lab.powerOff(active);
      }
      case POWER_LOSS_OF_ACTIVE, POWER_OFF_EXECUTOR -> lab.powerOff(active);
      case POWER_LOSS_OF_LEADER, POWER_OFF_LEADER_OF_EXECUTOR -> lab.powerOff(leader);
    }
  }

  /** Ends a fault that began at the given time, in ms since the epoch. */
  void clear(long injectedAt) throws LabException {
    switch (fault) {
      case FREEZE_ACTIVE -> {
        if (isOnAfterFreeze(active, injectedAt)) {
          lab.faults().thaw(active);
        }
      }
      case FREEZE_LEADER_SERVICE -> thawService(leader, injectedAt);
      case FREEZE_ACTIVE_SERVICE -> thawService(active, injectedAt);
      case HANGING_STOP -> {
        lab.powerOn(active);
        setStopBehavior("ok");
      }
      case KILL_ONE_OF_THREE_BROKERS -> rulemaker().brokers().restart();
      case LOSE_WITNESS -> rulemaker().witness().start();
      default -> {} // The caller restores power, links and services.
    }
  }

  /**
   * Returns the violations that are specific to this fault, given the observations until recovery.
   *
   * @param powerEvents the new lines of {@link Lab#powerLog}
   * @param acquisitions the periods in which hosts newly held the address, oldest first
   * @param outageMs the longest time without a successful HTTP response
   */
  List<String> anomalies(
      List<String> powerEvents, List<OwnershipPeriod> acquisitions, long outageMs) {
    List<Long> powerOffTimes =
        powerEvents.stream()
            .filter(line -> line.endsWith(" off " + active))
            .map(line -> Long.parseLong(line.split(" ")[0]))
            .toList();
    if (fault == SafetyFault.POWER_OFF_EXECUTOR) {
      return checkFencedBeforeFailover(powerOffTimes, acquisitions);
    }
    List<String> anomalies = new ArrayList<>();
    boolean mustBeUnaffected =
        fault == SafetyFault.LOSE_WITNESS
            || fault == SafetyFault.POWER_OFF_LEADER_OF_EXECUTOR
            || fault == SafetyFault.ROLLING_BROKER_RESTART;
    if (mustBeUnaffected && !acquisitions.isEmpty()) {
      anomalies.add("the address was reassigned: " + acquisitions);
    }
    if (mustBeUnaffected && outageMs > MAX_RESPONSE_GAP_MS) {
      anomalies.add("no page was served for " + outageMs + " ms");
    }
    if (fault == SafetyFault.POWER_OFF_LEADER_OF_EXECUTOR && !powerOffTimes.isEmpty()) {
      anomalies.add(active + " was fenced");
    }
    if (fault.sparesAllHosts()) {
      powerEvents.stream()
          .filter(line -> line.contains(" off "))
          .forEach(line -> anomalies.add(line.split(" ")[2] + " was fenced"));
    }
    return anomalies;
  }

  private List<String> checkFencedBeforeFailover(
      List<Long> powerOffTimes, List<OwnershipPeriod> acquisitions) {
    // The first power-off is the injected fault, and the second is the fencing.
    if (powerOffTimes.size() < 2) {
      return List.of(active + " was not fenced");
    }
    if (acquisitions.isEmpty() || acquisitions.get(0).host().equals(active)) {
      return List.of("the address did not fail over");
    }
    return acquisitions.get(0).from() < powerOffTimes.get(1)
        ? List.of("the address was on " + acquisitions.get(0).host() + " before the fencing")
        : List.of();
  }

  private RulemakerStack rulemaker() {
    return (RulemakerStack) stack;
  }

  private String randomHost() {
    List<String> hosts = lab.plan().hostNames();
    return hosts.get(random.nextInt(hosts.size()));
  }

  private void killActiveThenLeader() throws LabException {
    lab.faults().killService(active);
    if (!leader.equals(active)) {
      Lab.pause(random.nextInt(1500));
      // The leader may already have been fenced because the active host's service was killed.
      if (lab.isOn(leader)) {
        lab.faults().killService(leader);
      }
    }
  }

  private void setStopBehavior(String behavior) throws LabException {
    for (String agent : WebConfiguration.AGENTS) {
      lab.faults().agent(active, agent, "stop", behavior);
    }
  }

  private void restartBrokers(int count, long downtimeMs) throws LabException {
    rulemaker().brokers().kill(count);
    Lab.pause(downtimeMs);
    rulemaker().brokers().restart();
  }

  private void interruptBrokers() throws LabException {
    LabBrokers brokers = rulemaker().brokers();
    long downtimeMs = random.nextInt(1_000, MAX_BROKER_OUTAGE_MS + 1);
    switch (random.nextInt(3)) {
      case 0 -> brokers.pause(downtimeMs);
      case 1 -> restartBrokers(stack.brokerCount(), downtimeMs);
      default -> {
        brokers.kill(stack.brokerCount());
        brokers.wipe();
        Lab.pause(downtimeMs);
        brokers.restart();
      }
    }
  }

  private void mute(String host) throws LabException {
    for (String other : lab.plan().hostsExcept(host)) {
      lab.network().cutOneWay(host, other);
    }
  }

  private void slowDownWitness() throws LabException {
    // Use a separate script, so that the witness is resumed even if this JVM dies.
    String script =
        "for i in $(seq 70); do kill -STOP $0; sleep 0.5; kill -CONT $0; sleep 0.1; done";
    String pid = Long.toString(rulemaker().witness().process().pid());
    LabIo.run("slow down the witness", new ProcessBuilder("sh", "-c", script, pid)::start);
  }

  /**
   * Waits until the freeze period ends, and returns whether the host is powered on. A frozen host
   * is usually fenced before then, so it may be off.
   */
  private boolean isOnAfterFreeze(String host, long injectedAt) throws LabException {
    Lab.pause(Math.max(0, injectedAt + FREEZE_MS - System.currentTimeMillis()));
    return lab.isOn(host);
  }

  private void thawService(String host, long injectedAt) throws LabException {
    if (isOnAfterFreeze(host, injectedAt)) {
      lab.attempt(host, "sh", "-c", "kill -CONT $(lab-service pid)");
    }
  }
}
