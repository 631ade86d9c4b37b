package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.fixtures.RetainedSize;
import io.rulemaker.membership.core.DuplicateFilter;
import io.rulemaker.membership.core.NodeTables;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the members forget what is removed from the cluster, without a restart. */
class RemovalLeftoversTest {
  private static final String GONE = "gone";

  /**
   * The fencing history is bounded, and the others hold one value, which their next use replaces.
   */
  private static final Set<String> BOUNDED =
      Set.of(
          "StatusReplica.fencings",
          "DeviceTargets.listed",
          "FenceDevice.nodeIds",
          "OperationTimeouts.configuration",
          "RecordingPatches.previous");

  private final ScriptedCluster cluster = ScriptedCluster.three(true);

  private void done(Command command) {
    Reply reply = cluster.machine("a").answer(command);
    assertInstanceOf(Reply.Done.class, reply, reply::toString);
    cluster.settle();
  }

  private void change(Consumer<Element> edit) {
    Element configuration = cluster.machine("a").state().cib().child("configuration");
    edit.accept(configuration);
    done(new Command.ChangeConfiguration(null, configuration, "a change", "the test"));
  }

  /** Returns the fields that still refer to the removed name, after two more decisions. */
  private Set<String> leftovers() {
    cluster.run(NodeTables.RETENTION_MS + 2 * NodeTables.SWEEP_INTERVAL_MS);
    for (String property : List.of("batch-limit", "migration-limit")) {
      cluster.run(30_000);
      change(
          all ->
              all.child("crm_config")
                  .child("cluster_property_set")
                  .addPair(property, property, "7"));
    }
    List<List<Object>> members =
        Stream.of("a", "b", "c")
            .map(name -> cluster.virtual.machine(name).service().productionObjects())
            .toList();
    return RetainedSize.holdersOf(GONE, members, RemovalLeftoversTest::isExcluded);
  }

  /** The filter and the interner have a fixed capacity. */
  private static boolean isExcluded(Class<?> type) {
    return type == DuplicateFilter.class
        || type.getSimpleName().equals("ValueInterner")
        || type.getPackageName().equals("io.rulemaker.simulator")
        || type.getName().contains("ScriptedCluster");
  }

  @Test
  void forgetsADeletedResource() {
    change(
        all ->
            all.child("resources")
                .add("primitive", GONE)
                .set("class", "ocf")
                .set("provider", "heartbeat")
                .set("type", "Dummy"));
    assertEquals(1, cluster.nodesOf(GONE).size());

    change(all -> all.child("resources").child("primitive", "id", GONE).detach());

    assertEquals(Set.of(), leftovers());
  }

  private static Set<String> unbounded(Set<String> holders) {
    return holders.stream().filter(it -> !BOUNDED.contains(it)).collect(Collectors.toSet());
  }

  private void deleteNode() {
    change(all -> all.child("nodes").removeChildren(node -> GONE.equals(node.get("uname"))));
  }

  private void join(ScriptedCluster.Machine machine, boolean fenced) {
    machine.start();
    cluster.run(10_000);
    cluster.settle();
    if (fenced) {
      machine.powerOff();
      cluster.until(() -> !cluster.fenced.isEmpty());
      machine.powerOff();
      cluster.settle();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void forgetsARemovedExecutor(boolean fenced) {
    join(cluster.addExecutor(GONE), fenced);
    if (!fenced) {
      cluster.machine(GONE).answer(new Command.SubmitEvent(new Event.ShutdownRequested(GONE)));
      cluster.until(() -> cluster.machine(GONE).left != null);
      cluster.settle();
    }

    deleteNode();

    assertEquals(Set.of(), unbounded(leftovers()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void forgetsARemovedMember(boolean fenced) {
    done(new Command.AddMembers(List.of(new Command.MemberAddress(GONE, List.of()))));
    join(cluster.add(cluster.virtual.addMachine(GONE)), fenced);

    done(new Command.RemoveMember(GONE));
    cluster.run(10_000);
    deleteNode();

    assertEquals(Set.of(), unbounded(leftovers()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsAFencedMemberThatWasNotRemoved(boolean brokers) {
    ScriptedCluster two =
        new ScriptedCluster(
            EnumSet.of(ScriptedCluster.QuorumOption.TWO_NODE),
            ScriptedCluster.cib(true, "b"),
            "a",
            "b");
    if (brokers) {
      two.virtual.network().useBrokers();
    }
    two.startAll();
    two.settle();
    two.run(15_000);
    two.machine("b").powerOff();
    two.until(() -> two.nodesOf("db").equals(Set.of("a")));
    two.machine("b").powerOff();

    two.run(NodeTables.RETENTION_MS + 2 * NodeTables.SWEEP_INTERVAL_MS);
    two.setProperty("batch-limit", "7");
    two.settle();
    assertEquals(Set.of("a"), two.nodesOf("db"));

    two.machine("b").start();
    two.until(() -> two.nodesOf("db").equals(Set.of("b")));
    assertEquals(1, two.fenced.size());
  }
}
