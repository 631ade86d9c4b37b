package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.agents.AgentEnvironment;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.ScriptedCluster.Machine;
import io.rulemaker.membership.executor.ExecutorNode;
import io.rulemaker.simulator.ActualState.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests executors, which have no vote and follow the leader of a quorate partition (L-38). */
class ExecutorNodeTest {
  private static final String ONLY_EXECUTORS =
      """
      <constraints><rsc_location id="only" rsc="db"><rule id="r" score="-INFINITY">
      <expression id="e" attribute="#kind" operation="ne" value="remote"/></rule></rsc_location>
      </constraints>
      """;

  /**
   * Returns a cluster with members a, b and c, and executors x and y. The resource db runs on an
   * executor.
   */
  static ScriptedCluster cluster(boolean fencing) {
    String cib = ScriptedCluster.cib(fencing).replace("<constraints/>", ONLY_EXECUTORS);
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.addExecutor("x");
    cluster.addExecutor("y");
    cluster.startAll();
    cluster.settle();
    cluster.until(() -> cluster.nodesOf("db").size() == 1);
    cluster.settle();
    return cluster;
  }

  /**
   * An executor can have a higher term than the leader if all members were replaced but the
   * executor was not.
   */
  @Test
  void registersExecutorThatHasHigherTermThanLeader() {
    ScriptedCluster cluster = cluster(false);
    Machine executor = host(cluster);
    MemberDocument stored = executor.disk();
    cluster.machines.values().forEach(Machine::powerOff);
    executor.disk(new MemberDocument(1_000_000, stored.writtenIn(), stored.cib()));
    cluster.startAll();
    cluster.run(ScriptedCluster.ISOLATION_TIMEOUT_MS + 5 * ScriptedCluster.LEASE_MS);
    assertTrue(cluster.machine("b").state().term() > 1_000_000, cluster.describe());
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  /** Any member may treat the report of a higher term as a registration in that term. */
  @Test
  void reportsOnlyTheTermOnItsDiskToOutdatedLeader() {
    QuorumCounter.Settings quorum = QuorumCounter.Settings.majorityOf(Set.of("a", "b"));
    var executor = new ExecutorNode(new MemberSettings("x", "demo", quorum, 1_000, "x-1"), 0, null);
    executor.step(new MemberInput.ViewChanged(new ClusterView(1, List.of("a", "b", "x"))), 0);
    executor.step(heartbeat("a", 64), 0);
    executor.step(new MemberInput.StoreFailed(1, "read-only file system"), 0);
    executor.step(heartbeat("b", 129), 60_000);
    assertEquals(List.of(), registeredTerms(executor.step(heartbeat("a", 64), 60_000)));

    executor.step(new MemberInput.Stored(2), 60_000);
    assertEquals(List.of(129L, 129L), registeredTerms(executor.step(heartbeat("a", 64), 120_000)));
  }

  private static MemberInput heartbeat(String leader, long term) {
    return new MemberInput.MessageReceived(
        leader,
        new MemberMessage.Heartbeat(
            term,
            0,
            List.of(leader),
            /* quorate= */ true,
            /* allMembersSeen= */ true,
            ConfigurationVersion.OLDEST,
            0,
            List.of(),
            1_000,
            /* watchdogsReleased= */ false,
            Map.of(),
            null,
            false));
  }

  private static List<Long> registeredTerms(List<MemberOutput> outputs) {
    List<Long> terms = new ArrayList<>();
    for (MemberOutput output : outputs) {
      if (output instanceof MemberOutput.Send send
          && send.message() instanceof MemberMessage.RegisterExecutor registration) {
        terms.add(registration.term());
      }
    }
    return terms;
  }

  /** Without a recall, a lost stop would time out, and the healthy executor would be fenced. */
  @Test
  void repeatsActionWhoseDispatchWasLost() {
    ScriptedCluster cluster = cluster(true);
    Machine source = host(cluster);
    cluster.virtual.network().delivery().losesAll(MemberMessage.Dispatch.class);
    cluster
        .machine("a")
        .ask(new Command.SubmitEvent(new Event.AttributeChanged(source.name, "standby", "on")));
    cluster.run(2_000);
    assertEquals(source, host(cluster));
    cluster.virtual.network().delivery().delivers(MemberMessage.Dispatch.class);
    cluster.run(13_000);
    assertEquals(other(cluster, source), host(cluster));
    assertEquals(List.of(), cluster.fenced);
  }

  private static Machine host(ScriptedCluster cluster) {
    return cluster.machine(cluster.nodesOf("db").iterator().next());
  }

  private static Machine other(ScriptedCluster cluster, Machine executor) {
    return cluster.machine(executor.name.equals("x") ? "y" : "x");
  }

  /** Restarts the service of an executor, which rejoins because it cannot be fenced. */
  private static void restartService(ScriptedCluster cluster, Machine executor) {
    cluster.fencingWorks(false);
    executor.kill();
    executor.start();
  }

  /** Queries the cluster state through an executor, which forwards the request to the leader. */
  private static Reply.State state(Machine executor) {
    return (Reply.State) executor.answer(new Command.Query());
  }

  private static List<String> performed(ScriptedCluster cluster, String task) {
    return cluster.performed.stream()
        .filter(action -> action.request().resource().equals("db"))
        .filter(action -> action.request().task().equals(task))
        .map(action -> action.request().node())
        .toList();
  }

  @Test
  void executorRunsResourcesButDoesNotVote() {
    ScriptedCluster cluster = cluster(true);
    Machine host = host(cluster);
    assertTrue(Set.of("x", "y").contains(host.name));
    Reply.State state = state(host);
    assertEquals(host.name, state.node());
    assertEquals("a", state.leader());
    assertEquals(Set.of("a", "b", "c"), Set.copyOf(state.members()));
    cluster.machine("a").powerOff();
    cluster.machine("b").powerOff();
    cluster.run(5_000);
    assertFalse(cluster.machine("c").state().quorate(), "executors have no vote");
  }

  @Test
  void fencesLostExecutorBeforeRecoveringItsResources() {
    ScriptedCluster cluster = cluster(true);
    Machine host = host(cluster);
    cluster.fencingWorks(false);
    host.kill();
    cluster.run(5_000);
    assertEquals(Set.of(host.name), cluster.nodesOf("db"), cluster.describe());
    assertFalse(cluster.fenced.isEmpty());
    assertEquals(host.name, cluster.fenced.get(0).request().target());
    cluster.fencingWorks(true);
    cluster.machine("a").answer(new Command.SubmitEvent(new Event.AttributeChanged("a", "k", "v")));
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of(other(cluster, host).name)));
  }

  @Test
  void recoversResourcesOfLostExecutorWhenFencingIsDisabled() {
    ScriptedCluster cluster = cluster(false);
    Machine host = host(cluster);
    host.powerOff();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of(other(cluster, host).name)));
    cluster.settle();
    host.start();
    cluster.settle();
    cluster.run(5_000);
    assertEquals(1, cluster.nodesOf("db").size());
    assertTrue(
        ScriptedCluster.text(cluster.machine("a").state().cib()).contains("db_last_0"),
        "resources on executors are known");
  }

  @Test
  void doesNotRestartResourcesAfterLeaderFailover() {
    ScriptedCluster cluster = cluster(true);
    Machine host = host(cluster);
    int started = performed(cluster, "start").size();
    cluster.machine("a").powerOff();
    cluster.settle();
    cluster.run(5_000);
    assertEquals("b", cluster.machine("b").state().leader());
    assertEquals(Set.of(host.name), cluster.nodesOf("db"));
    assertEquals(started, performed(cluster, "start").size());
    assertEquals(List.of(), performed(cluster, "stop"));
  }

  /**
   * Regression test: the executor reported the stop to the next leader, but not the pending start.
   */
  @Test
  void doesNotDuplicateStartIssuedByPreviousLeader() {
    ScriptedCluster cluster = cluster(true);
    Machine host = host(cluster);
    cluster.startMs = 10_000;
    cluster.virtual.actualState().injectServiceFailure("db", host.name, 7);
    cluster.until(() -> !performed(cluster, "stop").isEmpty());
    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.until(() -> performed(cluster, "start").size() == 2);
    cluster.machine("a").powerOff();
    cluster.settle();
    assertEquals("b", state(host).leader());
    assertEquals(List.of(host.name, host.name), performed(cluster, "start"));
    assertEquals(Set.of(host.name), cluster.nodesOf("db"));
  }

  /** Regression test: deleted resources are not probed, so the resource ran indefinitely. */
  @Test
  void stopsResourceDeletedWhileExecutorWasDisconnected() {
    ScriptedCluster cluster = cluster(false);
    Machine host = host(cluster);
    cluster.partition(List.of("a", "b", "c"), List.of(host.name));
    cluster.run(5 * ScriptedCluster.LEASE_MS);
    Element configuration = cluster.machine("a").state().cib().child("configuration").copy();
    configuration.child("constraints").removeChildren(any -> true);
    configuration.child("resources").removeChildren(each -> "db".equals(each.id()));
    Command delete = new Command.ChangeConfiguration(null, configuration, "db", "the test");
    assertInstanceOf(Reply.Done.class, cluster.machine("a").answer(delete));
    cluster.settle();
    assertTrue(host.running().contains("db"));
    cluster.heal();
    cluster.settle();
    cluster.run(5_000);
    assertEquals(Set.of(), host.running(), cluster.describe());
  }

  @Test
  void probesRestartedExecutor() {
    ScriptedCluster cluster = cluster(true);
    Machine host = host(cluster);
    cluster.performed.clear();
    restartService(cluster, host);
    cluster.settle();
    cluster.run(5_000);
    assertEquals(Set.of(host.name), cluster.nodesOf("db"), cluster.describe());
    assertTrue(performed(cluster, "monitor").contains(host.name));
    assertEquals(List.of(), performed(cluster, "start"));
  }

  @Test
  void appliesNoQuorumPolicyOnlyAfterIsolationTimeout() {
    ScriptedCluster cluster = cluster(true);
    Machine host = host(cluster);
    cluster.partition(List.of("a", "b", "c"), List.of("x", "y"));
    cluster.fencingWorks(false);
    cluster.run(ScriptedCluster.ISOLATION_TIMEOUT_MS - 1_000);
    assertEquals(Set.of(host.name), cluster.nodesOf("db"));
    assertTrue(host.answer(new Command.Query()).isRefused(Reply.Kind.NO_LEADER));
    cluster.run(3_000);
    assertEquals(Set.of(), cluster.nodesOf("db"), "no-quorum-policy is stop");
    assertTrue(host.answer(new Command.Query()).isRefused(Reply.Kind.ISOLATED));
    cluster.heal();
    cluster.until(() -> cluster.nodesOf("db").size() == 1);
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsResourcesWithoutLeaderOnlyDuringMaintenance(boolean maintenanceHasEnded) {
    ScriptedCluster cluster = cluster(true);
    Set<String> before = cluster.nodesOf("db");
    Machine a = cluster.machine("a");
    Element normal = a.state().cib().child("configuration").copy();
    cluster.setProperty("maintenance-mode", "true");
    cluster.settle();
    if (maintenanceHasEnded) {
      a.answer(new Command.ChangeConfiguration(null, normal, "an option", "the test"));
      cluster.settle();
    }

    cluster.fencingWorks(false);
    cluster.partition(List.of("a", "b", "c"), List.of("x", "y"));
    cluster.run(2 * ScriptedCluster.ISOLATION_TIMEOUT_MS);

    assertEquals(maintenanceHasEnded ? Set.of() : before, cluster.nodesOf("db"));
  }

  /** A file system must not be unmounted while the database on it is still stopping. */
  @Test
  void stopsResourcesOneAtATimeInReverseOrderWhileIsolated() {
    String storage = "<primitive id='fs' class='ocf' provider='heartbeat' type='Dummy'/>";
    String constraints =
        """
        <rsc_colocation id="with" rsc="fs" with-rsc="db" score="INFINITY"/>
        <rsc_order id="after" first="fs" then="db"/></constraints>
        """;
    String cib =
        ScriptedCluster.cib(true)
            .replace("</resources>", storage + "</resources>")
            .replace("<constraints/>", ONLY_EXECUTORS.replace("</constraints>", constraints));
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.until(() -> cluster.nodesOf("db").size() == 1);
    cluster.settle();
    cluster.partition(List.of("a", "b", "c"), List.of("x"));
    cluster.fencingWorks(false);

    cluster.until(() -> performed(cluster, "stop").contains("x"));
    assertEquals(List.of("db"), stoppedOn(cluster, "x"));
    cluster.run(1_000);

    assertEquals(List.of("db", "fs"), stoppedOn(cluster, "x"));
    assertEquals(Set.of(), cluster.machine("x").running());
  }

  @Test
  void allowsConfiguredTimeForStopWhileIsolated() {
    String slow =
        """
        <primitive id="slow" class="ocf" provider="heartbeat" type="Dummy"><operations>
        <op id="slow-start" name="start" interval="0" timeout="30s"/>
        <op id="slow-stop" name="stop" interval="0" timeout="300s"/>
        </operations></primitive></resources>
        """;
    String cib =
        ScriptedCluster.cib(true)
            .replace("</resources>", slow)
            .replace("<constraints/>", ONLY_EXECUTORS.replace("\"db\"", "\"slow\""));
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.until(() -> cluster.nodesOf("slow").contains("x"));
    cluster.settle();
    cluster.fencingWorks(false);

    cluster.partition(List.of("a", "b", "c"), List.of("x"));
    cluster.until(() -> stoppedOn(cluster, "x").contains("slow"));

    OperationRequest stop =
        cluster.performed.stream()
            .map(PerformOperation::request)
            .filter(request -> request.key().equals("slow_stop_0"))
            .findFirst()
            .orElseThrow();
    assertEquals(300_000, stop.timeoutMs());
    Map<String, String> environment = AgentEnvironment.ocf(AgentSettings.standard(), stop);
    assertEquals("300000", environment.get("OCF_RESKEY_CRM_meta_timeout"));
    assertEquals("stop", environment.get("OCF_RESKEY_CRM_meta_name"));
  }

  private static List<String> stoppedOn(ScriptedCluster cluster, String node) {
    return cluster.performed.stream()
        .map(PerformOperation::request)
        .filter(request -> request.task().equals("stop") && request.node().equals(node))
        .map(request -> request.resource())
        .toList();
  }

  @Test
  void shutsDownGracefullyAfterResourcesAreStopped() {
    ScriptedCluster cluster = cluster(true);
    Machine host = host(cluster);
    Reply reply = host.answer(new Command.SubmitEvent(new Event.ShutdownRequested(host.name)));
    assertInstanceOf(Reply.Done.class, reply);
    cluster.until(() -> host.left != null);
    assertEquals("clean: all local resources have stopped", host.left);
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of(other(cluster, host).name)));
    cluster.run(5_000);
    assertEquals(List.of(), cluster.fenced);
  }

  @Test
  void shutsDownGracefullyWithoutLeader() {
    ScriptedCluster cluster = cluster(true);
    Machine host = host(cluster);
    restartService(cluster, host); // After the restart, a probe finds the running resource.
    cluster.settle();
    List.of("a", "b", "c").forEach(name -> cluster.machine(name).powerOff());
    cluster.run(ScriptedCluster.ISOLATION_TIMEOUT_MS / 2);
    Command leave = new Command.SubmitEvent(new Event.ShutdownRequested(host.name));
    assertInstanceOf(Reply.Refused.class, host.answer(leave), "a leader may still return");
    assertEquals(Set.of(host.name), cluster.nodesOf("db"));
    cluster.run(ScriptedCluster.ISOLATION_TIMEOUT_MS);
    assertEquals(Set.of(), cluster.nodesOf("db"), "no-quorum-policy is stop");
    assertInstanceOf(Reply.Done.class, host.answer(leave));
    cluster.until(() -> host.left != null);
    assertTrue(host.left.startsWith("clean: no quorate leader is connected"), host.left);
  }

  /**
   * The executor restarts with two running resources, and the leader is lost after probing only one
   * of them.
   */
  @Test
  void reportsUncleanExitWithoutLeaderIfProbesAreIncomplete() {
    String web = "<primitive id=\"web\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"/>";
    ScriptedCluster cluster =
        new ScriptedCluster(
            with("batch-limit", "1").replace("</resources>", web + "</resources>"), "a", "b", "c");
    Machine x = cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
    cluster.until(() -> x.running().contains("db"));
    cluster
        .virtual
        .actualState()
        .place("x", "web", Service.RUNNING); // Simulate that web was started on x.
    restartService(cluster, x);
    cluster.performed.clear();
    cluster.until(() -> performedOn(cluster, "x").size() == 1);
    List.of("a", "b", "c").forEach(name -> cluster.machine(name).powerOff());
    cluster.run(2 * ScriptedCluster.ISOLATION_TIMEOUT_MS);
    x.answer(new Command.SubmitEvent(new Event.ShutdownRequested("x")));
    cluster.until(() -> x.left != null);
    assertEquals(1, x.running().size(), performedOn(cluster, "x").toString());
    assertTrue(x.left.startsWith("unclean: "), x.left);
  }

  private static List<String> performedOn(ScriptedCluster cluster, String node) {
    return cluster.performed.stream()
        .filter(action -> action.request().node().equals(node))
        .map(action -> action.request().key())
        .toList();
  }

  private static String with(String option, String value) {
    return ScriptedCluster.cib(true)
        .replace("<constraints/>", ONLY_EXECUTORS)
        .replace(
            "</cluster_property_set>",
            "<nvpair id=\"more\" name=\"%s\" value=\"%s\"/></cluster_property_set>"
                .formatted(option, value));
  }

  @Test
  void stopsResourcesBeforeLeavingWithoutLeader() {
    String cib = with("no-quorum-policy", "ignore");
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    Machine x = cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("x")));
    List.of("a", "b", "c").forEach(name -> cluster.machine(name).powerOff());
    cluster.run(ScriptedCluster.ISOLATION_TIMEOUT_MS + 5_000);
    assertEquals(Set.of("x"), cluster.nodesOf("db"), "no-quorum-policy is ignore");
    x.answer(new Command.SubmitEvent(new Event.ShutdownRequested("x")));
    cluster.until(() -> x.left != null);
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  /**
   * The executor must switch to the leader of the majority, even though it can still reach the old
   * leader.
   */
  @Test
  void stopsFollowingLeaderOfMinorityPartition() {
    ScriptedCluster cluster = cluster(true);
    Machine host = host(cluster);
    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.until(() -> "b".equals(leader(host)));
    cluster.until(() -> cluster.nodesOf("db").size() == 1);
    cluster.run(5_000);
    assertEquals("b", leader(host));
    assertEquals(1, cluster.nodesOf("db").size());
    long term = cluster.machine("b").state().term();
    PerformOperation last = cluster.performed.get(cluster.performed.size() - 1);
    assertEquals(term, last.term());
  }

  private static String leader(Machine executor) {
    return executor.answer(new Command.Query()) instanceof Reply.State state
        ? state.leader()
        : null;
  }

  @Test
  void listsExecutorsAsPossiblyActiveUntilTheyLeaveOrAreFenced() {
    ScriptedCluster cluster = cluster(true);
    Machine host = host(cluster);
    Machine other = other(cluster, host);
    assertEquals("a b c x y", cluster.machine("b").nodesUp());
    other.answer(new Command.SubmitEvent(new Event.ShutdownRequested(other.name)));
    cluster.until(() -> other.left != null);
    cluster.settle();
    assertEquals("a b c " + host.name, cluster.machine("b").nodesUp());
    host.powerOff();
    cluster.settle();
    assertEquals("a b c", cluster.machine("b").nodesUp());
  }

  /**
   * An executor rejoins and starts a resource while b is isolated. Then the two members that know
   * about the executor are killed and restarted, and the executor becomes unreachable. Member b
   * never saw the executor rejoin, so the persisted CIB is the only record of it.
   */
  @Test
  void fencesExecutorKnownOnlyFromCibBeforeRecoveringItsResources() {
    String cib =
        ScriptedCluster.cib(true)
            .replace(
                "<constraints/>",
                ONLY_EXECUTORS.replace(
                    "</constraints>",
                    "<rsc_location id=\"l\" rsc=\"db\" score=\"100\" node=\"x\"/></constraints>"));
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    Machine x = cluster.addExecutor("x");
    cluster.addExecutor("y");
    cluster.startAll();
    cluster.settle();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("x")));
    x.answer(new Command.SubmitEvent(new Event.ShutdownRequested("x")));
    cluster.until(() -> x.left != null && cluster.nodesOf("db").equals(Set.of("y")));
    cluster.settle();
    assertEquals("a b c y", cluster.machine("b").nodesUp());
    cluster.fencingWorks(false);
    cluster.machine("b").diskWorks(false);
    // Cut the links to b, so that b does not learn what runs on x.
    List.of("a", "c", "x").forEach(name -> cluster.cut(name, "b"));
    x.start();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("x")));
    assertEquals("a b c y", cluster.machine("b").nodesUp());
    assertEquals("a b c x y", cluster.machine("c").nodesUp());
    x.pause(true);
    for (String name : List.of("a", "c")) {
      cluster.machine(name).kill();
      cluster.machine(name).start();
    }
    cluster.machine("b").diskWorks(true);
    cluster.fenced.clear();
    cluster.heal();
    cluster.partition(List.of("x"), List.of("a", "b", "c", "y"));
    cluster.run(10_000);
    assertTrue(cluster.machine("b").state().quorate(), cluster.describe());
    assertTrue(
        cluster.fenced.stream().anyMatch(action -> action.request().target().equals("x")),
        cluster.fenced.toString());
    assertEquals(Set.of("x"), cluster.nodesOf("db"), "db is still running on x");
    cluster.fencingWorks(true);
    cluster.machine("b").answer(new Command.FenceNow("x", "off"));
    cluster.settle();
    assertEquals(Set.of("y"), cluster.nodesOf("db"), cluster.describe());
  }
}
