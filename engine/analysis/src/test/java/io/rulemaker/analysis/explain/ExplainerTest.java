package io.rulemaker.analysis.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.place.ScoreListener;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the answers to common operator questions: why a resource runs on one node, why not on
 * another, and why it is stopped.
 */
class ExplainerTest {
  private final Decision decision;
  private final Explainer explainer;

  /**
   * Sets up two nodes. A prefers n1 and has failed there, B is colocated with A and ordered after
   * it, and C runs on n2.
   */
  ExplainerTest() throws CibException {
    String cib =
        """
        <cib have-quorum='1' dc-uuid='1' validate-with='pacemaker-3.9'><configuration>
          <crm_config><cluster_property_set id='o'>
            <nvpair id='o1' name='stonith-enabled' value='false'/>
          </cluster_property_set></crm_config>
          <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>
          <resources>%s%s%s</resources>
          <constraints>
            <rsc_location id='likes-n1' rsc='A' node='n1' score='100'/>
            <rsc_location id='not-n1' rsc='C' node='n1' score='-INFINITY'/>
            <rsc_colocation id='together' rsc='B' with-rsc='A' score='INFINITY'/>
            <rsc_order id='after' first='A' then='B'/>
          </constraints></configuration>
          <status>%s%s</status></cib>
        """
            .formatted(
                primitive("A"),
                primitive("B"),
                primitive("C"),
                state("1", "n1", ran("A", 7), ran("B", 0), stopped("C")),
                state("2", "n2", stopped("A"), stopped("B"), ran("C", 0)));
    PlacementReasons recording = new PlacementReasons();
    Scheduler scheduler = new Scheduler(PolicySet.builtIn());
    ClusterSnapshot snapshot = new ClusterSnapshot(CibReader.parse(cib, "test"), 1_000_000);
    decision = scheduler.decide(scheduler.observe(snapshot, recording), ScoreListener.NONE);
    explainer = new Explainer(decision, recording);
  }

  private static String primitive(String id) {
    return ("<primitive id='%s' class='ocf' provider='test' type='Dummy'><operations>"
            + "<op id='%s-m' name='monitor' interval='10s'/></operations></primitive>")
        .formatted(id, id);
  }

  private static String state(String id, String name, String... histories) {
    return ("<node_state id='%s' uname='%s' in_ccm='1' crmd='1' join='member' expected='member'>"
            + "<lrm id='%s'><lrm_resources>%s</lrm_resources></lrm></node_state>")
        .formatted(id, name, id, String.join("", histories));
  }

  private static String operation(String id, String task, int interval, int call, int rc) {
    return ("<lrm_rsc_op id='%s' operation='%s' interval='%d' call-id='%d' rc-code='%d'"
            + " op-status='0' op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8'"
            + " crm_feature_set='3.19.0' transition-key='1:1:%d:x' last-rc-change='999000'/>")
        .formatted(id, task, interval, call, rc, task.equals("monitor") && interval == 0 ? 7 : 0);
  }

  private static String history(String resource, String operations) {
    return "<lrm_resource id='%s' class='ocf' provider='test' type='Dummy'>%s</lrm_resource>"
        .formatted(resource, operations);
  }

  /** Returns the history of a started resource whose last monitor returned the given code. */
  private static String ran(String resource, int monitorRc) {
    return history(
        resource,
        operation(resource + "_last_0", "start", 0, 1, 0)
            + operation(resource + "_monitor_10000", "monitor", 10_000, 2, monitorRc));
  }

  private static String stopped(String resource) {
    return history(resource, operation(resource + "_last_0", "monitor", 0, 1, 7));
  }

  private List<String> resource(String id) {
    return ExplanationText.of(explainer.resource(decision.cluster().resource(id)));
  }

  private static void assertMentions(List<String> lines, String expected) {
    assertTrue(
        lines.stream().anyMatch(line -> line.contains(expected)),
        () -> "expected '" + expected + "' in\n" + String.join("\n", lines));
  }

  @Test
  void explainsWhichScoreDecidedChosenNode() {
    List<String> why = resource("A");
    assertMentions(why, "will be restarted");
    assertMentions(
        why,
        "Why: failed on n1; its monitor failed with 'Not running'; prefers n1 (+100, constraint likes-n1)");
    assertMentions(why, "+100  likes-n1: location constraint");
    assertMentions(
        why, "stop on n1 [A_stop_0]: planned, the resource failed and is being recovered");
  }

  @Test
  void explainsRestartOfDependentResource() {
    List<String> why = resource("B");
    assertMentions(why, "now started on n1, will be restarted");
    assertMentions(
        why, "stop on n1 [B_stop_0]: planned, the resource must restart: required A start");
    assertMentions(
        why, "start on n1 [B_start_0]: planned, required A start; triggered by A_start_0");
  }

  @Test
  void citesRulesThatOrderAnAction() {
    List<String> why = ExplanationText.of(explainer.action("B_stop_0").get(0));
    assertMentions(
        why,
        "precedes stop of A: rule \"a symmetrical ordering stops and demotes in reverse order\"");
    assertMentions(why, "precedes start of B: rule \"a resource stops before it starts again\"");
    assertMentions(
        ExplanationText.of(explainer.action("B_start_0").get(0)),
        "depends on start of A: rule \"a mandatory symmetrical ordering repeats the second action");
  }

  @Test
  void citesRuleThatMakesColocationMandatory() {
    assertMentions(
        resource("B"),
        "because rule \"a colocation with a score of INFINITY or -INFINITY is mandatory\"");
  }

  @Test
  void listsObstaclesToRunningOnAnotherNode() {
    List<String> obstacles =
        explainer.obstacles(decision.cluster().resource("C"), decision.cluster().nodes.named("n1"));
    assertMentions(obstacles, "not-n1");
    assertEquals(
        List.of(),
        explainer.obstacles(
            decision.cluster().resource("C"), decision.cluster().nodes.named("n2")));
    assertMentions(resource("C"), "now started on n2, no change");
  }

  @Test
  void listsPredecessorsAndSuccessorsOfAction() {
    List<ActionExplanation> stops = explainer.action("B_stop_0");
    assertEquals(1, stops.size());
    List<String> text = ExplanationText.of(stops.get(0));
    assertMentions(text, "before A_stop_0 on n1");
    assertMentions(
        ExplanationText.of(explainer.action("B_start_0").get(0)), "after  A_start_0 on n1");
    assertEquals(List.of(), explainer.action("nothing_start_0"));
  }

  @Test
  void doesNotCallResourceWithPossibleHolderStopped() throws CibException {
    Element cib = decision.cluster().cib.copy();
    cib.descendants("lrm_resource").forEach(Element::detach);
    Holder.write(cib, Holder.REPORTED, List.of(Holder.connected("n2", "A")));
    PlacementReasons recording = new PlacementReasons();
    Scheduler scheduler = new Scheduler(PolicySet.builtIn());
    Decision held =
        scheduler.decide(
            scheduler.observe(new ClusterSnapshot(cib, 1_000_000), recording), ScoreListener.NONE);
    Explainer explained = new Explainer(held, recording);

    assertEquals("in an unknown state", explained.resource(held.cluster().resource("A")).now());
    assertEquals("stopped", explained.resource(held.cluster().resource("C")).now());
  }

  @Test
  void namesNodeThatMayStillRunResource() {
    Holder holder = new Holder("n2", Holder.Contact.LEFT, "A", false);
    Holder.write(decision.cluster().cib, Holder.REPORTED, List.of(holder));

    assertTrue(
        explainer
            .resource(decision.cluster().resource("A"))
            .toString()
            .contains("blocked: " + holder.describe()));
    assertFalse(
        explainer
            .resource(decision.cluster().resource("C"))
            .toString()
            .contains(holder.describe()));
  }

  /** Explains a group of ip and server, which a policy penalizes on n1. */
  private static List<String> penalizedGroup() throws Exception {
    String cib =
        """
        <cib have-quorum='1' dc-uuid='1' validate-with='pacemaker-3.9'><configuration>
          <crm_config><cluster_property_set id='o'>
            <nvpair id='o1' name='stonith-enabled' value='false'/>
          </cluster_property_set></crm_config>
          <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>
          <resources><group id='web'>%s%s</group></resources><constraints/></configuration>
          <status>%s%s</status></cib>
        """
            .formatted(primitive("ip"), primitive("server"), state("1", "n1"), state("2", "n2"));
    String policy =
        """
        import io.rulemaker.rules.fact.ClusterNode;
        import io.rulemaker.rules.place.LocationScore;
        rule "avoid n1" when ClusterNode( name == "n1" )
        then insertLogical( new LocationScore( "web", "n1", -800, "low battery" ) ); end
        """;
    PolicySet policies = PolicySet.of(List.of(new PolicySource("ups.drl", policy)));
    Explainer group = Explainer.of(CibReader.parse(cib, "test"), policies, 1_000_000);
    return ExplanationText.of(group.resource(group.find("web")));
  }

  @Test
  void explainsAGroupByTheChoiceOfItsFirstMember() throws Exception {
    String why = penalizedGroup().get(1);
    assertEquals("  Why: avoids n1 (-800, low battery) by rule \"avoid n1\" (ups.drl)", why);
  }

  @Test
  void reportsThePolicyOffsetOnceAndNotAsAPreference() throws Exception {
    List<String> lines = penalizedGroup();
    String text = String.join("\n", lines);
    assertEquals(1, lines.stream().filter(line -> line.contains("do not ban")).count(), text);
    assertFalse(text.contains("prefers this node"), text);
  }
}
