package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that a change that reduces fault tolerance is applied, with a warning. */
class SurvivalWarningsTest extends LiveConnectionTest {
  private static final String WORSE =
      "rulemaker: after this change, apache, vip would stop if node n1 loses power\n";

  /**
   * Sets {@code no-quorum-policy=ignore}. Only two of the three nodes are up, so any further node
   * failure would otherwise stop all resources.
   */
  @BeforeEach
  void ignoreQuorum() {
    ok("property", "set", "no-quorum-policy=ignore");
  }

  @Test
  void warnsWhenChangeReducesFaultTolerance() {
    ok("configure", "location", "not-on-n2", "web", "-inf:", "n2");
    assertTrue(errors.startsWith(WORSE), errors);
    ok("resource", "meta", "web", "priority=5");
    assertEquals("", errors, "this change does not reduce fault tolerance");
  }

  @Test
  void dryRunWarnsAboutReducedFaultTolerance() {
    ok("resource", "ban", "web", "n2", "--dry-run");
    assertTrue(errors.startsWith(WORSE), errors);
    ok("node", "standby", "n2", "--dry-run");
    assertTrue(errors.contains("would stop if node n1 loses power"), errors);
    ok("resource", "stop", "web", "--dry-run");
    assertEquals("", errors, "a deliberately stopped service needs no survival warning");
  }

  /**
   * The leader reports how many networks connect the members, because the CIB does not contain this
   * number.
   */
  @Test
  void surviveUsesLinkCountOfRunningCluster() throws Exception {
    cluster.playLosses();
    assertEquals(1, run("survive", "--live"), errors);
    assertTrue(output.contains("the only link between members fails"), output);
    assertTrue(output.contains("a second network"), output);
  }
}
