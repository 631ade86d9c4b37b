package io.rulemaker.scheduler.order;

import static io.rulemaker.scheduler.Steps.TWO_NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Steps;
import org.junit.jupiter.api.Test;

/** Tests that the rules decide colocation and ordering: removing one changes the transition. */
class RelationRulesTest {
  private static final String BOTH = "primitive db Dummy\nprimitive web Dummy\n";
  private static final String STOPPED_DB =
      "primitive db Dummy meta target-role=Stopped\nprimitive web Dummy\n";
  private static final String PROMOTABLE =
      "primitive db Stateful\nclone c db meta promotable=true\n";

  /** The steps of one cluster, with and without a rule. */
  private record Outcomes(String withRule, String withoutRule) {
    void are(String expectedWith, String expectedWithout) {
      assertEquals(new Outcomes(expectedWith, expectedWithout), this);
    }
  }

  private static Outcomes steps(Phase phase, String rule, String resources, String... status) {
    return new Outcomes(
        Steps.of(TWO_NODES + resources, status),
        Steps.of(PolicySet.builtIn().without(phase, rule), TWO_NODES + resources, status));
  }

  @Test
  void ruleColocatesGroupMembers() {
    steps(
            Phase.RELATE,
            "a group member runs on the node of the previous member",
            BOTH + "group g db web\n")
        .are("start db on a\nstart web on a\n", "start db on a\nstart web on b\n");
  }

  @Test
  void ruleReversesSymmetricalOrdering() {
    steps(
            Phase.ORDER,
            "a symmetrical ordering stops and demotes in reverse order",
            BOTH + "order o Optional: db web\nproperty stop-all-resources=true\n",
            "db on a",
            "web on b")
        .are("stop web on b\nstop db on a\n", "stop db on a, stop web on b\n");
  }

  @Test
  void ruleDemotesOldPrimaryBeforePromotingNewOne() {
    steps(
            Phase.RELATE,
            "a promotable clone finishes its demotions before it promotes an instance",
            PROMOTABLE + "location l c role=Promoted 1000: b\n",
            "db promoted on a",
            "db on b")
        .are("demote db on a\npromote db on b\n", "demote db on a, promote db on b\n");
  }

  @Test
  void ruleOrdersInstances() {
    steps(
            Phase.RELATE,
            "the instances of an ordered clone start one at a time",
            "primitive db Dummy\nclone c db meta ordered=true\n")
        .are("start db on a\nstart db on b\n", "start db on a, start db on b\n");
  }

  @Test
  void ruleInterleavesOrdering() {
    String clones = BOTH + "clone c db\nclone d web meta interleave=true\norder o Mandatory: c d\n";
    steps(
            Phase.RELATE,
            "an interleaved instance is ordered only after the instance on its own node",
            clones,
            "db on a",
            "web on a")
        .are(
            "start db on b\nstart web on b\n",
            "start db on b, stop web on a\nstart web on a, start web on b\n");
  }

  @Test
  void ruleMakesColocationMandatory() {
    steps(
            Phase.RELATE,
            "a colocation with a score of INFINITY or -INFINITY is mandatory",
            STOPPED_DB + "colocation c inf: web db\n",
            "web on a")
        .are("stop web on a\n", "");
  }

  @Test
  void ruleLimitsColocationToRole() {
    steps(
            Phase.RELATE,
            "with-rsc-role limits a colocation to that role of the primary resource",
            PROMOTABLE + "primitive web Dummy\ncolocation x inf: web c:Promoted\n",
            "db on a",
            "db on b")
        .are("", "start web on a\n");
  }

  @Test
  void ruleBlocksDependentOfBlockedPrimary() {
    String blocked = "primitive app Dummy\norder o Mandatory: db web\ncolocation c inf: app web\n";
    steps(
            Phase.RELATE,
            "a mandatory colocation blocks the start of the dependent resource if the primary is blocked",
            STOPPED_DB + blocked)
        .are("", "start app on a\n");
  }
}
