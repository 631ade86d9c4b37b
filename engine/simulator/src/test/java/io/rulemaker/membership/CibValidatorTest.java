package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.membership.configuration.CibValidator;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that the leader checks that a CIB is usable before any member persists it. */
class CibValidatorTest {

  private static Element cib() {
    return TestDocuments.parse(ScriptedCluster.cib(false));
  }

  private static Element withParameter(String value, int times) {
    Element cib = cib();
    Element db = cib.child("configuration").child("resources").child("primitive");
    Element set = db.add(new Element("instance_attributes").set("id", "p"));
    for (int i = 0; i < times; i++) {
      set.add(new Element("nvpair").set("id", "p" + i).set("name", "n" + i).set("value", value));
    }
    return cib;
  }

  private static void assertRejected(String why, Element cib) {
    String problem = CibValidator.problem(cib).orElse("nothing");
    assertTrue(problem.contains(why), problem);
  }

  @Test
  void acceptsUsableCib() {
    assertEquals(Optional.empty(), CibValidator.problem(cib()));
    assertEquals(Optional.empty(), CibValidator.problem(withParameter("x".repeat(100_000), 1)));
  }

  @Test
  void rejectsPatternsThatWouldExhaustMemory() {
    String pattern = "((a{999})\\Q\\E{999})\\Q\\E{999}";
    Element cib = cib();
    Element constraints = cib.child("configuration").getOrCreateChild("constraints");
    Element location = constraints.add("rsc_location", "l").set("node", "n1").set("score", "1");
    location.set("rsc-pattern", pattern);
    assertRejected("rsc-pattern of <rsc_location> 'l' is too complex", cib);

    location.set("rsc-pattern", "^db[0-9]{1,3}$");
    assertEquals(Optional.empty(), CibValidator.problem(cib));

    Element topology = cib.child("configuration").getOrCreateChild("fencing-topology");
    Element level = topology.add("fencing-level", "f").set("index", "1").set("devices", "db");
    level.set("target-pattern", pattern);
    assertRejected("target-pattern of <fencing-level> 'f' is too complex", cib);
  }

  @Test
  void rejectsCibWithoutConfigurationOrKnownSchema() {
    assertRejected("no configuration", new Element("cib"));
    assertRejected("no configuration", new Element("x"));
    assertRejected("Unknown schema 'pacemaker-9.9'", cib().set("validate-with", "pacemaker-9.9"));
  }

  @Test
  void rejectsParametersTooLargeForAgents() {
    assertRejected("value of <nvpair> 'p0' is longer than", withParameter("x".repeat(200_000), 1));
    assertRejected("value of <nvpair> 'p0' is longer than", withParameter("ä".repeat(70_000), 1));
    assertRejected(Limit.RESOURCE.refusal(), withParameter("x".repeat(100_000), 20));
  }

  private static void assertRejected(String why, String element, String attribute, String value) {
    Element cib = cib();
    cib.child("configuration")
        .walk(each -> each.set(attribute, each.is(element) ? value : each.get(attribute)));
    assertRejected(why, cib);
  }

  /**
   * If such a name were committed, every leader would fail when it creates an action for the
   * resource.
   */
  @Test
  void rejectsNamesThatCannotBeUsedInActions() {
    assertRejected("resource id", "primitive", "id", " ");
    assertRejected(Limit.RESOURCE_ID.refusal(), "primitive", "id", "x".repeat(1_020));
    assertRejected("name of <op>", "op", "name", "moni\ntor");
  }

  @Test
  void rejectsInvalidCibBeforePersistingIt() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine asked = cluster.machine("b");
    Element configuration = withParameter("x".repeat(200_000), 1).child("configuration").copy();
    Reply reply =
        asked.answer(new Command.ChangeConfiguration(null, configuration, "long", "the test"));
    assertEquals(Reply.Kind.INVALID, ((Reply.Refused) reply).kind());
    cluster.settle();
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertTrue(ScriptedCluster.text(machine.disk().cib()).length() < 100_000);
    }
  }
}
