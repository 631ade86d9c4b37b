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
  KILL_LEADER(context -> context.lab().faults().killService(context.leader())),
  KILL_ACTIVE(context -> context.lab().faults().killService(context.active())),
  KILL_ACTIVE_THEN_LEADER(
      context -> {
        context.lab().faults().killService(context.active());
        if (!context.leader().equals(context.active())) {
          Lab.pause(context.random().nextInt(1500));
          // The leader may already have been fenced as a result of the first kill.
          if (context.lab().isOn(context.leader())) {
            context.lab().faults().killService(context.leader());
          }
        }
      }),
  FREEZE_ACTIVE(context -> context.lab().faults().freeze(context.active())) {
    @Override
    void clearFault(FaultContext context, long injectedAt) throws LabException {
      Lab.pause(Math.max(0, injectedAt + FREEZE_MS - System.currentTimeMillis()));
      // The host has probably been fenced and rebooted by now, in which case no frozen process
      // remains.
      if (context.lab().isOn(context.active())) {
        context.lab().faults().thaw(context.active());
      }
    }
  },
  FREEZE_LEADER_SERVICE(context -> context.lab().faults().freezeService(context.leader())) {
    @Override
    void clearFault(FaultContext context, long injectedAt) throws LabException {
      thawService(context, context.leader(), injectedAt);
    }
  },
  FREEZE_ACTIVE_SERVICE(context -> context.lab().faults().freezeService(context.active())) {
    @Override
    void clearFault(FaultContext context, long injectedAt) throws LabException {
      thawService(context, context.active(), injectedAt);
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
      context -> {
        for (String agent : WebConfiguration.AGENTS) {
          context.lab().faults().agent(context.active(), agent, "stop", "hang");
        }
        context.lab().network().partition(List.of(context.active()));
      },
      stack -> !stack.hasWitness()) {
    @Override
    void clearFault(FaultContext context, long injectedAt) throws LabException {
      context.lab().powerOn(context.active());
      for (String agent : WebConfiguration.AGENTS) {
        context.lab().faults().agent(context.active(), agent, "stop", "ok");
      }
    }

    @Override
    boolean takesHostDown() {
      return true;
    }
  },
  KILL_BROKER(
      context -> {
        context.stack().killBrokers(context.stack().brokers());
        Lab.pause(context.random().nextInt(SafetyFault.BROKER_DOWNTIME_MS));
        context.stack().startBrokers();
      },
      stack -> stack.brokers() > 0) {
    @Override
    boolean isTimedFromFaultEnd() {
      return true; // The cluster cannot converge while the brokers are down.
    }
  },
  KILL_ONE_OF_THREE_BROKERS(
      context -> context.stack().killBrokers(1), stack -> stack.brokers() == 3) {
    @Override
    void clearFault(FaultContext context, long injectedAt) throws LabException {
      context.stack().startBrokers();
    }
  },
  /** Kills two brokers, usually for long enough that no-quorum-policy takes effect. */
  KILL_TWO_OF_THREE_BROKERS(
      context -> {
        context.stack().killBrokers(2);
        Lab.pause(
            SafetyFault.BROKER_DOWNTIME_MS
                + context.random().nextInt(2 * SafetyFault.BROKER_DOWNTIME_MS));
        context.stack().startBrokers();
      },
      stack -> stack.brokers() == 3) {
    @Override
    boolean isTimedFromFaultEnd() {
      return true;
    }
  },
  PARTITION(context -> context.lab().network().partition(List.of(context.randomHost()))),
  PARTITION_OF_ACTIVE(
      context -> context.lab().network().partition(List.of(context.active())),
      // With a witness, the isolated host may win its vote and keep the service.
      stack -> !stack.hasWitness()) {
    @Override
    boolean takesHostDown() {
      return true;
    }
  },
  ONE_WAY_PARTITION(
      context -> {
        String mutedHost = context.randomHost();
        for (String other : context.all()) {
          if (!other.equals(mutedHost)) {
            context.lab().network().cutOneWay(mutedHost, other);
          }
        }
      }),
  /** Disconnects the active host from both the other host and the witness. */
  UNPLUG_ACTIVE(
      context -> context.lab().network().unplug(context.active()), ClusterStack::hasWitness) {
    @Override
    boolean takesHostDown() {
      return true;
    }
  },
  LOSE_WITNESS(
      context -> {
        context.stack().witness().destroyForcibly();
        Lab.pause(SafetyFault.WITNESS_DOWNTIME_MS);
      },
      ClusterStack::hasWitness) {
    @Override
    void clearFault(FaultContext context, long injectedAt) throws LabException {
      context.stack().startWitness();
    }

    @Override
    List<String> anomalies(FaultContext context, FaultObservations observations) {
      return checkUnaffected(observations);
    }
  },
  /** Delays the witness's responses by up to half a second and powers off the active host. */
  SLOW_WITNESS_AND_POWER_LOSS(
      context -> {
        long pid = context.stack().witness().pid();
        // The script always finishes by resuming the witness, even if this program dies.
        String slow =
            "for i in $(seq 70); do kill -STOP $0; sleep 0.5; kill -CONT $0; sleep 0.1; done";
        try {
          new ProcessBuilder("sh", "-c", slow, Long.toString(pid)).start();
        } catch (IOException e) {
          throw new LabException("cannot slow the witness down: " + e.getMessage(), e);
        }
        context.lab().powerOff(context.active());
      },
      ClusterStack::hasWitness),
  POWER_LOSS_OF_ACTIVE(context -> context.lab().powerOff(context.active())),
  POWER_LOSS_OF_LEADER(context -> context.lab().powerOff(context.leader())),
  POWER_OFF_EXECUTOR(context -> context.lab().powerOff(context.active())) {
    @Override
    public boolean needsExecutors() {
      return true;
    }

    @Override
    List<String> anomalies(FaultContext context, FaultObservations observations) {
      // Skip the first power-off, which is the injected fault itself.
      List<Long> fenced = observations.powerOffTimes(context.active()).stream().skip(1).toList();
      Optional<AddressMonitor.OwnershipPeriod> next = observations.taken().stream().findFirst();
      if (fenced.isEmpty()) {
        return List.of(context.active() + " was not fenced");
      }
      if (next.isEmpty() || next.get().host().equals(context.active())) {
        return List.of("the address did not fail over");
      }
      return next.get().from() < fenced.get(0)
          ? List.of("the address was on " + next.get().host() + " before the fencing")
          : List.of();
    }
  },
  POWER_OFF_LEADER_OF_EXECUTOR(context -> context.lab().powerOff(context.leader())) {
    @Override
    public boolean needsExecutors() {
      return true;
    }

    @Override
    List<String> anomalies(FaultContext context, FaultObservations observations) {
      List<String> anomalies = checkUnaffected(observations);
      if (!observations.powerOffTimes(context.active()).isEmpty()) {
        anomalies.add(context.active() + " was fenced");
      }
      return anomalies;
    }
  };

  /** Injects a fault into a cluster. */
  private interface Injector {
    void perform(FaultContext context) throws LabException;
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
      Lab lab, ClusterStack stack, String active, String leader, List<String> all, Random random) {
    String randomHost() {
      return all.get(random.nextInt(all.size()));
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

  private final Injector injector;
  private final Predicate<ClusterStack> suits;

  SafetyFault(Injector injector) {
    this(injector, stack -> true);
  }

  SafetyFault(Injector injector, Predicate<ClusterStack> suits) {
    this.injector = injector;
    this.suits = suits;
  }

  /** Returns the violations for a service that should not have been affected. */
  private static List<String> checkUnaffected(FaultObservations observations) {
    List<String> anomalies = new ArrayList<>();
    if (!observations.taken().isEmpty()) {
      anomalies.add("the address was reassigned: " + observations.taken());
    }
    if (observations.outageMs() > MAX_RESPONSE_GAP_MS) {
      anomalies.add("no page for " + observations.outageMs() + " ms");
    }
    return anomalies;
  }

  /**
   * Waits until the freeze period has elapsed, then resumes the service unless its host was fenced
   * in the meantime.
   */
  private static void thawService(FaultContext context, String host, long injectedAt)
      throws LabException {
    Lab.pause(Math.max(0, injectedAt + FREEZE_MS - System.currentTimeMillis()));
    if (context.lab().isOn(host)) {
      // If the host was rebooted, the signal has no effect on the new service process.
      context.lab().attempt(host, "sh", "-c", "kill -CONT $(lab-service pid)");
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
  List<String> anomalies(FaultContext context, FaultObservations observations) {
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
  void injectFault(FaultContext context) throws LabException {
    injector.perform(context);
  }

  /**
   * Clears a persistent fault once it has lasted long enough.
   *
   * @param injectedAt when the fault was injected, in ms since the Unix epoch
   */
  void clearFault(FaultContext context, long injectedAt) throws LabException {}
}
