package io.rulemaker.harness.sim;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.Dispatch;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Injects faults at the moments at which the protocol is most vulnerable. These last milliseconds,
 * so a fault at a random time would rarely meet one. The moments are recognized from messages and
 * outputs alone.
 */
final class AimedFaults implements Watcher {
  /** A step of the protocol. */
  enum Moment {
    VOTE,
    COMMIT,
    DISPATCH,
    MIGRATION,
    SHUTDOWN,
    FENCING,
    FENCING_RESULT,
    WITNESS_GRANT;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** The faults that take effect at once. */
  private static final Set<FaultKind> IMMEDIATE =
      Set.of(
          FaultKind.POWER_LOSS,
          FaultKind.KILL,
          FaultKind.PAUSE,
          FaultKind.STALL,
          FaultKind.ISOLATION,
          FaultKind.BROKEN_PATH,
          FaultKind.ONE_WAY_LOSS,
          FaultKind.SLOW_LINK,
          FaultKind.LATE_MESSAGES,
          FaultKind.RESIGNATION,
          FaultKind.READ_ONLY_DISK,
          FaultKind.SLOW_DISK,
          FaultKind.CLUSTER_RESTART,
          FaultKind.CRASH_LOOP,
          FaultKind.LATE_FENCING_RESULT,
          FaultKind.WITNESS_FAULT);

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final RandomFaults faults;
  private final RandomChoices random;
  private final List<FaultKind> kinds;
  private final List<Moment> armed = new ArrayList<>();

  /** The steps that are still to be delayed. A delay ends no service, so a run can have many. */
  private final List<Moment> delayed = new ArrayList<>();

  AimedFaults(
      VirtualCluster cluster,
      SimulatedOperator operator,
      RandomFaults faults,
      RandomChoices random) {
    this.cluster = cluster;
    this.operator = operator;
    this.faults = faults;
    this.random = random;
    this.kinds =
        FaultKind.swarm(kind -> IMMEDIATE.contains(kind) && faults.isPossible(kind), random);
  }

  /**
   * Arms {@code number} triggers for a few kinds of moments, at random times within {@code
   * withinMs}. Some runs, and all without triggers, also delay one kind of step repeatedly.
   */
  void plan(int number, long withinMs) {
    cluster.watch(this);
    List<Moment> possible = new ArrayList<>(List.of(Moment.values()));
    possible.addAll(List.of(Moment.DISPATCH, Moment.DISPATCH, Moment.FENCING));
    possible.removeIf(moment -> moment == Moment.WITNESS_GRANT && cluster.witness() == null);
    List<Moment> enabled =
        Stream.generate(() -> random.pick(possible)).limit(random.between(1, 4)).toList();
    for (int i = 0; i < number; i++) {
      cluster
          .time()
          .after(
              random.skewedLow(0, withinMs / 2) + i * withinMs / 2 / number,
              () -> arm(random.pick(enabled)));
    }
    if (number == 0 || random.percent(40)) {
      Moment moment = random.percent(50) ? Moment.DISPATCH : random.pick(possible);
      for (int i = random.between(2, 6); i > 0; i--) {
        cluster
            .time()
            .after(
                random.between(0, (int) withinMs),
                () -> {
                  delayed.add(moment);
                  provoke(moment);
                });
      }
    }
    cluster.time().after(withinMs + 1, armed::clear);
    cluster.time().after(withinMs + 1, delayed::clear);
  }

  private void arm(Moment moment) {
    armed.add(moment);
    provoke(moment);
  }

  /** Does what usually leads to a moment. */
  private void provoke(Moment moment) {
    SimulatedMachine machine = random.pick(cluster.all());
    switch (moment) {
      case VOTE, WITNESS_GRANT ->
          faults.inject(random.pick(kinds), Objects.requireNonNullElse(cluster.leader(), machine));
      case COMMIT -> changeConfiguration();
      case DISPATCH, MIGRATION -> {
        operator.relocateResources();
        if (random.percent(10)) {
          operator.cleanUp(/* failuresOnly= */ false);
        }
      }
      case SHUTDOWN -> faults.inject(FaultKind.GRACEFUL_RESTART, machine);
      case FENCING, FENCING_RESULT -> {
        if (random.percent(50)) {
          operator.fence();
        } else {
          faults.inject(FaultKind.ISOLATION, machine);
        }
      }
    }
  }

  /** Prefers the changes that affect the protocol itself. */
  private void changeConfiguration() {
    switch (random.between(0, 3)) {
      case 0 -> operator.submitMarkerChange(() -> {});
      case 1 -> operator.changeLossDetection();
      default -> {
        operator.edit("maintenance", edit -> edit.property("maintenance-mode", "true"));
        cluster
            .time()
            .after(
                random.between(3_000, 15_000),
                () ->
                    operator.edit(
                        "end of maintenance", edit -> edit.property("maintenance-mode", "false")));
      }
    }
  }

  @Override
  public void wanted(String node, MemberOutput output) {
    if (output instanceof MemberOutput.Send send) {
      observe(Dispatch.unwrap(send.message()), node, send.to());
    } else if (output instanceof MemberOutput.Perform perform) {
      observe(perform.action(), node, node);
    } else if (output instanceof MemberOutput.Fence fence) {
      trigger(Moment.FENCING, node, fence.action().request().target());
    }
  }

  private void observe(Message message, String from, String to) {
    if (message instanceof MemberMessage.VoteRequest
        || message instanceof MemberMessage.VoteResponse) {
      trigger(Moment.VOTE, from, to);
    } else if (message instanceof MemberMessage.Replicate
        || message instanceof MemberMessage.ReplicateResponse) {
      trigger(Moment.COMMIT, from, to);
    } else if (message instanceof Effect.LetLeave
        || message instanceof MemberMessage.LeaveRequest
        || message instanceof MemberMessage.LeaveResponse) {
      trigger(Moment.SHUTDOWN, from, to);
    } else if (message instanceof Effect.PerformOperation action
        && action.request().type().isActivating()) {
      trigger(Moment.DISPATCH, from, to);
      if (action.request().is(Task.MIGRATE_TO)) {
        trigger(Moment.MIGRATION, to, action.request().meta().get("migrate_target"));
      }
    }
  }

  @Override
  public void fenced(String node) {
    trigger(Moment.FENCING_RESULT, node, cluster.leader() == null ? node : cluster.leader().name());
  }

  @Override
  public void witnessResponded(WitnessVoteRequest request, WitnessVoteResponse response) {
    if (response.refusal() == null) {
      trigger(Moment.WITNESS_GRANT, request.node(), request.node());
    }
  }

  /**
   * Strikes one party to a step, or a bystander, before the step takes effect or just afterwards.
   */
  private void trigger(Moment moment, String from, String to) {
    if (!from.equals(to) && delayed.remove(moment)) {
      faults.delayBriefly(cluster.machine(from), " before " + moment);
    }
    // Some occurrences are skipped, so that the later messages of an exchange are hit too.
    if (armed.contains(moment) && random.percent(70)) {
      armed.remove(moment);
      SimulatedMachine victim =
          random.percent(15)
              ? random.pick(cluster.all())
              : cluster.machine(random.percent(45) ? from : to);
      long delayMs = random.percent(60) ? 0 : random.skewedLow(5, 1_000);
      cluster
          .time()
          .after(
              delayMs,
              () -> {
                String when = delayMs == 0 ? " before " : " after ";
                faults.inject(random.pick(kinds), victim, when + moment);
              });
    }
  }
}
