package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static io.rulemaker.scenarios.policy.PolicyReplay.rule;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rule that acts once on the age of a service restores its placement, but does not oscillate. */
class ScheduledRestartTest {
  private static final String POLICY =
      rule(
          "LastStart( resource == \"shop\", seconds > 120 )"
              + " Running( resource == \"shop\", $node : node, !lost )",
          "NodeBan( \"shop\", $node, \"too old\" )");

  @TempDir Path directory;

  @Test
  void serviceRestartsOnItsOnlyNode() throws Exception {
    String restarts = "wait: 130s, expect: {done: [stop web, start web], running: {shop: n1}}";
    passes(
        directory,
        PolicyReplay.GROUP + "location a shop -inf: n2\nlocation b shop -inf: n3\n",
        POLICY,
        restarts,
        restarts);
  }

  @Test
  void serviceReturnsToItsPreferredNode() throws Exception {
    passes(
        directory,
        PolicyReplay.GROUP + "location home shop 10: n1\n",
        POLICY,
        "wait: 130s, expect: {done: [start web on n2], running: {shop: n1}}");
  }
}
