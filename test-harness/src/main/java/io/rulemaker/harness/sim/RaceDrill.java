package io.rulemaker.harness.sim;

import io.rulemaker.admin.change.Change;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Provokes one race in a healthy cluster. Each race needs several events in a certain order, which
 * random faults produce too rarely. Most violations are found by the checkers of the whole run.
 */
final class RaceDrill {
  private static final long TIMEOUT_MS = 60_000;

  /** A sequence of events. */
  enum Race {
    /** An action arrives after the election of its sender's successor. */
    DEPOSED_LEADER,
    /** A node is back before its fence device reports success. */
    LATE_CONFIRMATION,
    /** The leader loses and regains its quorum during a watchdog wait. */
    QUORUM_GAP,
    /** A fencing and an unfencing of one node are due at the same time. */
    UNFENCING,

    /** A fence device is corrected after it has failed to fence a lost node. */
    DEVICE_CHANGE,

    /** The leader is isolated after it has begun a watchdog wait for a healthy member. */
    ISOLATED_FENCER,

    /** The history of a promoted instance is cleared, and its next probe is slow. */
    SLOW_PROBE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final RandomChoices random;

  RaceDrill(VirtualCluster cluster, SimulatedOperator operator, RandomChoices random) {
    this.cluster = cluster;
    this.operator = operator;
    this.random = random;
  }

  /** Returns the races that a cluster can have. */
  List<Race> possible(RunOptions options) {
    List<Race> races = new ArrayList<>();
    if (!options.guaranteesExclusion() || cluster.machines().size() < 2) {
      return races;
    }
    if (cluster.machines().size() > 2 || cluster.witness() != null) {
      races.add(Race.DEPOSED_LEADER);
    }
    if (options.has(RunOption.FENCE_DEVICE)) {
      races.add(options.fencesStorage() ? Race.UNFENCING : Race.LATE_CONFIRMATION);
    }
    if (options.has(RunOption.WATCHDOG_ONLY) && cluster.witness() != null) {
      races.add(Race.QUORUM_GAP);
    }
    if (options.fencesStorage()) {
      races.add(Race.DEVICE_CHANGE);
    }
    if (options.has(RunOption.WATCHDOG_ONLY)) {
      races.add(Race.ISOLATED_FENCER);
    }
    if (cluster.all().stream().anyMatch(this::runsPromotedInstance)) {
      races.add(Race.SLOW_PROBE);
    }
    return races;
  }

  /** Runs a race, and ends its faults. Nodes may be down afterwards. */
  void run(Race race) {
    SimulatedMachine leader = cluster.leader();
    SimulatedMachine other =
        random.pick(cluster.all().stream().filter(each -> each != leader).toList());
    switch (race) {
      case DEPOSED_LEADER -> delayActionsOf(leader);
      case LATE_CONFIRMATION -> rebootBeforeConfirmation(other);
      case QUORUM_GAP -> interruptQuorum(leader, other);
      case UNFENCING -> fenceAndUnfence(leader, other);
      case DEVICE_CHANGE -> correctDevice(leader, busiestExcept(leader));
      case ISOLATED_FENCER -> isolateFencer(leader, other);
      case SLOW_PROBE -> delayProbeOfPromotedInstance(leader);
    }
    cluster.pass(10_000); // No operator should force a recovery before the members have met.
  }

  private void delayActionsOf(SimulatedMachine leader) {
    var delay =
        new Watcher() {
          boolean begun;

          @Override
          public void sent(SimulatedService service, Message message) {
            if (!begun
                && service.machine() == leader
                && message instanceof Effect.PerformOperation action
                && !action.node().equals(leader.name())) {
              begun = true;
              cluster.network().delivery().suspend(leader.name());
            }
          }
        };
    cluster.watch(delay);
    operator.relocateResources();
    await(() -> delay.begun, 10_000);
    if (delay.begun) {
      await(() -> cluster.machines().stream().anyMatch(each -> succeeds(each, leader)), TIMEOUT_MS);
      cluster.pass(random.skewedLow(0, 10_000));
    }
    delay.begun = true;
    cluster.network().delivery().resume(leader.name());
  }

  private static boolean succeeds(SimulatedMachine machine, SimulatedMachine leader) {
    return machine != leader && machine.serves() && machine.service().leads();
  }

  private void rebootBeforeConfirmation(SimulatedMachine target) {
    long delayMs = random.between(3_000, 25_000);
    cluster.fencer().setConfirmDelay(delayMs);
    SimulatedService crashed = target.service();
    target.kill();
    await(() -> !target.isOn() || target.service() != crashed && target.serves(), TIMEOUT_MS);
    cluster.fencer().setConfirmDelay(0);
    cluster.boot(target);
    cluster.pass(delayMs + 10_000);
    HostFault isolation = HostFault.inject(HostFault.Kind.ISOLATED, target, random);
    cluster.pass(2 * cluster.lossDetectionMs() + 10_000);
    isolation.repair();
  }

  private void interruptQuorum(SimulatedMachine leader, SimulatedMachine target) {
    int leaseMs = (int) new LossDetection(cluster.lossDetectionMs()).leaseMs();
    HostFault isolation = HostFault.inject(HostFault.Kind.ISOLATED, target, random);
    cluster.pass(cluster.lossDetectionMs() + random.between(leaseMs, 3 * leaseMs));
    cluster.witness().cut(leader.name(), /* receives= */ false, /* answers= */ false);
    cluster.pass(random.between(2 * leaseMs, 4 * leaseMs));
    cluster.witness().heal(leader.name());
    cluster.pass(TIMEOUT_MS);
    isolation.repair();
  }

  /** A changed device makes the scheduler unfence all nodes. */
  private void fenceAndUnfence(SimulatedMachine leader, SimulatedMachine target) {
    OverlapChecker checker = new OverlapChecker(target.name());
    cluster.watch(checker);
    cluster.fencer().setExtraLatency(random.between(2_000, 6_000));
    Runnable fence =
        () -> leader.service().ask(new Command.FenceNow(target.name(), "off"), reply -> {});
    Runnable unfence = () -> change(leader, edit -> edit.parameter("fencing", "ip", "192.0.2.2"));
    boolean fencesFirst = random.percent(50);
    (fencesFirst ? fence : unfence).run();
    cluster.pass(random.between(100, 2_000));
    if (leader.serves()) {
      (fencesFirst ? unfence : fence).run();
    }
    cluster.pass(TIMEOUT_MS);
    cluster.fencer().setExtraLatency(0);
    checker.ended = true;
  }

  private void correctDevice(SimulatedMachine leader, SimulatedMachine target) {
    cluster.fencer().setBroken(target.name(), true);
    HostFault isolation = HostFault.inject(HostFault.Kind.ISOLATED, target, random);
    cluster.pass(cluster.lossDetectionMs() + random.between(0, 2_000));
    change(leader, edit -> edit.parameter("fencing", "ip", "192.0.2.3"));
    cluster.pass(random.between(10_000, 20_000));
    cluster.fencer().setBroken(target.name(), false);
    cluster.pass(TIMEOUT_MS);
    isolation.repair();
  }

  private SimulatedMachine busiestExcept(SimulatedMachine leader) {
    return cluster.all().stream()
        .filter(each -> each != leader)
        .max(Comparator.comparingInt(each -> cluster.actualState().servicesOn(each.name()).size()))
        .orElseThrow();
  }

  private void isolateFencer(SimulatedMachine leader, SimulatedMachine target) {
    leader.service().ask(new Command.FenceNow(target.name(), "reboot"), reply -> {});
    cluster.pass(random.skewedLow(0, 1_000));
    HostFault isolation = HostFault.inject(HostFault.Kind.ISOLATED, leader, random);
    cluster.pass(2 * TIMEOUT_MS);
    isolation.repair();
  }

  private void delayProbeOfPromotedInstance(SimulatedMachine leader) {
    List<String> nodes =
        cluster.all().stream().filter(this::runsPromotedInstance).map(it -> it.name()).toList();
    var normal = cluster.faultRates().extraMs;
    cluster.faultRates().extraMs =
        request -> request.probes() && nodes.contains(request.node()) ? 5_000 : 0;
    for (String node : nodes) {
      // The shutdown makes the scheduler promote another instance.
      Event cleared = new Event.HistoryCleared(null, node, /* failuresOnly= */ false);
      leader.service().ask(new Command.SubmitEvent(cleared), reply -> {});
      leader.service().ask(new Command.SubmitEvent(new Event.ShutdownRequested(node)), reply -> {});
    }
    cluster.pass(TIMEOUT_MS);
    cluster.faultRates().extraMs = normal;
  }

  private boolean runsPromotedInstance(SimulatedMachine machine) {
    ActualState actual = cluster.actualState();
    return actual.servicesOn(machine.name()).stream()
        .anyMatch(instance -> actual.service(machine.name(), instance).promoted());
  }

  /** Changes the configuration through a member, unless that member is down. */
  private void change(SimulatedMachine member, SimulatedOperator.Change edits) {
    if (member.serves()) {
      Change change =
          Change.edit(
              (edit, state) -> {
                edits.make(edit);
                return "Changed the configuration";
              });
      SimulatedConnection.apply(operator, member, change);
    }
  }

  private void await(BooleanSupplier condition, long withinMs) {
    for (long ms = 0; ms < withinMs && !condition.getAsBoolean(); ms += 100) {
      cluster.pass(100);
    }
  }

  /** Checks that one leader does not have a node fenced and unfenced at the same time. */
  private static final class OverlapChecker implements Watcher {
    private record Running(SimulatedService fencer, Effect.FenceNode action) {}

    private final String target;
    private final List<Running> running = new ArrayList<>();
    private boolean ended;

    OverlapChecker(String target) {
      this.target = target;
    }

    @Override
    public void fencing(SimulatedService fencer, Effect.FenceNode action) {
      if (ended || !action.request().target().equals(target)) {
        return;
      }
      for (Running other : running) {
        if (other.fencer().alive()
            && other.action().term() == action.term()
            && other.action().request().unfences() != action.request().unfences()) {
          throw new InvariantViolation("a fencing and an unfencing of " + target + " overlap");
        }
      }
      running.add(new Running(fencer, action));
    }

    @Override
    public void stepped(String node, MemberInput input) {
      if (input instanceof MemberInput.LocalEvent local
          && local.event() instanceof Event.FencingFinished end) {
        running.removeIf(each -> each.action().request() == end.request());
      }
    }
  }
}
