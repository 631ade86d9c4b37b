package io.rulemaker.harness.sim;

import io.rulemaker.simulator.RandomChoices;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The faults of {@link RandomFaults}. A run enables only some of them, so that a rare fault can
 * dominate it, and no fault always hides another (Groce et al., "Swarm Testing", ISSTA 2012).
 */
enum FaultKind {
  POWER_LOSS(3),
  KILL(3),
  PAUSE(2),
  STALL(1),
  HOST_FREEZE(1),
  CRASH_LOOP(2),
  CLOCK_STEP(1),
  ISOLATION(4),
  PARTITION(2),
  BROKEN_PATH(2),
  ONE_WAY_LOSS(1),
  FLAPPING_LINK(2),
  SLOW_LINK(1),
  LATE_MESSAGES(3),
  SLOW_NETWORK(1),
  NETWORK_OUTAGE(1),
  WITNESS_FAULT(3),
  WITNESS_RESTARTS(5),
  BROKER_CLOCK_STEP(1),
  FULL_DISK(1),
  READ_ONLY_DISK(1),
  SLOW_DISK(1),
  BROKEN_FENCING(2),
  LATE_FENCING_RESULT(1),
  SERVICE_FAILURE(2),
  FAILING_MONITORS(2),
  SLOW_OPERATIONS(3),
  DATE_RULE(2),
  SLOW_DECISIONS(1),
  FAILING_DECISIONS(1),
  FAILING_POLICY(1),
  RESIGNATION(2),

  // Sequences of faults
  POWER_LOSS_IN_CHANGE(2),
  JOIN_IN_ISOLATION(2),
  LEADER_RESTART(1),
  ISOLATED_SHUTDOWN(1),
  ISOLATED_LEADER(1),
  CLUSTER_RESTART(1),
  ALTERNATING_OUTAGE(3),
  GRACEFUL_RESTART(2);

  /** The relative chance that a run enables this fault. */
  private final int weight;

  FaultKind(int weight) {
    this.weight = weight;
  }

  /** Draws the faults of a run. A fault that appears several times is used more often. */
  static List<FaultKind> swarm(Predicate<FaultKind> possible, RandomChoices random) {
    List<FaultKind> weighted =
        Stream.of(values())
            .filter(possible)
            .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
            .toList();
    return Stream.generate(() -> random.pick(weighted))
        .limit(random.pick(List.of(1, 2, 3, 3, 4, 6, 10, 30)))
        .toList();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
