package io.rulemaker.node.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.rulemaker.membership.MemberInput;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.compiler.PolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a node recovers from an outage of the policy compiler. */
class PolicyWatcherTest {
  private static final String POLICY =
      """
      import io.rulemaker.rules.fact.ConfiguredResource;
      import io.rulemaker.rules.place.LocationScore;
      rule "prefer" when ConfiguredResource( $r : id )
      then insertLogical( new LocationScore( $r, "one", 1, "" ) ); end
      """;

  @Test
  void compilesAgainAfterTheCompilerWasUnavailable() {
    List<PolicySource> sources = List.of(new PolicySource("site.drl", POLICY));
    List<MemberInput> reported = new ArrayList<>();
    PolicyCompiler working = PolicyCompilers.current();
    PolicyWatcher watcher;
    PolicyCompilers.use(
        texts -> {
          throw new PolicyCompiler.Unavailable("no memory", null);
        });
    try {
      watcher = new PolicyWatcher(List.of(), sources);
      watcher.retry(reported::add);
    } finally {
      PolicyCompilers.use(working);
    }
    assertEquals(List.of(), watcher.active(PolicyRecord.NONE));
    assertEquals(List.of(), reported, "the same failure is not reported again");

    watcher.retry(reported::add);
    assertEquals(sources, watcher.active(PolicyRecord.NONE));
    assertNull(((MemberInput.PoliciesLoaded) reported.get(0)).problem());
  }
}
