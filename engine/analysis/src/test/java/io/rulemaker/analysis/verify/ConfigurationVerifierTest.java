package io.rulemaker.analysis.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Problem;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that each mistake is reported once, with its element, and that a valid configuration has no
 * problems.
 */
class ConfigurationVerifierTest {
  private static final String OPTIONS = options("fencing-enabled", "true");
  private static final String NODES =
      "<nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>";
  private static final String FENCE = "<primitive id='f' class='stonith' type='fence_x'/>";
  private static final String RESOURCES =
      FENCE
          + dummy("a")
          + dummy("b")
          + dummy("c")
          + "<group id='g'>"
          + dummy("g1")
          + dummy("g2")
          + "</group>"
          + "<clone id='cl'>"
          + dummy("p")
          + "</clone>"
          + "<clone id='pr'><meta_attributes id='pr-m'><nvpair id='pr-m1' name='promotable'"
          + " value='true'/></meta_attributes>"
          + dummy("q")
          + "</clone>";

  private static String dummy(String id) {
    return "<primitive id='" + id + "' class='ocf' provider='test' type='Dummy'/>";
  }

  private static String options(String name, String value) {
    return "<crm_config><cluster_property_set id='opts'><nvpair id='opts-1' name='"
        + name
        + "' value='"
        + value
        + "'/></cluster_property_set></crm_config>";
  }

  /**
   * Returns all problems except missing-monitor warnings, which most test resources would trigger.
   */
  private static List<String> problems(String options, String resources, String rest) {
    return allProblems(options, resources, rest).stream()
        .filter(problem -> !problem.contains("no monitor"))
        .toList();
  }

  private static List<String> allProblems(String options, String resources, String rest) {
    String text =
        "<cib have-quorum='1' validate-with='pacemaker-4.0'><configuration>"
            + options
            + NODES
            + "<resources>"
            + resources
            + "</resources>"
            + rest
            + "</configuration><status/></cib>";
    try {
      Element cib = CibReader.parse(text, "test");
      List<String> found = new ArrayList<>();
      for (Problem problem : ConfigurationVerifier.verify(cib)) {
        found.add(
            problem.severity().name().charAt(0) + " " + problem.where() + " " + problem.message());
        assertTrue(problem.remedy() != null && !problem.remedy().isEmpty(), problem::toString);
      }
      return found;
    } catch (CibException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static List<String> ofConstraints(String... constraints) {
    return problems(
        OPTIONS, RESOURCES, "<constraints>" + String.join("", constraints) + "</constraints>");
  }

  private static void assertOnly(String expected, List<String> actual) {
    assertEquals(1, actual.size(), actual::toString);
    assertTrue(actual.get(0).contains(expected), actual::toString);
  }

  private static String order(String id, String first, String then) {
    return order(id, first, then, "");
  }

  private static String order(String id, String first, String then, String rest) {
    return "<rsc_order id='" + id + "' first='" + first + "' then='" + then + "' " + rest + "/>";
  }

  private static String colocation(String id, String rsc, String with, String score) {
    return "<rsc_colocation id='"
        + id
        + "' rsc='"
        + rsc
        + "' with-rsc='"
        + with
        + "' score='"
        + score
        + "'/>";
  }

  @Test
  void reportsNothingForValidConfiguration() {
    assertEquals(
        List.of(),
        ofConstraints(
            "<rsc_location id='l1' rsc='a' node='n1' score='100'/>",
            "<rsc_location id='l2' rsc-pattern='^g' node='n2' score='-INFINITY'/>",
            "<rsc_location id='l3' rsc='b'><rule id='r' score='5'><expression id='e'"
                + " attribute='#uname' operation='eq' value='n1'/></rule></rsc_location>",
            colocation("c1", "b", "a", "INFINITY"),
            colocation("c2", "g", "cl", "INFINITY"),
            order("o1", "a", "b"),
            order("o2", "pr", "g", "first-action='promote' then-action='start'"),
            "<rsc_order id='o3'><resource_set id='s1'><resource_ref id='a'/><resource_ref"
                + " id='b'/></resource_set><resource_set id='s2'><resource_ref"
                + " id='c'/></resource_set></rsc_order>",
            "<rsc_ticket id='t1' ticket='T' rsc='pr' rsc-role='Promoted' loss-policy='demote'/>"));
  }

  @Test
  void reportsUnsafeOrMisspelledFencingOptions() {
    assertOnly("without any fence device", problems(OPTIONS, dummy("a"), ""));
    assertOnly("fencing is disabled", problems(options("fencing-enabled", "no"), dummy("a"), ""));
    assertOnly(
        "W <crm_config> option 'stonith-enable' is unknown",
        problems(options("stonith-enable", "true"), FENCE, ""));
    assertEquals(List.of(), problems(options("my_REPL_INFO", "x"), FENCE, ""));
  }

  @Test
  void reportsInvalidScoresAndOptionValues() {
    assertOnly(
        "W <rsc_colocation id=\"co\"> only the leading digits of score '1e99' are used",
        ofConstraints(colocation("co", "a", "b", "1e99")));
    assertOnly("invalid score 'much'", ofConstraints(colocation("co", "a", "b", "much")));
    assertEquals(List.of(), ofConstraints(colocation("co", "a", "b", "-99999999999999999999")));
    assertOnly(
        "option stonith-enabled 'perhaps' is invalid",
        problems(options("stonith-enabled", "perhaps"), FENCE, ""));
  }

  @Test
  void reportsInvalidCibVersion() throws CibException {
    Element cib = new Element("cib").set("epoch", "9999999999999999999999");
    cib.add(new Element("configuration"));
    assertTrue(
        ConfigurationVerifier.verify(cib).stream()
            .anyMatch(
                p ->
                    p.message().contains("epoch '9999999999999999999999' is not a valid version")));
  }

  @Test
  void reportsSelfFencingQuorumPolicyWithoutFencing() {
    String twoOptions =
        options("fencing-enabled", "false")
            .replace(
                "</cluster_property_set>",
                "<nvpair id='opts-2' name='no-quorum-policy'"
                    + " value='suicide'/></cluster_property_set>");
    assertTrue(
        problems(twoOptions, dummy("a"), "")
            .toString()
            .contains("no-quorum-policy 'suicide' requires fencing; using stop"));
  }

  @Test
  void warnsAboutShutdownLockWithoutFencing() {
    String options =
        options("stonith-enabled", "false")
            .replace("</cluster", "<nvpair id='l' name='shutdown-lock' value='true'/></cluster");
    String found = problems(options, dummy("a"), "").toString();
    assertTrue(found.contains("resources of a lost node are not recovered"), found);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "enable-startup-probes, false, started outside the cluster can be started twice",
        "cluster-recheck-interval, 1d, cluster-recheck-interval '1d' is invalid",
        "shutdown-escalation, long, shutdown-escalation 'long' is invalid"
      })
  void warnsAboutOptionThatRunningClusterDoesNotHonor(String name, String value, String warning) {
    String found = problems(options(name, value), FENCE + dummy("a"), "").toString();
    assertTrue(found.contains(warning), found);
  }

  @Test
  void reportsMissingAndDuplicateIds() {
    String ops = "<operations><op name='start'/><op id='a' name='stop'/></operations>";
    String a = dummy("a").replace("/>", ">" + ops + "</primitive>");
    List<String> found = problems(OPTIONS, FENCE + a, "");
    assertEquals(
        List.of(
            "E <primitive id=\"a\"> <op> has no id",
            "E <op id=\"a\"> id 'a' is already used by a <primitive>"),
        found);
  }

  @Test
  void warnsAboutAddressWithoutNetmask() {
    String ip =
        "<primitive id='ip' class='ocf' provider='heartbeat' type='IPaddr2'><instance_attributes"
            + " id='a'><nvpair id='a1' name='ip' value='10.0.0.1'/></instance_attributes>%s"
            + "</primitive>";
    assertOnly(
        "W <primitive id=\"ip\"> 'IPaddr2' has no cidr_netmask",
        problems(OPTIONS, FENCE + String.format(ip, ""), ""));
    String mask =
        "<instance_attributes id='i'><nvpair id='i1' name='cidr_netmask' value='24'/>"
            + "</instance_attributes>";
    assertEquals(List.of(), problems(OPTIONS, FENCE + String.format(ip, mask), ""));
    assertEquals(
        List.of(),
        problems(
            OPTIONS, FENCE + "<clone id='k'>" + mask + String.format(ip, "") + "</clone>", ""));
  }

  @Test
  void warnsAboutResourceWithoutMonitor() {
    String ops = "><operations><op id='m' name='monitor' interval='%s'/></operations></primitive>";
    String watched = dummy("a").replace("/>", String.format(ops, "10s"));
    String probed = dummy("a").replace("/>", String.format(ops, "0"));
    String none = "W <primitive id=\"a\"> no monitor";
    assertOnly(none, allProblems(OPTIONS, FENCE + dummy("a"), ""));
    assertOnly(none, allProblems(OPTIONS, FENCE + probed, ""));
    assertOnly(none, allProblems(OPTIONS, FENCE + "<clone id='k'>" + probed + "</clone>", ""));
    assertEquals(List.of(), allProblems(OPTIONS, FENCE + watched, ""));
    String template = watched.replace("id='a'", "id='t'").replace("primitive", "template");
    assertEquals(
        List.of(), allProblems(OPTIONS, FENCE + template + "<primitive id='b' template='t'/>", ""));
  }

  @Test
  void reportsInvalidOperations() {
    String ops =
        "<operations><op id='m1' name='monitor' interval='10s'/>"
            + "<op id='m2' name='monitor' interval='10' role='Boss'/>"
            + "<op id='s1' name='start' interval='0' timeout='soon' on-fail='panic'/>"
            + "<op id='s2' name='stop' interval='0' on-fail='standby' enabled='perhaps'/>"
            + "<op id='m3' name='monitor' interval='often'/></operations>";
    String found =
        problems(OPTIONS, FENCE + dummy("a").replace("/>", ">" + ops + "</primitive>"), "")
            .toString();
    for (String expected :
        List.of(
            "<op id=\"m2\"> duplicate operation 'monitor' of a with interval 10000 ms",
            "<op id=\"m2\"> role 'Boss' is invalid",
            "<op id=\"s1\"> on-fail 'panic' is invalid",
            "<op id=\"s1\"> start: timeout 'soon' is invalid",
            "<op id=\"s2\"> stop: on-fail 'standby' is invalid",
            "<op id=\"s2\"> enabled 'perhaps' is invalid",
            "<op id=\"m3\"> invalid interval 'often'")) {
      assertTrue(found.contains(expected), () -> expected + " not in " + found);
    }
  }

  @Test
  void warnsAboutMisspelledMetaAttribute() {
    String meta =
        "<meta_attributes id='m'><nvpair id='m1' name='target_role'"
            + " value='Stopped'/></meta_attributes>";
    assertOnly(
        "meta-attribute 'target_role' is unknown",
        problems(OPTIONS, FENCE + dummy("a").replace("/>", ">" + meta + "</primitive>"), ""));
  }

  @Test
  void reportsReferencesToUnknownNames() {
    assertOnly(
        "E <rsc_location id=\"l\"> resource 'x' does not exist",
        ofConstraints("<rsc_location id='l' rsc='x' node='n1' score='1'/>"));
    assertOnly(
        "W <rsc_location id=\"l\"> node 'n9' does not exist",
        ofConstraints("<rsc_location id='l' rsc='a' node='n9' score='1'/>"));
    assertOnly("resource 'x' does not exist", ofConstraints(order("o", "a", "x")));
    assertOnly(
        "resource 'x' does not exist",
        ofConstraints(
            "<rsc_colocation id='co' score='1'><resource_set id='s'><resource_ref id='a'/>"
                + "<resource_ref id='x'/></resource_set></rsc_colocation>"));
    assertOnly(
        "W <rsc_order id=\"o\"> resource 'p' is inside 'cl'", ofConstraints(order("o", "p", "a")));
    assertOnly(
        "rsc-pattern '^zz' matches no resource",
        ofConstraints("<rsc_location id='l' rsc-pattern='^zz' node='n1' score='1'/>"));
  }

  @Test
  void reportsFenceLossPolicyOnlyWithoutFencing() {
    String ticket = "<rsc_ticket id='t' ticket='T' rsc='a' loss-policy='fence'/>";
    List<String> found =
        problems(
            options("fencing-enabled", "false"),
            dummy("a"),
            "<constraints>" + ticket + "</constraints>");
    assertTrue(
        found.contains(
            "E <rsc_ticket id=\"t\"> loss-policy 'fence' requires fencing; using stop for ticket 'T'"),
        found::toString);
    assertEquals(List.of(), ofConstraints(ticket));
  }

  @Test
  void warnsAboutUngrantedTicketOnlyInRunningCluster() {
    String ticket = "<rsc_ticket id='t' ticket='T' rsc='a'/>";
    Element cib = new Element("cib");
    Element configuration = cib.add(new Element("configuration"));
    configuration
        .add(new Element("constraints"))
        .add(new Element("rsc_ticket"))
        .set("id", "t")
        .set("ticket", "T")
        .set("rsc-role", "Boss");
    cib.add(new Element("status")).add(new Element("node_state"));
    String found = ConfigurationVerifier.verify(cib).toString();
    assertTrue(found.contains("ticket 'T' has never been granted"), found);
    assertTrue(found.contains("the attribute rsc is missing"), found);
    assertTrue(found.contains("rsc-role 'Boss' is invalid"), found);
    assertEquals(List.of(), ofConstraints(ticket));
  }

  @Test
  void reportsMissingConstraintAttributes() {
    assertOnly("the score is missing", ofConstraints("<rsc_location id='l' rsc='a' node='n1'/>"));
    assertOnly(
        "neither a node nor a rule", ofConstraints("<rsc_location id='l' rsc='a' score='1'/>"));
    assertOnly(
        "the attribute rsc is missing",
        ofConstraints("<rsc_location id='l' node='n1' score='1'/>"));
    assertOnly(
        "the constraint has no effect because it has no score",
        ofConstraints("<rsc_colocation id='co' rsc='a' with-rsc='b'/>"));
    assertOnly("the attribute then is missing", ofConstraints("<rsc_order id='o' first='a'/>"));
    assertOnly("the ticket is missing", ofConstraints("<rsc_ticket id='t' rsc='a'/>"));
    assertOnly(
        "the rule has no score",
        ofConstraints("<rsc_location id='l' rsc='a'><rule id='r'/></rsc_location>"));
    assertOnly(
        "the set contains no resources",
        ofConstraints("<rsc_order id='o'><resource_set id='s'/></rsc_order>"));
    assertOnly(
        "<rsc_unknown> is ignored because it is not a constraint type",
        ofConstraints("<rsc_unknown id='u'/>"));
  }

  @Test
  void reportsInvalidConstraintAttributeValues() {
    assertOnly("kind 'foo' is invalid", ofConstraints(order("o", "a", "b", "kind='foo'")));
    assertOnly(
        "first-action 'fly' is invalid",
        ofConstraints(order("o", "a", "b", "first-action='fly' then-action='start'")));
    assertOnly(
        "symmetrical 'maybe' is invalid",
        ofConstraints(order("o", "a", "b", "symmetrical='maybe'")));
    assertOnly(
        "cannot be symmetrical",
        ofConstraints(order("o", "a", "b", "kind='Serialize' symmetrical='true'")));
    assertOnly(
        "first-action 'promote' of 'a', which is not promotable",
        ofConstraints(order("o", "a", "b", "first-action='promote' then-action='start'")));
    assertOnly("invalid score 'lots'", ofConstraints(colocation("co", "a", "b", "lots")));
    assertOnly("colocated with itself", ofConstraints(colocation("co", "a", "a", "5")));
    assertOnly(
        "rsc-pattern '(' is not a valid regular expression",
        ofConstraints("<rsc_location id='l' rsc-pattern='(' node='n1' score='1'/>"));
  }

  @Test
  void reportsInvalidExpressionThatFollowsValidOne() {
    assertOnly(
        "E <expression id=\"e2\"> unknown type 'colour'",
        ofConstraints(
            "<rsc_location id='l' rsc='a'><rule id='r' score='1'><expression id='e1' attribute='x'"
                + " operation='defined'/><expression id='e2' attribute='x' operation='eq' value='1'"
                + " type='colour'/></rule></rsc_location>"));
  }

  @Test
  void reportsCycleOfMandatoryOrderings() {
    assertOnly(
        "E <rsc_order id=\"o1\"> mandatory orderings [o1, o2, o3] form a cycle: none"
            + " of [a, b, c]",
        ofConstraints(order("o1", "a", "b"), order("o2", "b", "c"), order("o3", "c", "a")));
    assertEquals(
        List.of(), ofConstraints(order("o1", "a", "b"), order("o2", "b", "a", "kind='Optional'")));
    assertEquals(
        List.of(),
        ofConstraints(
            order("o1", "a", "b"),
            order("o2", "b", "a", "first-action='stop' then-action='start' symmetrical='false'")));
    assertEquals(
        List.of(),
        ofConstraints(
            order("o1", "a", "b"), order("o2", "b", "a", "first-action='stop' then-action='stop'")),
        "the inverse of a stop order is the same order");
    assertOnly(
        "[o1, o2]",
        ofConstraints(order("o1", "a", "b"), order("o2", "a", "b", "first-action='stop'")));
  }

  @Test
  void reportsOrderingCyclesThroughGroupsClonesAndSets() {
    assertOnly("mandatory orderings [o]", ofConstraints(order("o", "g2", "g1")));
    assertOnly("mandatory orderings [o]", ofConstraints(order("o", "g", "g1")));
    assertEquals(List.of(), ofConstraints(order("o", "g1", "g2")));
    assertOnly(
        "mandatory orderings [o1, o2]",
        ofConstraints(
            order("o1", "pr", "a", "first-action='promote' then-action='start'"),
            order("o2", "a", "pr")));
    assertOnly(
        "mandatory orderings [o1, o2]",
        ofConstraints(
            "<rsc_order id='o1'><resource_set id='s1' sequential='false'><resource_ref"
                + " id='a'/><resource_ref id='b'/></resource_set><resource_set"
                + " id='s2'><resource_ref id='c'/></resource_set></rsc_order>",
            order("o2", "c", "b")));
  }

  @Test
  void reportsCyclicAndContradictoryColocations() {
    assertOnly(
        "W <rsc_colocation id=\"c1\"> mandatory colocations [c1, c2] form a cycle",
        ofConstraints(
            colocation("c1", "a", "b", "INFINITY"), colocation("c2", "b", "a", "INFINITY")));
    assertEquals(
        List.of(),
        ofConstraints(colocation("c1", "a", "b", "INFINITY"), colocation("c2", "b", "a", "500")));
    assertOnly(
        "'a' must run apart from 'b', but 'c2' requires them to run together",
        ofConstraints(
            colocation("c1", "a", "b", "-INFINITY"), colocation("c2", "b", "a", "INFINITY")));
    assertOnly(
        "form a cycle",
        ofConstraints(
            colocation("c1", "g1", "a", "INFINITY"), colocation("c2", "a", "g", "INFINITY")));
  }

  @Test
  void readsResourceSetsLikeTheScheduler() {
    String set = "<resource_set id='s-%1$s' %2$s><resource_ref id='%1$s'/>%3$s</resource_set>";
    String aAndB = set.formatted("a", "%s", "<resource_ref id='b'/>");
    String colocation = "<rsc_colocation id='c1' score='INFINITY'>%s</rsc_colocation>";
    assertOnly(
        "'a' must run apart from 'c', but 'c1' requires them to run together",
        ofConstraints(
            colocation.formatted(aAndB.formatted("") + set.formatted("c", "", "")),
            colocation("c2", "a", "c", "-INFINITY")));
    assertEquals(
        List.of(),
        ofConstraints(
            "<rsc_order id='o1'>" + aAndB.formatted("kind='Optional'") + "</rsc_order>",
            order("o2", "b", "a")));
  }

  @Test
  void reportsDanglingReferenceToRuleOrSet() {
    assertOnly(
        "id-ref 'x' does not name a <rule>",
        ofConstraints("<rsc_location id='l' rsc='a'><rule id-ref='x'/></rsc_location>"));
    assertOnly(
        "id-ref 'x' does not name a <resource_set>",
        ofConstraints("<rsc_order id='o'><resource_set id-ref='x'/></rsc_order>"));
  }

  /** In POSIX syntax, {@code [[:lower:]]} is a character class; in java.util.regex it is not. */
  @Test
  void matchesResourcePatternWithPosixSyntax() {
    String ban =
        "<rsc_location id='not-%1$s' rsc-pattern='^[[:lower:]]r$' node='%1$s' score='-INFINITY'/>";
    List<String> found = ofConstraints(ban.formatted("n1"), ban.formatted("n2"));
    assertTrue(
        found.stream().anyMatch(p -> p.contains("'pr'") && p.contains("every node")),
        found::toString);
  }
}
