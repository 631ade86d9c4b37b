package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the target of a live migration knows the instance, whatever happens to its definition,
 * its source and the leader. As with a real hypervisor, the instance arrives during {@code
 * migrate_to}, without any action on the target. The source and first leader is a.
 */
class MigrationReservationTest extends MutualExclusionSteps {
  private static final String META = " meta allow-migrate=true";
  private static final String OLD = "primitive db Dummy params state=old" + META;
  private static final String NO_PROBES = "\nproperty enable-startup-probes=false";

  /** The tasks for which the target has called the agent. */
  private final List<String> calls = new ArrayList<>();

  static Stream<Arguments> edits() {
    String rule =
        "primitive db Dummy params 2: rule #uname ne none state=old params 1: state=new" + META;
    String template = "rsc_template t Dummy params state=old\nprimitive db @t" + META;
    String group = "primitive db Dummy" + META + "\ngroup g db params state=old";
    return Stream.of(
        Arguments.of(OLD, OLD.replace("=old", "=new")),
        Arguments.of(OLD, OLD.replace("Dummy", "Delay")),
        Arguments.of(rule, rule.replace(" ne ", " eq ")),
        Arguments.of(template, template.replace("=old", "=new")),
        Arguments.of(group, group.replace("=old", "=new")));
  }

  @ParameterizedTest
  @MethodSource("edits")
  void redefinedInstanceIsStoppedWithItsOldDefinition(String before, String after) {
    beginMigration(before, "c");
    configure(on("b", after));
    arriveAndLoseSource("c");

    assertRunsOn("b");
    assertEquals(Set.of(), reportedHolders());
  }

  @ParameterizedTest
  @CsvSource({"c, true", "c, false", "x, true"})
  void deletedInstanceIsStoppedOnItsTarget(String target, boolean fencing) {
    String options = NO_PROBES + "\nproperty stonith-enabled=" + fencing;
    beginMigration(OLD + options, target);
    configure(options);
    arriveAndLoseSource(target);

    assertRunsOn();
    assertEquals(Set.of(), reportedHolders());
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void rebootedTargetReservesTheInstanceAgain(String target) {
    beginMigration(OLD + NO_PROBES, target);
    reboot(target);
    configure(NO_PROBES);
    arriveAndLoseSource(target);

    assertRunsOn();
  }

  /** The leader withholds the parameters of a banned resource, so only the reservation has them. */
  @Test
  void executorStopsArrivedInstanceThatIsBannedFromIt() {
    beginMigration(OLD, "x");
    configure(on("b", OLD) + "location ban db -inf: x");
    arriveAndLoseSource("x");

    assertRunsOn("b");
  }

  @Test
  void probeBeforeTheArrivalDoesNotReleaseTheTarget() {
    beginMigration(OLD, "c");
    // A leader probes the target only if it does not see the migration on a connected source.
    cluster.fencingWorks(false);
    cluster.partition(List.of("a"), List.of("b", "c", "x"));
    cluster.run(10_000);
    submit(new Event.HistoryCleared("db", "c", false));
    assertTrue(calls.contains("monitor"), calls::toString);
    configure("");
    arriveAndLoseSource("c");
    cluster.fencingWorks(true);
    ask(new Command.FenceNow("a", "off"));
    cluster.run(120_000);

    assertRunsOn();
  }

  @Test
  void targetThatRejoinsAfterTheSourceHasStoppedGetsTheOldDefinition() {
    beginMigration(OLD, "c");
    cluster.fencingWorks(false);
    cluster.machine("c").powerOff();
    configure("");
    cluster.virtual.machine("c").powerOn();
    cluster.virtual.actualState().move("db", "a", "c");
    cluster.run(120_000);

    cluster.machine("c").start();
    cluster.run(60_000);

    assertRunsOn();
  }

  @Test
  void nextLeaderTakesTheDefinitionForRebootedTargetFromTheSource() {
    beginMigration(OLD, "c");
    configure(on("b", OLD.replace("=old", "=new")));
    cluster.machine("a").step(new MemberInput.Outranked("the test"));
    cluster.run(10_000);
    reboot("c");
    arriveAndLoseSource("c");

    assertRunsOn("b");
  }

  @Test
  void targetOfInheritedMigrationLeavesOnlyAfterItHasEnded() {
    beginMigration(OLD, "c");
    cluster.machine("a").step(new MemberInput.Outranked("the test"));
    cluster.run(10_000);
    submit(new Event.ShutdownRequested("c"));
    cluster.run(180_000);

    assertFalse(cluster.machine("c").up());
    assertEquals(1, cluster.nodesOf("db").size());
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void targetThatWasFencedBeforeTheArrivalIsFencedAgain() {
    beginMigration(OLD, "c");
    ask(new Command.FenceNow("c", "off"));
    cluster.virtual.machine("c").powerOn();
    cluster.virtual.actualState().move("db", "a", "c");
    cluster.run(180_000);

    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
    assertEquals(2, cluster.fenced.size());
  }

  @Test
  void migrationWithParametersForEachNodeDoesNotStopTheInstanceOnItsTarget() {
    beginMigration(
        "primitive db Dummy params 2: rule #uname eq c state=c params 1: state=a" + META, "c");
    cluster.run(120_000);

    assertEquals(List.of("migrate_from"), calls);
    assertRunsOn("c");
  }

  private static String on(String node, String resources) {
    return resources + "\nop_defaults timeout=120s\nlocation home db 100: " + node + "\n";
  }

  @Test
  void targetWithoutQuorumStopsInstanceThatArrivedFromLostSource() {
    beginMigration(OLD + NO_PROBES, "c");
    cluster.fencingWorks(false);
    cluster.partition(List.of("a"), List.of("b", "c", "x"));
    cluster.run(10_000);
    submit(new Event.HistoryCleared("db", null, false));
    cluster.machine("b").powerOff();
    arriveAndLoseSource("c");

    assertRunsOn();
  }

  /** The result of {@code migrate_to} will arrive, and a probe could find the instance twice. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void targetWithoutQuorumIsNotProbedDuringMigrationFromConnectedSource(boolean refresh) {
    members = List.of("a", "b", "c", "d", "e");
    beginMigration(OLD + NO_PROBES + "\nproperty no-quorum-policy=freeze", "b");
    cluster.fencingWorks(false);
    calls.clear();
    List.of("c", "d", "e").forEach(node -> cluster.machine(node).powerOff());
    cluster.run(10_000);
    if (refresh) {
      submit(new Event.HistoryCleared("db", null, false));
    }
    cluster.run(10_000);

    assertEquals(List.of(), calls);
  }

  /**
   * The history still shows an unfinished migration, but its source has nothing left to migrate.
   */
  @ParameterizedTest
  @ValueSource(strings = {"b", "c"})
  void migrationIsNotCompletedAfterRecoveryOnThirdNode(String preferred) {
    String resources = OLD + "\nproperty stonith-enabled=false no-quorum-policy=freeze";
    beginMigration(resources, "c");
    cluster.partition(List.of("c"), List.of("a", "b", "x"));
    configure(on("b", resources));
    cluster.run(90_000);
    assertRunsOn("b");

    cluster.heal();
    configure(on(preferred, resources));
    cluster.run(60_000);

    assertRunsOn(preferred);
    assertEquals(Set.of(), reportedHolders());
  }

  /** The target counts as lost again if the migration succeeds, and only a member can be fenced. */
  @Test
  void fencedTargetStaysMemberUntilTheMigrationHasEnded() {
    beginMigration(OLD, "c");
    cluster.machine("c").powerOff();
    cluster.run(5_000);
    ask(new Command.RemoveMember("c"));
    assertTrue(isMember("c"));

    cluster.run(90_000);

    assertFalse(isMember("c"));
    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
    assertEquals(Set.of(), reportedHolders());
  }

  /** The instance limit of the clone has room for both the source and the target. */
  @ParameterizedTest
  @CsvSource({"x, Dummy", "x, Delay", "a, Delay"})
  void cloneIsNotStartedOnTheTargetBeforeTheMigrationHasEnded(String source, String agent) {
    beginMigration(OLD, source, "c");
    submit(new Event.HistoryCleared(null, null, false));
    cluster.fencingWorks(false);
    cluster.virtual.network().isolate(source);
    reboot("c");
    cluster.fencingWorks(false);
    configure(
        "primitive db %s\nclone dbs db\nlocation l dbs resource-discovery=never -inf: %s"
            .formatted(agent, source));
    cluster.virtual.network().reconnect(source);
    cluster.run(10_000);
    assertFalse(calls.contains("start"), calls::toString);

    cluster.run(120_000);

    assertRunsOn("b", "c", source.equals("a") ? "x" : "a");
  }

  /** Each stop on the target leaves the reservation, and so unblocks nothing. */
  @Test
  void stopOnTheTargetIsNotRepeatedWhileTheSourceCannotBeFenced() {
    beginMigration(OLD, "x", "c");
    cluster.virtual.network().isolate("x");
    reboot("c");
    cluster.fencingWorks(false);
    calls.clear();

    cluster.run(30_000);

    assertEquals(List.of(), calls);
  }

  private boolean isMember(String node) {
    return Members.of(cluster.machine("a").state().cib()).orElseThrow().names().contains(node);
  }

  private void beginMigration(String resources, String target) {
    beginMigration(resources, "a", target);
  }

  private void beginMigration(String resources, String source, String target) {
    start(on(source, resources));
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void called(String node, OperationRequest request) {
            if (node.equals(target) && request.resource().equals("db")) {
              calls.add(request.task());
            }
          }
        });
    cluster.migrationMs = 60_000;
    configure(on(target, resources));
    assertTrue(cluster.performed.stream().anyMatch(each -> each.request().is(Task.MIGRATE_TO)));
    cluster.migrationMs = 10;
  }

  private void reboot(String node) {
    cluster.fencingWorks(false);
    cluster.machine(node).powerOff();
    cluster.machine(node).start();
    cluster.run(10_000);
    cluster.fencingWorks(true);
  }

  private void arriveAndLoseSource(String target) {
    cluster.virtual.actualState().move("db", "a", target);
    cluster.machine("a").powerOff();
    cluster.run(120_000);
  }
}
