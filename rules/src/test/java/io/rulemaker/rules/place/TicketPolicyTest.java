package io.rulemaker.rules.place;

import static io.rulemaker.rules.FactBuilder.fact;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.fact.TicketState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests ticket constraints and loss policies (specification T-3 to T-6). */
class TicketPolicyTest extends PolicyTest {
  TicketPolicyTest() {
    super(Phase.PLACE);
  }

  private static final NodeBan LOST = new NodeBan("db", "", "__loss_of_ticket__");
  private static final NodeBan NONE = new NodeBan("db", "", "__no_ticket__");
  private static final NodeBan STANDBY = new NodeBan("db", "", "__ticket_standby__");
  private static final TicketState GRANTED =
      fact(TicketState.class, "T").with(TicketState::granted);
  private static final TicketState REVOKED = fact(TicketState.class, "T").build();
  private static final TicketState IN_STANDBY =
      fact(TicketState.class, "T").with(TicketState::granted, TicketState::standby);
  private static final Running PROMOTED = running(ResourceRole.PROMOTED);
  private static final Running UNPROMOTED = running(ResourceRole.UNPROMOTED);

  private static TicketConstraint bound(LossPolicy policy, RoleFilter role) {
    return new TicketConstraint("c", "T", "db", "dbs", role, policy);
  }

  private static Running running(ResourceRole role) {
    return fact(Running.class, "db", "n1", role, List.of()).build();
  }

  @Test
  void lossPolicyStopBansResourceRegardlessOfRole() {
    given(bound(LossPolicy.STOP, RoleFilter.ANY), REVOKED, UNPROMOTED).derives(LOST);
    given(bound(LossPolicy.STOP, RoleFilter.PROMOTED), UNPROMOTED).derives(LOST);
  }

  @Test
  void lossPolicyDemoteBansResourceUnlessConstraintIsForPromotedRole() {
    given(bound(LossPolicy.DEMOTE, RoleFilter.UNPROMOTED), REVOKED, UNPROMOTED).derives(LOST);
    given(bound(LossPolicy.DEMOTE, RoleFilter.PROMOTED), REVOKED, PROMOTED)
        .derivesNo(NodeBan.class);
  }

  @Test
  void lossPolicyFenceFencesNodeOnlyIfRoleMatchesConstraint() {
    FencingDemand fence = new FencingDemand("n1", "deadman ticket was lost");
    given(bound(LossPolicy.FENCE, RoleFilter.ANY), REVOKED, UNPROMOTED).derives(LOST, fence);
    given(bound(LossPolicy.FENCE, RoleFilter.PROMOTED), REVOKED, PROMOTED).derives(LOST, fence);
    given(bound(LossPolicy.FENCE, RoleFilter.PROMOTED), REVOKED, UNPROMOTED)
        .derivesNo(NodeBan.class, FencingDemand.class);
  }

  @Test
  void fencesNodeOnWhichResourceWithoutTicketCannotStop() {
    StopBlocked blocked = new StopBlocked("db", "n1");
    FencingDemand fence =
        new FencingDemand("n1", "a resource without its ticket cannot be stopped");
    given(bound(LossPolicy.STOP, RoleFilter.ANY), REVOKED, UNPROMOTED, blocked)
        .derives(LOST, fence);
    given(bound(LossPolicy.STOP, RoleFilter.ANY), GRANTED, UNPROMOTED, blocked)
        .derivesNo(FencingDemand.class);
    given(bound(LossPolicy.STOP, RoleFilter.ANY), REVOKED, UNPROMOTED)
        .derivesNo(FencingDemand.class);
    given(bound(LossPolicy.FREEZE, RoleFilter.ANY), REVOKED, UNPROMOTED, blocked)
        .derivesNo(FencingDemand.class);
    given(bound(LossPolicy.DEMOTE, RoleFilter.PROMOTED), REVOKED, UNPROMOTED, blocked)
        .derivesNo(FencingDemand.class);
  }

  @Test
  void lossPolicyFreezeUnmanagesResourceOnlyIfRoleMatchesConstraint() {
    LeaveAlone alone = new LeaveAlone("db", "__loss_of_ticket__");
    given(bound(LossPolicy.FREEZE, RoleFilter.ANY), REVOKED, UNPROMOTED).derives(alone);
    given(bound(LossPolicy.FREEZE, RoleFilter.PROMOTED), REVOKED, PROMOTED).derives(alone);
    given(bound(LossPolicy.FREEZE, RoleFilter.PROMOTED), REVOKED, UNPROMOTED)
        .derivesNo(LeaveAlone.class, NodeBan.class);
  }

  @Test
  void preventsStartWithoutTicket() {
    for (LossPolicy policy : LossPolicy.values()) {
      given(bound(policy, RoleFilter.ANY), REVOKED).derives(NONE);
      given(
              bound(policy, RoleFilter.ANY),
              fact(Running.class, "db", "n1", ResourceRole.STARTED, List.of()).with(Running::lost))
          .derives(NONE);
    }
    given(bound(LossPolicy.STOP, RoleFilter.PROMOTED), REVOKED).derives(NONE);
    given(bound(LossPolicy.DEMOTE, RoleFilter.PROMOTED), REVOKED).derivesNo(NodeBan.class);
  }

  @Test
  void bansResourceWhileTicketIsInStandby() {
    for (LossPolicy policy : LossPolicy.values()) {
      given(bound(policy, RoleFilter.ANY), IN_STANDBY, UNPROMOTED).derives(STANDBY);
    }
    given(bound(LossPolicy.STOP, RoleFilter.PROMOTED), IN_STANDBY).derives(STANDBY);
    given(bound(LossPolicy.FREEZE, RoleFilter.PROMOTED), IN_STANDBY).derivesNo(NodeBan.class);
  }

  @Test
  void imposesNoRestrictionWhileTicketIsGranted() {
    for (LossPolicy policy : LossPolicy.values()) {
      for (RoleFilter role : new RoleFilter[] {RoleFilter.ANY, RoleFilter.PROMOTED}) {
        given(bound(policy, role), GRANTED, PROMOTED)
            .derivesNo(NodeBan.class, FencingDemand.class, LeaveAlone.class, PromotionVeto.class);
        given(bound(policy, role), GRANTED).derivesNo(NodeBan.class, PromotionVeto.class);
      }
    }
  }

  @Test
  void preventsPromotionWithoutTicket() {
    PromotionVeto veto = new PromotionVeto("dbs", "__stateful_without_ticket__");
    given(bound(LossPolicy.DEMOTE, RoleFilter.PROMOTED), REVOKED).derives(veto);
    given(bound(LossPolicy.DEMOTE, RoleFilter.PROMOTED), IN_STANDBY).derives(veto);
    given(
            new TicketConstraint("c", "T", "db", "", RoleFilter.PROMOTED, LossPolicy.DEMOTE),
            bound(LossPolicy.DEMOTE, RoleFilter.ANY))
        .derivesNo(PromotionVeto.class);
  }
}
