package io.rulemaker.rules.observe;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which node states lead to fencing (specification ST-6, ST-8, ST-49). */
class NodeConditionPolicyTest extends PolicyTest {
  NodeConditionPolicyTest() {
    super(Phase.OBSERVE);
  }

  /** In the member, controller and expected columns, "-" means no and "?" means unknown. */
  @ParameterizedTest
  @CsvSource({
    // Columns: member, controller, join, expected, extra flag, fence reason or "joining".
    "yes, yes, member, yes, , ",
    "?, yes, member, yes, terminate, peer has not been seen by the cluster",
    "yes, yes, banned, yes, terminate, peer failed Pacemaker membership criteria",
    "-, -, banned, -, , peer failed Pacemaker membership criteria",
    "yes, yes, member, yes, terminate, fencing was requested",
    "yes, -, down, yes, terminate, fencing was requested",
    "-, yes, down, yes, terminate, fencing was requested",
    "-, -, member, yes, terminate, fencing was requested",
    "-, -, down, yes, terminate, ",
    "yes, -, down, -, late, peer pending timed out on joining the process group",
    "yes, -, down, -, , joining",
    "yes, yes, member, -, , joining",
    "-, yes, down, -, , joining",
    "-, -, down, -, , ",
    "-, -, member, yes, , peer is no longer part of the cluster",
    "-, yes, down, yes, , peer is no longer part of the cluster",
    "yes, -, down, yes, , peer process is no longer available",
    "yes, yes, pending, yes, , joining",
    "yes, yes, down, yes, , joining",
    "yes, yes, elsewhere, yes, , peer was in an unknown state",
    "yes, yes, , yes, , peer was in an unknown state"
  })
  void classifiesNodeStateWhenFencingIsEnabled(
      String member, String controller, String join, String expected, String more, String what) {
    Given state =
        given(
            new ClusterNodeState(
                !member.equals("?"),
                member.equals("yes"),
                controller.equals("yes"),
                join,
                expected.equals("yes"),
                "terminate".equals(more),
                "late".equals(more)));
    if ("joining".equals(what)) {
      state.derives(new NodeJoining());
      state.derivesNo(FenceReason.class);
    } else if (what == null) {
      state.derivesNo(FenceReason.class, NodeJoining.class);
    } else {
      state.derives(new FenceReason(what, what.endsWith("no longer part of the cluster")));
      state.derivesNo(NodeJoining.class);
    }
  }

  @Test
  void reportsOnlyUnexpectedlyDownMemberIfFencingIsDisabled() {
    given(new UnfencedNodeState(true, false, true))
        .derives(new FenceReason("peer is unexpectedly down"));
    given(new UnfencedNodeState(false, false, true)).derivesNo(FenceReason.class);
    given(new UnfencedNodeState(true, true, true)).derivesNo(FenceReason.class);
    given(new UnfencedNodeState(true, false, false)).derivesNo(FenceReason.class);
  }

  @Test
  void marksResourcesOfLostGuestNodeAsFailed() {
    given(new LostNode(true, false, false, false)).derives(LossResponse.fenceAndFail());
    given(new LostNode(true, false, true, true)).derives(LossResponse.fenceAndFail());
  }

  @Test
  void allowsLostRemoteNodeToReconnectUnlessConnectionFailed() {
    given(new LostNode(false, true, false, true)).derives(LossResponse.fenceUnlessReconnected());
    given(new LostNode(false, true, true, true)).derives(LossResponse.fence());
  }

  @Test
  void fencesLostNodeOnlyIfFencingIsEnabled() {
    given(new LostNode(false, false, false, true)).derives(LossResponse.fence());
    given(new LostNode(false, false, false, false)).derivesNo(LossResponse.class);
    given(new LostNode(false, true, false, false)).derivesNo(LossResponse.class);
  }
}
