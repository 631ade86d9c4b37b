package io.rulemaker.rules.relate;

import static io.rulemaker.rules.FactBuilder.fact;
import static io.rulemaker.rules.order.OrderEffect.BLOCK;
import static io.rulemaker.rules.order.OrderEffect.LIMIT_MIGRATION;
import static io.rulemaker.rules.order.OrderEffect.REQUIRE;
import static io.rulemaker.rules.order.OrderEffect.SEQUENCE;
import static io.rulemaker.rules.order.OrderEffect.TRIGGER;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.order.ActionOrder;
import org.junit.jupiter.api.Test;

/** Tests what group membership implies (specification PL-26, OG-14). */
class GroupPolicyTest extends PolicyTest {
  GroupPolicyTest() {
    super(Phase.RELATE);
  }

  private static final ActionOrder WAITS = new ActionOrder("start", "start", BLOCK);
  private static final ActionOrder RESTARTS = new ActionOrder("start", "start", TRIGGER);
  private static final ActionOrder STOPS_FIRST = new ActionOrder("stop", "stop", SEQUENCE, true);
  private static final ActionOrder STOPS_TOO = new ActionOrder("stop", "stop", REQUIRE, true);

  @Test
  void startsMembersInOrderAndStopsThemInReverse() {
    given(
            fact(GroupMember.class)
                .with(GroupMember::ordered, GroupMember::collocated, GroupMember::critical))
        .derives(WAITS, RESTARTS, STOPS_FIRST, STOPS_TOO, new MemberColocation(1_000_000, true));
  }

  @Test
  void ordersPromotionsAndDemotionsInPromotableClone() {
    given(
            fact(GroupMember.class)
                .with(
                    GroupMember::ordered,
                    GroupMember::collocated,
                    GroupMember::critical,
                    GroupMember::promotable))
        .derives(
            WAITS,
            RESTARTS,
            STOPS_FIRST,
            STOPS_TOO,
            new ActionOrder("promote", "promote", BLOCK),
            new ActionOrder("promote", "promote", TRIGGER),
            new ActionOrder("demote", "demote", SEQUENCE, true));
  }

  @Test
  void stopsMemberThatIsActiveWithoutPreviousMember() {
    given(
            fact(GroupMember.class)
                .with(
                    GroupMember::ordered,
                    GroupMember::collocated,
                    GroupMember::critical,
                    GroupMember::activeWithoutPrevious))
        .derives(
            WAITS,
            RESTARTS,
            STOPS_FIRST,
            STOPS_TOO,
            new ActionOrder("stop", "start", BLOCK, true),
            new ActionOrder("stop", "start", LIMIT_MIGRATION, true));
  }

  @Test
  void givesNoInfluenceToMemberThatIsNotCritical() {
    given(fact(GroupMember.class).with(GroupMember::collocated))
        .derives(new MemberColocation(1_000_000, false));
  }

  @Test
  void impliesNothingIfGroupIsNeitherOrderedNorColocated() {
    given(
            fact(GroupMember.class)
                .with(
                    GroupMember::critical,
                    GroupMember::promotable,
                    GroupMember::activeWithoutPrevious))
        .derivesNo(ActionOrder.class, MemberColocation.class);
  }
}
