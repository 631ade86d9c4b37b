package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the inputs of a member's SCSI reservation key never change. */
class NodeIndexesTest {
  private static final String NODES =
      "<nodes><node id='1' uname='c'/><node id='2' uname='b'/><node id='9' uname='x' type='remote'/>"
          + "<node id='3' uname='d'/><node id='4' uname='a'/></nodes>";
  private static final Map<String, Integer> INITIAL = Map.of("c", 0, "b", 1, "d", 2, "a", 3);

  private final ScriptedCluster cluster =
      new ScriptedCluster(
          ScriptedCluster.cib(false).replace("<nodes/>", NODES), "a", "b", "c", "d");
  private final Machine a = cluster.machine("a");

  @BeforeEach
  void start() {
    cluster.startAll();
    cluster.settle();
  }

  private static NodeIndexes indexes(Machine machine) {
    Element cib = machine.state().cib();
    return NodeIndexes.of(cib, Members.of(cib).map(Members::names).orElse(Set.of()));
  }

  private void assertIndexes(Map<String, Integer> expected) {
    for (String member : a.state().members()) {
      assertEquals(expected, indexes(cluster.machine(member)).byName(), member);
    }
  }

  private void submit(Command command) {
    assertInstanceOf(Reply.Done.class, a.answer(command));
    cluster.run(10_000);
  }

  private void edit(Consumer<Element> change) {
    Element configuration = a.state().cib().child("configuration").copy();
    change.accept(configuration);
    submit(new Command.ChangeConfiguration(null, configuration, "an edit", "the test"));
  }

  private void remove(String member) {
    submit(new Command.RemoveMember(member));
    edit(configuration -> configuration.child("nodes").child("node", "uname", member).detach());
  }

  private void add(String member) {
    submit(new Command.AddMembers(List.of(new Command.MemberAddress(member, List.of()))));
  }

  @Test
  void removalKeepsOtherIndexesAndItsOwnIsNotReused() {
    remove("b");
    assertIndexes(Map.of("c", 0, "d", 2, "a", 3));
    add("b2");
    assertIndexes(Map.of("c", 0, "d", 2, "a", 3, "b2", 4));
  }

  @Test
  void memberThatIsAddedAgainGetsNewIndex() {
    remove("b");
    add("b");
    assertIndexes(Map.of("c", 0, "d", 2, "a", 3, "b", 4));
  }

  @Test
  void reorderedOrReplacedNodesSectionChangesNothing() {
    edit(
        configuration -> {
          Element first = configuration.child("nodes").child("node");
          first.detach();
          configuration.child("nodes").add(first);
        });
    assertIndexes(INITIAL);
    edit(configuration -> configuration.child("nodes").removeChildren(node -> true));
    assertIndexes(INITIAL);
  }

  @Test
  void changedPropertyDoesNotRenameCluster() {
    String name = indexes(a).cluster();
    edit(
        configuration ->
            configuration
                .child("crm_config")
                .pair("cluster_property_set", "cluster-name")
                .set("value", "other"));
    assertNotEquals("other", name);
    assertEquals(name, indexes(a).cluster());
  }

  @Test
  void newLeaderKeepsIndexes() {
    remove("b");
    Machine leader = cluster.machine(a.state().leader());
    leader.powerOff();
    cluster.run(30_000);
    leader.start();
    cluster.run(30_000);
    assertNotEquals(leader.name, a.state().leader());
    assertIndexes(Map.of("c", 0, "d", 2, "a", 3));
  }

  @Test
  void upgradeKeepsPositionsInNodesSectionAfterEarlierRemoval() {
    remove("b");
    for (String name : List.of("a", "c", "d")) {
      Machine machine = cluster.machine(name);
      machine.powerOff();
      MemberDocument stored = machine.disk();
      Element released = stored.cib().copy().set("node-indexes", null);
      machine.disk(new MemberDocument(stored.promised(), stored.writtenIn(), released));
    }
    List.of("a", "c", "d").forEach(name -> cluster.machine(name).start());
    cluster.run(30_000);
    assertIndexes(Map.of("c", 0, "d", 1, "a", 2));

    remove("c");
    assertIndexes(Map.of("d", 1, "a", 2));
  }
}
