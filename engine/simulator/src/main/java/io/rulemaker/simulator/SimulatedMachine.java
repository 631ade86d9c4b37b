package io.rulemaker.simulator;

import io.rulemaker.agents.StartedResourceStore;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.HeldResource;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Incarnation;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.executor.ExecutorNode;
import io.rulemaker.membership.voter.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** A simulated machine with a power supply, a disk, resource agents and a cluster service. */
public final class SimulatedMachine {
  /**
   * The maximum clock drift, in parts per million: ten times the rate at which NTP may slew a
   * clock.
   */
  private static final int MAX_DRIFT_PPM = 5_000;

  /** A message latency that no loss detection time can mistake for a failure, in ms. */
  private static final long HARMLESS_LATENCY_MS = 50;

  private final VirtualCluster cluster;
  private final String name;
  private final RandomChoices random;
  private final SimulatedDisk disk;
  private final SimulatedWatchdog watchdog;
  private final long clockErrorMs;

  /** How much faster this machine's clock runs than true time, in parts per million. */
  private final long driftPpm;

  private final boolean votes;
  private long steppedMs;

  /** The member list in this machine's node file. */
  private QuorumCounter.Settings quorum;

  private final Map<String, HeldResource> started = new TreeMap<>();
  private SimulatedAgents agents;
  private SimulatedService service;
  private final List<Runnable> deferredTasks = new ArrayList<>();
  private boolean on;
  private boolean frozen;
  private int bootCount;
  private boolean broken;
  private boolean needsReboot;
  private int powerLocks;
  private long localLossDetectionMs;

  /**
   * Creates a machine that is powered off.
   *
   * @param votes true for a member, false for an executor
   * @param document the content of the machine's disk, or null for an empty disk
   */
  SimulatedMachine(
      VirtualCluster cluster,
      String name,
      boolean votes,
      QuorumCounter.Settings quorum,
      MemberDocument document,
      RandomChoices random) {
    this.quorum = quorum;
    this.cluster = cluster;
    this.name = name;
    this.votes = votes;
    this.random = random;
    this.localLossDetectionMs = random.lossDetection().ms();
    this.disk = new SimulatedDisk(cluster.time(), random.split(), document);
    this.watchdog = new SimulatedWatchdog(this, random.split());
    this.clockErrorMs = random.percent(50) ? 0 : random.between(-3_000, 3_000);
    this.driftPpm = clockErrorMs == 0 ? 0 : random.between(-MAX_DRIFT_PPM, MAX_DRIFT_PPM);
  }

  public VirtualCluster cluster() {
    return cluster;
  }

  /** Returns whether the service is a member, not an executor. */
  public boolean votes() {
    return votes;
  }

  public String name() {
    return name;
  }

  /** Updates the member list in this machine's node file, as the node service does. */
  void updateMembers(Members members) {
    if (quorum.votes().entrySet().stream()
        .anyMatch(each -> each.getValue() != 1 && !members.names().contains(each.getKey()))) {
      return; // The file would be invalid, so the service only warns, and the votes stay in effect.
    }
    Map<String, Integer> votes = new TreeMap<>();
    members.names().forEach(one -> votes.put(one, quorum.votes().getOrDefault(one, 1)));
    quorum =
        new QuorumCounter.Settings(
            votes,
            members.twoNode(),
            quorum.waitForAll(),
            quorum.autoTieBreaker(),
            quorum.tieBreaker(),
            quorum.lastManStandingMs(),
            quorum.allowDownscale());
  }

  /** If this executor's node file lists no current member, rewrites it and restarts the service. */
  void reconfigureIfStranded(Set<String> members) {
    if (Collections.disjoint(quorum.members(), members)) {
      quorum = QuorumCounter.Settings.majorityOf(members);
      kill();
      start();
    }
  }

  /** Returns the quorum settings in this machine's node file. */
  public QuorumCounter.Settings quorum() {
    return quorum;
  }

  /** Edits the quorum settings in this machine's node file. Takes effect at the next start. */
  public void setQuorum(QuorumCounter.Settings edited) {
    quorum = edited;
  }

  RandomChoices random() {
    return random;
  }

  /** Sets the default loss detection time, in ms. Takes effect at the next start. */
  public void setLocalLossDetection(long ms) {
    localLossDetectionMs = ms;
  }

  public SimulatedWatchdog watchdog() {
    return watchdog;
  }

  public SimulatedDisk disk() {
    return disk;
  }

  SimulatedAgents agents() {
    return agents;
  }

  /** Returns the store of started resources, which is held in memory and lost on power-off. */
  public StartedResourceStore started() {
    return new StartedResourceStore.InMemory(started);
  }

  /** Returns the cluster state as seen by this machine's member. */
  public Reply.State state() {
    Reply[] state = new Reply[1];
    service.ask(new Command.Query(), reply -> state[0] = reply);
    return (Reply.State) state[0];
  }

  /** Returns whether an agent is running a non-recurring operation or an injected hang. */
  public boolean isBusy() {
    return on && agents.isBusy();
  }

  /** Returns the running service; null if there is none. */
  public SimulatedService service() {
    return service;
  }

  public boolean isOn() {
    return on;
  }

  /** Returns whether all processes of the machine are suspended. */
  public boolean isFrozen() {
    return frozen;
  }

  /** Returns whether the cluster service is running, even if it is paused. */
  public boolean serves() {
    return service != null && service.alive();
  }

  /**
   * Returns whether a lasting fault affects the processes, the disk or the links of this machine.
   */
  public boolean isImpaired() {
    SimulatedNetwork network = cluster.network();
    return frozen
        || (serves() && (!service.responds() || service.isStalled()))
        || disk.isFaulty()
        || network.hasCutLink(name)
        || network.delivery().isUnreliable(name, HARMLESS_LATENCY_MS);
  }

  /** Steps the wall clock forward, or back if the offset is negative. */
  public void stepClock(long byMs) {
    steppedMs += byMs;
    if (serves()) {
      service.clockStepped(wallOffsetMs());
    }
  }

  /** Returns how far the wall clock is ahead of the monotonic clock, in ms. */
  long wallOffsetMs() {
    return steppedMs + cluster.time().nowMs() - cluster.time().runningMs();
  }

  /** Returns this machine's wall-clock time, in ms since 1970. */
  public long wallMs() {
    return nowMs() + wallOffsetMs();
  }

  /** Returns the time of this machine's monotonic clock, in ms. */
  public long nowMs() {
    return cluster.time().runningMs()
        + clockErrorMs
        + cluster.trace().sinceStartMs() * driftPpm / 1_000_000;
  }

  /** Returns a timer whose tasks run only while the machine stays powered on. */
  public TaskTimer power() {
    int boot = bootCount;
    return (delayMs, task) ->
        cluster.time().after(toTrueTimeMs(delayMs), () -> runIfPowered(boot, task));
  }

  private void runIfPowered(int boot, Runnable task) {
    if (!on || bootCount != boot) {
      return;
    }
    if (frozen) {
      deferredTasks.add(task);
    } else {
      task.run();
    }
  }

  /** Converts a delay on this machine's clock to true time, rounding up so no timer fires early. */
  private long toTrueTimeMs(long delayMs) {
    return driftPpm == 0 || delayMs == 0
        ? delayMs
        : delayMs * 1_000_000 / (1_000_000 + driftPpm) + 2;
  }

  /**
   * Freezes or resumes all processes if {@code host} is true, or only the cluster service
   * otherwise.
   */
  public void freeze(boolean stopped, boolean host) {
    frozen = stopped && host;
    if (!frozen) {
      List<Runnable> due = List.copyOf(deferredTasks);
      deferredTasks.clear();
      due.forEach(Runnable::run);
    }
    if (serves()) {
      service.pause(stopped);
    }
  }

  /** Marks the machine as broken: it does not boot until it is repaired. */
  public void setBroken(boolean now) {
    if (now) {
      powerOff("hardware failure");
    }
    broken = now;
  }

  /** Powers off the machine, and prevents it from booting until the returned task has run. */
  public Runnable keepOff() {
    powerOff("switched off by the operator");
    powerLocks++;
    return () -> powerLocks--;
  }

  /** Prevents the service from starting until the machine has rebooted. */
  public void requireReboot() {
    needsReboot = true;
  }

  /** Powers on the machine without starting any process. */
  public void powerOn() {
    if (on || broken || powerLocks > 0) {
      return;
    }
    on = true;
    bootCount++;
    needsReboot = false;
    log(() -> "powered on");
    agents = new SimulatedAgents(this, random.split());
  }

  /** Powers off the machine, terminating everything that runs on it. */
  public void powerOff(String why) {
    if (!on) {
      return;
    }
    log(() -> "powered off: " + why);
    on = false;
    frozen = false;
    deferredTasks.clear();
    watchdog.losePower();
    disk.crash();
    started.clear();
    cluster.actualState().powerOff(name);
    cluster.notifyWatchers(watcher -> watcher.poweredOff(name));
    if (serves()) {
      service.kill();
    }
  }

  /**
   * Resumes from the recorded state of a cluster.
   *
   * @param cib the recorded CIB, including its status
   * @param monitors the recurring operations of this machine
   */
  public void resume(Element cib, List<Effect.PerformOperation> monitors) {
    powerOn();
    start(settings -> Member.resumed(settings, cluster.policies(), cib));
    service.repeat(monitors);
  }

  /** Starts the service if the machine is on and the service is not already running. */
  public void start() {
    start(
        settings ->
            votes
                ? new Member(settings, cluster.policies(), disk.load())
                : new ExecutorNode(settings, cluster.isolationTimeoutMs(), disk.load()));
  }

  private void start(Function<MemberSettings, Participant> program) {
    if (!on || frozen || needsReboot || serves()) {
      return;
    }
    String instance =
        Incarnation.nextInstance(
            name + "-" + cluster.nextIncarnation(name),
            service == null ? null : service.instance(),
            started.values());
    log(() -> "service started as " + instance);
    MemberSettings settings =
        new MemberSettings(name, VirtualCluster.NAME, quorum, localLossDetectionMs, instance);
    service = new SimulatedService(this, instance, program.apply(settings));
    service.take(new MemberInput.ResourcesInherited(List.copyOf(started.values())));
    if (wallOffsetMs() != 0) {
      service.clockStepped(wallOffsetMs());
    }
    if (votes) {
      service.policiesLoaded();
      service.startStorageProbe();
    }

    if (votes && cluster.hasWatchdogs()) {
      service.startWatchdog();
    }
  }

  /**
   * Boots a copy of this machine, as if a virtual machine were cloned. The copy has the same name
   * and disk content, and is not one of the cluster's machines. End it with {@link #kill}.
   */
  public SimulatedMachine bootCopy() {
    SimulatedMachine copy =
        new SimulatedMachine(cluster, name, votes, quorum, disk.durable(), random.split());
    cluster.boot(copy);
    return copy;
  }

  /** Kills the service. Its resources keep running. */
  public void kill() {
    if (serves()) {
      log(() -> "service killed");
      service.kill();
    }
  }

  /** Handles a service that exited on its own. */
  public void left(MemberOutput.Leave leave) {
    log(() -> "left " + (leave.clean() ? "cleanly" : "immediately") + ": " + leave.reason());
    cluster.notifyWatchers(watcher -> watcher.left(name, leave));
  }

  /** Adds an event on this machine to the trace. */
  void log(Supplier<String> event) {
    cluster.trace().log(name, event);
  }
}
