package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code two_node} with {@code no-quorum-policy=suicide} when the Kafka brokers fail. */
class SelfFencingPairTest {
  private static final String CIB =
      ScriptedCluster.cib(true, "a")
          .replace(
              "</cluster_property_set>",
              "<nvpair id='p' name='no-quorum-policy' value='suicide'/></cluster_property_set>")
          .replace(
              "</operations>",
              """
              <op id='t' name='migrate_to' interval='0' timeout='120s'/></operations>
              <meta_attributes id='e'><nvpair id='live' name='allow-migrate' value='true'/>
              </meta_attributes>
              """);

  private final ScriptedCluster two =
      new ScriptedCluster(EnumSet.of(ScriptedCluster.QuorumOption.TWO_NODE), CIB, "a", "b");

  @BeforeEach
  void useBrokers() {
    two.virtual.network().useBrokers();
  }

  @AfterEach
  void assertNeverActiveTwice() {
    assertEquals(List.of(), two.virtual.actualState().drainViolations());
  }

  private void start() {
    two.startAll();
    two.settle();
    two.run(15_000);
  }

  /** Interrupts the brokers for 30 s, and returns once a member has begun to fence itself. */
  private void interruptUntilFencingOf(String member) {
    SortedMap<String, Long> durationsMs = new TreeMap<>();
    two.machines.keySet().forEach(name -> durationsMs.put(name, 30_000L));
    two.virtual.network().interruptBrokers(durationsMs, false);
    two.until(() -> two.fenced.stream().anyMatch(call -> call.request().target().equals(member)));
  }

  @ParameterizedTest
  @CsvSource({"50", "30000"})
  void memberThatHasFencedItselfFromStorageDoesNotRegainQuorum(long fencingMs) {
    two.virtual.fencer().disablePowerSwitching();
    start();
    two.fencingMs = fencingMs;
    two.performed.clear();

    two.virtual
        .network()
        .interruptBrokers(new TreeMap<>(Map.of("a", 25_000L, "b", 25_000L)), false);
    two.run(90_000);

    assertEquals(
        List.of("a", "b"),
        two.fenced.stream().map(action -> action.request().target()).sorted().toList());
    assertEquals(
        List.of(), two.performed.stream().filter(it -> it.request().startsInstance()).toList());
  }

  @Test
  void memberThatIsFencingItselfDoesNotLeadAlone() {
    two.addExecutor("x");
    start();
    two.fencingMs = 50_000;

    two.virtual
        .network()
        .interruptBrokers(new TreeMap<>(Map.of("a", 25_000L, "b", 25_000L, "x", 25_000L)), false);
    two.run(65_000);

    assertEquals(
        List.of("a", "b"),
        two.fenced.stream().map(action -> action.request().target()).sorted().toList());
  }

  /** Its service has not restarted, so it has still seen its peer. */
  @ParameterizedTest
  @CsvSource({"a, b, 50", "b, a, 50", "a, b, 15000", "b, a, 15000"})
  void memberThatFailsToFenceItselfContinuesAlone(String survivor, String peer, long fencingMs) {
    start();
    two.fencingMs = fencingMs;
    two.virtual.fencer().setBroken(survivor, true);

    interruptUntilFencingOf(survivor);
    two.machine(peer).powerOff();
    two.run(200_000);

    assertEquals(Set.of(survivor), two.nodesOf("db"));
  }

  /** Neither device works, so the partitioned members both regain their quorum. */
  @ParameterizedTest
  @ValueSource(longs = {50, 15_000})
  void membersThatBothFailToFenceThemselvesDoNotMoveResources(long fencingMs) {
    start();
    two.fencingMs = fencingMs;
    two.fencingWorks(false);

    interruptUntilFencingOf("b");
    two.partition(List.of("a"), List.of("b"));
    two.run(200_000);
    assertFalse(two.nodesOf("db").contains("b"), two::describe);

    two.heal();
    two.run(200_000);
    assertEquals(Set.of("a"), two.nodesOf("db"), two::describe);
  }

  /** The agent times out after 60 s, so each member has quorum again before it loses power. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recoversFromSelfFencingThatActsAfterItsTimeout(boolean partitioned) {
    start();
    two.fencingMs = 90_000;

    interruptUntilFencingOf("b");
    if (partitioned) {
      two.partition(List.of("a"), List.of("b"));
    }
    two.run(10_000);
    two.fencingMs = 50;
    two.until(() -> !two.machine("a").up() && !two.machine("b").up());
    two.heal();
    two.run(120_000);
    two.machines.values().stream().filter(it -> !it.up()).forEach(ScriptedCluster.Machine::start);
    two.run(200_000);

    assertEquals(Set.of("a"), two.nodesOf("db"), two::describe);
  }

  @ParameterizedTest
  @CsvSource({"a, b", "b, a"})
  void survivorRecoversResourceThatWasMigrating(String survivor, String peer) {
    start();
    two.migrationMs = 100_000;
    Element configuration = two.machine("a").state().cib().child("configuration").copy();
    configuration.child("constraints").child("rsc_location").set("node", "b");
    two.machine("a").answer(new Command.ChangeConfiguration(null, configuration, "move", "test"));
    two.until(() -> two.performed.stream().anyMatch(it -> it.request().is(Task.MIGRATE_TO)));
    two.virtual.fencer().setBroken(survivor, true);

    interruptUntilFencingOf("b"); // The source is fenced only after its migration has ended.
    two.machine(peer).powerOff();
    two.run(400_000);

    assertEquals(Set.of(survivor), two.nodesOf("db"), two::describe);
  }

  @Test
  void outageInMaintenanceModeTouchesNothing() {
    start();
    two.setProperty("maintenance-mode", "true");
    two.settle();
    two.performed.clear();

    two.virtual
        .network()
        .interruptBrokers(new TreeMap<>(Map.of("a", 60_000L, "b", 60_000L)), false);
    two.run(120_000);

    assertEquals(List.of(), two.fenced);
    assertEquals(Set.of("a"), two.nodesOf("db"));
    assertTrue(two.machine("b").state().quorate(), two::describe);
  }

  /** With three votes, the majority decides, and one member is not enough. */
  @Test
  void memberOfThreeThatFailsToFenceItselfDoesNotContinueAlone() {
    start();
    two.machine("a")
        .answer(new Command.AddMembers(List.of(new Command.MemberAddress("c", List.of()))));
    two.add(two.virtual.addMachine("c")).start();
    two.settle();
    two.run(15_000);
    two.virtual.fencer().setBroken("b", true);

    interruptUntilFencingOf("b");
    two.machine("a").powerOff();
    two.machine("c").powerOff();
    two.run(200_000);

    assertFalse(two.machine("b").state().quorate(), two::describe);
    assertEquals(Set.of(), two.nodesOf("db"));
  }

  /** The third member has never started, so it has no vote. */
  @Test
  void memberContinuesAloneBeforeAnAddedMemberHasJoined() {
    start();
    two.machine("a")
        .answer(new Command.AddMembers(List.of(new Command.MemberAddress("c", List.of()))));
    two.settle();
    two.virtual.fencer().setBroken("b", true);

    interruptUntilFencingOf("b");
    two.machine("a").powerOff();
    two.run(200_000);

    assertEquals(Set.of("b"), two.nodesOf("db"), two::describe);
  }
}
