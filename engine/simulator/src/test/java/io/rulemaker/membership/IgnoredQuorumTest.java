package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code no-quorum-policy=ignore} applies with fencing only to two nodes. */
class IgnoredQuorumTest {
  private static final String IGNORE = "<nvpair id='q' name='no-quorum-policy' value='ignore'/>";
  private static final Command ADD_THIRD =
      new Command.AddMembers(List.of(new Command.MemberAddress("c", List.of())));

  private static ScriptedCluster ignoring(boolean fencing, String... members) {
    String cib = ScriptedCluster.cib(fencing, "a").replace("</cluster_p", IGNORE + "</cluster_p");
    ScriptedCluster cluster = new ScriptedCluster(cib, members);
    cluster.startAll();
    cluster.settle();
    return cluster;
  }

  private static void assertRejected(Reply reply) {
    String text = assertInstanceOf(Reply.Refused.class, reply).text();
    assertTrue(text.contains("more than two nodes"), text);
  }

  @Test
  void rejectsPolicyWithThreeNodes() {
    ScriptedCluster.Machine a = ScriptedCluster.three(true).machine("a");
    Element configuration = a.state().cib().child("configuration").copy();
    Element options = configuration.child("crm_config").child("cluster_property_set");
    options.add("nvpair", "q").set("name", "no-quorum-policy").set("value", "ignore");

    assertRejected(a.answer(new Command.ChangeConfiguration(null, configuration, "t", "test")));
  }

  @Test
  void rejectsThirdMemberOnlyWithFencing() {
    assertRejected(ignoring(true, "a", "b").machine("a").answer(ADD_THIRD));
    assertInstanceOf(Reply.Done.class, ignoring(false, "a", "b").machine("a").answer(ADD_THIRD));
  }

  /**
   * A leader without quorum cannot record its fencing, and forgets it when its service restarts.
   */
  @ParameterizedTest
  @CsvSource({"a, b", "b, a"})
  void doesNotUnfenceNodeWhoseResourceWasRecoveredWithoutQuorum(String home, String other) {
    String cib =
        ScriptedCluster.cib(true, home)
            .replaceFirst("<primitive id=\"power\"[^>]*>", UnfencingTest.DISK)
            .replace("</cluster_p", IGNORE + "</cluster_p");
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b");
    cluster.virtual.fencer().disablePowerSwitching();
    cluster.virtual.actualState().requireStorage("db"::equals);
    cluster.startAll();
    cluster.settle();
    cluster.machine(home).kill();
    cluster.machine(other).powerOff();
    cluster.machine(other).start();
    cluster.run(60_000);
    assertEquals(Set.of("a", "b"), cluster.nodesOf("db"));
    assertFalse(cluster.virtual.actualState().canWrite(home));

    cluster.machine(other).kill();
    cluster.startAll();
    cluster.run(120_000);

    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
    assertTrue(cluster.nodesOf("db").stream().allMatch(cluster.virtual.actualState()::canWrite));
  }

  private static ScriptedCluster twoNodeWithSecondFenced() {
    ScriptedCluster cluster = TwoNodesTest.two(true);
    cluster.setProperty("no-quorum-policy", "ignore");
    cluster.machine("b").powerOff();
    cluster.settle();
    return cluster;
  }

  private static Reply change(ScriptedCluster.Machine machine, Consumer<Element> edit) {
    Element configuration = machine.state().cib().child("configuration").copy();
    edit.accept(configuration);
    return machine.answer(new Command.ChangeConfiguration(null, configuration, "t", "test"));
  }

  @Test
  void keepsPolicyUntilAbsentMemberReturns() {
    ScriptedCluster cluster = twoNodeWithSecondFenced();
    ScriptedCluster.Machine a = cluster.machine("a");
    Consumer<Element> stop =
        configuration ->
            configuration
                .child("crm_config")
                .pair("cluster_property_set", "no-quorum-policy")
                .set("value", "stop");
    String text = assertInstanceOf(Reply.Refused.class, change(a, stop)).text();
    assertTrue(text.contains("reconnect or remove that member"), text);
    assertRejected(a.answer(ADD_THIRD));
    assertInstanceOf(Reply.Done.class, a.answer(TwoNodesTest.change(a, "unrelated")));

    cluster.machine("b").start();
    cluster.settle();
    assertInstanceOf(Reply.Done.class, change(a, stop));
    assertInstanceOf(Reply.Done.class, a.answer(ADD_THIRD));
  }

  @Test
  void addsExecutorOnlyAfterAbsentMemberReturns() {
    ScriptedCluster cluster = twoNodeWithSecondFenced();
    ScriptedCluster.Machine a = cluster.machine("a");
    cluster.addExecutor("x").start();
    cluster.run(5_000);
    assertFalse(ScriptedCluster.text(a.disk().cib()).contains("uname=\"x\""));
    assertTrue(a.state().toString().contains("Cannot add the executors [x]"));

    cluster.machine("b").start();
    cluster.settle();
    assertTrue(ScriptedCluster.text(cluster.machine("b").disk().cib()).contains("uname=\"x\""));
    assertFalse(a.state().toString().contains("Cannot add the executors"));
  }

  @Test
  void rejectsConnectionResourceOfThirdNode() {
    assertRejected(
        change(
            twoNodeWithSecondFenced().machine("a"),
            configuration ->
                configuration
                    .child("resources")
                    .add("primitive", "x")
                    .set("class", "ocf")
                    .set("provider", "pacemaker")
                    .set("type", "remote")));
  }

  @Test
  void survivorOfTwoTakesOver() {
    ScriptedCluster cluster = ignoring(true, "a", "b");

    cluster.machine("a").powerOff();
    cluster.settle();

    assertEquals(Set.of("b"), cluster.nodesOf("db"));
  }

  /** The isolated member c would consider a and b down, although they have rebooted. */
  @Test
  void existingClusterOfThreeFreezesInstead() {
    ScriptedCluster cluster = ignoring(true, "a", "b", "c");
    cluster.virtual.fencer().setBroken("c", true);

    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.run(20_000);

    assertEquals(Set.of(), cluster.virtual.fencer().drainFencedNodes());
    assertEquals(Set.of("a"), cluster.nodesOf("db"));
  }
}
