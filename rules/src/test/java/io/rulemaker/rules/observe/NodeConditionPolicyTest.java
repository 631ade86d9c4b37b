package io.rulemaker.rules.observe;

import static io.rulemaker.rules.FactBuilder.fact;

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
    given(
            fact(UnfencedNodeState.class)
                .with(UnfencedNodeState::member, UnfencedNodeState::expected))
        .derives(new FenceReason("peer is unexpectedly down"));
    given(fact(UnfencedNodeState.class).with(UnfencedNodeState::expected))
        .derivesNo(FenceReason.class);
    given(
            fact(UnfencedNodeState.class)
                .with(
                    UnfencedNodeState::member,
                    UnfencedNodeState::controllerUp,
                    UnfencedNodeState::expected))
        .derivesNo(FenceReason.class);
    given(fact(UnfencedNodeState.class).with(UnfencedNodeState::member))
        .derivesNo(FenceReason.class);
  }

  @Test
  void marksResourcesOfLostGuestNodeAsFailed() {
    given(fact(LostNode.class).with(LostNode::guest)).derives(LossResponse.fenceAndFail());
    given(
            fact(LostNode.class)
                .with(LostNode::guest, LostNode::connectionFailed, LostNode::fencingEnabled))
        .derives(LossResponse.fenceAndFail());
  }

  @Test
  void allowsLostRemoteNodeToReconnectUnlessConnectionFailed() {
    given(fact(LostNode.class).with(LostNode::remote, LostNode::fencingEnabled))
        .derives(LossResponse.fenceUnlessReconnected());
    given(
            fact(LostNode.class)
                .with(LostNode::remote, LostNode::connectionFailed, LostNode::fencingEnabled))
        .derives(LossResponse.fence());
  }

  @Test
  void fencesLostNodeOnlyIfFencingIsEnabled() {
    given(fact(LostNode.class).with(LostNode::fencingEnabled)).derives(LossResponse.fence());
    given(fact(LostNode.class).build()).derivesNo(LossResponse.class);
    given(fact(LostNode.class).with(LostNode::remote)).derivesNo(LossResponse.class);
  }
}
