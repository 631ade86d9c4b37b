package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests that all commands report the same mistakes in a policy, all at once and once each. */
class SharedPolicyCheckTest extends CommandInDirectory {
  private static final String CLUSTER =
      """
      node n1 attributes disk=fast utilization memory=8
      primitive web ocf:heartbeat:Dummy params state=/a meta tier=front op monitor interval=10s
      property stonith-enabled=false
      """;

  private static final String TYPOS =
      """
      rule "typos"
      when
          NodeAttribute( $node : node, name == "disks", value == "fast" )
          ResourceMeta( $service : resource, name in ( "teir", "target_role" ) )
          ConfiguredResource( id == $service, agent == "ocf:heartbeat:Dumy" )
          NodeCapacity( node == $node, $kind : attribute, $kind == "Memory" )
          not OperationFailed( resource == "webb" )
          not NodeAttribute( name == "set-by-a-script" )
          not NodeAttribute( name == "disk2" )
      then
          insertLogical( new LocationScore( $service, $node, 200, "fast disk" ) );
      end
      """;

  private static final String[] MEANT = {
    "'disk'", "'tier'", "'target-role'", "'ocf:heartbeat:Dummy'", "'memory'", "'web'"
  };

  private void writeScenarios() throws IOException {
    write("cluster.crm", CLUSTER);
    for (String name : new String[] {"a.yaml", "b.yaml"}) {
      write(
          name,
          """
          cluster: cluster.crm
          policies: [.]
          steps:
            - attribute: {node: n1, name: disk2, value: slow}
          """);
    }
  }

  @Test
  void testAndReplayWarnLikeCheck() throws IOException {
    writeScenarios();
    String policy = write("typos.drl", TYPOS);
    run(
        0,
        "policy",
        "check",
        "-x",
        write("with.crm", CLUSTER.replace("disk=", "disk2=a disk=")),
        policy);
    assertMentionsOnce(MEANT);
    assertFalse(output.contains("set-by-a-script"), output);
    run(0, "policy", "test", directory.toString());
    assertMentionsOnce(MEANT);
    assertFalse(output.contains("disk2"), output);
    run(0, "replay", "-q", directory.resolve("a.yaml").toString());
    assertMentionsOnce(MEANT);
  }

  @Test
  void errorDoesNotHideMisspelledNames() throws IOException {
    String policy = write("typos.drl", TYPOS.replace("value ==", "valeu =="));
    run(78, "policy", "check", "-x", write("cluster.crm", CLUSTER), policy);
    assertMentionsOnce("valeu", "'tier'");
  }

  @Test
  void eachMistakeOfARuleIsReportedOnce() throws IOException {
    writeScenarios();
    write("tests.yaml", "- never: [NodeBan]\n");
    String policy =
        write(
            "three.drl",
            """
            rule "mistakes"
            when
                NodeAttribute( $node : node, valeu > 70 && nmae == "a", $v : vlaue )
                Runing( $r : resource, node == $node )
                ClusterNode( name == $node, name != $v )
            then
                insertLogical( new NodeBann( $r, $node, "hot" ) );
                insertLogical( new NodeBan( $r, $nod, "hot" ) );
                insertLogical( new NodeBan( $r, $nod, "hotter" ) );
            end
            """);
    String[] mistakes = {"valeu", "nmae", "vlaue", "Runing", "NodeBann", "'$nod'"};
    assertEquals(mistakes.length, run(78, "policy", "check", policy).lines().count(), output);
    run(78, "policy", "test", directory.toString());
    assertMentionsOnce(mistakes);
    run(78, "replay", directory.toString());
    assertMentionsOnce(mistakes);
  }

  @Test
  void syntaxErrorDoesNotHideTheMistakesOfOtherRules() throws IOException {
    String rule = "rule \"%s\"\nwhen\n  %s\nthen\nend\n";
    String text =
        rule.formatted("a", "ClusterNode( name = \"n1\" )")
            + rule.formatted("b", "ClusterNod( )")
            + rule.formatted("c", "Running( node <> \"n1\" )");
    run(78, "policy", "check", write("a.drl", text));
    assertMentionsOnce("a.drl:3:", "a.drl:8:", "a.drl:13:");
  }

  @Test
  void replayReportsACommandThatItsClusterIgnores() throws IOException {
    write("cluster.crm", CLUSTER + "# crm configure location l web -inf: n1\n");
    run(0, "replay", "-q", write("a.yaml", "cluster: cluster.crm\nsteps: [wait: 1d]"));
    assertMentionsOnce("Ignored line 4");
  }

  @Test
  void marksWarnings() throws IOException {
    writeScenarios();
    String policy = write("typos.drl", TYPOS);
    run(0, "policy", "test", directory.toString());
    assertMentions("warning: " + policy + ":3: ");
    run(0, "policy", "check", "-x", write("cluster.crm", CLUSTER), policy);
    assertMentions("warning: " + policy + ":3: ");
  }

  @Test
  void warnsAboutPromotionOfResourceThatIsNotPromotable() throws IOException {
    String cluster =
        write(
            "cluster.crm",
            CLUSTER + "primitive db ocf:pacemaker:Stateful\nclone dbs db meta promotable=true\n");
    String policy =
        write(
            "a.drl",
            """
            rule "a" when then
                insertLogical( new PromotionPreference( "web", "n1", 5, "x" ) );
                insertLogical( new PromotionVeto( "web", "x" ) );
                insertLogical( new PromotionPreference( "db", "n1", 5, "x" ) );
                insertLogical( new PromotionVeto( "dbs", "x" ) );
                insertLogical( new PromotionVeto( "dbz", "x" ) );
            end
            """);
    run(0, "policy", "check", "-x", cluster, policy);
    assertMentionsOnce(
        ":2: resource 'web' is not promotable", ":3: resource 'web' is not promotable", "'dbz'");
    assertEquals(4, output.lines().count(), output);
  }

  @Test
  void unreadableFileDoesNotHideTheMistakesOfOthers() throws IOException {
    writeScenarios();
    write("a.drl", TYPOS, UTF_16);
    write("b.drl", "rule b when Qourum() then end");
    run(78, "policy", "check", directory.toString());
    assertMentionsOnce("a.drl: not UTF-8", "Qourum");
    run(78, "replay", directory.resolve("a.yaml").toString());
    assertMentionsOnce("a.drl: not UTF-8", "Qourum");
  }
}
