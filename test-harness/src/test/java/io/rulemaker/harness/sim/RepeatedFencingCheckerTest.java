package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.FenceCall;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reports device events to the checker directly, because a correct cluster causes no violation. */
class RepeatedFencingCheckerTest {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

  private final VirtualCluster cluster =
      new VirtualCluster(
          QuorumCounter.Settings.majorityOf(Set.copyOf(MEMBERS)),
          PolicySet.builtIn(),
          SmallClusters.cib(1, MEMBERS, true),
          SimulationRun.START_MS,
          new RandomChoices.None(Timing.USUAL),
          null);
  private final NodeFailures failures = new NodeFailures(cluster);
  private final RepeatedFencingChecker checker = new RepeatedFencingChecker(cluster, failures);
  private SimulatedService leader;
  private String target;
  private String third;

  @BeforeEach
  void startCluster() {
    cluster.all().forEach(cluster::boot);
    cluster.pass(60_000);
    leader = cluster.leader().service();
    List<String> others = MEMBERS.stream().filter(name -> !name.equals(leader.node())).toList();
    target = others.get(0);
    third = others.get(1);
  }

  @Test
  void reportsSecondFencingBySameLeader() {
    checker.deviceConfirmed(fence(1));

    InvariantViolation violation = assertThrows(InvariantViolation.class, () -> fence(1));
    assertTrue(violation.getMessage().contains("fenced " + target + " again"));
  }

  @Test
  void powerLossThatDeviceCausedIsNoNewFailure() {
    FenceCall call = fence(1);
    failures.deviceActing(call);
    failures.poweredOff(target);
    checker.deviceConfirmed(call);

    assertThrows(InvariantViolation.class, () -> fence(1));
  }

  @Test
  void acceptsFencingAfterNewFailureOfTarget() {
    checker.deviceConfirmed(fence(1));
    failures.poweredOff(target);

    assertDoesNotThrow(() -> fence(1));
  }

  @Test
  void failureOfAnotherNodeExplainsNoFencing() {
    checker.deviceConfirmed(fence(1));
    failures.killed(third);

    assertThrows(InvariantViolation.class, () -> fence(1));
  }

  @Test
  void acceptsRetriesOfUnconfirmedFencing() {
    fence(1);
    fence(1);

    assertDoesNotThrow(() -> fence(1));
  }

  @Test
  void acceptsOnlyOneRepetitionByNewLeaders() {
    checker.deviceConfirmed(fence(1));
    checker.deviceConfirmed(fence(2));

    assertThrows(InvariantViolation.class, () -> fence(3));
  }

  private FenceCall fence(long term) {
    FencingRequest request = new FencingRequest(target, "reboot", 60_000, 0, 0);
    checker.fencing(leader, new Effect.FenceNode(null, term, request));
    FenceCall call = new FenceCall(leader, target, cluster.time().nowMs());
    checker.deviceCalled(call);
    cluster.pass(1_000);
    return call;
  }
}
