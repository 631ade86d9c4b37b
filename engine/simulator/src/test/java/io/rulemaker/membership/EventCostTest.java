package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.RecordingPatches;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.MemberMessage.Replicate;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an event causes only the messages and decisions that it needs. */
class EventCostTest implements Watcher {
  private final ScriptedCluster cluster = ScriptedCluster.three(true);
  private final List<Replicate> replicated = new ArrayList<>();

  @BeforeEach
  void watch() {
    cluster.virtual.watch(this);
    cluster.decidedWith.clear();
  }

  @Override
  public void wanted(String node, MemberOutput output) {
    if (output instanceof MemberOutput.Send send && send.message() instanceof Replicate copy) {
      replicated.add(copy);
    }
  }

  private void setAttribute(String node, String name, String value) {
    cluster
        .machine(node)
        .step(new MemberInput.LocalEvent(new Event.AttributeChanged(node, name, value)));
    cluster.settle();
  }

  private void assertEqualDisks() {
    assertEquals(
        1,
        cluster.machines.values().stream()
            .map(machine -> ScriptedCluster.text(machine.disk().cib()))
            .distinct()
            .count());
  }

  @Test
  void replicatesOnlyTheChange() {
    cluster.setProperty("batch-limit", "7");
    cluster.settle();

    assertEquals(2, replicated.size());
    assertTrue(replicated.stream().allMatch(it -> it.cib() == null));
    assertFalse(ScriptedCluster.text(replicated.get(0).change().patch().edits()).contains("Dummy"));
    assertEqualDisks();
  }

  @Test
  void sendsTheWholeConfigurationAfterALostChange() {
    cluster.virtual.network().delivery().losesAll(Replicate.class);
    cluster.after(100, () -> cluster.virtual.network().delivery().delivers(Replicate.class));

    cluster.setProperty("batch-limit", "7");
    cluster.settle();

    assertTrue(replicated.get(replicated.size() - 1).cib() != null);
    assertTrue(ScriptedCluster.text(cluster.machine("c").disk().cib()).contains("batch-limit"));
    assertEqualDisks();
  }

  @Test
  void rejectsAChangeToAnotherBase() {
    Element cib = cluster.machine("a").disk().cib();
    Replicate base = new Replicate(65, 1, 65, cib);
    Replicate change = new Replicate(65, 2, 65, cib.copy().set("epoch", "99")).relativeTo(base);
    Element other = cib.copy();
    other.child("configuration").child("resources").children().get(0).set("type", "Other");

    assertEquals("99", change.resolve(base).orElseThrow().cib().get("epoch"));
    assertTrue(change.resolve(null).isEmpty());
    assertTrue(change.resolve(new Replicate(64, 1, 64, cib)).isEmpty());
    assertTrue(change.resolve(new Replicate(65, 1, 65, other)).isEmpty());
  }

  @Test
  void recordsOnlyTheChange() {
    cluster.run(20_000); // The first segment expires.
    var start = (Reply.Recorded) cluster.machine("b").answer(new Command.GetRecording(0, 0, true));
    cluster.setProperty("batch-limit", "7");
    cluster.settle();

    var page =
        (Reply.Recorded)
            cluster
                .machine("b")
                .answer(new Command.GetRecording(start.term(), start.last(), true, true));

    assertEquals(start.term(), page.term());
    assertFalse(lastConfiguration(page.lines()).contains("Dummy"));
    RecordingPatches patches = new RecordingPatches();
    start.lines().forEach(patches::expand);
    assertEquals(
        ScriptedCluster.text(cluster.machine("b").disk().cib().child("configuration")),
        lastConfiguration(page.lines().stream().map(patches::expand).toList()));
  }

  private static String lastConfiguration(List<Recording> lines) {
    return lines.stream()
        .filter(Recording.StepTaken.class::isInstance)
        .flatMap(line -> ((Recording.StepTaken) line).events().stream())
        .filter(Event.ConfigurationChanged.class::isInstance)
        .map(event -> ScriptedCluster.text(((Event.ConfigurationChanged) event).configuration()))
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  @Test
  void replicatesAnUnreadAttributeWithoutADecision() {
    setAttribute("b", "db-xlog-location", "0/5000140");

    assertEquals(List.of(), cluster.decidedWith);
    assertEquals(
        "0/5000140",
        NodeState.of(cluster.machine("c").state().cib(), "b").attribute("db-xlog-location"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"standby", "master-db", "#health-disk"})
  void decidesAfterABuiltInAttribute(String name) {
    setAttribute("b", name, "0");

    assertEquals(1, cluster.decidedWith.size());
  }

  @Test
  void usesAnAttributeFromTheMomentThatARuleReadsIt() {
    setAttribute("a", "speed", "100");
    Element configuration = cluster.machine("a").state().cib().child("configuration");
    configuration
        .child("constraints")
        .add("rsc_location", "fast")
        .set("rsc", "db")
        .add("rule", "r")
        .set("score-attribute", "speed")
        .add("expression", "e")
        .set("attribute", "#uname")
        .set("operation", "defined");
    cluster.machine("a").answer(new Command.ChangeConfiguration(null, configuration, "-", "test"));
    cluster.settle();
    assertEquals(Set.of("a"), cluster.nodesOf("db"));

    setAttribute("b", "speed", "200");

    assertEquals(Set.of("b"), cluster.nodesOf("db"));
  }
}
