package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.APP;
import static io.rulemaker.scenarios.policy.PolicyReplay.GROUP;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static io.rulemaker.scenarios.policy.PolicyReplay.rule;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies what rules see of failures, and of resources that are being restarted or moved. */
class RecoveryPolicyTest {
  private static final String UNRELATED_CHANGE = "attribute: {node: n3, name: load, value: 3}";

  @TempDir Path directory;

  @Test
  void resourceKeepsItsLocationIfItsRestartIsInterrupted() throws Exception {
    passes(
        directory,
        GROUP + "location home shop 500: n1\nlocation second shop 100: n2\n",
        rule("Running( $r : resource, $n : node, !lost )", "Stickiness( $r, $n, 1000, \"\" )"),
        "standby: n1",
        "online: n1, expect: {running: {shop: n2}}",
        "service-fails: ip, during: {action: stop ip on n2, %s}, expect: {running: {shop: n2}}"
            .formatted(UNRELATED_CHANGE),
        "stop: shop",
        "start: shop, expect: {running: {shop: n1}}");
  }

  @Test
  void resourceLosesItsLocationIfNoStartFollows() throws Exception {
    passes(
        directory,
        APP
            + "primitive old Dummy\nlocation off old rule -inf: defined load\n"
            + "location only old rule -inf: #uname ne n1\n",
        rule("exists Running( resource == \"old\" )", "NodeBan( \"app\", \"\", \"\" )"),
        "expect: {stopped: app}",
        "attribute: {node: n1, name: load, value: 1}, during: {action: stop old on n1, %s},"
                .formatted(UNRELATED_CHANGE)
            + " expect: {stopped: old, done: start app}");
  }

  @Test
  void failureEventCarriesItsResult() throws Exception {
    passes(
        directory,
        APP + "primitive a Dummy\n",
        rule(
            "OperationFailed( exitCode == 1, !timedOut, exitReason == \"no memory\" )",
            "NodeBan( \"a\", \"\", \"\" )"),
        "service-fails: app, expect: {not-done: stop a}",
        "operation-fails: {resource: app, operation: monitor, times: 1, reason: no memory},"
            + " wait: 1m, expect: {stopped: a}");
  }

  @Test
  void failureEventReportsTimeout() throws Exception {
    passes(
        directory,
        APP + "primitive a Dummy\n",
        rule("OperationFailed( timedOut )", "NodeBan( \"a\", \"\", \"\" )"),
        "service-fails: app, expect: {not-done: stop a}",
        "operation-hangs: {resource: app, operation: monitor, times: 1}, wait: 2m,"
            + " expect: {stopped: a}");
  }

  @Test
  void dependentWithoutInfluenceDoesNotMoveItsPrimary() throws Exception {
    passes(
        directory,
        APP
            + "primitive test Dummy\nlocation home app 10: n1\n"
            + "location off test rule -inf: defined load\n",
        rule(
            "Quorum()",
            "ColocationPreference( \"test\", \"app\", 1000000, \"\" ).withoutInfluence()"),
        "attribute: {node: n1, name: load, value: 1}, expect: {running: {app: n1}, stopped: test}");
  }

  @Test
  void moveOfGroupNamesTheGroupAndTheRule() throws Exception {
    passes(
        directory,
        GROUP,
        rule(
            "NodeAttribute( $n : node, name == \"load\" )",
            "LocationScore( \"web\", $n, 50, \"\" )"),
        UNRELATED_CHANGE
            + ", expect: {running: {shop: n3}, because: {web: 'prefers n3 (+50, policy) by rule \"r\"',"
            + " ip: 'follows web, which prefers n3 (+50, policy) by rule \"r\"'}}");
  }
}
