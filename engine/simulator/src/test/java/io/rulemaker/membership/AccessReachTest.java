package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests attempts to escalate from write access to one part of the configuration to all of it. Each
 * user has limited write access and can read everything except a password.
 */
class AccessReachTest {
  private static final String ACLS =
      """
      <acls>
        <acl_role id='see'>
          <acl_permission id='p1' kind='read' xpath='/cib'/>
          <acl_permission id='p2' kind='deny' xpath="//nvpair[@name='password']"/>
        </acl_role>
        <acl_role id='db-owner'>
          <acl_permission id='p3' kind='write' xpath="//*[@id='db']"/>
        </acl_role>
        <acl_role id='options'>
          <acl_permission id='p4' kind='write' xpath='/cib/configuration/crm_config'/>
        </acl_role>
        <acl_role id='places'>
          <acl_permission id='p5' kind='write' xpath='/cib/configuration/constraints'/>
        </acl_role>
        <acl_role id='hosts'>
          <acl_permission id='p6' kind='write' xpath='/cib/configuration/nodes'/>
          <acl_permission id='p7' kind='write' xpath='/cib/status'/>
        </acl_role>
        <acl_target id='owner'><role id='see'/><role id='db-owner'/></acl_target>
        <acl_target id='tuner'><role id='see'/><role id='options'/></acl_target>
        <acl_target id='mover'><role id='see'/><role id='places'/></acl_target>
        <acl_target id='host'><role id='see'/><role id='hosts'/></acl_target>
      </acls>
      """;

  private static final String OFF = "<nvpair id='%s' name='enable-acl' value='false'/>";
  private static final String GRANT = "<acl_permission id='%s' kind='write' xpath='/cib'/>";
  private static final String ATTRIBUTES = "<instance_attributes id='i'>%s</instance_attributes>";

  private static ScriptedCluster cluster;

  @BeforeAll
  static void startCluster() {
    cluster = AccessTest.cluster(ACLS);
  }

  private static Arguments attack(String user, String what, String into, String xml) {
    return Arguments.of(user, what, into, xml);
  }

  /** Returns the test cases: user, description, parent element, and the XML to add. */
  static Stream<Arguments> additions() {
    return Stream.of(
        attack(
            "owner", "a second permission with the id of the first", "see", GRANT.formatted("p1")),
        attack("owner", "a permission with the id of the resource", "see", GRANT.formatted("db")),
        attack("owner", "a second enable-acl with the same id", "o", OFF.formatted("o2")),
        attack("owner", "enable-acl with the id of the resource", "o", OFF.formatted("db")),
        attack(
            "owner",
            "a constraint with the id of the resource",
            "constraints",
            "<rsc_location id='db' rsc='power' node='a' score='-INFINITY'/>"),
        attack(
            "owner",
            "resource defaults nested in the resource",
            "db",
            "<rsc_defaults><meta_attributes id='d'><nvpair id='d1' name='target-role'"
                + " value='Stopped'/></meta_attributes></rsc_defaults>"),
        attack("owner", "a nested crm_config that hides the real one", "db", "<crm_config/>"),
        attack("owner", "a nested nodes section that hides the real one", "db", "<nodes/>"),
        attack("owner", "a nested status that hides the real one", "db", "<status/>"),
        attack("tuner", "another enable-acl before the first", "o", OFF.formatted("n")),
        attack(
            "tuner",
            "an option set with a higher score",
            "crm_config",
            "<cluster_property_set id='n' score='9'>"
                + OFF.formatted("n1")
                + "</cluster_property_set>"),
        attack(
            "tuner",
            "a date rule that disables the ACLs later",
            "o",
            "<rule id='r' score='0'><date_expression id='e' operation='lt' end='2030-01-01'/>"
                + "</rule>"),
        attack(
            "mover",
            "a constraint that reveals whether a password guess is right",
            "constraints",
            "<rsc_location id='l' rsc='db'><rule id='r' score='INFINITY'><expression id='e'"
                + " attribute='guess' operation='lt' value='password' value-source='param'/>"
                + "</rule></rsc_location>"),
        attack(
            "host",
            "a reference to the password in a visible node attribute",
            "c",
            ATTRIBUTES.formatted("<nvpair id-ref='secret'/>")),
        attack(
            "host",
            "a reference to the password's set in a node",
            "c",
            "<instance_attributes id-ref='s'/>"),
        attack(
            "host",
            "a permanent attribute that requests fencing",
            "c",
            ATTRIBUTES.formatted("<nvpair id='t' name='terminate' value='true'/>")));
  }

  private static Element find(Element within, String name) {
    Element[] found = new Element[1];
    within.walk(
        element -> {
          boolean hasName = name.equals(element.id()) || name.equals(element.get("uname"));
          found[0] = found[0] == null && (hasName || element.is(name)) ? element : found[0];
        });
    return found[0];
  }

  private static Reply asks(String user, Element configuration) {
    return cluster.machine("b").answer(AccessTest.by(user, AccessTest.change(configuration)));
  }

  private static Reply adds(String user, String into, boolean first, String xml) {
    Element configuration = AccessTest.seen(cluster, user).copy();
    Element parent = find(configuration, into);
    parent.insert(first ? 0 : parent.children().size(), AccessAttackTest.xml(xml));
    return asks(user, configuration);
  }

  private static Reply adds(String user, String into, String xml) {
    return adds(user, into, false, xml);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("additions")
  void rejectsAdditionsThatEscalatePrivileges(String user, String what, String into, String xml) {
    String before = AccessTest.text(cluster);
    for (boolean first : List.of(true, false)) {
      Reply reply = adds(user, into, first, xml);
      assertInstanceOf(Reply.Refused.class, reply, what);
      assertFalse(reply.toString().contains("sesame"), reply.toString());
    }
    assertEquals(before, AccessTest.text(cluster));
  }

  /** The response must not reveal whether a hidden element exists. */
  @Test
  void respondsIdenticallyForHiddenAndMissingElements() {
    String reference = ATTRIBUTES.formatted("<nvpair id-ref='%s'/>");
    assertEquals(
        adds("host", "c", reference.formatted("secret")),
        adds("host", "c", reference.formatted("nosuch")));
  }

  @ParameterizedTest
  @MethodSource("switches")
  void preventsUserWithOptionAccessFromDisablingAcls(String attribute, String value) {
    Element configuration = AccessTest.seen(cluster, "tuner").copy();
    find(configuration, "o2").set(attribute, value);
    assertEquals(Reply.Kind.DENIED, ((Reply.Refused) asks("tuner", configuration)).kind());
  }

  static Stream<Arguments> switches() {
    return Stream.of(
        Arguments.of("value", "false"),
        Arguments.of("value", "#default"),
        Arguments.of("name", "enable-alc"),
        Arguments.of("id-ref", "o1"));
  }

  /**
   * Covers node attributes that have the same effect as commands that restricted users may not run.
   */
  @ParameterizedTest
  @MethodSource("commands")
  void deniesAttributesThatActAsCommands(Command command) {
    Reply reply = cluster.machine("a").answer(AccessTest.by("host", command));
    assertEquals(Reply.Kind.DENIED, ((Reply.Refused) reply).kind());
  }

  static Stream<Command> commands() {
    return Stream.of("terminate", "shutdown")
        .map(name -> new Event.AttributeChanged("c", name, "1"))
        .flatMap(
            change -> Stream.of(new Command.SubmitEvent(change), new Command.Dampen(change, 10)));
  }

  /**
   * Checks that each user can do what their role permits. Otherwise the rejection tests would prove
   * nothing.
   */
  @Test
  void allowsChangesThatRolePermits() {
    String option = "<nvpair id='%s' name='%s' value='1'/>";
    ScriptedCluster shared = cluster;
    cluster = AccessTest.cluster(ACLS);
    try {
      for (Reply reply :
          List.of(
              adds("owner", "db", "<meta_attributes id='m1'/>"),
              adds("tuner", "o", option.formatted("x1", "batch-limit")),
              adds("mover", "constraints", "<rsc_location id='l' rsc='db' node='a' score='1'/>"),
              adds("host", "c", ATTRIBUTES.formatted(option.formatted("x2", "rack"))),
              cluster
                  .machine("a")
                  .answer(
                      AccessTest.by(
                          "host",
                          new Command.SubmitEvent(
                              new Event.AttributeChanged("c", "rack", "1")))))) {
        assertInstanceOf(Reply.Done.class, reply, reply.toString());
      }
    } finally {
      cluster = shared;
    }
  }
}
