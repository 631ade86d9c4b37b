package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import io.rulemaker.rules.BuiltInTexts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that built-in rules can be overridden. For each kind of built-in policy, the test copies
 * the file and makes one small edit. The decision must change, and the explanation must name the
 * rule.
 */
class ChangedRulesTest {
  /**
   * An edit to a built-in policy file and its expected effect.
   *
   * @param file the built-in policy file
   * @param from the text to replace
   * @param to the replacement text
   * @param cluster the additions to an empty cluster with nodes n1 and n2
   * @param resource the resource to explain
   * @param before text expected in the first line of the explanation with the built-in rules
   * @param after text expected in that line with the changed rules
   */
  record Change(
      String file,
      String from,
      String to,
      ClusterParts cluster,
      String resource,
      String before,
      String after) {
    @Override
    public String toString() {
      return file;
    }
  }

  /** The parts of a CIB as XML fragments; the attributes and history belong to node n2. */
  record ClusterParts(
      boolean quorate,
      boolean lost,
      String options,
      String resources,
      String constraints,
      String attributes,
      String history) {
    ClusterParts(
        String options, String resources, String constraints, String attributes, String history) {
      this(
          /* quorate= */ true,
          /* lost= */ false,
          options,
          resources,
          constraints,
          attributes,
          history);
    }

    ClusterParts withoutQuorum() {
      return new ClusterParts(
          /* quorate= */ false,
          /* lost= */ false,
          options,
          resources,
          constraints,
          attributes,
          history);
    }

    /** Returns a copy in which n2 has failed and fencing is enabled. */
    ClusterParts withN2Lost() {
      return new ClusterParts(
          /* quorate= */ true,
          /* lost= */ true,
          options,
          resources,
          constraints,
          attributes,
          history);
    }

    String cib() {
      return """
        <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="%d"
            dc-uuid="1">
          <configuration>
            <crm_config><cluster_property_set id="o">
              <nvpair id="o1" name="stonith-enabled" value="%b"/>%s
            </cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources>%s</resources>
            <constraints>%s</constraints>
          </configuration>
          <status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
              <lrm id="1"><lrm_resources/></lrm>
            </node_state>
            <node_state id="2" uname="n2" in_ccm="%b" crmd="online" join="member" expected="member">
              <transient_attributes id="2"><instance_attributes id="t2">%s</instance_attributes>
              </transient_attributes>
              <lrm id="2"><lrm_resources>%s</lrm_resources></lrm>
            </node_state>
          </status>
        </cib>
        """
          .formatted(
              quorate ? 1 : 0, lost, options, resources, constraints, !lost, attributes, history);
    }
  }

  private static final String WEB = primitive("web", "");
  private static final String DB = primitive("db", "");

  private static String primitive(String id, String more) {
    return "<primitive id=\"%s\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\">%s</primitive>"
        .formatted(id, more);
  }

  private static String meta(String id, String name, String value) {
    return "<meta_attributes id=\"m-%1$s\"><nvpair id=\"m-%1$s-1\" name=\"%2$s\" value=\"%3$s\"/>"
            .formatted(id, name, value)
        + "</meta_attributes>";
  }

  private static String option(String name, String value) {
    return "<nvpair id=\"o-%1$s\" name=\"%1$s\" value=\"%2$s\"/>".formatted(name, value);
  }

  private static String operation(String resource, String task, int interval, int code, int call) {
    String last = interval == 0 ? "last_0" : code == 0 ? "monitor_" + interval : "last_failure_0";
    return ("<lrm_rsc_op id=\"%1$s_%2$s\" operation_key=\"%1$s_%3$s_%4$d\" operation=\"%3$s\""
            + " interval=\"%4$d\" rc-code=\"%5$d\" op-status=\"0\" call-id=\"%6$d\""
            + " transition-key=\"%6$d:1:0:x\" transition-magic=\"0:%5$d;%6$d:1:0:x\""
            + " op-digest=\"f2317cad3d54cec5d7d7aa7d0bf35cf8\" last-rc-change=\"1700000000\"/>")
        .formatted(resource, last, task, interval, code, call);
  }

  private static String history(String resource, String... operations) {
    return "<lrm_resource id=\"%s\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\">%s</lrm_resource>"
        .formatted(resource, String.join("", operations));
  }

  static Stream<Change> changes() {
    String started = operation("web", "start", 0, 0, 1);
    String monitored =
        primitive(
            "web", "<operations><op id=\"w\" name=\"monitor\" interval=\"10s\"/></operations>");
    return Stream.of(
        new Change(
            "place/location.drl",
            "$c.scores()",
            "Map.of( \"n1\", 500 )",
            new ClusterParts("", WEB, location("web", "n2", "100"), "", ""),
            "web",
            "will be started on n2",
            "will be started on n1"),
        new Change(
            "place/stickiness.drl",
            "$score, \"stickiness\"",
            "9 * $score, \"stickiness\"",
            new ClusterParts(
                "",
                primitive("web", meta("web", "resource-stickiness", "10")),
                location("web", "n1", "50"),
                "",
                history("web", started)),
            "web",
            "will be started on n1",
            "no change"),
        // The edited rule applies even if no stickiness is configured.
        new Change(
            "place/stickiness.drl",
            "stickiness >= 1, $resource : id, $score : stickiness )",
            "$resource : id, $score : ( 100 + stickiness ) )",
            new ClusterParts("", WEB, location("web", "n1", "5"), "", history("web", started)),
            "web",
            "will be started on n1",
            "no change"),
        new Change(
            "place/colocation.drl",
            "$c.score(), $c.critical()",
            "-2 * $c.score(), $c.critical()",
            new ClusterParts(
                "",
                WEB + DB,
                location("web", "n2", "100")
                    + "<rsc_colocation id=\"with\" rsc=\"db\" with-rsc=\"web\""
                    + " score=\"10\"/>",
                "",
                ""),
            "db",
            "will be started on n2",
            "will be started on n1"),
        new Change(
            "order/ordering.drl",
            "new OrderStrictness( Strictness.MANDATORY )",
            "new OrderStrictness( Strictness.OPTIONAL )",
            new ClusterParts(
                "",
                primitive("web", meta("web", "target-role", "Stopped")) + DB,
                "<rsc_order id=\"o\" first=\"web\" then=\"db\"/>",
                "",
                ""),
            "db",
            "no change",
            "will be started on n1"),
        new Change(
            "observe/on-fail.drl",
            "new FailureReaction( $onFail )",
            "new FailureReaction( \"block\" )",
            new ClusterParts(
                "",
                monitored.replace("interval=", "on-fail=\"restart\" interval="),
                "",
                "",
                history("web", started, operation("web", "monitor", 10000, 7, 2))),
            "web",
            "will be restarted",
            "no change"),
        new Change(
            "place/migration-threshold.drl",
            "count >= $threshold",
            "2 * count >= $threshold",
            new ClusterParts(
                "",
                primitive("web", meta("web", "migration-threshold", "3")),
                location("web", "n2", "100"),
                "<nvpair id=\"f\" name=\"fail-count-web#monitor_10000\" value=\"2\"/>",
                ""),
            "web",
            "will be started on n2",
            "will be started on n1"),
        new Change(
            "observe/quorum.drl",
            "new QuorumPosture( $policy )",
            "new QuorumPosture( \"ignore\" )",
            new ClusterParts("", WEB, "", "", "").withoutQuorum(),
            "web",
            "no change",
            "will be started on n1"),
        new Change(
            "place/ticket.drl",
            "TicketConstraint( role != RoleFilter.PROMOTED",
            "TicketConstraint( role == RoleFilter.PROMOTED",
            new ClusterParts(
                "",
                WEB,
                "<rsc_ticket id=\"t\" rsc=\"web\" rsc-role=\"Promoted\" ticket=\"site\"/>",
                "",
                ""),
            "web",
            "will be started on n1",
            "no change"),
        new Change(
            "place/health.drl",
            "new HealthScore( $node, $score,",
            "new HealthScore( $node, 0 - $score,",
            new ClusterParts(
                option("node-health-strategy", "custom") + option("node-health-red", "-1000"),
                WEB,
                location("web", "n2", "100"),
                "<nvpair id=\"h\" name=\"#health-disk\" value=\"red\"/>",
                ""),
            "web",
            "will be started on n1",
            "will be started on n2"),
        new Change(
            "place/promotion-score.drl",
            "PromotionShape( knownHere || activeHere, usable )",
            "PromotionShape( knownHere || activeHere, !usable )",
            new ClusterParts(
                "",
                "<clone id=\"webs\">" + meta("webs", "promotable", "true") + WEB + "</clone>",
                "",
                "<nvpair id=\"p\" name=\"master-web\" value=\"10\"/>",
                history("web", started)),
            "webs",
            "will be promoted on n2",
            "will be unpromoted on n2"),
        new Change(
            "fence/node-fate.drl",
            "unclean, canBeFenced",
            "unclean, !canBeFenced",
            new ClusterParts(
                    "",
                    WEB + "<primitive id=\"power\" class=\"stonith\" type=\"fence_test\"/>",
                    "",
                    "",
                    history("web", started))
                .withN2Lost(),
            "web",
            "will be started on n1",
            "no change"));
  }

  private static String location(String resource, String node, String score) {
    return "<rsc_location id=\"l-%1$s\" rsc=\"%1$s\" node=\"%2$s\" score=\"%3$s\"/>"
        .formatted(resource, node, score);
  }

  @TempDir Path directory;

  private String explain(Change change, String... more) throws IOException {
    return run(List.of("explain"), change, more);
  }

  private String run(List<String> command, Change change, String... more) throws IOException {
    Path cluster = directory.resolve("cluster.xml");
    Files.writeString(cluster, change.cluster().cib());
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> words =
        Stream.concat(
                Stream.concat(command.stream(), Stream.of("-x", cluster.toString())),
                Stream.concat(Stream.of(more), Stream.of(change.resource())))
            .toList();
    int code =
        Main.run(
            words.toArray(String[]::new), new Console(new PrintWriter(out), new PrintWriter(err)));
    assertEquals(0, code, () -> out + "" + err);
    return out.toString();
  }

  @ParameterizedTest
  @MethodSource("changes")
  void explanationNamesOverrideThatChangedDecision(Change change) throws IOException {
    String text = BuiltInTexts.all().get(change.file());
    assertTrue(text.contains(change.from()), change.from());
    Path mine = directory.resolve("mine.drl");
    String quorumRule = "rule \"the configured no-quorum-policy applies\"";
    Files.writeString(
        mine,
        text.replace(change.from(), change.to())
            .replace("@ProtectsData", "@EndangersData")
            .replace(quorumRule, quorumRule + " @EndangersData"));
    String before = explain(change);
    assertTrue(before.lines().findFirst().orElse("").contains(change.before()), before);
    String after = explain(change, "--policy", mine.toString());
    assertTrue(after.lines().findFirst().orElse("").contains(change.after()), after);
    assertTrue(
        after.matches("(?s).*built-in rule \".*\" is replaced by .*mine.drl:\\d+ and .*"), after);
  }

  /**
   * Returns each edit of a placement policy twice: once with the built-in package name and once
   * with a custom one. Excludes edits that work only if the built-in rule is replaced.
   */
  static Stream<Arguments> renamedCopies() {
    return changes()
        .filter(change -> change.file().startsWith("place/") && !change.to().contains("100 +"))
        .filter(change -> !change.file().equals("place/promotion-score.drl"))
        .flatMap(
            change ->
                Stream.of("io.rulemaker.policies.place", "site")
                    .map(name -> Arguments.of(change, name)));
  }

  /**
   * Only a rule with the same name overrides a built-in rule, so a renamed copy runs in addition to
   * the original.
   */
  @ParameterizedTest
  @MethodSource("renamedCopies")
  void renamedRuleCopyTakesEffectAlongsideBuiltInRule(Change change, String packageName)
      throws IOException {
    Path mine = directory.resolve("mine.drl");
    Files.writeString(
        mine,
        BuiltInTexts.all()
            .get(change.file())
            .replace(change.from(), change.to())
            .replaceFirst("package [^;]*", "package " + packageName)
            .replace("rule \"", "rule \"here "));
    String after = explain(change, "--policy", mine.toString());
    assertTrue(after.lines().findFirst().orElse("").contains(change.after()), after);
    assertTrue(after.matches("(?s).*rule \"here .*mine.drl.*"), after);
  }

  @Test
  void traceListsConclusionsByPolicyFile() throws IOException {
    Change location = changes().findFirst().orElseThrow();
    String built = run(List.of("policy", "trace"), location);
    assertTrue(
        built.startsWith(
            "place/location.drl\n  a location constraint with no role, Started or Unpromoted"
                + " applies to all roles\n    LocationScore( resource=web, node=n2, score=100"),
        built);
    Path mine = directory.resolve("mine.drl");
    String text = BuiltInTexts.all().get(location.file());
    Files.writeString(mine, text.replace(location.from(), location.to()));
    String changed = run(List.of("policy", "trace"), location, "--policy", mine.toString());
    assertTrue(changed.startsWith(mine + "\n  a location constraint"), changed);
  }

  private int policy(StringWriter out, String... words) {
    PrintWriter both = new PrintWriter(out);
    return Main.run(words, new Console(both, both));
  }

  /** {@code policy test} must give an overriding rule the same facts as the built-in rule. */
  @Test
  void overridingRuleReceivesBuiltInFactsInPolicyTest() throws IOException {
    String text = BuiltInTexts.all().get("place/stickiness.drl");
    Files.writeString(
        directory.resolve("mine.drl"), text.replace("$node, $score", "$node, 2 * $score"));
    String test =
        """
        - name: it counts twice
          given:
            - ConfiguredResource: {id: db, kind: PRIMITIVE, managed: true, stickiness: 7}
            - Running: {resource: db, node: n1, role: STARTED}
          expect: [{Stickiness: {resource: db, node: n1, score: %d}}]
        """;
    Files.writeString(directory.resolve("tests.yaml"), test.formatted(14));
    StringWriter out = new StringWriter();
    assertEquals(0, policy(out, "policy", "test", directory.toString()), out::toString);
    assertEquals("1 passed, 0 failed\n", out.toString());
    Files.writeString(directory.resolve("tests.yaml"), test.formatted(7));
    assertEquals(1, policy(new StringWriter(), "policy", "test", directory.toString()));

    Change any = changes().findFirst().orElseThrow();
    String mine = directory.resolve("mine.drl").toString();
    String times = run(List.of("policy", "trace", "--time"), any, "--policy", mine);
    assertTrue(times.matches("(?s) +ms  .*\\d\\.\\d\\d  total scheduling time\n"), times);
  }
}
