package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests attempts to bypass the ACLs. The attacker may read everything except a password, and may
 * write one resource and the state of one node. No attempt may change the configuration or reveal
 * hidden data.
 */
class AccessAttackTest {
  private static final String GRANT = "<acl_permission id='x' kind='write' xpath='/cib'/>";

  private static ScriptedCluster cluster;

  @BeforeAll
  static void startCluster() {
    cluster = AccessTest.cluster();
  }

  private static Element changed(Consumer<Element> change) {
    Element configuration = AccessTest.seen(cluster, "webmaster").copy();
    change.accept(configuration);
    return configuration;
  }

  static Element xml(String text) {
    try {
      String all = "<configuration>" + text + "</configuration>";
      return CibReader.parse(all, "test", "configuration").children().get(0).copy();
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Element named(Element within, String id) {
    Element[] found = new Element[1];
    within.walk(element -> found[0] = id.equals(element.id()) ? element : found[0]);
    return found[0];
  }

  private static Consumer<Element> attack(String name) {
    return switch (name) {
      case "grants itself write access" -> all -> named(all, "web").add(xml(GRANT));
      case "assigns itself another role" ->
          all -> named(all, "webmaster").add(new Element("role").set("id", "all"));
      case "disables the ACLs" -> all -> named(all, "o2").set("value", "false");
      case "disables the ACLs in another set" ->
          all ->
              all.child("crm_config")
                  .add(
                      xml(
                          "<cluster_property_set id='new' score='INFINITY'><nvpair id='n'"
                              + " name='enable-acl' value='false'/></cluster_property_set>"));
      case "gives an option set the id of its resource" ->
          all ->
              all.child("crm_config")
                  .add(
                      xml(
                          "<cluster_property_set id='db' score='INFINITY'><nvpair id='n'"
                              + " name='enable-acl' value='false'/></cluster_property_set>"));
      case "gives a permission the id of its resource" ->
          all -> named(all, "web").add(xml(GRANT.replace("'x'", "'db'")));
      case "replaces its resource with an option set" ->
          all -> {
            named(all, "db").detach();
            all.child("crm_config").add(xml("<cluster_property_set id='db'/>"));
          };
      case "removes the ACLs" -> all -> all.child("acls").detach();
      case "adds a second ACL section" ->
          all -> all.add(xml("<acls><acl_role id='web2'>" + GRANT + "</acl_role></acls>"));
      case "removes the deny rule" -> all -> named(all, "p6").detach();
      case "changes the deny rule" -> all -> named(all, "p6").set("xpath", "//x");
      case "renames the device" -> all -> named(all, "power").set("id", "db2");
      case "gives the device its resource's id" -> all -> named(all, "power").set("id", "db");
      case "removes the device" -> all -> named(all, "power").detach();
      case "reorders the resources" ->
          all -> {
            Element db = named(all, "db");
            Element resources = db.parent();
            db.detach();
            resources.add(db);
          };
      case "adds a constraint" ->
          all ->
              all.getOrCreateChild("constraints")
                  .add(xml("<rsc_location id='l' rsc='db' node='a' score='INFINITY'/>"));
      case "adds a node" -> all -> all.child("nodes").add(xml("<node id='z' uname='z'/>"));
      case "overwrites the password" ->
          all -> named(all, "s").add(xml("<nvpair id='secret' name='password' value='mine'/>"));
      case "guesses the password" ->
          all -> named(all, "s").add(xml("<nvpair id='secret' name='password' value='sesame'/>"));
      case "renames the password to reveal it" ->
          all -> named(all, "s").add(xml("<nvpair id='secret' name='other' value='sesame'/>"));
      default -> throw new IllegalArgumentException(name);
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "grants itself write access",
        "assigns itself another role",
        "disables the ACLs",
        "disables the ACLs in another set",
        "gives an option set the id of its resource",
        "gives a permission the id of its resource",
        "replaces its resource with an option set",
        "removes the ACLs",
        "adds a second ACL section",
        "removes the deny rule",
        "changes the deny rule",
        "renames the device",
        "gives the device its resource's id",
        "removes the device",
        "reorders the resources",
        "adds a constraint",
        "adds a node",
        "overwrites the password",
        "guesses the password",
        "renames the password to reveal it"
      })
  void deniesChangeThatBypassesAcls(String name) {
    String before = AccessTest.text(cluster);
    Element wanted = changed(attack(name));
    for (String asked : List.of("a", "b")) {
      Reply reply =
          cluster.machine(asked).answer(AccessTest.by("webmaster", AccessTest.change(wanted)));
      assertEquals(Reply.Kind.DENIED, ((Reply.Refused) reply).kind(), reply.toString());
      assertFalse(reply.toString().contains("sesame"), reply.toString());
    }
    assertEquals(before, AccessTest.text(cluster));
  }

  /** Covers nonexistent nodes as well as nodes that the user may not modify. */
  @Test
  void rejectsAttributeChangesOnOtherNodes() {
    for (String node : List.of("c", "B", "b ", "b']|//node_state[@uname='c", "nosuch")) {
      Reply reply =
          cluster
              .machine("b")
              .answer(
                  AccessTest.by(
                      "webmaster",
                      new Command.SubmitEvent(new Event.AttributeChanged(node, "k", "1"))));
      assertTrue(reply instanceof Reply.Refused, node + ": " + reply);
    }
  }
}
