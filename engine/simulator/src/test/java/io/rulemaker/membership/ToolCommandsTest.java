package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the leader executes the commands that only the low-level tools send. */
class ToolCommandsTest {

  @Test
  void appliesAllConcurrentIncrementsToAttributeInNamedSet() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    Event increment = new Event.AttributeChanged("b", "count", "value++", false, "counters");
    for (String node : List.of("a", "a", "b", "c")) {
      cluster.machine(node).ask(new Command.SubmitEvent(increment));
    }
    cluster.run(100);
    cluster.settle();

    Element state = NodeState.of(cluster.machine("c").state().cib(), "b").xml();
    Element pair = state.child("transient_attributes").pair("instance_attributes", "count");
    assertEquals("4", pair.get("value"));
    assertEquals("counters", pair.parent().id());
  }

  @Test
  void clearsFencingHistoryOfNodeThatIsStillDown() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    ScriptedCluster.Machine follower = cluster.machine("b");
    follower.answer(new Command.FenceNow("c", "off", "drbd"));
    cluster.settle();

    assertEquals("client 'drbd'", follower.state().fencings().get(0).origin());

    assertInstanceOf(Reply.Done.class, follower.answer(new Command.ClearFencingHistory("c")));
    cluster.settle();
    assertEquals(List.of(), follower.state().fencings());
  }

  /** crmsh ignores a node whose ID is not a number. */
  @Test
  void givesNewMembersNumericIds() {
    ScriptedCluster cluster = ScriptedCluster.withoutConfiguration();
    cluster.startAll();
    cluster.settle();

    Element cib = cluster.machine("b").state().cib();
    for (List<Element> entries : List.of(cib.descendants("node"), cib.descendants("node_state"))) {
      assertEquals(
          List.of("1 a", "2 b", "3 c"),
          entries.stream().map(node -> node.id() + " " + node.get("uname")).sorted().toList());
    }
  }
}
