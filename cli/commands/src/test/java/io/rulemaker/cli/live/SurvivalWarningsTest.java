package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that a dry run warns about a change that reduces fault tolerance. */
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
  void committedChangeDoesNotWaitForTheAnalysis() {
    ok("resource", "ban", "web", "n2");
    assertFalse(errors.contains("would stop"), errors);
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

  @Test
  void reportsThatFailuresRemainUnchecked() {
    addResources(120);
    ok("configure", "rsc_defaults", "migration-threshold=5", "--dry-run");
    assertTrue(errors.contains("checked for only some failures"), errors);
  }

  private void addResources(int count) {
    Element resources = cluster.cib.child("configuration").child("resources");
    for (int i = 0; i < count; i++) {
      Element primitive = resources.add("primitive", "r" + i);
      primitive.set("class", "ocf").set("provider", "heartbeat").set("type", "Dummy");
    }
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
