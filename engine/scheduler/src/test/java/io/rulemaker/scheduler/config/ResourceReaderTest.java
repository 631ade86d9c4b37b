package io.rulemaker.scheduler.config;

import static io.rulemaker.scheduler.config.Configured.cluster;
import static io.rulemaker.scheduler.config.Configured.meta;
import static io.rulemaker.scheduler.config.Configured.nodes;
import static io.rulemaker.scheduler.config.Configured.options;
import static io.rulemaker.scheduler.config.Configured.parameters;
import static io.rulemaker.scheduler.config.Configured.primitive;
import static io.rulemaker.scheduler.config.Configured.reports;
import static io.rulemaker.scheduler.config.Configured.resources;
import static io.rulemaker.scheduler.config.Configured.table;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.ActionPrerequisite;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.ResourceConfig;
import io.rulemaker.scheduler.model.Role;
import org.junit.jupiter.api.Test;

/** Tests reading resource definitions (CF-34 to CF-51, CL-1 to CL-5, ST-21). */
class ResourceReaderTest {
  private static String clone(String id, String child, String... metaPairs) {
    return "<clone id='" + id + "'>" + meta(id + "-m", metaPairs) + child + "</clone>";
  }

  private static String group(String id, String metaBlock, String... members) {
    return "<group id='" + id + "'>" + metaBlock + String.join("", members) + "</group>";
  }

  private static Clone theClone(Cluster cluster) {
    return (Clone) cluster.resources.get(0);
  }

  @Test
  void inheritsTemplateAttributesAndNonOverriddenOperations() {
    Cluster cluster =
        cluster(
            resources(
                "<template id='T' class='ocf' provider='p' type='Db'>"
                    + meta("tm", "priority", "1", "is-managed", "false")
                    + "<operations><op id='t1' name='monitor' interval='20s'/>"
                    + "<op id='t2' name='monitor' interval='20s' role='Promoted'/>"
                    + "<op id='t3' name='start' interval='0'/></operations></template>",
                "<primitive id='a' template='T'>"
                    + meta("am", "priority", "2")
                    + "<operations><op id='a1' name='monitor'"
                    + " interval='30s'/></operations></primitive>"));
    Primitive a = Configured.primitive(cluster, "a");
    assertEquals("Db", a.config.agent().type());
    assertEquals(2, a.config.priority());
    assertFalse(a.config.managed());
    assertEquals(
        "[a1, t2, t3]", a.operations.stream().map(op -> op.xml().id()).toList().toString());
    assertEquals("{T=[a]}", cluster.templates.toString());
  }

  @Test
  void dropsResourceWithUnknownTemplate() {
    Cluster cluster = cluster(resources("<primitive id='a' template='a'/>"));
    assertNull(cluster.resource("a"));
    assertTrue(reports(cluster, "template 'a' does not exist"));
  }

  @Test
  void inheritsMetaAttributesFromAncestorsAndDefaults() {
    String clone =
        clone(
            "C",
            group(
                "G",
                meta("gm", "migration-threshold", "4"),
                primitive("a"),
                primitive("b", meta("bm", "resource-stickiness", "6"))),
            "priority",
            "5");
    Cluster cluster = cluster(nodes("n1") + resources(clone));
    ResourceConfig a = cluster.resource("a:0").config;
    assertEquals(5, a.priority());
    assertEquals(4, a.migrationThreshold());
    assertEquals(1, a.stickiness());
    assertEquals(6, cluster.resource("b:0").config.stickiness());
    assertEquals(0, theClone(cluster).config.stickiness());

    cluster =
        cluster(
            "<rsc_defaults>"
                + meta("d", "resource-stickiness", "50")
                + "</rsc_defaults>"
                + nodes("n1")
                + resources(clone));
    assertEquals(50, cluster.resource("a:0").config.stickiness());
    assertEquals(6, cluster.resource("b:0").config.stickiness());
  }

  @Test
  void usesDefaultsOnlyForInvalidNumericSettings() {
    Cluster cluster =
        cluster(
            resources(
                primitive(
                    "a",
                    meta(
                        "m",
                        "migration-threshold",
                        "-3",
                        "failure-timeout",
                        "2min",
                        "resource-stickiness",
                        "default",
                        "priority",
                        "x"))));
    ResourceConfig a = cluster.resource("a").config;
    assertEquals(Score.INFINITY, a.migrationThreshold());
    assertEquals(120_000, a.failureTimeoutMs());
    assertEquals(120_000, cluster.resource("a").seen.failureTimeoutMs());
    assertEquals(0, a.stickiness());
    assertTrue(reports(cluster, "migration-threshold '-3'"));
    assertTrue(reports(cluster, "priority 'x'"));
  }

  @Test
  void parsesTargetRoles() {
    Cluster cluster =
        cluster(
            nodes("n1")
                + resources(
                    primitive("a", meta("am", "target-role", "stopped")),
                    primitive("b", meta("bm", "target-role", "Master")),
                    clone("c", primitive("p"), "promotable", "true", "target-role", "Slave"),
                    primitive("d", meta("dm", "target-role", "Sleeping"))));
    assertEquals(Role.STOPPED, cluster.resource("a").config.requestedRole());
    assertEquals(Role.STOPPED, cluster.resource("a").placement.nextRole());
    assertNull(cluster.resource("b").config.requestedRole());
    assertTrue(reports(cluster, "target-role 'Master'"));
    assertEquals(Role.UNPROMOTED, cluster.resource("p:0").placement.nextRole());
    assertTrue(cluster.resource("p:0").config.disabled());
    assertTrue(reports(cluster, "target-role 'Sleeping'"));
  }

  @Test
  void createsInstancesAccordingToCloneSettings() {
    Cluster cluster =
        cluster(
            nodes("n1", "n2")
                + resources(
                    clone(
                        "c",
                        group("g", "", primitive("p")),
                        "promotable",
                        "true",
                        "master-max",
                        "2",
                        "promoted-node-max",
                        "x",
                        "globally-unique",
                        "false",
                        "clone-node-max",
                        "3")));
    Clone c = theClone(cluster);
    assertEquals("[g:0, g:1]", c.instances.toString());
    assertEquals("[p:1]", ((Group) c.instances.get(1)).members.toString());
    assertEquals(1, c.settings.nodeMax(), "anonymous");
    assertEquals(2, c.settings.promotedMax());
    assertEquals(0, c.settings.promotedNodeMax());
    ResourceConfig p = cluster.resource("p:1").config;
    assertEquals("1", p.meta("clone"));
    assertTrue(p.promotable());
    assertFalse(p.unique());
  }

  @Test
  void cloneNodeMaxAboveOneMakesCloneUnique() {
    Cluster cluster =
        cluster(nodes("n1") + resources(clone("c", primitive("p"), "clone-node-max", "2")));
    assertTrue(cluster.resource("p:0").isUnique());
    assertEquals(2, theClone(cluster).settings.nodeMax());
  }

  @Test
  void lsbAgentIsNeitherUniqueNorPromotable() {
    String lsb =
        "<primitive id='p' class='lsb' type='x'>"
            + meta("pm", "globally-unique", "true")
            + "</primitive>";
    Cluster cluster =
        cluster(
            nodes("n1", "n2")
                + resources(
                    clone(
                        "c",
                        lsb,
                        "globally-unique",
                        "true",
                        "clone-max",
                        "5",
                        "clone-node-max",
                        "3")));
    assertEquals(2, theClone(cluster).settings.max());
    assertEquals(1, theClone(cluster).settings.nodeMax());
    assertFalse(cluster.resource("p:0").isUnique());
    assertTrue(reports(cluster, "treating the clone as anonymous"));

    cluster = cluster(resources(clone("c", lsb, "promotable", "true")));
    assertEquals(0, cluster.resources.size());
    assertEquals(0, cluster.resourcesById.size());

    String group = group("g", "", primitive("a"), lsb);
    cluster = cluster(resources(clone("c", group, "promotable", "true")));
    assertEquals("[a:0]", ((Group) theClone(cluster).instances.get(0)).members.toString());
  }

  @Test
  void createsSingleInstanceMarkedRemovedIfCloneMaxIsZero() {
    Cluster cluster =
        cluster(nodes("n1") + resources(clone("c", primitive("p"), "clone-max", "0")));
    assertEquals("[p:0]", theClone(cluster).instances.toString());
    assertTrue(cluster.resource("p:0").seen.removed());
    assertEquals(0, theClone(cluster).settings.max());
  }

  @Test
  void createsExtraCloneInstanceMarkedAsRemoved() {
    Cluster cluster = cluster(nodes("n1") + resources(clone("c", group("g", "", primitive("p")))));
    ResourceReader.createInstance(cluster, theClone(cluster), true);
    assertTrue(cluster.resource("p:1").seen.removed());
    assertEquals("[g:0, g:1]", theClone(cluster).instances.toString());
    assertEquals("{n1=0}", table(cluster.resource("p:1").placement.allowed()));
  }

  @Test
  void capsExcessiveInstanceCount() {
    Cluster cluster =
        cluster(
            nodes("n1", "n2")
                + resources(
                    clone("c", primitive("p"), "clone-max", "1000000000"),
                    clone(
                        "d",
                        primitive("q"),
                        "clone-max",
                        "1000000000",
                        "clone-node-max",
                        "1000000000")));
    assertEquals(2, theClone(cluster).instances.size());
    assertEquals(CloneReader.MAX_INSTANCES, ((Clone) cluster.resource("d")).instances.size());
    assertTrue(reports(cluster, "clone-max '1000000000' exceeds the limit"));
  }

  @Test
  void dropsInvalidResourceDefinitions() {
    Cluster cluster =
        cluster(
            resources(
                group("g", ""),
                primitive("a"),
                primitive("a"),
                "<thing id='t'/>",
                group("h", "", primitive("a"), primitive("b"))));
    assertEquals("[a, h]", cluster.resources.toString());
    assertEquals("[b]", ((Group) cluster.resource("h")).members.toString());
    assertTrue(reports(cluster, "the group is ignored because it has no members"));
    assertTrue(reports(cluster, "duplicate resource id 'a'"));
    assertTrue(reports(cluster, "<thing> is ignored because it is not a resource type"));
  }

  @Test
  void disablesGroupOrderingOrColocationOnlyIfExplicitlyFalse() {
    Cluster cluster =
        cluster(
            resources(
                group("g", meta("m", "ordered", "maybe", "collocated", "no"), primitive("a"))));
    Group g = (Group) cluster.resource("g");
    assertFalse(g.orders(0).isEmpty());
    assertFalse(g.colocated());
  }

  @Test
  void derivesStartPrerequisiteFromRequiresAttributeAndAgentClass() {
    Cluster cluster =
        cluster(
            options("stonith-enabled", "true")
                + resources(
                    primitive("a"),
                    primitive("b", meta("m", "requires", "QUORUM")),
                    "<primitive id='f' class='stonith' type='fence_x'/>",
                    primitive("c", meta("n", "requires", "luck"))));
    assertTrue(cluster.fencingAvailable());
    assertTrue(cluster.resource("a").config.needsFencing());
    assertEquals(ActionPrerequisite.QUORUM, cluster.resource("b").config.needs());
    assertFalse(cluster.resource("b").config.needsFencing());
    assertEquals(ActionPrerequisite.QUORUM, cluster.resource("f").config.needs());
    assertTrue(cluster.resource("c").config.needsFencing());
    assertTrue(reports(cluster, "requires 'luck'"));
  }

  @Test
  void evaluatesInheritedParametersPerNodeOnlyIfRulesExist() {
    String rule =
        "<rule id='r'><expression id='e' attribute='#uname' operation='eq' value='n1'/></rule>";
    Cluster cluster =
        cluster(
            nodes("n1", "n2")
                + resources(
                    group(
                        "g",
                        parameters("gp", "x", "group", "y", "group"),
                        primitive("a", parameters("ap", "x", "own")),
                        primitive(
                            "b",
                            "<instance_attributes id='bp' score='1'>"
                                + rule
                                + "<nvpair id='bp1' name='x'"
                                + " value='one'/></instance_attributes>"))));
    Primitive a = Configured.primitive(cluster, "a");
    assertEquals("own", Parameters.of(cluster, a, null).get("x"));
    assertEquals("group", Parameters.of(cluster, a, null).get("y"));
    assertTrue(
        Parameters.of(cluster, a, cluster.nodes.get(0))
            == Parameters.of(cluster, a, cluster.nodes.get(1)));
    Primitive b = Configured.primitive(cluster, "b");
    assertEquals("group", Parameters.of(cluster, b, null).get("x"));
    assertEquals("one", Parameters.of(cluster, b, cluster.nodes.named("n1")).get("x"));
    assertEquals("group", Parameters.of(cluster, b, cluster.nodes.named("n2")).get("x"));
  }

  @Test
  void asymmetricClusterAllowsOnlyGuestConnectionsByDefault() {
    Cluster cluster =
        cluster(
            options("symmetric-cluster", "false")
                + nodes("n1")
                + resources(primitive("a", meta("m", "remote-node", "g1"))));
    assertEquals("{}", table(cluster.resource("a").placement.allowed()));
    assertEquals("{g1=0, n1=0}", table(cluster.resource("g1").placement.allowed()));
  }

  @Test
  void createsRemovedResourceFromHistoryUsingResourceDefaults() {
    Cluster cluster =
        cluster(
            nodes("n1")
                + "<rsc_defaults>"
                + meta("d", "priority", "9")
                + "</rsc_defaults>"
                + resources(primitive("a")));
    Element entry =
        new Element("lrm_resource")
            .set("id", "old")
            .set("class", "ocf")
            .set("provider", "p")
            .set("type", "Db")
            .set("container", "vm");
    Primitive old = ResourceReader.createRemoved(cluster, entry);
    assertTrue(old.seen.removed() && old.isRemovedLaunched());
    assertEquals(9, old.config.priority());
    assertEquals("[a, old]", cluster.resources.toString());
    assertEquals("{n1=0}", table(old.placement.allowed()));
    assertNull(ResourceReader.createRemoved(cluster, new Element("lrm_resource").set("id", "x")));
  }

  @Test
  void preservesOrderOfTagReferences() {
    Cluster cluster = cluster("<tags><tag id='t'><obj_ref id='b'/><obj_ref id='a'/></tag></tags>");
    assertEquals("{t=[b, a]}", cluster.tags.toString());
  }

  @Test
  void reportsInvalidFencingLevels() {
    Cluster cluster =
        cluster(
            resources("<primitive id='f' class='stonith' type='x'/>")
                + "<fencing-topology><fencing-level id='l1' index='0' target='n' devices='f'/>"
                + "<fencing-level id='l2' index='1' devices='f,g'/></fencing-topology>");
    assertTrue(reports(cluster, "index '0'"));
    assertTrue(reports(cluster, "no target"));
    assertTrue(reports(cluster, "target 'n' is not a configured node"));
    assertTrue(reports(cluster, "'g' is not a configured fence device"));
    assertEquals(4, cluster.problems.size());
  }

  @Test
  void reportsThatInvalidBooleanCountsAsFalse() {
    Cluster cluster =
        cluster(resources(primitive("a", meta("m", "critical", "typo", "is-managed", "typo"))));
    assertFalse(cluster.resource("a").config.critical());
    assertFalse(cluster.resource("a").config.managed());
    assertTrue(reports(cluster, "critical 'typo' is invalid; using false"));
    assertTrue(reports(cluster, "is-managed 'typo' is invalid; the resource is unmanaged"));
    assertFalse(reports(cluster, "the default applies"));
  }
}
