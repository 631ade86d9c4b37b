package io.rulemaker.analysis.guard;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests oscillation detection on a three-node cluster in which policies move a service away from
 * n1.
 */
class OscillationDetectorTest {
  private static final String BAN_ALL =
      """
      package site;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;
      rule "forgot a condition" when ConfiguredResource( $r : id ) ClusterNode( $n : name )
      then insertLogical( new NodeBan( $r, $n, "no licence" ) ); end
      """;

  private static final String PRIMITIVE =
      "<primitive id=\"web\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"/>";

  private static final String RULE =
      """
      package site;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;
      rule "moves it" when
          %s
      then
          insertLogical( new LocationScore( "web", $node, %s, "the test" ) );
      end
      """;

  private static ClusterSnapshot cluster(String resource) throws CibException {
    StringBuilder nodes = new StringBuilder();
    StringBuilder states = new StringBuilder();
    for (int i = 1; i <= 3; i++) {
      nodes.append("<node id=\"%1$d\" uname=\"n%1$d\"/>".formatted(i));
      states.append(
          """
        <node_state id="%1$d" uname="n%1$d" in_ccm="true" crmd="online" join="member"
            expected="member"><lrm id="%1$d"><lrm_resources>%2$s</lrm_resources></lrm></node_state>
        """
              .formatted(i, i == 1 ? history(0) : history(7)));
    }
    Element cib =
        CibReader.parse(
            """
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"
                have-quorum="1" dc-uuid="1"><configuration>
              <crm_config><cluster_property_set id="o">
                <nvpair id="o1" name="stonith-enabled" value="false"/>
              </cluster_property_set></crm_config>
              <nodes>%s</nodes>
              <resources>
                %s
              </resources>
              <constraints/>
            </configuration><status>%s</status></cib>
            """
                .formatted(nodes, resource, states),
            "cluster",
            "cib");
    SchemaUpgrade.upgrade(cib, notice -> {});
    return new ClusterSnapshot(cib, 1_700_000_000L);
  }

  private static String history(int code) {
    String task = code == 0 ? "start" : "monitor";
    return """
        <lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy">
          <lrm_rsc_op id="web_last_0" operation="%1$s" operation_key="web_%1$s_0" interval="0"
              call-id="1" rc-code="%2$d" op-status="0" transition-key="1:1:%2$d:x"
              transition-magic="0:%2$d;1:1:%2$d:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
        </lrm_resource>
        """
        .formatted(task, code);
  }

  private static final String WEB =
      "<primitive id=\"web\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\">%s</primitive>";

  private static String meta(String id, String name) {
    return "<meta_attributes id=\"%1$s\"><nvpair id=\"%1$s-1\" name=\"%2$s\" value=\"true\"/>"
            .formatted(id, name)
        + "</meta_attributes>";
  }

  private static void check(String condition, String score) throws CibException, PolicyException {
    check(WEB.formatted(""), condition, score);
  }

  private static void check(String resource, String condition, String score)
      throws CibException, PolicyException {
    String text = RULE.formatted(condition, score);
    PolicySet policies =
        PolicySet.builtIn().with(UserPolicies.compile(List.of(new PolicySource("mine.drl", text))));
    ClusterSnapshot snapshot = cluster(resource);
    String before = CibWriter.write(snapshot.cib());
    try {
      new OscillationDetector(policies).check(snapshot, new Scheduler(policies).schedule(snapshot));
    } finally {
      assertEquals(before, CibWriter.write(snapshot.cib()), "the check runs on a copy");
    }
  }

  @Test
  void reportsRuleThatRepelsServiceFromItsCurrentNode() {
    PolicyFailure failure =
        assertThrows(
            PolicyFailure.class, () -> check("Running( resource == \"web\", $node : node )", "-5"));
    assertTrue(
        failure
            .getMessage()
            .startsWith(
                "mine.drl:4: rule 'moves it': web would move back and forth between n2 and n1"),
        failure.getMessage());
  }

  /** The rule starts to repel the service once the CIB, modified in place, has a fourth node. */
  @Test
  void reusedDetectorSeesChangesMadeSinceItsLastCheck() throws Exception {
    String attracts = RULE.formatted("ClusterNode( $node : name, name == \"n2\" )", "1");
    String repels =
        RULE.formatted("ClusterNode( name == \"n4\" ) Running( $node : node )", "-5")
            .replace("moves", "repels");
    PolicySet policies =
        PolicySet.of(
            List.of(new PolicySource("a.drl", attracts), new PolicySource("b.drl", repels)));
    Scheduler scheduler = new Scheduler(policies);
    OscillationDetector detector = new OscillationDetector(policies);
    ClusterSnapshot snapshot = cluster(WEB.formatted(""));
    detector.check(snapshot, scheduler.schedule(snapshot));

    snapshot.cib().child("configuration").child("nodes").add("node", "4").set("uname", "n4");

    Decision decision = scheduler.schedule(snapshot);
    assertEquals(
        "b.drl",
        assertThrows(PolicyFailure.class, () -> detector.check(snapshot, decision)).file());
  }

  @Test
  void blamesOnlyOscillatingFileWhenSeveralPlaceSameService() throws Exception {
    String harmless = RULE.formatted("ClusterNode( $node : name )", "1").replace("moves", "keeps");
    String oscillating = RULE.formatted("Running( resource == \"web\", $node : node )", "-5");
    PolicySet policies =
        PolicySet.of(
            List.of(
                new PolicySource("a.drl", harmless),
                new PolicySource("b.drl", oscillating),
                new PolicySource("c.drl", harmless.replace("keeps", "holds"))));
    ClusterSnapshot snapshot = cluster(WEB.formatted(""));
    Decision decision = new Scheduler(policies).schedule(snapshot);
    assertEquals(
        "b.drl",
        assertThrows(
                PolicyFailure.class,
                () -> new OscillationDetector(policies).check(snapshot, decision))
            .file());
  }

  private static ClusterSnapshot many(int services, String option) throws CibException {
    StringBuilder resources = new StringBuilder();
    StringBuilder histories = new StringBuilder();
    for (int i = 0; i < services; i++) {
      resources.append(PRIMITIVE.replace("web", "s" + i));
      histories.append(history(0).replace("web", "s" + i));
    }
    String one = CibWriter.write(cluster(WEB.formatted("")).cib());
    String all =
        one.replaceAll("<primitive id=\"web\"[^>]*/>", resources.toString())
            .replaceFirst("(?s)<lrm_resource id=\"web\".*?</lrm_resource>", histories.toString())
            .replaceAll("(?s)<lrm_resource id=\"web\".*?</lrm_resource>", "")
            .replace("</cluster_property_set>", option + "</cluster_property_set>");
    return new ClusterSnapshot(CibReader.parse(all, "cluster", "cib"), 1_700_000_000L);
  }

  @ParameterizedTest
  @CsvSource({"8, false, true", "8, true, false", "3, false, false"})
  void rejectsPolicyThatStopsMostServicesUnlessLimitIsRaised(
      int services, boolean allowed, boolean refused) throws CibException, PolicyException {
    PolicySet policies =
        PolicySet.builtIn()
            .with(UserPolicies.compile(List.of(new PolicySource("mine.drl", BAN_ALL))));
    String option = "<nvpair id=\"p\" name=\"policy-stop-limit\" value=\"100%\"/>";
    ClusterSnapshot snapshot = many(services, allowed ? option : "");
    Executable check =
        () ->
            new OscillationDetector(policies)
                .check(snapshot, new Scheduler(policies).schedule(snapshot));
    if (refused) {
      String message = assertThrows(PolicyFailure.class, check).getMessage();
      assertTrue(
          message.startsWith("mine.drl:4: rule 'forgot a condition': 8 of 8 services would stop;"),
          message);
    } else {
      assertDoesNotThrow(check);
    }
  }

  @Test
  void stopLimitDoesNotCountFenceDevices() throws CibException, PolicyException {
    PolicySet policies =
        PolicySet.builtIn()
            .with(UserPolicies.compile(List.of(new PolicySource("mine.drl", BAN_ALL))));
    ClusterSnapshot snapshot = many(8, "");
    for (Element device : snapshot.cib().findAll(element -> "s0".equals(element.id()))) {
      device.set("class", "stonith").set("provider", null).set("type", "fence_dummy");
    }
    Decision decision = new Scheduler(policies).schedule(snapshot);
    String message =
        assertThrows(
                PolicyFailure.class,
                () -> new OscillationDetector(policies).check(snapshot, decision))
            .getMessage();
    assertTrue(message.contains("7 of 7 services would stop"), message);
  }

  /** Live migrations do not count toward the stop limit. */
  @Test
  void allowsManyLiveMigrations() throws CibException, PolicyException {
    String text =
        RULE.formatted(
                "ConfiguredResource( $r : id ) ClusterNode( $node : name, name == \"n2\" )", "5")
            .replace("\"web\"", "$r");
    PolicySet policies =
        PolicySet.builtIn().with(UserPolicies.compile(List.of(new PolicySource("mine.drl", text))));
    Element cib = many(8, "").cib();
    for (Element service : cib.child("configuration").child("resources").children()) {
      String options = meta("m-" + service.get("id"), "allow-migrate");
      service.add(CibReader.parse(options, "options", "meta_attributes"));
    }
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, 1_700_000_000L);
    Decision decision = new Scheduler(policies).schedule(snapshot);
    assertEquals(8, decision.summary().lines().stream().filter(l -> l.contains("Migrate")).count());
    assertDoesNotThrow(() -> new OscillationDetector(policies).check(snapshot, decision));
  }

  /**
   * Detects a service that live-migrates back and forth, and a service that repeatedly stops and
   * starts.
   */
  @Test
  void detectsOscillationThroughLiveMigrationOrStop() {
    PolicyFailure migrates =
        assertThrows(
            PolicyFailure.class,
            () ->
                check(
                    WEB.formatted(meta("m", "allow-migrate")),
                    "Running( resource == \"web\", $node : node )",
                    "-5"));
    assertTrue(migrates.getMessage().contains("web would move"), migrates.getMessage());
    PolicyFailure stops =
        assertThrows(
            PolicyFailure.class,
            () -> check("Running( resource == \"web\" ) ClusterNode( $node : name )", "-1000000"));
    assertTrue(stops.getMessage().contains("between nowhere and n"), stops.getMessage());
  }

  /** These rules depend on configuration or time and move the service only once. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ClusterNode( $node : name, name == \"n3\" )",
        "Running( resource == \"web\", node != \"n3\" ) ClusterNode( $node : name, name == \"n3\""
            + " )",
        "DecisionTime( hour >= 0 ) ClusterNode( $node : name, name == \"n2\" )"
      })
  void acceptsPolicyThatConverges(String condition) {
    assertDoesNotThrow(() -> check(condition, "5"));
  }
}
