package io.rulemaker.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.StatusText;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.explain.ExplanationText;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.RunningAction;
import io.rulemaker.controller.WaitReasons;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the status, explanations and decisions report while a slow action runs. */
class WaitingActionsReportTest {
  private static final String CLUSTER =
      "node 1: a; node 2: b; node 3: c; primitive power stonith:fence_test; op_defaults timeout=300s;";
  private static final String DB =
      "primitive db Dummy meta allow-migrate=true op monitor interval=10s; location db-home db 100: b;";
  private static final String APP = DB.replace("db", "app");
  private static final String ORDER = "order o Mandatory: db app;";

  private VirtualCluster cluster;
  private List<String> summary = List.of();

  @ParameterizedTest
  @CsvSource({
    "order o Mandatory: db app, start of db on b",
    "group g db app, start of db on b",
    "property batch-limit=1, a free slot (batch-limit)",
    "property node-action-limit=1, a free slot (node-action-limit)"
  })
  void namesWhatAStartWaitsFor(String extra, String awaited) throws CibException {
    start(DB + APP + "rsc_defaults target-role=Stopped", "start db");
    configure(DB + APP + extra);

    String message = "start of app on b waits for " + awaited;
    assertEquals(List.of(message), waiting(state()));
    assertContains("Waiting Actions:\n  * " + message, status(state()));
    assertContains(message, explain("app"));
    assertTrue(explainer().action("app_start_0").get(0).why().contains("waits for " + awaited));
    cluster.pass(130_000);
    assertFalse(status(state()).contains("Waiting Actions"));
  }

  @Test
  void namesTheMigrationLimit() throws CibException {
    start(DB + APP, "migrate_to db");
    configure((DB + APP).replace(": b", ": c") + "property migration-limit=1");

    assertEquals(
        List.of("migrate_to of app on b waits for a free slot (migration-limit)"),
        waiting(state()));
  }

  @ParameterizedTest
  @CsvSource({
    "migrate_to, Migrate ( b -> c ), in progress: migrate_to of db on b",
    "migrate_from, Migrate ( b -> c ), in progress: migrate_from of db on c"
  })
  void doesNotReportARunningMigrationAsNewWork(String step, String what, String remark)
      throws CibException {
    start(DB + APP + ORDER, step + " db");
    configure(DB.replace(": b", ": c") + APP + ORDER);
    submit(new Command.SubmitEvent(new Event.AttributeChanged("a", "master-unrelated", "1")));

    assertEquals(List.of(), waiting(state()));
    assertContains("[" + remark + "]", summary.get(0));
    Cause cause = explainer().actionCauses().get(0);
    assertEquals(what, cause.what());
    assertContains(remark, cause.because());
    List<String> scheduled = explainer().decision().summary().lines();
    assertEquals(scheduled, WaitReasons.withoutRemarks(summary));
    assertEquals(
        RecentCauses.Explained.digestOf(scheduled), RecentCauses.Explained.digestOf(summary));
  }

  @Test
  void plansNothingDuringTheStopThatEndsAMigration() throws CibException {
    start(DB + APP + ORDER, "stop db");
    configure(DB.replace(": b", ": c") + APP + ORDER);
    submit(new Command.SubmitEvent(new Event.AttributeChanged("a", "master-unrelated", "1")));

    assertEquals(
        List.of("stop of db on b"),
        RunningAction.pendingIn(state().cib()).stream().map(RunningAction::describe).toList());
    assertEquals(List.of(), waiting(state()));
    assertEquals(List.of(), summary);
    assertEquals(List.of(), explainer().actionCauses());
  }

  @Test
  void doesNotReportASecondRecoveryDuringTheFirst() throws CibException {
    start(DB + APP + ORDER, "start db");
    submit(new Command.SubmitEvent(new Event.FailureReported("db", "b")));

    assertEquals(List.of("start of app on b waits for start of db on b"), waiting(state()));
    assertTrue(
        ServiceLocations.causes(explainer()).stream()
            .noneMatch(each -> each.down() || each.what().startsWith("Recover")));
  }

  @Test
  void reportsANodeAsBeingFencedOnlyWhileItsFencingIsPending() throws CibException {
    start(DB + "location second db 50: c", "");
    cluster.machine("b").powerOff("power loss");
    cluster.pass(10_000);

    assertEquals(List.of("start of db on c waits for fencing of b"), waiting(state()));
    assertContains("b is unclean: it is being fenced", explain("db"));
    assertContains(
        "b is unclean: it is being fenced", status(withCauses(state().fencings(), List.of())));
    assertContains("b is unclean: it must be fenced", status(withCauses(List.of(), List.of())));
    submit(new Command.SubmitEvent(new Event.AttributeChanged("a", "master-unrelated", "1")));
    assertContains("[in progress: fencing of b]", summary.get(0));
    assertContains("[waits for fencing of b]", summary.get(1));
  }

  @Test
  void statusDoesNotEvaluateCustomPolicies() throws CibException {
    start("", "start db");
    configure(DB + APP + ORDER);

    assertEquals(
        List.of("Start ( b ) of app waits for start of db on b"),
        waiting(withCauses(List.of(), List.of(new PolicySource("broken.drl", "invalid")))));
  }

  private void start(String resources, String slow) throws CibException {
    var quorum = QuorumCounter.Settings.majorityOf(new TreeSet<>(List.of("a", "b", "c")));
    var choices = new RandomChoices.None(new Timing(50, 10, 30_000, 3_000, -1));
    cluster =
        new VirtualCluster(
            quorum, PolicySet.builtIn(), cib(resources), 1_700_000_000_000L, choices, null);
    cluster.watch(
        new Watcher() {
          @Override
          public void onEffect(SimulatedService service, Effect effect) {
            if (effect instanceof Effect.Decided decided) {
              summary = decided.summary();
            }
          }
        });
    cluster.machines().forEach(cluster::boot);
    cluster.pass(20_000);
    cluster.faultRates().extraMs =
        request -> slow.equals(request.task() + " " + request.resource()) ? 120_000 : 0;
  }

  private static Element cib(String resources) throws CibException {
    return ClusterReader.parse(
        (CLUSTER + resources).replaceAll("; *", "\n"), "the test", ClusterReader.Status.NONE);
  }

  private void configure(String resources) throws CibException {
    submit(
        new Command.ChangeConfiguration(
            null, cib(resources).child("configuration"), "a change", "test"));
  }

  private void submit(Command command) {
    cluster.machine("a").service().ask(command, reply -> {});
    cluster.pass(5_000);
  }

  private Reply.State state() {
    return cluster.machine("c").state();
  }

  /** Returns the state with the causes that a leader would publish. */
  private Reply.State withCauses(List<Reply.Fencing> fencings, List<PolicySource> policies) {
    var causes =
        RecentCauses.NONE.and(
            new RecentCauses.Explained(0, 0, ServiceLocations.causes(explainer())));
    Reply.State state = state();
    return new Reply.State(
        state.node(),
        state.leader(),
        state.term(),
        state.quorate(),
        state.members(),
        state.settled(),
        state.cib(),
        state.notes(),
        fencings,
        state.links(),
        policies,
        new Reply.Findings(null, causes, false),
        state.voting(),
        state.nearMisses());
  }

  private Explainer explainer() {
    return Explainer.of(Cibs.upgraded(state().cib()), PolicySet.builtIn(), Cibs.nowSeconds());
  }

  private String explain(String resource) {
    Admin admin =
        new Admin(query -> state(), new Caller("test", Caller.Role.OPERATOR), Analyzer.IN_PROCESS);
    return String.join("\n", ExplanationText.of(admin.scheduler().explain(resource).placement()));
  }

  private static List<String> waiting(Reply.State state) {
    return StatusView.of(state).document().path("waiting").findValuesAsText("message");
  }

  private static String status(Reply.State state) {
    List<String> lines = new ArrayList<>();
    new StatusText(
            state,
            StatusView.of(state).cluster(),
            Set.of(),
            /* notes= */ false,
            /* byNode= */ false)
        .write(lines::add);
    return String.join("\n", lines);
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }
}
