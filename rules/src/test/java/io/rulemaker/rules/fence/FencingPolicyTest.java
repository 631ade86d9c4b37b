package io.rulemaker.rules.fence;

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
    given(new NeedyAction(true, false, false, false)).derives(WaitForFencing.ifItHappens());
  }

  @Test
  void blocksStartUntilUnprobedNodeIsFenced() {
    given(new NeedyAction(false, true, true, true)).derives(WaitForFencing.strictly());
    given(new NeedyAction(false, false, true, true)).derivesNo(WaitForFencing.class);
    given(new NeedyAction(false, true, false, true)).derivesNo(WaitForFencing.class);
    given(new NeedyAction(false, true, true, false)).derivesNo(WaitForFencing.class);
  }

  @Test
  void delaysShutdownForManagedOrBlockedResources() {
    given(new LeavingStop(false, false, true, false)).derives(new HoldShutdown());
    given(new LeavingStop(false, false, false, true)).derives(new HoldShutdown());
    given(new LeavingStop(false, false, false, false)).derivesNo(HoldShutdown.class);
    given(new LeavingStop(true, false, true, false)).derivesNo(HoldShutdown.class);
    given(new LeavingStop(false, true, true, true)).derivesNo(HoldShutdown.class);
  }

  @Test
  void delaysFencingOfHighestPriorityNodeIfAtMostHalfOfNodesAreOnline() {
    given(new PriorityDelayTarget(true, false, true, false, true)).derives(new DelayFencing());
    given(new PriorityDelayTarget(false, false, true, false, true)).derivesNo(DelayFencing.class);
    given(new PriorityDelayTarget(true, true, true, false, true)).derivesNo(DelayFencing.class);
    given(new PriorityDelayTarget(true, false, false, false, true)).derivesNo(DelayFencing.class);
    given(new PriorityDelayTarget(true, false, true, true, true)).derivesNo(DelayFencing.class);
    given(new PriorityDelayTarget(true, false, true, false, false)).derivesNo(DelayFencing.class);
  }
}
