package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.fixtures.RetainedSize;
import io.rulemaker.membership.core.DuplicateFilter;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the members forget what is removed from the cluster, without a restart. */
class RemovalLeftoversTest {
  private static final String GONE = "gone";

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

  @Test
  void keepsNoConfigurationOrAttributesOfARemovedMember() {
    done(new Command.AddMembers(List.of(new Command.MemberAddress(GONE, List.of()))));
    cluster.add(cluster.virtual.addMachine(GONE)).start();
    cluster.run(10_000);
    cluster.settle();

    done(new Command.RemoveMember(GONE));
    cluster.run(10_000);
    change(all -> all.child("nodes").removeChildren(node -> GONE.equals(node.get("uname"))));

    Set<String> holders = leftovers();
    for (String large : List.of("SnapshotSender.", "AlertSource.", "StatusReplica.nodes")) {
      assertTrue(holders.stream().noneMatch(it -> it.startsWith(large)), holders::toString);
    }
  }
}
