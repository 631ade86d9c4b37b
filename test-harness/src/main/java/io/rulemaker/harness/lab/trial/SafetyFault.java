package io.rulemaker.harness.lab.trial;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;

/** The faults injected by the cluster safety tests. */
public enum SafetyFault {
  KILL_LEADER(scene -> scene.lab().faults().killService(scene.leader())),
  KILL_ACTIVE(scene -> scene.lab().faults().killService(scene.active())),
  KILL_ACTIVE_THEN_LEADER(
      scene -> {
        scene.lab().faults().killService(scene.active());
        if (!scene.leader().equals(scene.active())) {
          Lab.pause(scene.chance().nextInt(1500));
          // The leader may already have been fenced as a result of the first kill.
          if (scene.lab().isOn(scene.leader())) {
            scene.lab().faults().killService(scene.leader());
          }
        }
      }),
  FREEZE_ACTIVE(scene -> scene.lab().faults().freeze(scene.active())) {
    @Override
    void clearFault(FaultContext scene, long struck) throws LabException {
      Lab.pause(Math.max(0, struck + FREEZE_MS - System.currentTimeMillis()));
      // The host has probably been fenced and rebooted by now, in which case no frozen process
      // remains.
      if (scene.lab().isOn(scene.active())) {
        scene.lab().faults().thaw(scene.active());
      }
    }
  },
  FREEZE_LEADER_SERVICE(scene -> scene.lab().faults().freezeService(scene.leader())) {
    @Override
    void clearFault(FaultContext scene, long struck) throws LabException {
      thawService(scene, scene.leader(), struck);
    }
  },
  FREEZE_ACTIVE_SERVICE(scene -> scene.lab().faults().freezeService(scene.active())) {
    @Override
    void clearFault(FaultContext scene, long struck) throws LabException {
      thawService(scene, scene.active(), struck);
    }

    @Override
    boolean takesHostDown() {
      return true;
    }
  },
  /**
   * Isolates the active host and makes its stop actions hang, so that it cannot release the
   * address.
   */
  HANGING_STOP(
      scene -> {
        for (String agent : WebConfiguration.AGENTS) {
          scene.lab().faults().agent(scene.active(), agent, "stop", "hang");
        }
        scene.lab().network().partition(List.of(scene.active()));
      },
      stack -> !stack.hasWitness()) {
    @Override
    void clearFault(FaultContext scene, long struck) throws LabException {
      scene.lab().powerOn(scene.active());
      for (String agent : WebConfiguration.AGENTS) {
        scene.lab().faults().agent(scene.active(), agent, "stop", "ok");
      }
    }

    @Override
    boolean takesHostDown() {
      return true;
    }
  },
  KILL_BROKER(
      scene -> {
        scene.stack().killBrokers(scene.stack().brokers());
        Lab.pause(scene.chance().nextInt(SafetyFault.BROKER_DOWNTIME_MS));
        scene.stack().startBrokers();
      },
      stack -> stack.brokers() > 0) {
    @Override
    boolean isTimedFromFaultEnd() {
      return true; // The cluster cannot converge while the brokers are down.
    }
  },
  KILL_ONE_OF_THREE_BROKERS(scene -> scene.stack().killBrokers(1), stack -> stack.brokers() == 3) {
    @Override
    void clearFault(FaultContext scene, long struck) throws LabException {
      scene.stack().startBrokers();
    }
  },
  /** Kills two brokers, usually for long enough that no-quorum-policy takes effect. */
  KILL_TWO_OF_THREE_BROKERS(
      scene -> {
        scene.stack().killBrokers(2);
        Lab.pause(
            SafetyFault.BROKER_DOWNTIME_MS
                + scene.chance().nextInt(2 * SafetyFault.BROKER_DOWNTIME_MS));
        scene.stack().startBrokers();
      },
      stack -> stack.brokers() == 3) {
    @Override
    boolean isTimedFromFaultEnd() {
      return true;
    }
  },
  PARTITION(scene -> scene.lab().network().partition(List.of(scene.randomHost()))),
  PARTITION_OF_ACTIVE(
      scene -> scene.lab().network().partition(List.of(scene.active())),
      // With a witness, the isolated host may win its vote and keep the service.
      stack -> !stack.hasWitness()) {
    @Override
    boolean takesHostDown() {
      return true;
    }
  },
  ONE_WAY_PARTITION(
      scene -> {
        String mute = scene.randomHost();
        for (String other : scene.all()) {
          if (!other.equals(mute)) {
            scene.lab().network().cutOneWay(mute, other);
          }
        }
      }),
  /** Disconnects the active host from both the other host and the witness. */
  UNPLUG_ACTIVE(scene -> scene.lab().network().unplug(scene.active()), ClusterStack::hasWitness) {
    @Override
    boolean takesHostDown() {
      return true;
    }
  },
  LOSE_WITNESS(
      scene -> {
        scene.stack().witness().destroyForcibly();
        Lab.pause(SafetyFault.WITNESS_DOWNTIME_MS);
      },
      ClusterStack::hasWitness) {
    @Override
    void clearFault(FaultContext scene, long struck) throws LabException {
      scene.stack().startWitness();
    }

    @Override
    List<String> anomalies(FaultContext scene, FaultObservations course) {
      return checkUnaffected(course);
    }
  },
  /** Delays the witness's responses by up to half a second and powers off the active host. */
  SLOW_WITNESS_AND_POWER_LOSS(
      scene -> {
        long pid = scene.stack().witness().pid();
        // The script always finishes by resuming the witness, even if this program dies.
        String slow =
            "for i in $(seq 70); do kill -STOP $0; sleep 0.5; kill -CONT $0; sleep 0.1; done";
        try {
          new ProcessBuilder("sh", "-c", slow, Long.toString(pid)).start();
        } catch (IOException e) {
          throw new LabException("cannot slow the witness down: " + e.getMessage(), e);
        }
        scene.lab().powerOff(scene.active());
      },
      ClusterStack::hasWitness),
  POWER_LOSS_OF_ACTIVE(scene -> scene.lab().powerOff(scene.active())),
  POWER_LOSS_OF_LEADER(scene -> scene.lab().powerOff(scene.leader())),
  POWER_OFF_EXECUTOR(scene -> scene.lab().powerOff(scene.active())) {
    @Override
    public boolean needsExecutors() {
      return true;
    }

    @Override
    List<String> anomalies(FaultContext scene, FaultObservations course) {
      // Skip the first power-off, which is the injected fault itself.
      List<Long> fenced = course.powerOffTimes(scene.active()).stream().skip(1).toList();
      Optional<AddressMonitor.OwnershipPeriod> next = course.taken().stream().findFirst();
      if (fenced.isEmpty()) {
        return List.of(scene.active() + " was not fenced");
      }
      if (next.isEmpty() || next.get().host().equals(scene.active())) {
        return List.of("the address did not fail over");
      }
      return next.get().from() < fenced.get(0)
          ? List.of("the address was on " + next.get().host() + " before the fencing")
          : List.of();
    }
  },
  POWER_OFF_LEADER_OF_EXECUTOR(scene -> scene.lab().powerOff(scene.leader())) {
    @Override
    public boolean needsExecutors() {
      return true;
    }

    @Override
    List<String> anomalies(FaultContext scene, FaultObservations course) {
      List<String> anomalies = checkUnaffected(course);
      if (!course.powerOffTimes(scene.active()).isEmpty()) {
        anomalies.add(scene.active() + " was fenced");
      }
      return anomalies;
    }
  };

  /** Injects a fault into a cluster. */
  private interface Deed {
    void perform(FaultContext scene) throws LabException;
  }

  /**
   * The roles of the hosts when the fault is injected.
   *
   * @param stack the cluster manager
   * @param active the host that holds the virtual address
   * @param leader the cluster leader
   * @param all all hosts
   */
  record FaultContext(
      Lab lab, ClusterStack stack, String active, String leader, List<String> all, Random chance) {
    String randomHost() {
      return all.get(chance.nextInt(all.size()));
    }
  }

  /**
   * The observations made between injecting a fault and full recovery.
   *
   * @param switched the lines of the power log; see {@link Lab#powerLog}
   * @param taken the periods in which hosts newly held the address, in chronological order
   * @param outageMs the longest time without a successful HTTP response
   */
  record FaultObservations(
      List<String> switched, List<AddressMonitor.OwnershipPeriod> taken, long outageMs) {
    /** Returns the times at which a host was powered off, in ms since the epoch. */
    List<Long> powerOffTimes(String host) {
      return switched.stream()
          .filter(line -> line.endsWith(" off " + host))
          .map(line -> Long.parseLong(line.substring(0, line.indexOf(' '))))
          .toList();
    }
  }

  private static final long FREEZE_MS = 10_000;

  /** The longest acceptable gap between HTTP responses for an unaffected service, in ms. */
  private static final long MAX_RESPONSE_GAP_MS = 1_000;

  private static final int BROKER_DOWNTIME_MS = 6_000;
  private static final int WITNESS_DOWNTIME_MS = 5_000;

  private final Deed injector;
  private final Predicate<ClusterStack> suits;

  SafetyFault(Deed injector) {
    this(injector, stack -> true);
  }

  SafetyFault(Deed injector, Predicate<ClusterStack> suits) {
    this.injector = injector;
    this.suits = suits;
  }

  /** Returns the violations for a service that should not have been affected. */
  private static List<String> checkUnaffected(FaultObservations course) {
    List<String> anomalies = new ArrayList<>();
    if (!course.taken().isEmpty()) {
      anomalies.add("the address was reassigned: " + course.taken());
    }
    if (course.outageMs() > MAX_RESPONSE_GAP_MS) {
      anomalies.add("no page for " + course.outageMs() + " ms");
    }
    return anomalies;
  }

  /**
   * Waits until the freeze period has elapsed, then resumes the service unless its host was fenced
   * in the meantime.
   */
  private static void thawService(FaultContext scene, String host, long struck)
      throws LabException {
    Lab.pause(Math.max(0, struck + FREEZE_MS - System.currentTimeMillis()));
    if (scene.lab().isOn(host)) {
      // If the host was rebooted, the signal has no effect on the new service process.
      scene.lab().attempt(host, "sh", "-c", "kill -CONT $(lab-service pid)");
    }
  }

  /** Returns whether this fault can be injected into the given cluster stack. */
  public boolean isSupportedBy(ClusterStack stack) {
    return suits.test(stack) && (!needsExecutors() || stack.hasExecutors());
  }

  /** Returns whether the service has to run on executors. */
  public boolean needsExecutors() {
    return false;
  }

  /** Returns the violations specific to this fault, one line each. */
  List<String> anomalies(FaultContext scene, FaultObservations course) {
    return List.of();
  }

  /** Returns whether the convergence time is measured from when {@link #injectFault} returns. */
  boolean isTimedFromFaultEnd() {
    return false;
  }

  /**
   * Returns whether the active host must lose the address, even though it may keep serving for a
   * while. If so, the cluster has converged only when a host has acquired the address again.
   */
  boolean takesHostDown() {
    return false;
  }

  /** Injects the fault. */
  void injectFault(FaultContext scene) throws LabException {
    injector.perform(scene);
  }

  /**
   * Clears a persistent fault once it has lasted long enough.
   *
   * @param struck when the fault was injected, in ms since the Unix epoch
   */
  void clearFault(FaultContext scene, long struck) throws LabException {}
}
