package io.rulemaker.scheduler.config;

import static io.rulemaker.scheduler.config.Configured.cluster;
import static io.rulemaker.scheduler.config.Configured.meta;
import static io.rulemaker.scheduler.config.Configured.nodes;
import static io.rulemaker.scheduler.config.Configured.options;
import static io.rulemaker.scheduler.config.Configured.primitive;
import static io.rulemaker.scheduler.config.Configured.reports;
import static io.rulemaker.scheduler.config.Configured.resources;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.HealthScores;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.Placement;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests reading cluster options and nodes (CF-25 to CF-33). */
class OptionsAndNodesTest {
  @Test
  void newOptionNameOverridesLegacyNameEvenIfInvalid() {
    assertFalse(cluster(options("stonith-enabled", "false")).options().fencingEnabled);
    Cluster invalid = cluster(options("stonith-enabled", "false", "fencing-enabled", "maybe"));
    assertTrue(invalid.options().fencingEnabled);
    assertTrue(reports(invalid, "stonith-enabled 'maybe' is invalid"));
  }

  @Test
  void reportsEventHistoryLimitOutsideItsRange() {
    assertEquals(0, cluster(options("event-history-max", "0")).options().eventHistoryMax);
    for (String value : List.of("-1", "1001", "many")) {
      Cluster invalid = cluster(options("event-history-max", value));
      assertEquals(1000, invalid.options().eventHistoryMax);
      assertTrue(reports(invalid, "event-history-max '" + value + "' is invalid"));
    }
  }

  @Test
  void parsesKeywordAndDurationOptions() {
    Cluster cluster =
        cluster(
            options(
                "placement-strategy", "Balanced",
                "no-quorum-policy", "FREEZE",
                "priority-fencing-delay", "15",
                "cluster-delay", "2min",
                "fencing-action", "Off",
                "startup-fencing", "true"));
    assertEquals(Placement.BALANCED, cluster.options().placementStrategy);
    assertEquals(QuorumPolicy.FREEZE, cluster.noQuorumPolicy());
    assertEquals(15_000, cluster.options().priorityFencingDelayMs);
    assertEquals("2min", cluster.options().clusterDelay);
    assertEquals("reboot", cluster.options().fencingAction, "exact case");
    assertTrue(reports(cluster, "stonith-action 'Off'"));
  }

  @Test
  void startupFencingRequiresFencing() {
    assertFalse(cluster(options("stonith-enabled", "false")).options().startupFencing);
  }

  @Test
  void scoresHealthColorsAccordingToStrategy() {
    Cluster cluster =
        cluster(options("node-health-strategy", "custom", "node-health-yellow", "-7"));
    assertEquals(-7, cluster.options().score("yellow").getAsInt());
    assertEquals(-Score.INFINITY, cluster.options().score("RED").getAsInt());
    assertEquals("0 0 0", health("none"));
    assertEquals("-1000000 0 0", health("migrate-on-red"));
    assertEquals("-1000000 -1000000 0", health("only-green"));
    assertEquals("-3 -2 -1", health("progressive"));
  }

  private static String health(String strategy) {
    HealthScores colours =
        cluster(
                options(
                    "node-health-strategy", strategy,
                    "node-health-red", "-3",
                    "node-health-yellow", "-2",
                    "node-health-green", "-1"))
            .options()
            .healthColours;
    return colours.red() + " " + colours.yellow() + " " + colours.green();
  }

  @Test
  void detectsUnfencingInResourcesAndDefaults() {
    assertTrue(
        cluster(resources(primitive("a", meta("m", "requires", "unfencing")))).unfencingInUse());
    assertTrue(
        cluster("<rsc_defaults>" + meta("m", "requires", "unfencing") + "</rsc_defaults>")
            .unfencingInUse());
    assertFalse(
        cluster(resources(primitive("a", meta("m", "requires", "fencing")))).unfencingInUse());
  }

  @Test
  void ignoresSectionThatOccursTwice() {
    assertEquals(0, cluster(nodes("a") + nodes("b")).nodes.size());
  }

  @Test
  void initializesNodesFromConfiguration() {
    Cluster cluster =
        cluster(
            "<cib dc-uuid='N2'><configuration>"
                + options("cluster-name", "c")
                + nodes("n10", "n2")
                + "</configuration></cib>");
    assertEquals("[n2, n10]", cluster.nodes.toString());
    Node n2 = cluster.nodes.named("N2");
    assertTrue(n2.unclean());
    assertEquals(n2, cluster.dc());
    assertEquals("true", n2.attribute("#is_dc"));
    assertEquals("cluster", n2.attribute("#kind"));
    assertEquals("c", n2.attribute("#site-name"));
  }

  @Test
  void readsNodeSettingsUntilFirstUnknownNodeType() {
    Cluster cluster =
        cluster(
            "<nodes><node id='1' uname='a' score='-5'>"
                + Configured.parameters("i", "#uname", "x", "site-name", "east")
                + Configured.block("utilization", "u", "cpu", "8x", "ram", "lots")
                + "</node><node id='2' uname='b' type='pong'/><node id='3' uname='c'/></nodes>");
    assertEquals("[a]", cluster.nodes.toString());
    Node a = cluster.nodes.get(0);
    assertEquals("a", a.attribute("#uname"));
    assertEquals("east", a.attribute("#site-name"));
    assertEquals(-5, a.baseScore());
    assertEquals(java.util.Map.of("cpu", 8, "ram", 0), a.utilization);
    assertTrue(reports(cluster, "node type 'pong'"));
  }

  @Test
  void createsRemoteNodesOnlyForTopLevelConnections() {
    Cluster cluster =
        cluster(
            nodes("n1")
                + resources(
                    "<primitive id='r1' class='ocf' provider='pacemaker' type='remote'/>",
                    "<group id='g'><primitive id='r2' class='ocf' provider='pacemaker'"
                        + " type='remote'/></group>"));
    assertEquals("[n1, r1]", cluster.nodes.toString());
    Node r1 = cluster.nodes.named("r1");
    assertTrue(r1.isRemoteNode() && r1.unclean());
    assertEquals("remote", r1.attribute("#kind"));
    assertNull(r1.attribute("#uname"));
    assertTrue(Configured.primitive(cluster, "r1").config.migratable());
    assertTrue(reports(cluster, "connection 'r2' does not define a remote node"));
  }

  @Test
  void appendsImplicitGuestConnectionAfterAllResources() {
    Cluster cluster =
        cluster(
            nodes("n1")
                + resources(
                    primitive(
                        "vm",
                        meta("m", "remote-node", "g1", "remote-port", "99", "is-managed", "false")),
                    primitive("other")));
    assertEquals("[vm, other, g1]", cluster.resources.toString());
    Node g1 = cluster.nodes.named("g1");
    assertTrue(g1.isGuest() && !g1.unclean());
    assertEquals("container", g1.attribute("#kind"));
    assertEquals(cluster.resource("vm"), g1.connection().launcher());
    assertEquals("[g1]", cluster.resource("vm").launched.toString());
    assertEquals("{port=99}", Parameters.of(cluster, g1.connection(), null).toString());
    assertFalse(g1.connection().config.managed());
    assertFalse(g1.connection().config.migratable());
    assertTrue(g1.connection().config.internal());
    assertEquals(
        "30000",
        OperationSettings.meta(
                cluster,
                g1.connection(),
                OperationSettings.find(g1.connection(), "monitor", 30_000, true),
                "monitor",
                30_000)
            .get("timeout"));
  }

  @Test
  void sortsResourcesStablyByPriority() {
    Cluster cluster =
        cluster(
            resources(primitive("a"), primitive("b", meta("m", "priority", "5")), primitive("c")));
    assertEquals("[b, a, c]", cluster.resources.toString());
  }
}
