package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect.PerformOperation;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a live migration of vm while the clone that it is ordered after must restart. The migration
 * waits for the clone's start, and the clone's stop waits for the migration (OG-37).
 */
class MigrationCycleTest {
  private static final String RESOURCES =
      """
      <resources>
        <clone id="storage-clone">
          <primitive id="storage" class="ocf" provider="heartbeat" type="Dummy"/>
        </clone>
        <primitive id="vm" class="ocf" provider="heartbeat" type="Dummy">
          <meta_attributes id="vm-meta">
            <nvpair id="vm-migrate" name="allow-migrate" value="true"/>
          </meta_attributes>
        </primitive>
      """;
  private static final String CONSTRAINTS =
      """
      <constraints>
        <rsc_location id="l" rsc="vm" score="100" node="a"/>
        <rsc_order id="storage-vm" first="storage-clone" then="vm"/>
      </constraints>
      """;

  private ScriptedCluster cluster;

  @BeforeEach
  void startCluster() {
    String cib =
        ScriptedCluster.cib(false)
            .replace("<resources>", RESOURCES)
            .replace("<constraints/>", CONSTRAINTS);
    cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of("a"), cluster.nodesOf("vm"));
    cluster.performed.clear();
  }

  @Test
  void restartsResourceIfDependencyCyclePreventsItsMigration() {
    moveVmAndChangeStorage(
        storage -> storage.add("instance_attributes", "p").addPair("p-state", "state", "/new"));

    assertVmMovedAndStorageRestartedWith("Dummy");
  }

  /**
   * Node c returns with an instance that still uses the old agent. If its history were deleted
   * before its stop, the instance would be probed and deleted again without end.
   */
  @Test
  void replacesAgentOfCloneWhoseStopIsInMigrationCycle() {
    cluster.machine("c").kill();
    cluster.settle();
    moveVmAndChangeStorage(storage -> storage.set("type", "Other"));

    cluster.machine("c").start();
    cluster.run(2_000);

    assertVmMovedAndStorageRestartedWith("Other");
  }

  private void moveVmAndChangeStorage(Consumer<Element> change) {
    ScriptedCluster.Machine a = cluster.machine("a");
    Element configuration = a.state().cib().child("configuration").copy();
    configuration.child("constraints").child("rsc_location").set("node", "c");
    change.accept(configuration.child("resources").child("clone").child("primitive"));
    a.answer(new Command.ChangeConfiguration(null, configuration, "two changes", "the test"));
    cluster.settle();
  }

  private void assertVmMovedAndStorageRestartedWith(String agent) {
    assertEquals(Set.of("c"), cluster.nodesOf("vm"), cluster.describe());
    List<String> starts =
        cluster.performed.stream()
            .map(PerformOperation::request)
            .filter(request -> request.key().equals("storage_start_0"))
            .map(request -> request.node() + " " + request.agent().type())
            .sorted()
            .toList();
    assertEquals(List.of("a " + agent, "b " + agent, "c " + agent), starts);
    assertEquals(Set.of("a", "b", "c"), cluster.nodesOf("storage"));
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }
}
