package io.rulemaker.harness.sim;

import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedNetwork;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;

/**
 * An infrastructure fault of one host, which lasts until it is repaired. Hardware faults survive a
 * reboot of the host; process faults do not.
 */
final class HostFault {
  enum Kind {
    POWER_LOSS,
    SERVICE_KILLED,
    SERVICE_PAUSED,
    HOST_FROZEN,
    CRASH_LOOP,
    FAILING_DISK,
    SLOW_DISK,
    /** The host cannot reach other hosts, the brokers or the witness. */
    ISOLATED,
    /** The host alternates between isolated and connected. */
    FLAPPING_LINK,
    /** The host can send messages but cannot receive them. */
    DEAF,
    /** The host can receive messages but cannot send them. */
    MUTE,
    /** The host cannot reach one other host. */
    BROKEN_PATH;

    boolean affectsNetwork() {
      return compareTo(ISOLATED) >= 0;
    }
  }

  private final Kind kind;
  private final SimulatedMachine machine;
  private final VirtualCluster cluster;
  private final RandomChoices random;
  private final List<Runnable> repairs = new ArrayList<>();
  private boolean repaired;
  private String peer;

  private HostFault(Kind kind, SimulatedMachine machine, RandomChoices random) {
    this.kind = kind;
    this.machine = machine;
    this.cluster = machine.cluster();
    this.random = random;
  }

  static HostFault inject(Kind kind, SimulatedMachine machine, RandomChoices random) {
    machine.cluster().trace().log(machine.name(), () -> "fault: " + kind);
    HostFault fault = new HostFault(kind, machine, random);
    fault.begin();
    return fault;
  }

  /** Ends the fault, and starts the host and its service if the fault stopped them. */
  void repair() {
    if (!repaired) {
      repaired = true;
      cluster.trace().log(machine.name(), () -> "repaired: " + kind);
      undo();
    }
  }

  /**
   * Returns whether this fault gives the leader {@code fencer} a valid reason to fence the healthy
   * node {@code target}. This happens with a broken path or a flapping link, because the leader
   * cannot tell which side of the connection is at fault.
   */
  boolean justifiesFencing(String target, String fencer) {
    return target.equals(peer) || (kind == Kind.FLAPPING_LINK && fencer.equals(machine.name()));
  }

  /** Returns whether this fault is a broken path from {@code host} to {@code other}. */
  boolean breaksPath(String host, String other) {
    return host.equals(machine.name()) && other.equals(peer);
  }

  private void undo() {
    repairs.forEach(Runnable::run);
    repairs.clear();
  }

  private void begin() {
    switch (kind) {
      case POWER_LOSS -> {
        machine.setBroken(true);
        repairs.add(() -> machine.setBroken(false));
        repairs.add(() -> cluster.boot(machine));
      }
      case SERVICE_KILLED -> {
        machine.kill();
        repairs.add(machine::start);
      }
      case SERVICE_PAUSED, HOST_FROZEN -> {
        // With watchdog fencing, pause only the service: freezing the whole host would also freeze
        // its software watchdog, which is a documented limitation.
        machine.freeze(true, kind == Kind.HOST_FROZEN && !cluster.hasWatchdogs());
        repairs.add(() -> machine.freeze(/* stopped= */ false, /* host= */ true));
      }
      case CRASH_LOOP -> {
        crashEvery(random.skewedLow(1_200, 20_000));
        repairs.add(machine::start);
      }
      case FAILING_DISK -> {
        machine.disk().setFailing(true);
        repairs.add(() -> machine.disk().setFailing(false));
      }
      case SLOW_DISK -> {
        machine.disk().setExtraLatency(random.skewedLow(500, 60_000));
        repairs.add(() -> machine.disk().setExtraLatency(0));
      }
      case ISOLATED -> isolate();
      case FLAPPING_LINK -> flap();
      case DEAF -> others().forEach(other -> cut(other, machine.name()));
      case MUTE -> others().forEach(other -> cut(machine.name(), other));
      case BROKEN_PATH -> {
        peer = others().isEmpty() ? machine.name() : random.pick(others());
        cut(peer, machine.name());
        cut(machine.name(), peer);
      }
    }
  }

  private void crashEvery(long periodMs) {
    machine.kill();
    scheduleUnlessRepaired(1_000, machine::start);
    scheduleUnlessRepaired(periodMs, () -> crashEvery(periodMs));
  }

  private void isolate() {
    cluster.network().isolate(machine.name());
    repairs.add(() -> cluster.network().reconnect(machine.name()));
    if (cluster.witness() != null) {
      cluster.witness().cut(machine.name(), /* receives= */ false, /* answers= */ false);
      repairs.add(() -> cluster.witness().heal(machine.name()));
    }
  }

  /**
   * Isolates the host repeatedly. Each outage lasts up to five times the loss detection time, and
   * the link then works for up to twenty times that timeout.
   */
  private void flap() {
    int timeoutMs = (int) cluster.lossDetectionMs();
    long downMs = random.between(timeoutMs / 4, 5 * timeoutMs);
    isolate();
    scheduleUnlessRepaired(downMs, this::undo);
    scheduleUnlessRepaired(downMs + random.between(timeoutMs / 4, 20 * timeoutMs), this::flap);
  }

  private void cut(String from, String to) {
    SimulatedNetwork network = cluster.network();
    network.cut(from, to);
    repairs.add(() -> network.heal(from, to));
  }

  private List<String> others() {
    return cluster.all().stream().filter(m -> m != machine).map(SimulatedMachine::name).toList();
  }

  private void scheduleUnlessRepaired(long delayMs, Runnable task) {
    Runnable guarded =
        () -> {
          if (!repaired) {
            task.run();
          }
        };
    cluster.time().after(delayMs, guarded);
  }
}
