package io.rulemaker.cli.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.CibBackedCluster;
import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.simulator.Timing;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks {@code survive} and {@code explain} against replays of random clusters, in which the real
 * members, controller and fencer run.
 */
@Tag("system")
class AdviceAgreementTest {
  private static final RuntimeFacts AS_IN_REPLAY =
      new RuntimeFacts(0, Timing.USUAL.lossMs(), Timing.USUAL.fencingMs(), null);

  private final List<String> mismatches = new ArrayList<>();
  private int failures;
  private int suggestions;
  private RandomSetup setup;

  @Test
  void predictionsMatchReplayOnFewRandomClusters() throws Exception {
    check(0, 2);
  }

  /**
   * With this seed, removing the ban already starts the resource on the node, so a move would fail.
   */
  @Test
  void neverSuggestsCommandThatClusterWouldReject() throws Exception {
    check(216, 1);
  }

  /**
   * With this seed, the failure of one clone instance stops all instances, but only its own stop
   * hangs.
   */
  @Test
  void stopHangsOnlyOnNodeOfFailedInstance() throws Exception {
    check(433, 1);
  }

  @Test
  @Tag("long")
  void predictionsMatchReplayOnManyRandomClusters() throws Exception {
    check(
        Integer.getInteger("rulemaker.advice.first", 2),
        Integer.getInteger("rulemaker.advice.count", 500));
  }

  private void check(int firstSeed, int count) throws Exception {
    for (int seed = firstSeed; seed < firstSeed + count; seed++) {
      setup = new RandomSetup(seed);
      int known = mismatches.size();
      try {
        ReplayedSetup started = replay(List.of());
        checkForecasts(started);
        checkSuggestions(seed, started);
      } catch (AssertionError | ScenarioException e) {
        mismatches.add(e.getMessage()); // Report it with its cluster, and check the others too.
      }
      if (mismatches.size() > known) {
        mismatches.add("in cluster " + seed + ":\n" + setup.text());
      }
    }
    System.out.printf("%d clusters, %d failures, %d suggestions%n", count, failures, suggestions);
    assertEquals("", String.join("\n", mismatches));
    assertTrue(failures > count && suggestions > 0, "nothing was checked");
  }

  private ReplayedSetup replay(List<ReplayedSetup.Step> steps) throws Exception {
    return new ReplayedSetup(setup.text(), steps);
  }

  private void checkForecasts(ReplayedSetup started) throws Exception {
    Element cib = started.cib();
    FailureReport report =
        new FailureReport(cib, Cibs.decisionTime(cib, 0), PolicySet.builtIn(), AS_IN_REPLAY);
    List<FailureForecast> forecasts = report.singles();
    boolean outage = false;
    for (FailureForecast forecast : forecasts) {
      Set<String> stopped = stoppedBy(state -> actions(forecast.failure(), state), started);
      outage |= !stopped.isEmpty();
      expect(forecast.failure(), new TreeSet<>(forecast.stopped()), stopped);
    }
    // Also try a failure that the report may have overlooked.
    outage |= !stoppedBy(state -> isolation(), started).isEmpty();
    String answer = report.verdict(forecasts, "single failure").answer();
    if (outage || report.idle().isEmpty()) {
      expect("the verdict", answer, outage ? "no" : "yes");
    }
  }

  private Set<String> stoppedBy(ReplayedSetup.Step failure, ReplayedSetup started)
      throws Exception {
    failures++;
    Set<String> stopped = new TreeSet<>(started.services().keySet());
    stopped.removeAll(replay(List.of(failure)).services().keySet());
    return stopped;
  }

  private static List<StepAction> isolation() {
    // Wait for the fencing request of the race's loser, which takes effect after the winner has
    // converged.
    return List.of(
        new StepAction.Cut(List.of("n2"), List.of(), false), new StepAction.Wait(20_000));
  }

  private List<StepAction> actions(String failure, ReplayedSetup started) {
    String subject = failure.split(" ")[1];
    if (failure.endsWith(" loses power")) {
      return List.of(new StepAction.LoseNodes(List.of(subject)));
    } else if (failure.endsWith(" stays in standby")) {
      return List.of(new StepAction.SetTransientAttribute(subject, "standby", "on"));
    } else if (failure.endsWith(" fence each other")) {
      return isolation();
    } else if (failure.startsWith("fence device ")) {
      return List.of(new StepAction.BreakFencing(setup.nodes, true));
    } else if (failure.equals("the witness fails")) {
      return started.stopWitness();
    }
    Map<String, Set<String>> places = started.services();
    String node =
        failure.contains(" permanently on ")
            ? failure.substring(failure.lastIndexOf(' ') + 1)
            : Collections.min(places.getOrDefault(subject + " (promoted)", places.get(subject)));
    StepAction crash = new StepAction.BreakService(subject, node, 7);
    if (failure.endsWith(" fails once")) {
      return List.of(crash);
    }
    boolean hangs = failure.endsWith(" its stop hangs");
    String task = hangs ? "stop" : "start";
    return List.of(new StepAction.FailOperation(subject, node, task, 1, hangs, "", -1), crash);
  }

  /**
   * Runs {@code explain} for every resource and node, and applies each suggested command. In every
   * third cluster, a resource has an earlier failure.
   */
  private void checkSuggestions(int seed, ReplayedSetup started) throws Exception {
    Set<String> nodes = started.services().get("p0");
    List<ReplayedSetup.Step> history =
        seed % 3 == 0 && nodes != null
            ? List.of(
                state -> List.of(new StepAction.BreakService("p0", Collections.min(nodes), 7)))
            : List.of();
    ReplayedSetup before = history.isEmpty() ? started : replay(history);
    for (String resource : setup.resources) {
      for (String node : setup.nodes) {
        List<ReplayedSetup.Step> steps = new ArrayList<>(history);
        String json =
            new Recorder(before.cib()).run("explain --live --json " + resource + " " + node);
        JsonNode commands = new ObjectMapper().readTree(json).path("suggestion");
        commands.forEach(
            command -> steps.add(state -> new Recorder(state.cib()).actionsOf(command.asText())));
        if (!commands.isEmpty()) {
          suggestions++;
          checkEffect(
              commands + " for " + resource + " on " + node, resource, node, before, replay(steps));
        }
      }
    }
  }

  private void checkEffect(
      String what, String resource, String node, ReplayedSetup before, ReplayedSetup after) {
    String service =
        resource.equals("g") ? "g2" : resource.length() == 1 ? resource + "1" : resource;
    if (resource.equals("m") && before.services().getOrDefault(service, Set.of()).contains(node)) {
      service += " (promoted)";
    }
    Map<String, Set<String>> services = after.services();
    expect(what + " works", true, services.getOrDefault(service, Set.of()).contains(node));
    expect(
        what + " stops nothing", true, services.keySet().containsAll(before.services().keySet()));
    expect(
        what + " keeps one primary",
        true,
        services.getOrDefault("m1 (promoted)", Set.of()).size() < 2);
  }

  private void expect(String what, Object claimed, Object replayed) {
    if (!claimed.equals(replayed)) {
      mismatches.add(what + ": claimed " + claimed + ", replayed " + replayed);
    }
  }

  /** Runs a real command on a CIB, and translates its requests into the actions of a replay. */
  private static final class Recorder extends CibBackedCluster {
    private final List<StepAction> actions = new ArrayList<>();

    Recorder(Element cib) {
      super("n1");
      this.cib = cib;
    }

    String run(String command) {
      StringWriter out = new StringWriter();
      StringWriter err = new StringWriter();
      Console console = new Console(new PrintWriter(out), new PrintWriter(err));
      assertEquals(
          0, Main.run(command.split(" "), console, member -> this), () -> command + ": " + err);
      return out.toString();
    }

    List<StepAction> actionsOf(String command) {
      run(command);
      return actions;
    }

    @Override
    public Reply ask(Command command) {
      if (command instanceof Command.SubmitEvent submit
          && submit.event() instanceof Event.HistoryCleared cleared) {
        actions.add(new StepAction.CleanUp(cleared.resource(), cleared.node(), true));
        return new Reply.Done("");
      }
      return super.ask(command);
    }

    @Override
    protected void store() {
      actions.add(new StepAction.Configure(CibWriter.write(cib)));
    }
  }
}
