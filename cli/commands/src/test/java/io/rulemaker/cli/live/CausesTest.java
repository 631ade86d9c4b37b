package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that the commands name the rule and the values that decide an outcome. */
class CausesTest extends LiveConnectionTest {
  private static final String CLUSTER =
      """
    node 1: n1 attributes certified=true
    node 2: n2 attributes certified=yes
    node 3: n3
    primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
    primitive app Dummy params password=hidden op monitor interval=10s
    primitive web Dummy op monitor interval=10s
    primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted
    clone dbs db meta promotable=true
    """;

  private static final String UNCERTIFIED =
      """
    ClusterNode( $n : name ) // not Quorum(
    ResourceParameter( name == "password", value != "" )
    not NodeAttribute( node == $n, name == "certified", value == "yes" )
    """;

  @TempDir Path files;

  private String policy(String conditions, String conclusion) throws IOException {
    return write(
        "site.drl",
        """
    import io.rulemaker.rules.demand.*;
    import io.rulemaker.rules.fact.*;
    import io.rulemaker.rules.place.*;
    rule "mine" when %s then insertLogical( new %s ); end
    """
            .formatted(conditions, conclusion));
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(files.resolve(name), text).toString();
  }

  /** Replays one step, and returns the lines of that step about a subject. */
  private String replay(String configuration, String step, String subject) throws IOException {
    ok(
        "replay",
        write(
            "scenario.yaml",
            "cluster: |\n%spolicies: [site.drl]\nsteps: [{%s}]\n"
                .formatted((CLUSTER + configuration).indent(2), step)));
    return output
        .lines()
        .dropWhile(line -> !line.startsWith("Step 1"))
        .filter(line -> line.strip().startsWith(subject + "  "))
        .collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    NodeBan("app", $n, "")                                    | ''                        | app
    NodeBan("app", $n, "")                                    | group g app web           | web
    NodeBan("app", $n, "")                                    | colocation c inf: web app | web
    NodeBan("app", $n, "")                                    | order o Mandatory: app web | web
    NodeBan("dbs", $n, "")                                    | ''                        | db
    LocationScore("dbs", $n, -1000000, RoleFilter.PROMOTED, "") | ''                      | db (promoted)
    LocationScore("dbs", $n, -1000000, RoleFilter.PROMOTED, "") | colocation c inf: web dbs:Promoted | web
    LocationScore("dbs", $n, -1000000, RoleFilter.PROMOTED, "") | order o Mandatory: dbs:promote web:start | web
    """)
  void missingFailoverNamesRule(String conclusion, String constraint, String subject)
      throws IOException {
    policy(UNCERTIFIED, conclusion);
    assertTrue(replay(constraint, "node-lost: n2", subject).contains("rule \"mine\""), output);
    assertTrue(output.contains("n1 has certified=true"), output);
    assertFalse(output.contains("hidden"), output);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"FailureLimit(\"vm\", 3)", "OnFailDemand(\"vm\", \"start\", \"restart\")"})
  void fatalStartIsNotBlamedOnRuleThatAsksToStay(String conclusion) throws IOException {
    policy("Quorum()", conclusion);
    String cause =
        replay(
            "primitive vm Dummy meta target-role=Stopped\nlocation home vm 100: n1",
            "operation-fails: {resource: vm, operation: start, node: n1, times: 1}, start: vm",
            "vm");
    assertTrue(
        cause.contains("failed too often") && cause.contains("start-failure-is-fatal"), output);
    assertFalse(cause.contains("mine"), output);
  }

  @Test
  void namesRuleWhoseFailureLimitWasReached() throws IOException {
    policy("Quorum()", "FailureLimit(\"app\", 1)");
    assertTrue(
        replay("", "service-fails: app", "app").matches("(?s).*threshold 1.*\"mine\".*"), output);
  }

  @Test
  void explainShowsNegationAndDecidingScores() throws IOException {
    String policy = policy(UNCERTIFIED, "NodeBan(\"g\", $n, \"\")");
    String crm =
        CLUSTER.replace("3: n3", "3: n3 attributes certified=yes")
            + "group g app web\nlocation l web 50: n3\n";
    ok("explain", "-x", write("cluster.crm", crm), "--policy", policy, "g");
    assertEquals(
        List.of("  Why: follows web, which prefers n3 (+50, constraint l)", "  > n3: score 50"),
        output.lines().skip(1).limit(2).toList());
    assertTrue(
        output.contains(
            "not NodeAttribute( node == \"n1\", name == \"certified\", value == \"yes\" ): n1 has certified=true"),
        output);
    assertFalse(output.contains("exists") || output.contains(": done"), output);
  }

  @Test
  void surviveNamesRule() throws IOException {
    String policy = policy(UNCERTIFIED, "NodeBan(\"app\", $n, \"\")");
    assertEquals(1, run("survive", "-x", write("cluster.crm", CLUSTER), "--policy", policy));
    assertTrue(output.contains("cannot run on n1, n3: it is banned by rule \"mine\""), output);
  }
}
