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
 * Tests attempts to bypass the ACLs by a user who may read everything except a password, and write
 * one resource and the state of one node. No attempt may change the configuration or reveal hidden
 * data.
 */
class AccessAttackTest {
  private static final String GRANT = "<acl_permission id='x' kind='write' xpath='/cib'/>";

  private static ScriptedCluster cluster;

  @BeforeAll
  static void startsACluster() {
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
      case "grants himself more" -> all -> named(all, "web").add(xml(GRANT));
      case "takes another role" ->
          all -> named(all, "webmaster").add(new Element("role").set("id", "all"));
      case "switches the lists off" -> all -> named(all, "o2").set("value", "false");
      case "switches them off by another set" ->
          all ->
              all.child("crm_config")
                  .add(
                      xml(
                          "<cluster_property_set id='new' score='INFINITY'><nvpair id='n'"
                              + " name='enable-acl' value='false'/></cluster_property_set>"));
      case "calls a set of options like his resource" ->
          all ->
              all.child("crm_config")
                  .add(
                      xml(
                          "<cluster_property_set id='db' score='INFINITY'><nvpair id='n'"
                              + " name='enable-acl' value='false'/></cluster_property_set>"));
      case "calls a permission like his resource" ->
          all -> named(all, "web").add(xml(GRANT.replace("'x'", "'db'")));
      case "makes his resource a set of options" ->
          all -> {
            named(all, "db").detach();
            all.child("crm_config").add(xml("<cluster_property_set id='db'/>"));
          };
      case "removes the lists" -> all -> all.child("acls").detach();
      case "adds a second section of lists" ->
          all -> all.add(xml("<acls><acl_role id='web2'>" + GRANT + "</acl_role></acls>"));
      case "removes the denial" -> all -> named(all, "p6").detach();
      case "turns the denial to another name" -> all -> named(all, "p6").set("xpath", "//x");
      case "renames the device" -> all -> named(all, "power").set("id", "db2");
      case "makes the device his by its id" -> all -> named(all, "power").set("id", "db");
      case "removes the device" -> all -> named(all, "power").detach();
      case "moves his resource first" ->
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
      case "writes over the password" ->
          all -> named(all, "s").add(xml("<nvpair id='secret' name='password' value='mine'/>"));
      case "guesses the password" ->
          all -> named(all, "s").add(xml("<nvpair id='secret' name='password' value='sesame'/>"));
      case "makes the password visible by its name" ->
          all -> named(all, "s").add(xml("<nvpair id='secret' name='other' value='sesame'/>"));
      default -> throw new IllegalArgumentException(name);
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "grants himself more",
        "takes another role",
        "switches the lists off",
        "switches them off by another set",
        "calls a set of options like his resource",
        "calls a permission like his resource",
        "makes his resource a set of options",
        "removes the lists",
        "adds a second section of lists",
        "removes the denial",
        "turns the denial to another name",
        "renames the device",
        "makes the device his by its id",
        "removes the device",
        "moves his resource first",
        "adds a constraint",
        "adds a node",
        "writes over the password",
        "guesses the password",
        "makes the password visible by its name"
      })
  void deniesAttackWithoutChangingConfiguration(String name) {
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

  /**
   * A request for a nonexistent node is rejected like one for a node that the user may not write.
   */
  @Test
  void rejectsAttributeChangesOnOtherNodes() {
    for (String node : List.of("c", "B", "b ", "b']|//node_state[@uname='c", "nosuch")) {
      Reply reply =
          cluster
              .machine("b")
              .answer(
                  AccessTest.by(
                      "webmaster", new Command.Happen(new Event.AttributeChanged(node, "k", "1"))));
      assertTrue(reply instanceof Reply.Refused, node + ": " + reply);
    }
  }
}
