package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.AgentFault;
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

/** Tests that a possible holder causes no avoidable outage, and that an operator can release it. */
class HolderAvailabilityTest extends MutualExclusionSteps {
  private static final String SECOND = "location second db 50: b\n";
  private static final String HOME = preferring("c") + SECOND;

  private void failAlways(String node, String task, int exitCode) {
    cluster.virtual.actualState().arm(new AgentFault("db", node, task, exitCode, false, "", -1));
  }

  private void stopByHand(String node) {
    cluster.virtual.actualState().injectServiceFailure("db", node, ExitCode.NOT_RUNNING);
  }

  private void refresh() {
    submit(new Event.HistoryCleared(null, null, false));
  }

  private void leaveAfterFailedProbe() {
    submit(new Event.AttributeChanged("c", "maintenance", "true"));
    failAlways("c", "probe", ExitCode.ERROR);
    submit(new Event.HistoryCleared("db", "c", false));
    submit(new Event.ShutdownRequested("c"));
  }

  private void assertUndisturbed() {
    assertEquals(
        List.of(),
        cluster.performed.stream()
            .map(PerformOperation::request)
            .filter(each -> !each.agent().isFenceDevice())
            .filter(each -> each.is(Task.STOP) || each.is(Task.DEMOTE))
            .map(OperationRequest::key)
            .toList());
  }

  private void assertRejected(Element cib) {
    Command change =
        new Command.ChangeConfiguration(null, cib.child("configuration"), "t", "test")
            .withOverrides(true, 0);
    String reason =
        assertInstanceOf(Reply.Refused.class, cluster.machine("b").answer(change)).text();
    assertTrue(reason.contains("rulemaker resource release db c --force"), reason);
  }

  @ParameterizedTest
  @CsvSource({"c, 5, true", "c, 2, false", "x, 5, false", "x, 2, true"})
  void doubtfulInstanceIsStoppedBeforeItStartsElsewhere(String node, int code, boolean restart) {
    start(preferring(node) + SECOND);
    configure(preferring(node) + SECOND + MAINTENANCE);
    failAlways(node, "probe", code);
    if (restart) {
      submit(new Event.ShutdownRequested(node));
      cluster.machine(node).start();
      cluster.run(10_000);
    } else {
      refresh();
    }
    assertRunsOn(node);

    configure(preferring(node) + SECOND);

    assertRunsOn("b");
    assertEquals(List.of(), cluster.fenced);
    assertEquals(Set.of(), reportedHolders());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void instanceThatAgentCannotStopIsBlockedUntilItIsReleased(boolean leaves) {
    start(HOME);
    failAlways("c", "probe", ExitCode.NOT_INSTALLED);
    failAlways("c", "stop", ExitCode.NOT_INSTALLED);
    refresh();
    assertRejected(parse(""));
    if (leaves) {
      submit(new Event.ShutdownRequested("c"));
      assertNotNull(cluster.machine("c").left);
    }
    assertRunsOn("c");

    stopByHand("c");
    ask(new Command.ReleaseResource("db", "c"));
    assertRunsOn("b");

    refresh();
    assertEquals(List.of(), cluster.fenced);
    assertEquals(Set.of(), reportedHolders());
    assertEquals(Set.of(), cluster.machine("b").records().leftRunning());
  }

  @Test
  void releaseKeepsInstanceThatProbeFindsActive() {
    start(HOME);
    assertInstanceOf(
        Reply.Refused.class, cluster.machine("b").answer(new Command.ReleaseResource("db", "c")));
    failAlways("c", "probe", ExitCode.NOT_INSTALLED);
    failAlways("c", "stop", ExitCode.NOT_INSTALLED);
    refresh();
    cluster.virtual.actualState().repair("db", "c");

    ask(new Command.ReleaseResource("db", "c"));

    assertEquals(1, cluster.nodesOf("db").size());
    assertEquals(List.of(), cluster.fenced);
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void resourceThatIsRenamedInMaintenanceIsNotStopped(String node) {
    String renamed = preferring(node).replace("db", "db2");
    start(preferring(node));
    cluster.virtual.actualState().place(node, "db2", ActualState.Service.RUNNING);
    cluster.performed.clear();

    configure(renamed + MAINTENANCE);
    refresh();
    configure(renamed);

    assertUndisturbed();
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void holderThatHasShutDownPreventsRenameAndDeletionOfItsNode() {
    start(HOME);
    configure(HOME + MAINTENANCE);
    submit(new Event.ShutdownRequested("c"));
    Element withoutNode = parse(DB);
    withoutNode.findAll(each -> "c".equals(each.get("uname"))).forEach(Element::detach);

    assertRejected(parse(HOME.replace("db", "db2")));
    assertRejected(withoutNode);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "c"})
  void frozenMemberRestartsItsOwnFailedResource(String node) {
    start(preferring(node) + "property no-quorum-policy=freeze\n");
    Stream.of("a", "b", "c")
        .filter(other -> !other.equals(node))
        .forEach(other -> cluster.machine(other).powerOff());
    cluster.run(30_000);

    stopByHand(node);
    cluster.run(30_000);

    assertRunsOn(node);
  }

  static Stream<Arguments> disruptiveChanges() {
    String home = preferring("b");
    String group = home + "primitive ip Dummy\ngroup g ip db\n";
    String ordered =
        home
            + "primitive ip Dummy meta requires=quorum\nlocation l ip 9: b\norder o Mandatory: ip db\n";
    String promoted = PROMOTED_ON_C.replace("eq c", "eq b");
    return Stream.of(true, false)
        .flatMap(
            lost ->
                Stream.of(
                    Arguments.of(lost, home, home + "location move db inf: a\n"),
                    Arguments.of(lost, home, home.replace("Dummy", "Dummy params state=/new")),
                    Arguments.of(lost, group, group + "location move g inf: a\n"),
                    Arguments.of(
                        lost, group, group.replace("ip Dummy", "ip Dummy params state=/new")),
                    Arguments.of(
                        lost, group, group.replace("group g", "primitive fs Dummy\ngroup g fs")),
                    Arguments.of(lost, ordered, ordered + "location move ip inf: a\n"),
                    Arguments.of(
                        lost, promoted, promoted.replace("Stateful", "Stateful params state=/new")),
                    Arguments.of(lost, promoted, promoted.replace("eq b", "eq a"))));
  }

  @ParameterizedTest
  @MethodSource("disruptiveChanges")
  void changeWaitsUntilItsStartIsPossible(boolean lost, String before, String after) {
    start(before);
    cluster.fencingWorks(false);
    if (!lost) {
      leaveAfterFailedProbe();
    }
    cluster.machine("c").powerOff();
    cluster.run(10_000);
    cluster.performed.clear();

    configure(after);
    assertUndisturbed();

    ask(new Command.ConfirmDown("c"));
    assertTrue(
        cluster.performed.stream()
            .map(PerformOperation::request)
            .anyMatch(each -> each.resource().equals("db") && each.type().isActivating()));
  }

  @Test
  void lostExecutorDoesNotBlockResourceThatIsBannedFromIt() {
    start(HOME + "location never db -inf: x\n");
    cluster.fencingWorks(false);
    cluster.machine("x").powerOff();
    cluster.run(10_000);

    submit(new Event.AttributeChanged("c", "standby", "true"));

    assertRunsOn("b");
  }

  static Stream<String> prerequisites() {
    return Stream.of(
        HOME + "order o Mandatory: db app\n",
        HOME + "primitive ip Dummy\ngroup g ip db\norder o Mandatory: g app\n",
        PROMOTED_ON_C + "order o Mandatory: dbs:promote app:start\n");
  }

  @ParameterizedTest
  @MethodSource("prerequisites")
  void resourceThatWasLeftRunningDoesNotStopItsDependents(String prerequisite) {
    String managed = "primitive app Dummy\nlocation l app inf: a\n" + prerequisite;
    start(managed);
    configure(managed + MAINTENANCE);
    submit(new Event.ShutdownRequested("c"));
    cluster.performed.clear();

    configure(managed);

    assertUndisturbed();
    assertEquals(1, cluster.nodesOf("app").size());
  }

  @Test
  void renamedResourceIsStoppedIfItsNewIdCannotBeProbed() {
    String renamed = HOME.replace("db", "db2") + "property enable-startup-probes=false\n";
    start(HOME);
    configure(renamed + MAINTENANCE);
    refresh();

    configure(renamed);

    assertRunsOn();
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void resourceThatIsDeletedInMaintenanceIsStoppedUnlessItIsRefreshed(String node) {
    start(preferring(node) + preferring(node).replace("db", "other").replace("home", "too"));
    configure(MAINTENANCE);
    submit(new Event.HistoryCleared("db", null, false));

    configure("");

    assertRunsOn(node);
    assertEquals(0, cluster.nodesOf("other").size());
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void deferredPrerequisiteBlocksItsNewDependents() {
    start(preferring("b"));
    leaveAfterFailedProbe();
    cluster.performed.clear();

    configure(
        preferring("b")
            + """
        primitive fs Dummy
        primitive app Dummy
        group g app
        order first Mandatory: fs db
        order second Mandatory: fs g
        """);

    assertUndisturbed();
    assertEquals(0, cluster.nodesOf("fs").size() + cluster.nodesOf("app").size());
  }

  @Test
  void repeatedRefreshIsProbedAtOnceIfProbesAreDisabled() {
    start(PROMOTED_ON_C + "property enable-startup-probes=false\n");

    for (int round = 1; round <= 2; round++) {
      cluster
          .machine("a")
          .answer(new Command.SubmitEvent(new Event.HistoryCleared(null, null, false)));
      cluster.run(2_000);

      assertEquals(Set.of(), reportedHolders(), "refresh " + round);
    }
  }

  @Test
  void statusIsNotIdleBeforeItReportsAResourceThatARefreshHasHidden() {
    start(preferring("c") + "property enable-startup-probes=false\n");
    List<MemberMessage.StatusUpdate> idle = new ArrayList<>();
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void stepped(String node, MemberInput input) {
            if (input instanceof MemberInput.MessageReceived received
                && received.message() instanceof MemberMessage.StatusUpdate update
                && update.settled()) {
              idle.add(update);
            }
          }
        });

    refresh();

    assertTrue(idle.get(0).root().has(Holder.REPORTED));
  }

  @Test
  void runningInstanceIsNotStartedAgainIfProbesAreDisabled() {
    start(PROMOTED_ON_C + "property enable-startup-probes=false\n");
    cluster.performed.clear();

    refresh();

    assertUndisturbed();
    assertTrue(
        cluster.performed.stream()
            .map(PerformOperation::request)
            .noneMatch(each -> each.resource().equals("db") && each.is(Task.START)));
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void notificationDoesNotReplaceTheProbeAfterARefresh() {
    String notified = PROMOTED_ON_C.replace("promotable=true", "promotable=true notify=true");
    start(notified + "property enable-startup-probes=false\n");
    cluster.performed.clear();
    cluster.virtual.watch(
        new Watcher() {
          private boolean refreshed;

          @Override
          public void ordered(String instance, PerformOperation action) {
            if (action.request().is(Task.NOTIFY) && action.node().equals("c") && !refreshed) {
              refreshed = true;
              Event refresh = new Event.HistoryCleared(null, "c", false);
              cluster.machine("a").ask(new Command.SubmitEvent(refresh));
            }
          }
        });

    submit(new Event.AttributeChanged("b", "standby", "on"));

    assertEquals(
        List.of(), cluster.performed.stream().filter(it -> it.request().is(Task.START)).toList());
    assertEquals(Set.of("c"), cluster.virtual.actualState().promotedNodesOf("db"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "clone dbs db meta clone-max=1\n"})
  void frozenMemberDoesNotRestartFormerCloneThatStillRunsElsewhere(String clone) {
    String frozen = DB + "property no-quorum-policy=freeze\n";
    start(frozen + "clone dbs db\n");
    String delayed = frozen + "property transition-delay=60s\n";
    configure(delayed + "clone dbs db\n");
    configure(delayed + clone);
    Stream.of("a", "b", "c", "x").forEach(node -> cluster.machine(node).kill());
    cluster.machine("c").start();
    cluster.run(200_000);
    stopByHand("c");

    cluster.run(200_000);

    assertRunsOn("a", "b", "x");
  }

  /** The start stays pending on the lost node for as long as its fencing fails. */
  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void startOnALostNodeIsNotRepeatedOnTheNodeThatHasTakenOver(String lost) {
    String db = "primitive db Dummy meta requires=quorum\nlocation second db 50: b\n";
    start("");
    cluster.fencingWorks(false);
    cluster.startMs = 30_000;
    configure(db + "location home db 100: " + lost + "\n");
    cluster.startMs = 100;
    cluster.machine(lost).powerOff();
    cluster.run(30_000);
    submit(new Event.AttributeChanged("a", "master-unrelated", "1"));
    cluster.performed.clear();

    submit(new Event.AttributeChanged("a", "master-unrelated", "2"));

    assertEquals(List.of(), cluster.performed);
  }

  @Test
  void failedProbeExpiresWithoutAnotherEvent() {
    start(HOME + "rsc_defaults failure-timeout=60s\n");
    cluster.virtual.actualState().arm(new AgentFault("db", "c", "probe", 4, false, "", 1));
    refresh();
    assertRunsOn("b");

    cluster.run(70_000);

    assertRunsOn("c");
  }
}
