package io.rulemaker.simulator;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Planner;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A cluster of simulated machines, with the network, clock and services that they share. */
public final class VirtualCluster {
  /** The cluster name used by all simulated clusters. */
  public static final String NAME = "simulated";

  /** How long a cluster must run without faults to count as fully connected, in ms. */
  private static final long FAULT_FREE_PERIOD_MS = 20_000;

  /** The maximum number of steps at one instant of virtual time. More steps indicate a livelock. */
  private static final int MAX_STEPS_PER_INSTANT = 5_000;

  private final PolicySet policies;

  private final VirtualTime time;
  private final Trace trace;
  private final ActualState actualState = new ActualState();
  private final SimulatedPolicies simulatedPolicies;
  private final SimulatedAgents.FaultRates faultRates = new SimulatedAgents.FaultRates();
  private final QuorumCounter.Settings quorum;
  private final SimulatedNetwork network;
  private final SimulatedFenceDevices fencer;
  private final boolean fences;
  private final boolean watchdogs;
  private final SimulatedWitness witness;
  private final RandomChoices random;
  private final List<SimulatedMachine> machines = new ArrayList<>();
  private final List<SimulatedMachine> executors = new ArrayList<>();
  private final List<SimulatedMachine> retired = new ArrayList<>();
  private final Map<String, Integer> incarnations = new HashMap<>();
  private final List<Watcher> watchers = new ArrayList<>();
  private Function<PolicySet, Controller.Decider> deciderFactory = Planner::new;

  private long maxBootMs = Long.MAX_VALUE;
  private long decisionMs;
  private long outdatedDecisionEndMs;
  private long isolationTimeoutMs;
  private long lastPartitionedMs;
  private long lastStepMs;
  private int stepsAtInstant;

  /**
   * Creates a cluster whose machines are powered off.
   *
   * @param cib the initial CIB on each disk
   * @param lines receives the trace, or null to disable it
   */
  public VirtualCluster(
      QuorumCounter.Settings quorum,
      PolicySet policies,
      Element cib,
      long startMs,
      RandomChoices random,
      Consumer<String> lines) {
    this.random = random;
    this.policies = policies;
    this.simulatedPolicies = new SimulatedPolicies(policies);
    this.time = new VirtualTime(startMs);
    this.trace = new Trace(time, lines);
    this.lastPartitionedMs = startMs;
    this.quorum = quorum;
    this.network = new SimulatedNetwork(time, random.split(), trace);
    this.fencer = new SimulatedFenceDevices(this, random, cib);
    this.fences = CibQueries.fencingEnabled(cib);
    this.watchdogs =
        (!quorum.twoNode() || CibQueries.property(cib, "witness") != null)
            && CibQueries.property(cib, "stonith-watchdog-timeout") != null;
    this.witness =
        CibQueries.property(cib, "witness") == null
            ? null
            : new SimulatedWitness(this, random.split());
    for (String name : new TreeSet<>(quorum.members())) {
      MemberDocument document = new MemberDocument(0, 0, cib.copy());
      machines.add(new SimulatedMachine(this, name, true, quorum, document, random.split()));
    }
  }

  public void watch(Watcher watcher) {
    watchers.add(watcher);
  }

  /**
   * Passes an event to each watcher in order. If no watcher is registered, applies the default
   * behavior of {@link Watcher}.
   */
  void notifyWatchers(Consumer<Watcher> event) {
    if (watchers.isEmpty()) {
      event.accept(new Watcher() {});
    }
    watchers.forEach(event);
  }

  /** Sets the factory that creates a member's decider whenever its policies change. */
  public void setDeciderFactory(Function<PolicySet, Controller.Decider> factory) {
    deciderFactory = factory;
  }

  /**
   * Adds executors, initially powered off.
   *
   * @param timeoutMs how long an executor waits without a leader before applying no-quorum-policy,
   *     in ms
   */
  public void addExecutors(List<String> names, long timeoutMs, RandomChoices rng) {
    isolationTimeoutMs = timeoutMs;
    for (String name : names) {
      MemberDocument empty = new MemberDocument(0, 0, new Element("cib"));
      executors.add(new SimulatedMachine(this, name, false, quorum, empty, rng.split()));
    }
  }

  /**
   * Adds a machine that can become a member. It is powered off, its disk is empty, and its node
   * file lists the current members.
   */
  public SimulatedMachine addMachine(String name) {
    Map<String, Integer> others = new TreeMap<>();
    machines.forEach(
        other -> others.put(other.name(), quorum.votes().getOrDefault(other.name(), 1)));
    others.remove(name);
    QuorumCounter.Settings file =
        new QuorumCounter.Settings(
            others,
            false,
            quorum.waitForAll(),
            quorum.autoTieBreaker(),
            quorum.tieBreaker(),
            quorum.lastManStandingMs(),
            quorum.allowDownscale());
    SimulatedMachine machine = new SimulatedMachine(this, name, true, file, null, random.split());
    machines.add(machine);
    return machine;
  }

  /** Confirms to the cluster that a machine is off, as an operator would. */
  public void confirmDown(String name) {
    notifyWatchers(watcher -> watcher.confirming(name));
  }

  /** Removes a member, and reconfigures the executors whose node file lists no remaining member. */
  public void retire(SimulatedMachine machine) {
    machines.remove(machine);
    retired.add(0, machine); // A name refers to the last machine that had it.
    notifyWatchers(watcher -> watcher.retired(machine.name()));
    Set<String> members = machines.stream().map(SimulatedMachine::name).collect(Collectors.toSet());
    executors.forEach(executor -> executor.reconfigureIfStranded(members));
  }

  /** Returns the next incarnation number of the service on a machine, starting at 1. */
  int nextIncarnation(String name) {
    return incarnations.merge(name, 1, Integer::sum);
  }

  public VirtualTime time() {
    return time;
  }

  public Trace trace() {
    return trace;
  }

  public ActualState actualState() {
    return actualState;
  }

  public SimulatedNetwork network() {
    return network;
  }

  public SimulatedFenceDevices fencer() {
    return fencer;
  }

  public boolean hasWatchdogs() {
    return watchdogs;
  }

  /** Returns the longest loss detection time that a running service uses, in ms. */
  public long lossDetectionMs() {
    return all().stream()
        .filter(SimulatedMachine::serves)
        .mapToLong(machine -> machine.service().lossDetection().ms())
        .max()
        .orElse(LossDetection.DEFAULT.ms());
  }

  /** Resets and reboots a machine whose watchdog was not fed. */
  public void reset(SimulatedMachine machine) {
    machine.powerOff("watchdog expired");
    reboot(machine);
  }

  public SimulatedAgents.FaultRates faultRates() {
    return faultRates;
  }

  public QuorumCounter.Settings quorum() {
    return quorum;
  }

  /** Returns the witness of a two-node cluster, or null if there is none. */
  public SimulatedWitness witness() {
    return witness;
  }

  /** Returns whether fencing is enabled in the initial CIB. */
  public boolean fences() {
    return fences;
  }

  /** Returns a scheduler with the policy files that a CIB does not record as disabled. */
  public Scheduler scheduler(Element cib) {
    return new Scheduler(policiesFor(cib));
  }

  /** Returns the policies that are active with a CIB. */
  public PolicySet policiesFor(Element cib) {
    List<PolicySource> sources = new ArrayList<>(ConfiguredPolicies.of(cib));
    sources.addAll(simulatedPolicies.files());
    try {
      return simulatedPolicies.compile(PolicyRecord.of(cib).enabled(sources));
    } catch (PolicyException e) {
      return PolicySet.builtIn(); // No leader has disabled the invalid file yet.
    }
  }

  /** Returns the policies with which the cluster was created. */
  public PolicySet policies() {
    return policies;
  }

  public SimulatedPolicies simulatedPolicies() {
    return simulatedPolicies;
  }

  /** Installs a policy file with a simulated outcome on all machines and notifies them. */
  public void install(String file, SimulatedPolicies.DecisionOutcome outcome) {
    simulatedPolicies.install(file, outcome);
    notifyPoliciesChanged();
  }

  /** Notifies all running members that their policies have changed. */
  public void notifyPoliciesChanged() {
    machines.stream()
        .filter(SimulatedMachine::serves)
        .forEach(machine -> machine.service().policiesLoaded());
  }

  /** Returns how long a decision runs before it crashes the service, in ms. */
  long crashDelayMs() {
    return random.skewedLow(200, 8_000);
  }

  /**
   * Returns a new decider for a member. Like the production decider, it keeps state between
   * decisions.
   */
  Controller.Decider decider(PolicySet set) {
    return deciderFactory.apply(set);
  }

  /** Returns the machines that run voting members. */
  public List<SimulatedMachine> machines() {
    return machines;
  }

  /** Returns the machines that run executors, which have no vote. */
  public List<SimulatedMachine> executors() {
    return executors;
  }

  public List<SimulatedMachine> all() {
    List<SimulatedMachine> all = new ArrayList<>(machines);
    all.addAll(executors);
    return all;
  }

  /** Returns how long an executor waits for a leader, in ms. */
  public long isolationTimeoutMs() {
    return isolationTimeoutMs;
  }

  /** Returns a machine whose member considers itself the leader, or null if there is none. */
  public SimulatedMachine leader() {
    return machines.stream()
        .filter(machine -> machine.serves() && machine.service().leads())
        .findFirst()
        .orElse(null);
  }

  /** Returns a current or retired machine; throws IllegalArgumentException if there is none. */
  public SimulatedMachine machine(String name) {
    for (List<SimulatedMachine> group : List.of(machines, executors, retired)) {
      for (SimulatedMachine machine : group) {
        if (machine.name().equals(name)) {
          return machine;
        }
      }
    }
    throw new IllegalArgumentException("unknown machine '" + name + "'");
  }

  /**
   * Records the start of a decision and returns its duration, in ms. If the cluster is partitioned
   * now, the checks treat it as partitioned until the decision completes.
   */
  long beginDecision() {
    if (isPartitioned()) {
      outdatedDecisionEndMs = time.nowMs() + decisionMs;
    }
    return decisionMs;
  }

  public void setDecisionDuration(long ms) {
    decisionMs = ms;
  }

  /** Applies a fence device's {@code on}, {@code off} or {@code reboot} action to a machine. */
  void switchPower(String name, String action) {
    SimulatedMachine target = machine(name);
    if (!action.equals("on")) {
      target.powerOff("fenced, action " + action);
      notifyWatchers(watcher -> watcher.fenced(name));
    }
    if (!action.equals("off") && !target.isOn()) {
      reboot(target);
    }
  }

  /** Limits the time that a machine takes to boot by itself, in ms. */
  public void limitBootTime(long ms) {
    maxBootMs = ms;
  }

  /** Crashes a running machine, which then boots by itself. */
  public void crash(SimulatedMachine machine) {
    if (machine.isOn()) {
      machine.powerOff("crash");
      reboot(machine);
    }
  }

  private void reboot(SimulatedMachine machine) {
    long afterMs = Math.min(maxBootMs, random.rebootMs());
    if (afterMs >= 0) {
      time.after(afterMs, () -> boot(machine));
    }
  }

  /** Boots a machine and starts its service. */
  public void boot(SimulatedMachine machine) {
    machine.powerOn();
    machine.power().after(random.between(10, 1_500), machine::start);
  }

  /**
   * Counts a step of a member.
   *
   * @throws InvariantViolation if members exchange messages endlessly without time advancing
   */
  public void stepped() {
    stepsAtInstant = time.nowMs() == lastStepMs ? stepsAtInstant + 1 : 1;
    lastStepMs = time.nowMs();
    if (stepsAtInstant > MAX_STEPS_PER_INSTANT) {
      throw new InvariantViolation(
          "livelock: the members took " + stepsAtInstant + " steps without time advancing");
    }
  }

  /**
   * Runs the next event if it is due by the given time, and then runs the watchers' checks. Returns
   * false if no event was due.
   */
  public boolean next(long untilMs) {
    boolean more = time.next(untilMs);
    if (isPartitioned() || time.nowMs() < outdatedDecisionEndMs) {
      lastPartitionedMs = time.nowMs();
    }
    watchers.forEach(Watcher::check);
    return more;
  }

  private boolean isPartitioned() {
    return network.isCut() || !areAllServicesRunning() || isTooSlow();
  }

  private boolean areAllServicesRunning() {
    for (SimulatedMachine machine : all()) {
      // A member that cannot persist its vote in time counts as disconnected.
      if (!machine.serves()
          || !machine.service().responds()
          || machine.service().isStalled()
          || machine.disk().isFaulty()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the network latency is so high that connected nodes may appear to be
   * disconnected.
   */
  private boolean isTooSlow() {
    long roundTripMs = network.delivery().maxRoundTripMs();
    return roundTripMs > LossDetection.MIN_MS / 2 && roundTripMs > lossDetectionMs() / 2;
  }

  /** Returns whether all nodes have been up and connected for {@code FAULT_FREE_PERIOD_MS}. */
  public boolean isFullyConnected() {
    return time.nowMs() - lastPartitionedMs > FAULT_FREE_PERIOD_MS;
  }

  /**
   * Skips the heartbeats and monitors of an idle cluster, up to its next timer. Wall clocks
   * advance, but the clocks for leases and watchdogs do not.
   *
   * @param idleSinceMs the time since which the cluster has only repeated recurring work
   * @param untilMs the latest time to skip to
   */
  public void skipIdleTime(long idleSinceMs, long untilMs) {
    time.skip(idleSinceMs, untilMs);
    all().stream().filter(SimulatedMachine::serves).forEach(m -> m.service().timeSkipped());
  }

  /** Advances virtual time. */
  public void pass(long ms) {
    long untilMs = time.nowMs() + ms;
    while (next(untilMs)) {
      // Process events until the deadline.
    }
  }
}
