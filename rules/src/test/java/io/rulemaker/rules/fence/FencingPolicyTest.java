package io.rulemaker.rules.fence;

import static io.rulemaker.rules.FactBuilder.fact;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.fence.NodeFate.Fate;
import org.junit.jupiter.api.Test;

/**
 * Tests which nodes are fenced and which actions wait for fencing (specification F-16, F-18, F-24,
 * N-1).
 */
class FencingPolicyTest extends PolicyTest {
  FencingPolicyTest() {
    super(Phase.FENCE);
  }

  /** Builds a node condition from space-separated keywords. Each keyword sets one flag to true. */
  private static NodeCondition node(String facts) {
    return new NodeCondition(
        facts.contains("guest"),
        facts.contains("remote"),
        facts.contains("online"),
        facts.contains("unclean"),
        facts.contains("reset"),
        facts.contains("leaves"),
        facts.contains("fenceable"),
        facts.contains("managed"));
  }

  @Test
  void fencesUncleanNode() {
    given(node("unclean fenceable managed")).derives(new NodeFate(Fate.FENCE));
    given(node("remote unclean fenceable managed")).derives(new NodeFate(Fate.FENCE));
    given(node("unclean managed")).derivesNo(NodeFate.class);
    given(node("unclean fenceable")).derivesNo(NodeFate.class);
    given(node("fenceable managed")).derivesNo(NodeFate.class);
  }

  @Test
  void fencesGuestNodeByRestartingItsLauncher() {
    given(node("guest reset fenceable managed")).derives(new NodeFate(Fate.FENCE_WITH_LAUNCHER));
    given(node("guest unclean fenceable managed")).derivesNo(NodeFate.class);
    given(node("guest reset managed")).derivesNo(NodeFate.class);
    given(node("guest reset fenceable")).derivesNo(NodeFate.class);
    given(node("remote reset fenceable managed")).derivesNo(NodeFate.class);
  }

  @Test
  void shutsDownLeavingMemberUnlessItIsFenced() {
    given(node("online leaves managed")).derives(new NodeFate(Fate.SHUT_DOWN));
    given(node("online leaves unclean managed")).derives(new NodeFate(Fate.SHUT_DOWN));
    given(node("online leaves unclean fenceable managed")).derives(new NodeFate(Fate.FENCE));
    given(node("leaves managed")).derivesNo(NodeFate.class);
    given(node("remote online leaves managed")).derivesNo(NodeFate.class);
    given(node("guest online leaves managed")).derivesNo(NodeFate.class);
  }

  @Test
  void actionThatRequiresFencingWaitsForAllFencing() {
    given(fact(NeedyAction.class).with(NeedyAction::needsFencing))
        .derives(WaitForFencing.ifItHappens());
  }

  @Test
  void blocksStartUntilUnprobedNodeIsFenced() {
    given(
            fact(NeedyAction.class)
                .with(
                    NeedyAction::start, NeedyAction::mayRunOnTarget, NeedyAction::unknownOnTarget))
        .derives(WaitForFencing.strictly());
    given(fact(NeedyAction.class).with(NeedyAction::mayRunOnTarget, NeedyAction::unknownOnTarget))
        .derivesNo(WaitForFencing.class);
    given(fact(NeedyAction.class).with(NeedyAction::start, NeedyAction::unknownOnTarget))
        .derivesNo(WaitForFencing.class);
    given(fact(NeedyAction.class).with(NeedyAction::start, NeedyAction::mayRunOnTarget))
        .derivesNo(WaitForFencing.class);
  }

  @Test
  void delaysShutdownForManagedOrBlockedResources() {
    given(fact(LeavingStop.class).with(LeavingStop::managed)).derives(new HoldShutdown());
    given(fact(LeavingStop.class).with(LeavingStop::blocked)).derives(new HoldShutdown());
    given(fact(LeavingStop.class).build()).derivesNo(HoldShutdown.class);
    given(fact(LeavingStop.class).with(LeavingStop::resourceMaintenance, LeavingStop::managed))
        .derivesNo(HoldShutdown.class);
    given(
            fact(LeavingStop.class)
                .with(LeavingStop::nodeMaintenance, LeavingStop::managed, LeavingStop::blocked))
        .derivesNo(HoldShutdown.class);
  }

  @Test
  void delaysFencingOfHighestPriorityNodeIfAtMostHalfOfNodesAreOnline() {
    given(
            fact(PriorityDelayTarget.class)
                .with(
                    PriorityDelayTarget::member,
                    PriorityDelayTarget::atMostHalfOnline,
                    PriorityDelayTarget::highestPriority))
        .derives(new DelayFencing());
    given(
            fact(PriorityDelayTarget.class)
                .with(PriorityDelayTarget::atMostHalfOnline, PriorityDelayTarget::highestPriority))
        .derivesNo(DelayFencing.class);
    given(
            fact(PriorityDelayTarget.class)
                .with(
                    PriorityDelayTarget::member,
                    PriorityDelayTarget::online,
                    PriorityDelayTarget::atMostHalfOnline,
                    PriorityDelayTarget::highestPriority))
        .derivesNo(DelayFencing.class);
    given(
            fact(PriorityDelayTarget.class)
                .with(PriorityDelayTarget::member, PriorityDelayTarget::highestPriority))
        .derivesNo(DelayFencing.class);
    given(
            fact(PriorityDelayTarget.class)
                .with(
                    PriorityDelayTarget::member,
                    PriorityDelayTarget::atMostHalfOnline,
                    PriorityDelayTarget::equalPriorities,
                    PriorityDelayTarget::highestPriority))
        .derivesNo(DelayFencing.class);
    given(
            fact(PriorityDelayTarget.class)
                .with(PriorityDelayTarget::member, PriorityDelayTarget::atMostHalfOnline))
        .derivesNo(DelayFencing.class);
  }
}
