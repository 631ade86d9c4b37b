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

  private static final String ON_N1 = "NodeAttribute( name == \"certified\", value == \"true\" )";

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

  private void addRule(String conditions, String conclusion) throws IOException {
    write(
        "site.drl",
        Files.readString(files.resolve("site.drl"))
            + "rule \"other\" when %s then insertLogical( new %s ); end"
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    NodeBan("app", "n3", "")                  | standby: [n1, n2]   | app
    LocationScore("app", "n3", 5, "")         | standby: n1         | app
    ColocationPreference("web", "app", 1000000, "") | stop: app     | web
    OnFailDemand("app", "monitor", "block")   | service-fails: app  | app
    OnFailDemand("app", "monitor", "stop")    | service-fails: app  | app
    FailureLimit("app", 1)                    | service-fails: app  | app
    FencingHold("n1")                         | node-lost: n1       | app
    QuorumDemand("stop")                      | node-lost: [n2, n3] | app
    """)
  void namesEveryRuleOfConclusionWithItsValues(String conclusion, String step, String subject)
      throws IOException {
    policy(ON_N1, conclusion);
    addRule(ON_N1.replace("true", "yes"), conclusion);
    String cause = replay("location home app 100: n1", step, subject);
    assertTrue(cause.matches("(?s).*\"mine\"[^;]*n1 has certified=true.*"), output);
    assertTrue(cause.matches("(?s).*\"other\"[^;]*n2 has certified=yes.*"), output);
    assertFalse(output.contains("constraint rule"), output);
    ok("policy", "test", "--fail-uncovered", files.toString());
  }

  @Test
  void omitsRuleThatNoLongerDrawsSharedConclusion() throws IOException {
    policy(ON_N1, "NodeBan(\"app\", \"n3\", \"\")");
    addRule("Quorum()", "NodeBan(\"app\", \"n3\", \"\")");
    String cause =
        replay(
            "",
            "node-attribute: {node: n1, name: certified, value: x}}, {standby: [n1, n2]",
            "app");
    assertTrue(cause.contains("\"other\"") && !cause.contains("\"mine\""), output);
  }

  @Test
  void countsScoreOnceIfOnlyOneOfItsRulesDependsOnPlacement() throws IOException {
    policy("Running( resource == \"web\" )", "LocationScore(\"app\", \"n3\", 60, \"\")");
    addRule("Quorum()", "LocationScore(\"app\", \"n3\", 60, \"\")");
    replay("location home app 100: n1", "wait: 1s, expect: {running: {app: n1}}", "app");
  }

  @Test
  void evictionNamesRuleThatSizesOtherResource() throws IOException {
    policy("NodeAttribute( name == \"grow\" )", "CapacityDemand(\"big\", \"memory\", 16)");
    String cause =
        replay(
            """
        node 4: n4 utilization memory=16
        primitive big Dummy meta priority=9
        primitive small Dummy utilization memory=4
        property placement-strategy=utilization
        """,
            "attribute: {node: n1, name: grow, value: 1}",
            "small");
    assertTrue(cause.contains("used by big; decided by rule \"mine\""), output);
  }

  @Test
  void showsBothScoresOfRuleThatScoresBothNodes() throws IOException {
    policy(
        "NodeAttribute( $n : node, name == \"certified\", $v : value )",
        "LocationScore(\"app\", $n, $v.length(), \"\")");
    String cause = replay("", "attribute: {node: n2, name: certified, value: always}", "app");
    assertTrue(cause.contains("prefers n2 (+6 against +4 on n1"), output);
    assertTrue(cause.contains("(n2 has certified=always, n1 has certified=true)"), output);
  }

  @Test
  void namesTieBreakerAgainstAnyNode() throws IOException {
    policy(ON_N1, "LocationScore(\"app\", \"n3\", 5, \"\")");
    String cause =
        replay("location l power 9: n3", "attribute: {node: n1, name: certified, value: x}", "app");
    assertTrue(
        cause.contains("tied with n3 at score 0, and has fewer resources assigned; no stickiness"),
        output);
  }

  @Test
  void namesRuleThatOptsIn() throws IOException {
    policy("NodeAttribute( $n : node, name == \"open\" )", "LocationScore(\"app\", $n, 0, \"\")");
    String cause =
        replay(
            "property symmetric-cluster=false",
            "attribute: {node: n1, name: open, value: 1}",
            "app");
    assertTrue(
        cause.contains("is allowed on n1 by rule \"mine\"")
            && cause.contains("cannot run on n2, n3"),
        output);
  }

  @Test
  void reportsOutageOfCloneOnce() throws IOException {
    policy("NodeAttribute( name == \"closed\" )", "NodeBan(\"apps\", \"\", \"\")");
    String outages =
        replay(
            "clone apps app\nlocation l apps -inf: n1",
            "attribute: {node: n1, name: closed, value: 1}}, {stop: web",
            "app");
    assertEquals(1, outages.lines().count(), outages);
  }

  @Test
  void reportsFatalErrorOnce() throws IOException {
    policy("Quorum()", "FailureLimit(\"app\", 9)");
    String cause =
        replay(
            "",
            "operation-fails: {resource: app, operation: start, rc: 6}, service-fails: app",
            "app");
    assertEquals(2, cause.split("cannot run on", -1).length, cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "order p z last", "colocation d inf: last z"})
  void blockedStartIsNoDependencyCycle(String constraint) throws IOException {
    policy("NodeAttribute( name == \"closed\" )", "NodeBan(\"app\", \"\", \"\")");
    replay(
        """
        primitive z Dummy op monitor interval=10s
        primitive last Dummy op monitor interval=10s
        order o app web
        colocation c inf: z web
        property policy-stop-limit=100%
        """
            + constraint,
        "attribute: {node: n1, name: closed, value: 1}}, {standby: n1",
        "z");
    assertFalse(output.contains("cycle") || output.contains("incomplete"), output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    site                          | ''                                      | FencingDemand($n, "hot")
    io.rulemaker.policies.place   | ''                                      | FencingDemand($n, "hot")
    io.rulemaker.policies.observe | ClusterNodeState() Subject(node == $n)  | FenceReason("hot")
    io.rulemaker.policies.fence   | NodeCondition() Subject(node == $n)     | NodeFate(NodeFate.Fate.FENCE)
    """)
  void noPolicyFencesNodeThatIsAlreadyDown(String name, String condition, String conclusion)
      throws IOException {
    write(
        "site.drl",
        """
        package %s;
        import io.rulemaker.rules.demand.*;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.fence.*;
        import io.rulemaker.rules.observe.*;
        rule "mine" @EndangersData when NodeAttribute( $n : node, name == "hot" ) %s
        then insertLogical( new %s ); end
        """
            .formatted(name, condition, conclusion));
    String fencings =
        replay("", "node-attribute: {node: n3, name: hot, value: 1}}, {standby: n2", "n3");
    assertEquals(1, fencings.lines().count(), fencings);
  }

  @Test
  void showsValuesOfOverride() throws IOException {
    write(
        "site.drl",
        """
        package io.rulemaker.policies.observe;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.observe.*;
        rule "a failed resource is restarted"
        when OnFailSetting( onFail == "", task != "stop", !launched, !connectionLost ) %s
        then insertLogical( new FailureReaction( "stop" ) ); end
        """
            .formatted(ON_N1));
    assertTrue(replay("", "service-fails: app", "app").contains("(n1 has certified=true)"), output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    relate  | ColocationSetting( together ) | new MandatoryColocation() | colocation c 10: web app
    order   | OrderedActions() | new ActionOrder("start", "start", OrderEffect.BLOCK) | order o Optional: app web
    """)
  void namesOverrideThatStopsService(
      String phase, String conditions, String conclusion, String constraint) throws IOException {
    write(
        "site.drl",
        """
    package io.rulemaker.policies.%1$s;
    import io.rulemaker.rules.%1$s.*;
    import io.rulemaker.rules.relate.*;
    rule "mine" when %2$s then insertLogical( %3$s ); end
    """
            .formatted(phase, conditions, conclusion));

    assertTrue(replay(constraint, "stop: app", "web").contains("rule \"mine\""), output);
    assertFalse(replay(constraint, "stop: app", "app").contains("mine"), output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    OrderDemand("web", "app") | order o Mandatory: app web | node-lost: n1 | app | cycle.*"mine"
    LeaveAlone("web", "audit") | order o Mandatory: app web | service-fails: app | app | web is frozen.*"mine"
    OrderDemand("app", "dbs").withActions("start", "promote") | colocation c inf: web dbs:Promoted | stop: app | web | app is disabled.*"mine"
    """)
  void followsBlockedActionToItsRule(
      String conclusion, String constraint, String step, String subject, String expected)
      throws IOException {
    policy("ClusterOption( name == \"audit\" )", conclusion);

    String cause =
        replay(
            "location home app 100: n1\n" + constraint, "property: {audit: x}}, {" + step, subject);

    assertTrue(cause.matches("(?s).*" + expected + ".*"), output);
  }

  @Test
  void omitsOverriddenLimitAndFactWithoutValues() throws IOException {
    policy("Quorum()", "FailureLimit(\"app\", 1)");
    addRule("Quorum()", "FailureLimit(\"g\", 5)");

    String cause = replay("group g app web", "service-fails: app", "app");

    assertTrue(cause.contains("\"mine\""), output);
    assertFalse(cause.contains("\"other\"") || cause.contains("exists"), output);
  }

  @Test
  void creditsEachHealthScoreToItsRule() throws IOException {
    policy("ClusterOption( name == \"audit\" )", "HealthScore(\"n1\", -500, \"hot\")");
    addRule("Quorum()", "HealthScore(\"n1\", -1, \"hot\")");

    String cause = replay("location home app 100: n1", "property: {audit: x}", "app");

    assertTrue(cause.contains("(-500, hot) by rule \"mine\""), output);
  }

  @Test
  void namesMinimumNumberOfInstances() throws IOException {
    policy("Quorum()", "FailureLimit(\"db\", 9)");

    String cause =
        replay(
            "clone webs web meta clone-min=3\norder o Mandatory: webs app", "standby: n3", "app");

    assertTrue(cause.contains("requires 3 running instances (clone-min)"), output);
  }
}
