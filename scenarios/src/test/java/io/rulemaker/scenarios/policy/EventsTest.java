package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.APP;
import static io.rulemaker.scenarios.policy.PolicyReplay.CLONE;
import static io.rulemaker.scenarios.policy.PolicyReplay.GROUP;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static io.rulemaker.scenarios.policy.PolicyReplay.rule;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which events a policy sees. The resource {@code flag} runs until the rule bans it. */
class EventsTest {
  private static final String CLUSTER =
      """
      primitive fence stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
      primitive flag Dummy
      location flag-on-n3 flag 1000: n3
      location fence-on-n3 fence 1000: n3
      rsc_defaults resource-stickiness=100 migration-threshold=1
      """;
  private static final String BAN = "NodeBan( \"flag\", \"\", \"seen\" )";
  private static final String UNSEEN = "expect: {running: {flag: n3}}";
  private static final String SEEN = "expect: {stopped: flag}";

  @TempDir Path directory;

  @Test
  void recordsEachEventOnceWhenLeaderIsLost() throws Exception {
    assertEvents(
        "node-lost: n1",
        counted("NodeLost( node == \"n1\" )", 1),
        counted("NodeFenced( node == \"n1\" )", 1),
        counted("ResourceMoved( resource == \"shop\", from == \"n1\", failover )", 1),
        counted("ResourceMoved( resource == \"db-clone\", from == \"n1\", failover )", 1),
        counted("ResourceMoved( failover )", 3),
        "not ResourceStopped( node == \"n1\" )");
  }

  @Test
  void gracefulShutdownIsNotRecordedAsNodeLossOrFailover() throws Exception {
    assertEvents(
        "node-leaves: n1",
        counted("NodeLeft( node == \"n1\" )", 1),
        counted("ResourceMoved( !failover )", 3),
        counted("ResourceStopped( resource == \"shop\", node == \"n1\" )", 1),
        counted("ResourceStarted( resource == \"shop\" )", 2),
        counted("ResourcePromoted( resource == \"db\" )", 2),
        "not NodeLost()");
  }

  @Test
  void recordsFailureOfMemberAsEventOfItsGroup() throws Exception {
    assertEvents(
        "service-fails: web",
        counted("OperationFailed( resource == \"shop\", operation == \"monitor\" )", 1),
        counted("OperationFailed()", 1),
        counted("ResourceMoved( resource == \"shop\", failover )", 1));
  }

  /**
   * Asserts that conditions hold after a fault on the leader, which runs a group and a promoted
   * instance.
   */
  private void assertEvents(String fault, String... conditions) throws Exception {
    passes(
        directory,
        CLUSTER + GROUP + CLONE + "location home shop 10: n1\n",
        rule(String.join("\n", conditions), BAN),
        "expect: {running: {flag: n3, shop: n1}, promoted: {db: n1}}",
        fault + ", " + SEEN);
  }

  @Test
  void singleRestartIsNotAnOscillation() throws Exception {
    passes(
        directory,
        CLUSTER,
        rule("NodeLeft() not ResourceStopped( resource == \"flag\" )", BAN),
        "node-leaves: n2, expect: {order: [stop flag, start flag], running: {flag: n3}}");
  }

  @Test
  void plannedMoveAfterAnEarlierRecoveryIsNotAFailover() throws Exception {
    passes(
        directory,
        CLUSTER + APP.strip() + " meta migration-threshold=5\n",
        rule("ResourceMoved( resource == \"app\", !failover )", BAN),
        "service-fails: app, " + UNSEEN,
        "move: {resource: app, to: n2}, " + SEEN);
  }

  @Test
  void failedStartDuringAFailoverDoesNotCountAsAnotherMove() throws Exception {
    passes(
        directory,
        CLUSTER + APP,
        rule(
            "ResourceMoved( from == \"n1\", node == \"n3\", failover ) "
                + counted("ResourceMoved( resource == \"app\" )", 1),
            BAN),
        "operation-fails: {resource: app, operation: start, node: n2}, " + UNSEEN,
        "node-lost: n1, " + SEEN);
  }

  @Test
  void lostResourceStaysLostAfterItsNodeIsFenced() throws Exception {
    passes(
        directory,
        CLUSTER + APP,
        rule("Running( resource == \"app\", lost )", "NodeBan( \"app\", \"\", \"lost\" )"),
        "node-lost: n1, expect: {stopped: app, fenced: n1}",
        "wait: 20m, expect: {stopped: app}",
        "node-joined: n1, expect: {running: {app: n1}}");
  }

  @Test
  void instanceOnLostNodeKeepsItsPromotedRole() throws Exception {
    passes(
        directory,
        CLUSTER + CLONE,
        rule(
            "exists Running( resource == \"db\", lost, role == ResourceRole.PROMOTED )",
            "PromotionVeto( \"db-clone\", \"manual\" )"),
        "expect: {promoted: {db: n1}}",
        "node-lost: n1, expect: {unpromoted: {db: [n2, n3]}, fenced: n1}",
        "wait: 20m, expect: {unpromoted: {db: [n2, n3]}}");
  }

  @Test
  void keepsLastStartFactAfterNodeIsFenced() throws Exception {
    passes(
        directory,
        CLUSTER + APP,
        rule(
            "LastStart( resource == \"app\", $home : node ) ClusterNode( $n : name, name != $home )",
            "NodeBan( \"app\", $n, \"manual failover\" )"),
        "node-lost: n1, expect: {stopped: app, fenced: n1}",
        "wait: 20m, expect: {stopped: app}",
        "node-joined: n1, expect: {running: {app: n1}}");
  }

  private static String counted(String pattern, int count) {
    return "Number( intValue == %d ) from accumulate( %s; count( 1 ) )".formatted(count, pattern);
  }
}
