package io.rulemaker.cib.crmsh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.edit.EditException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the XML produced for each kind of statement (L-40). */
class CrmshLoaderTest extends CrmshTest {
  private static final String MEMBERS =
      "primitive a ocf:heartbeat:Dummy\nprimitive b lsb:b\nprimitive c systemd:c\n";

  @Test
  void loadsPrimitive() throws EditException {
    load(
        """
        # a comment
        primitive vip IPaddr2 \\
          params ip=10.0.0.1 nic="eth 0" \\
          meta priority=5 \\
          op monitor interval=10s timeout=20s OCF_CHECK_LEVEL=10 \\
          op start timeout=60s interval=0
        """);
    assertEquals(
        """
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-instance_attributes">
            <nvpair id="vip-instance_attributes-ip" name="ip" value="10.0.0.1"/>
            <nvpair id="vip-instance_attributes-nic" name="nic" value="eth 0"/>
          </instance_attributes>
          <meta_attributes id="vip-meta_attributes">
            <nvpair id="vip-meta_attributes-priority" name="priority" value="5"/>
          </meta_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="vip-monitor-10s">
              <instance_attributes id="vip-monitor-10s-instance_attributes">
                <nvpair id="vip-monitor-10s-instance_attributes-OCF_CHECK_LEVEL" name="OCF_CHECK_LEVEL" value="10"/>
              </instance_attributes>
            </op>
            <op name="start" timeout="60s" interval="0" id="vip-start-0"/>
          </operations>
        </primitive>
        """,
        xml("resources"));
  }

  @Test
  void loadsTemplateAndPrimitiveThatUsesIt() throws EditException {
    load("rsc_template t ocf:pacemaker:Dummy op monitor interval=5s\nprimitive p @t params x=1");
    assertTrue(
        xml("resources").contains("<template id=\"t\" class=\"ocf\" provider=\"pacemaker\""));
    assertTrue(xml("resources").contains("<primitive id=\"p\" template=\"t\">"));
  }

  @Test
  void appendsGroupAfterExistingResources() throws EditException {
    load(MEMBERS + "primitive d lsb:d\ngroup g b c meta target-role=Stopped");
    assertEquals(
        """
        <primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="d" class="lsb" type="d"/>
        <group id="g">
          <meta_attributes id="g-meta_attributes">
            <nvpair id="g-meta_attributes-target-role" name="target-role" value="Stopped"/>
          </meta_attributes>
          <primitive id="b" class="lsb" type="b"/>
          <primitive id="c" class="systemd" type="c"/>
        </group>
        """,
        xml("resources"));
  }

  @Test
  void makesRemovedGroupMemberStandalone() throws EditException {
    load(MEMBERS + "group g a b");
    update("group g c a");
    assertEquals(
        """
        <group id="g">
          <primitive id="c" class="systemd" type="c"/>
          <primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/>
        </group>
        <primitive id="b" class="lsb" type="b"/>
        """,
        xml("resources"));
  }

  @Test
  void movesConstraintsFromChildToNewClone() throws EditException {
    load(MEMBERS + "location l a 10: n1\norder o a b c\ncolocation k inf: b a");
    update("clone C a meta interleave=true\nms M b");
    assertTrue(xml("constraints").contains("<rsc_location id=\"l\" rsc=\"C\""));
    assertTrue(xml("constraints").contains("<resource_ref id=\"M\"/>"));
    assertTrue(xml("constraints").contains("rsc=\"M\" with-rsc=\"C\""));
    assertTrue(xml("resources").contains("name=\"promotable\" value=\"true\""), xml("resources"));
  }

  @Test
  void loadsLocationConstraints() throws EditException {
    load(
        MEMBERS
            + """
              location l1 a 100: n1
              location l2 a resource-discovery=exclusive role=Promoted -inf: n2
              location l3 /web.*/ inf: n1
              location l4 {a b} mandatory: n1
              location l5 a rule $role=Promoted -inf: #uname eq n1 and defined x
              location l6 a rule pingd: defined pingd rule 50: #uname string:ne n1 or rack eq "b 2"
              """);
    assertEquals(
        """
        <rsc_location id="l1" rsc="a" score="100" node="n1"/>
        <rsc_location id="l2" rsc="a" resource-discovery="exclusive" role="Promoted" score="-INFINITY" node="n2"/>
        <rsc_location id="l3" rsc-pattern="web.*" score="INFINITY" node="n1"/>
        <rsc_location id="l4" score="INFINITY" node="n1">
          <resource_set id="l4-0">
            <resource_ref id="a"/>
            <resource_ref id="b"/>
          </resource_set>
        </rsc_location>
        <rsc_location id="l5" rsc="a">
          <rule id="l5-rule" role="Promoted" score="-INFINITY">
            <expression attribute="#uname" operation="eq" value="n1" id="l5-rule-expression"/>
            <expression operation="defined" attribute="x" id="l5-rule-expression-0"/>
          </rule>
        </rsc_location>
        <rsc_location id="l6" rsc="a">
          <rule id="l6-rule" score-attribute="pingd">
            <expression operation="defined" attribute="pingd" id="l6-rule-expression"/>
          </rule>
          <rule id="l6-rule-0" score="50" boolean-op="or">
            <expression attribute="#uname" operation="ne" value="n1" type="string" id="l6-rule-0-expression"/>
            <expression attribute="rack" operation="eq" value="b 2" id="l6-rule-0-expression-0"/>
          </rule>
        </rsc_location>
        """,
        xml("constraints"));
  }

  @Test
  void loadsDateExpressions() throws EditException {
    load(
        MEMBERS
            + """
              location l1 a rule inf: date lt 2027-01-01 and date gt "2026-01-01 00:00:00Z"
              location l2 a rule inf: date in start=2026-01-01 end=2027-01-01
              location l3 a rule inf: date in start=2026-01-01 months=2
              location l4 a rule inf: date spec hours=9-17 weekdays=1-5
              """);
    assertTrue(
        xml("constraints")
            .contains("<date_expression operation=\"lt\" end=\"2027-01-01\" id=\"l1-rule-expr"));
    assertTrue(xml("constraints").contains("operation=\"in_range\" start=\"2026-01-01\" end="));
    assertTrue(xml("constraints").contains("months=\"2\"/>"));
    assertTrue(xml("constraints").contains("hours=\"9-17\" weekdays=\"1-5\"/>"));
  }

  @Test
  void loadsColocationConstraints() throws EditException {
    load(
        MEMBERS
            + """
              colocation c1 inf: a:Promoted b node-attribute=rack
              colocation c2 100: a b c
              colocation c3 -inf: a ( b c )
              colocation c4 inf: a b:Started c:Started
              """);
    assertEquals(
        """
        <rsc_colocation id="c1" score="INFINITY" node-attribute="rack" rsc="a" rsc-role="Promoted" with-rsc="b"/>
        <rsc_colocation id="c2" score="100">
          <resource_set id="c2-0">
            <resource_ref id="a"/>
            <resource_ref id="b"/>
            <resource_ref id="c"/>
          </resource_set>
        </rsc_colocation>
        <rsc_colocation id="c3" score="-INFINITY">
          <resource_set id="c3-0">
            <resource_ref id="a"/>
          </resource_set>
          <resource_set id="c3-1" sequential="false">
            <resource_ref id="b"/>
            <resource_ref id="c"/>
          </resource_set>
        </rsc_colocation>
        <rsc_colocation id="c4" score="INFINITY">
          <resource_set id="c4-0">
            <resource_ref id="a"/>
          </resource_set>
          <resource_set id="c4-1" role="Started">
            <resource_ref id="b"/>
            <resource_ref id="c"/>
          </resource_set>
        </rsc_colocation>
        """,
        xml("constraints"));
  }

  @Test
  void loadsOrderingConstraints() throws EditException {
    load(
        MEMBERS
            + """
              order o1 a b
              order o2 Optional: a:promote b:start symmetrical=false
              order o3 inf: a b
              order o4 0: a b
              order o5 serialize: a b c
              order o6 a [ b c ]
              """);
    assertEquals(
        """
        <rsc_order id="o1" first="a" then="b"/>
        <rsc_order id="o2" kind="Optional" symmetrical="false" first="a" first-action="promote" then="b" then-action="start"/>
        <rsc_order id="o3" kind="Mandatory" first="a" then="b"/>
        <rsc_order id="o4" kind="Optional" first="a" then="b"/>
        <rsc_order id="o5" kind="Serialize">
          <resource_set id="o5-0">
            <resource_ref id="a"/>
            <resource_ref id="b"/>
            <resource_ref id="c"/>
          </resource_set>
        </rsc_order>
        <rsc_order id="o6">
          <resource_set id="o6-0">
            <resource_ref id="a"/>
          </resource_set>
          <resource_set id="o6-1" sequential="false" require-all="false">
            <resource_ref id="b"/>
            <resource_ref id="c"/>
          </resource_set>
        </rsc_order>
        """,
        xml("constraints"));
  }

  @Test
  void loadsClusterLevelStatements() throws EditException {
    load(
        MEMBERS
            + """
        rsc_ticket rt T: a:Promoted loss-policy=fence
        tag web: a b
        node 1: n1 attributes rack=b utilization cpu=4
        node n2
        fencing_topology n1: s1,s2 s3 attr:rack=b s1 pattern:x.* s2
        alert al /usr/bin/notify select nodes attributes { ping } attributes x=1 to { root@here meta timeout=5s }
        monitor a:Promoted 7s:30s
        """);
    assertTrue(
        xml("constraints")
            .contains(
                "<rsc_ticket id=\"rt\" loss-policy=\"fence\" rsc=\"a\" rsc-role=\"Promoted\""));
    assertTrue(xml("tags").contains("<obj_ref id=\"b\"/>"));
    assertTrue(xml("nodes").contains("<node id=\"1\" uname=\"n1\">"));
    assertTrue(xml("nodes").contains("<node id=\"n2\" uname=\"n2\"/>"));
    assertEquals(
        """
        <fencing-level id="fencing" target="n1" index="1" devices="s1,s2"/>
        <fencing-level id="fencing-0" target="n1" index="2" devices="s3"/>
        <fencing-level id="fencing-1" target-attribute="rack" target-value="b" index="1" devices="s1"/>
        <fencing-level id="fencing-2" target-pattern="x.*" index="1" devices="s2"/>
        """,
        xml("fencing-topology"));
    assertTrue(
        xml("alerts")
            .replaceAll("\\s*\n\\s*", "")
            .contains(
                "<select><select_nodes/><select_attributes>"
                    + "<attribute id=\"al-select-ping\" name=\"ping\"/></select_attributes>"));
    assertTrue(xml("alerts").contains("<recipient id=\"al-recipient\" value=\"root@here\">"));
    assertTrue(
        xml("resources")
            .contains(
                "<op name=\"monitor\" role=\"Promoted\" interval=\"7s\" timeout=\"30s\""
                    + " id=\"a-monitor-7s\"/>"));
  }

  @Test
  void appliesFencingLevelsWithoutTargetToAllNodes() throws EditException {
    load("node n1\nnode n2\nfencing_topology s1 s2");
    assertEquals(4, configuration.child("fencing-topology").children().size());
  }

  @Test
  void mergesOptionSetsButReplacesSetsThatHaveRules() throws EditException {
    load("property stonith-enabled=false a=1");
    update("property cib-bootstrap-options: a=2 b=3");
    assertEquals(
        """
        <cluster_property_set id="cib-bootstrap-options">
          <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
          <nvpair id="cib-bootstrap-options-a" name="a" value="2"/>
          <nvpair id="cib-bootstrap-options-b" name="b" value="3"/>
        </cluster_property_set>
        """,
        xml("crm_config"));
    update("rsc_defaults resource-stickiness=1");
    update("rsc_defaults night: 3: rule date spec hours=0-5 resource-stickiness=INFINITY");
    update("rsc_defaults night: 4: rule date spec hours=0-6 migration-threshold=1");
    assertTrue(xml("rsc_defaults").contains("id=\"rsc-options\""));
    assertTrue(xml("rsc_defaults").contains("<meta_attributes id=\"night\" score=\"4\">"));
    assertTrue(!xml("rsc_defaults").contains("INFINITY"));
  }

  @Test
  void loadsBundle() throws EditException {
    load(
        """
        primitive web ocf:heartbeat:apache
        bundle B docker image=httpd:1 replicas=3 \\
          network ip-range-start=10.0.0.10 port-mapping id=http port=80 \\
          storage storage-mapping id=root source-dir=/srv target-dir=/var/www \\
          primitive web meta priority=3
        """);
    assertEquals(
        """
        <bundle id="B">
          <docker image="httpd:1" replicas="3"/>
          <network ip-range-start="10.0.0.10">
            <port-mapping id="http" port="80"/>
          </network>
          <storage>
            <storage-mapping id="root" source-dir="/srv" target-dir="/var/www"/>
          </storage>
          <meta_attributes id="B-meta_attributes">
            <nvpair id="B-meta_attributes-priority" name="priority" value="3"/>
          </meta_attributes>
          <primitive id="web" class="ocf" provider="heartbeat" type="apache"/>
        </bundle>
        """,
        xml("resources"));
  }

  @Test
  void loadsRawXmlStatement() throws EditException {
    load("xml <acl_role id=\"r\"> \\\n  <acl_permission id=\"p\" kind=\"read\"/> \\\n</acl_role>");
    assertTrue(xml("acls").contains("<acl_permission id=\"p\" kind=\"read\"/>"));
  }

  @Test
  void deletingResourceRemovesItsConstraints() throws EditException {
    load(MEMBERS + "location l a 10: n1\ncommit\ndelete a\nend");
    assertEquals("", xml("constraints"));
  }

  @Test
  void keepsIdsWhenUpdateIsEquivalent() throws EditException {
    configuration.add(
        read(
            """
        <resources><primitive id="a" class="lsb" type="a"><meta_attributes id="old"><nvpair id="x" name="priority" value="1"/></meta_attributes></primitive></resources>
        """,
            "resources"));
    update("primitive a lsb:a meta priority=1");
    assertTrue(xml("resources").contains("id=\"old\""));
    update("primitive a lsb:a meta priority=2");
    assertTrue(xml("resources").contains("id=\"a-meta_attributes\""));
  }

  @Test
  void omitsLineNumberInErrorIfStatementIsNotFromFile() {
    EditException error =
        assertThrows(
            EditException.class,
            () ->
                new CrmshLoader(configuration, false)
                    .statement(List.of("location", "l", "a", "much", "n1")));
    assertEquals(
        "invalid score 'much'; expected inf:, -inf: or a number followed by a colon",
        error.getMessage());
  }

  @Test
  void rejectsInvalidStatementsWithLineNumber() throws EditException {
    load(MEMBERS + "group g a");
    assertRejected("line 1: the agent (such as ocf:heartbeat:IPaddr2) is missing", "primitive x");
    assertRejected("line 2: unknown statement 'primitve'", "\nprimitve x lsb:x");
    assertRejected("line 1: 'a' already exists", "primitive a lsb:a");
    assertRejected("line 1: id 'g' is already used by <group id=\"g\">", "location g b 1: n1");
    assertRejected("line 1: 'zz' is listed in 'h' but is not configured", "group h zz");
    assertRejected("line 1: 'a' already belongs to 'g'; run 'delete g' first", "group h a");
    assertRejected(
        "line 1: a rule cannot mix 'and' and 'or'",
        "location l a rule 1: x eq 1 and y eq 2 or z eq 3");
    assertRejected("line 1: invalid comparison 'is'", "location l a rule 1: x is 1");
    assertRejected("line 1: unexpected 'junk'", "order o a b x=1 junk");
    assertRejected("line 1: NAME=VALUE is missing", "property");
    assertRejected(
        "line 3: unterminated quote; close it with \"", "\n\nprimitive x lsb:x params a=\"b");
    assertRejected("line 1: 'T' must be followed by a colon", "rsc_ticket r T a");
    assertRejected("line 1: id 'zz' not found in the configuration", "delete zz");
    assertRejected("line 1: invalid agent 'lsb:x:y'", "primitive x lsb:x:y");
    assertRejected("line 1: <lrm> cannot be configured on its own", "xml <lrm id=\"1\"/>");
  }

  @Test
  void rejectsRuleOptionWithoutValue() {
    assertRejected(
        "line 1: expected NAME=VALUE, but found '$role'", "location l a rule $role 1: x");
  }

  @Test
  void mergesNvpairReferenceIntoExistingOptionSet() throws EditException {
    load("rsc_defaults priority=1");
    update("rsc_defaults @shared");
    assertTrue(xml("rsc_defaults").contains("<nvpair id-ref=\"shared\"/>"), xml("rsc_defaults"));
  }

  /** Statement order must not matter, because real scripts list statements in any order. */
  @Test
  void acceptsStatementsInAnyOrder() throws EditException {
    load(
        """
        location l C 1: n1
        clone C g
        group g b a
        monitor a 30s:20s
        primitive a lsb:a
        primitive b lsb:b
        """);
    assertEquals(
        """
        <clone id="C">
          <group id="g">
            <primitive id="b" class="lsb" type="b"/>
            <primitive id="a" class="lsb" type="a">
              <operations>
                <op name="monitor" interval="30s" timeout="20s" id="a-monitor-30s"/>
              </operations>
            </primitive>
          </group>
        </clone>
        """,
        xml("resources"));
  }

  /**
   * The loader must not redirect the constraint to the clone. Pacemaker ignores a constraint on a
   * clone's child, and {@code verify} reports it.
   */
  @Test
  void doesNotMoveConstraintToCloneDefinedInSameScript() throws EditException {
    load("location l a 1: n1\nprimitive a lsb:a\nclone C a");
    assertTrue(xml("constraints").contains("rsc=\"a\""), xml("constraints"));
  }

  @Test
  void rejectsDuplicateDefinitionWithBothLineNumbers() throws EditException {
    String members = "primitive a lsb:a\nprimitive b lsb:b\n";
    String second = "line 4: 'x' is already defined on line 3";
    assertRejected(second, members + "colocation x inf: a b:Promoted\ncolocation x inf: a b");
    assertRejected(second, members + "primitive x lsb:x\nprimitive x lsb:y");
    assertRejected(second, members + "group x a\ntag x: b");
    assertRejected(second, members + "property x: a=1\nproperty $id=x a=2");
    assertRejected(
        "line 2: 'node n1' is already defined on line 1", "node 1: n1\nnode $id=2 n1:member");
    assertRejected(
        "line 2: 'fencing_topology' is", "fencing_topology n1: a\nfencing_topology n2: a");
    assertRejected(
        "line 2: 'property no-quorum-policy' is already defined on line 1",
        "property no-quorum-policy=stop\nproperty a=1 no-quorum-policy=ignore");
    load(members + "property a=1\nproperty b=2\ndelete a\nprimitive a lsb:other\nnode b");
    assertTrue(xml("resources").contains("type=\"other\""));
  }

  @Test
  void acceptsOptionSetThatIsEmptyOrHasRule() throws EditException {
    load(
        """
        property SAPHanaSR:
        property stonith-enabled=false
        property rule date spec hours=9-17 maintenance-mode=true
        op_defaults od: rule 100: #uname eq node1 timeout=90s
        primitive p lsb:p params
        node n1 attributes
        """);
    assertEquals(
        """
        <cluster_property_set id="SAPHanaSR"/>
        <cluster_property_set id="cib-bootstrap-options">
          <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        </cluster_property_set>
        """,
        xml("crm_config")
            .substring(
                0,
                xml("crm_config").indexOf("<cluster_property_set id=\"cib-bootstrap-options-0\"")));
    assertTrue(xml("op_defaults").contains("<rule id=\"od-rule\" score=\"100\">"));
  }

  @Test
  void defaultsLocationRuleScoreToInfinity() throws EditException {
    load("primitive q lsb:q\nlocation lq q rule $role=Master $id=r #uname eq node1");
    assertTrue(xml("constraints").contains("<rule id=\"r\" role=\"Master\" score=\"INFINITY\">"));
  }

  @Test
  void loadsNvpairsWithExplicitIdsAndReferencesToThem() throws EditException {
    load(
        """
        primitive ip IPaddr2 params $vip:ip=192.0.2.1 $nic=eth0
        primitive web apache params @vip:server_ip @nic
        """);
    String resources = xml("resources");
    assertTrue(
        resources.contains("<nvpair id=\"vip\" name=\"ip\" value=\"192.0.2.1\"/>"), resources);
    assertTrue(resources.contains("<nvpair id=\"nic\" name=\"nic\" value=\"eth0\"/>"), resources);
    assertTrue(resources.contains("<nvpair id-ref=\"vip\" name=\"server_ip\"/>"), resources);
    assertTrue(resources.contains("<nvpair id-ref=\"nic\"/>"), resources);
  }

  @Test
  void loadsAclStatements() throws EditException {
    load(
        """
        role app write meta:a:target-role read ref:a deny tag:nvpair attribute:value
        role all read xpath:"//nodes" read status
        acl_target joe app all
        acl_group staff all
        user ann role:all write property:maintenance-mode
        """);
    assertEquals(
        """
        <acl_role id="app">
          <acl_permission id="app-0" kind="write" xpath="//primitive[@id='a']/meta_attributes/nvpair[@name='target-role']"/>
          <acl_permission id="app-1" kind="read" reference="a"/>
          <acl_permission id="app-2" kind="deny" object-type="nvpair" attribute="value"/>
        </acl_role>
        <acl_role id="all">
          <acl_permission id="all-0" kind="read" xpath="//nodes"/>
          <acl_permission id="all-1" kind="read" xpath="/cib/status"/>
        </acl_role>
        <acl_target id="joe">
          <role id="app"/>
          <role id="all"/>
        </acl_target>
        <acl_group id="staff">
          <role id="all"/>
        </acl_group>
        <acl_role id="auto-ann">
          <acl_permission id="auto-ann-0" kind="write" xpath="//crm_config/cluster_property_set/nvpair[@name='maintenance-mode']"/>
        </acl_role>
        <acl_target id="ann">
          <role id="all"/>
          <role id="auto-ann"/>
        </acl_target>
        """,
        xml("acls").replace("&apos;", "'"));
    assertRejected("line 1: invalid permission target 'nothing'", "role r read nothing");
  }

  /** The input imitates text copied from a terminal or a web page. */
  @Test
  void stripsPromptsCommandPrefixesAndComments() throws EditException {
    load(
        """
        crm configure
        crm(live)configure# primitive a lsb:a
        crm(live/n1)configure# primitive b lsb:b
        sudo crm configure primitive c lsb:c
        crm -F configure primitive d lsb:d
        configure property \\  # two nodes
        \u00a0\u00a0no-quorum-policy=ignore \\
          # no device yet
          stonith-enabled=false
        commit
        """);
    assertEquals(4, configuration.child("resources").children().size());
    assertTrue(xml("crm_config").contains("value=\"ignore\""));
  }

  private void assertRejected(String prefix, String text) {
    String message = assertThrows(EditException.class, () -> load(text)).getMessage();
    assertTrue(message.startsWith(prefix), message);
  }
}
