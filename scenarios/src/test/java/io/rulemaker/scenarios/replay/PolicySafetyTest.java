package io.rulemaker.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scenarios.ScenarioReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays policies that fail, conflict or could cause split brain. */
class PolicySafetyTest {
  private static final String FENCING =
      "primitive fence stonith:fence_dummy params pcmk_host_list=\"n1 n2 n3\"";

  private static final String NO_FENCING = "property stonith-enabled=false";

  @TempDir Path directory;

  /** Replays steps on three nodes, with db on n1. Returns the verdict of a passed scenario. */
  private String replay(String packageName, String rules, List<String> cluster, String steps)
      throws Exception {
    String imports = "";
    for (String name : List.of("fact", "place", "demand", "observe")) {
      imports += "import io.rulemaker.rules." + name + ".*;\n";
    }
    Files.writeString(
        directory.resolve("site.drl"), "package " + packageName + ";\n" + imports + rules);
    String scenario =
        """
        title: test
        cluster: |
          node 1: n1
          node 2: n2
          node 3: n3
          primitive db ocf:heartbeat:Dummy op monitor interval=10s
          %s
        policies: [site.drl]
        steps:
        """;
    Path file = directory.resolve("scenario.yaml");
    Files.writeString(file, scenario.formatted(String.join("\n  ", cluster)) + steps);
    ReplayResult result = Replay.run(ScenarioReader.read(file), new ReplayListener() {});
    assertEquals(List.of(), result.failures());
    return String.join("\n", ReplayPrinter.verdict(result)).replace(directory + "/", "");
  }

  private static void assertContains(String text, String part) {
    assertTrue(text.contains(part), text);
  }

  @Test
  void disabledFileKeepsItsBansButNotItsPreferences() throws Exception {
    String rules =
        """
        rule "ban" when ConfiguredResource( id == "db" )
        then insertLogical( new LocationScore( "db", "n2", -1000000, "" ) ); end
        rule "weight" when NodeAttribute( $n : node, name == "weight", $v : value )
        then insertLogical( new LocationScore( "db", $n, 100 / Integer.parseInt( $v ), "" ) ); end
        """;
    String steps =
        """
        - {attribute: {node: n3, name: weight, value: 1}, expect: {running: {db: n3}}}
        - {attribute: {node: n2, name: weight, value: 0},
           expect: {running: {db: n1}, disabled-policies: site.drl}}
        - {node-lost: n1, expect: {running: {db: n3}}}
        """;
    String verdict = replay("site", rules, List.of(NO_FENCING, "location home db 10: n1"), steps);
    assertContains(verdict, "1 policy DISABLED");
    assertContains(verdict, "Policy site.drl is disabled");
  }

  @Test
  void disabledFileKeepsItsPromotionBans() throws Exception {
    String rules =
        """
        rule "veto" when ConfiguredResource( id == "one-clone" )
        then insertLogical( new PromotionVeto( "one-clone", "" ) ); end
        rule "ban" when ClusterNode( $n : name, name != "n3" )
        then insertLogical( new LocationScore( "two-clone", $n, -1000000, RoleFilter.PROMOTED, "" ) ); end
        rule "weight" when NodeAttribute( $n : node, name == "weight", $v : value )
        then insertLogical( new LocationScore( "db", $n, 100 / Integer.parseInt( $v ), "" ) ); end
        """;
    List<String> cluster =
        List.of(
            NO_FENCING,
            "primitive one ocf:pacemaker:Stateful",
            "clone one-clone one meta promotable=true",
            "primitive two ocf:pacemaker:Stateful",
            "clone two-clone two meta promotable=true");
    String steps =
        """
        - expect: {promoted: {two: n3}}
        - attribute: {node: n2, name: weight, value: 0}
          standby: n3
          expect: {not-done: [promote one, promote two], running: {one: [n1, n2], two: [n1, n2]},
                   disabled-policies: site.drl}
        """;
    assertContains(replay("site", rules, cluster, steps), "1 policy DISABLED");
  }

  @Test
  void conflictingNoQuorumPoliciesFallBackToStopWithoutFencing() throws Exception {
    String rules =
        """
        rule "a" when Quorum() then insertLogical( new QuorumDemand( "freeze" ) ); end
        rule "b" @EndangersData when Quorum() then insertLogical( new QuorumDemand( "ignore" ) ); end
        """;
    assertContains(
        replay(
            "site", rules, List.of(NO_FENCING), "- {node-lost: [n2, n3], expect: {stopped: db}}"),
        "rule \"a\" (site.drl) concludes freeze for no-quorum-policy, but rule \"b\" (site.drl) concludes ignore; using stop");
  }

  @Test
  void overrideThatIgnoresFailedStopIsDisabled() throws Exception {
    String rules =
        """
        rule "a node where a resource does not stop is fenced"
        when OnFailSetting( onFail == "", task == "stop", fencingEnabled )
        then insertLogical( new FailureReaction( "IGNORE".toLowerCase() ) ); end
        """;
    String steps =
        """
        - operation-fails: {resource: db, operation: stop, node: n1}
          standby: n1
          expect: {fenced: n1, disabled-policies: site.drl}
        """;
    assertContains(
        replay("io.rulemaker.policies.observe", rules, List.of(FENCING), steps),
        "add @EndangersData");
  }

  @Test
  void heldFencingBlocksRecovery() throws Exception {
    String rules =
        """
        rule "hold" when ClusterNode( $n : name ) then insertLogical( new FencingHold( $n ) ); end
        """;
    String steps = "- {cut: n1, wait: 5m, expect: {not-done: start db}}";
    replay("site", rules, List.of(FENCING), steps);
  }

  @Test
  void ticketLossOverridesFencingHoldAndLeaveAloneConclusions() throws Exception {
    String rules =
        """
        rule "hold" when ClusterNode( $n : name ) then insertLogical( new FencingHold( $n ) ); end
        rule "leave" when Running( resource == "web" ) not TicketState( ticket == "w", granted )
        then insertLogical( new LeaveAlone( "web", "" ) ); end
        """;
    List<String> cluster =
        List.of(
            FENCING,
            "primitive web ocf:heartbeat:Dummy",
            "location db-on-n3 db inf: n3",
            "rsc_ticket db-ticket d: db loss-policy=fence",
            "rsc_ticket web-ticket w: web loss-policy=stop");
    String steps =
        """
        - {grant: [d, w], expect: {running: {db: n3}}}
        - {revoke: w, expect: {stopped: web}}
        - {revoke: d, expect: {fenced: n3}}
        """;
    String verdict = replay("site", rules, cluster, steps);
    assertContains(verdict, "concludes leave alone; using stop");
    assertContains(verdict, "concludes hold; using fence");
  }
}
