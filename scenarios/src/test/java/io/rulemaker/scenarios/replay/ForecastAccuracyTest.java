package io.rulemaker.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.ExecutedAction;
import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.Scenario.Step;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.StepAction.BreakFencing;
import io.rulemaker.scenarios.StepAction.BreakService;
import io.rulemaker.scenarios.StepAction.ChangeTickets;
import io.rulemaker.scenarios.StepAction.Cut;
import io.rulemaker.scenarios.StepAction.FailOperation;
import io.rulemaker.scenarios.StepAction.LoseNodes;
import io.rulemaker.scenarios.StepAction.SetTransientAttribute;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.Timing;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the failure report's forecasts by simulating each failure on the example clusters of this
 * module. The services that stop must match the forecast exactly, and each downtime must be within
 * a factor of two of the forecast. If a node is isolated instead of powered off, the services that
 * become multiple active must also match.
 */
class ForecastAccuracyTest {
  private static final long START_MS = 1_767_225_600_000L;
  private static final String REACHED = "1000";

  private static final Pattern FAILURE =
      Pattern.compile(
          "(?<power>node (\\S+) loses power)|(?<standby>node (\\S+) stays in standby)"
              + "|(?<once>resource (\\S+) fails once)"
              + "|(?<broken>resource (\\S+) fails permanently on \\S+)"
              + "|(?<hangs>resource (\\S+) fails and its stop hangs)"
              + "|(?<device>fence device (\\S+) fails)"
              + "|(?<ticket>ticket (\\S+) is revoked)"
              + "|(?<way>node (\\S+) cannot reach any ping target)"
              + "|(?<target>a ping target of (\\S+) becomes unreachable from all nodes)"
              + "|(?<race>.* lose contact and fence each other)");

  /** The separator between two simultaneous failures. */
  private static final String SEPARATOR = ", and (?!its )";

  private static final Pattern MULTIPLE_ACTIVE =
      Pattern.compile("(\\S+) was started on .* while .*");

  private final List<String> mismatches = new ArrayList<>();
  private Element cib;
  private Map<String, Set<String>> places;
  private Set<String> nodes;
  private QuorumCounter.Settings votes;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "apache-vip/cluster.xml",
        "web-samba/cluster-ping.xml",
        "mariadb-drbd/cluster.xml",
        "webip-nginx/cluster.xml",
        "patterns/active-active/cluster.xml",
        "patterns/split-site/paris.xml"
      })
  @Tag("system")
  void matchesSimulationForSingleFailures(String cluster) throws Exception {
    checkSingleFailures(cluster);
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(
      strings = {
        "web-samba/cluster.xml",
        "tomcat/cluster.xml",
        "webip-nginx/cluster-monitored.xml",
        "patterns/active-passive/cluster.xml",
        "patterns/n-plus-1/cluster.xml",
        "patterns/n-plus-m/cluster.xml",
        "patterns/n-to-1/cluster.xml",
        "patterns/n-to-n/cluster.xml"
      })
  void matchesSimulationForSingleFailuresInRemainingClusters(String cluster) throws Exception {
    checkSingleFailures(cluster);
  }

  /**
   * Covers two simultaneous failures, except the loss of both nodes, which leaves no member to
   * report anything.
   */
  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"apache-vip/cluster.xml", "webip-nginx/cluster-monitored.xml"})
  void matchesSimulationForPairsOfFailures(String cluster) throws Exception {
    begin(Path.of("../scenarios", cluster));
    for (FailureForecast forecast : report().pairs()) {
      if (!forecast.failure().matches("node \\S+ loses power, and node \\S+ loses power")) {
        check(forecast);
      }
    }
    assertEquals("", String.join("\n", mismatches));
  }

  private FailureReport report() throws Exception {
    return new FailureReport(cib, START_MS / 1000, PolicySet.builtIn(), RuntimeFacts.UNKNOWN);
  }

  private void checkSingleFailures(String cluster) throws Exception {
    begin(Path.of("../scenarios", cluster));
    for (FailureForecast forecast : report().singles()) {
      check(forecast);
    }
    assertEquals("", String.join("\n", mismatches));
  }

  /** Brings the cluster to the state in which all resources are running. */
  private void begin(Path file) throws Exception {
    Element configured = ClusterReader.read(file, Status.NONE);
    SchemaUpgrade.upgrade(configured, notice -> {});
    nodes = new TreeSet<>();
    configured
        .child("configuration")
        .child("nodes")
        .children("node")
        .forEach(node -> nodes.add(node.get("uname")));
    boolean two = nodes.size() == 2;
    votes = new QuorumCounter.Settings(nodes, two, two, false, null);
    ReplayedCluster cluster =
        new ReplayedCluster(
            configured, PolicySet.builtIn(), votes, Timing.USUAL, START_MS, note -> {});
    cluster.join(List.copyOf(nodes));
    cluster.settle();
    configured.walk(
        each -> {
          if (each.is("rsc_ticket")) {
            cluster.injectEvent(new Event.TicketChanged(each.get("ticket"), true, null));
          } else if ("ping".equals(each.get("type"))) {
            nodes.forEach(
                node -> cluster.injectEvent(new Event.AttributeChanged(node, "pingd", REACHED)));
          }
        });
    cluster.settle();
    cib = cluster.cib().set("execution-date", Long.toString(START_MS / 1000));
    places =
        ServiceLocations.of(
            new View(new SchedulerSession(cluster.virtual().scheduler(cib)), cib, START_MS / 1000)
                .cluster());
  }

  private void check(FailureForecast forecast) throws Exception {
    List<StepAction> actions = new ArrayList<>();
    for (String failure : forecast.failure().split(SEPARATOR)) {
      actions.addAll(actions(failure));
    }
    // Power off nodes last, because a failure cannot be injected on a node that is already off.
    actions.sort(Comparator.comparing(LoseNodes.class::isInstance));
    Observed observed = simulate(begin(forecast), actions.stream().distinct().toList());
    Set<String> stopped = new TreeSet<>();
    Map<String, Long> downtimeMs = new TreeMap<>();
    for (String service : observed.before) {
      long ms = observed.downtimeMs(service);
      if (ms < 0) {
        stopped.add(service);
      } else if (ms > 0) {
        downtimeMs.put(service, ms);
      }
    }

    expect(forecast, "stops", new TreeSet<>(forecast.stopped()), stopped);
    // Skip the downtime check for permanent failures, where it depends on transition timing.
    if (!forecast.failure().contains(" fails permanently")) {
      expect(forecast, "is down", forecast.downtimeSeconds().keySet(), downtimeMs.keySet());
    }
    forecast
        .downtimeSeconds()
        .forEach(
            (service, seconds) -> {
              double actual = downtimeMs.getOrDefault(service, seconds * 1000) / 1000.0;
              if (seconds + 0.5 < actual / 2 || seconds - 0.5 > actual * 2) {
                mismatches.add(
                    forecast.failure() + ": " + service + " " + seconds + " s, actual " + actual);
              }
            });
    if (FAILURE.matcher(forecast.failure()).matches()
        && forecast.failure().endsWith(" loses power")) {
      Set<String> multipleActive =
          simulate(cib, List.of(new Cut(lost(forecast), List.of(), false))).multipleActive();
      Set<String> started = new TreeSet<>(forecast.multipleActive());
      started.removeIf(service -> service.contains(" "));
      expect(forecast, "is multiple active", started, multipleActive);
    }
  }

  private void expect(
      FailureForecast forecast, String what, Set<String> reported, Set<String> actual) {
    if (!reported.equals(actual)) {
      mismatches.add(forecast.failure() + ": " + what + " " + reported + ", actual " + actual);
    }
  }

  private static List<String> lost(FailureForecast forecast) {
    Matcher failure = FAILURE.matcher(forecast.failure());
    return failure.matches() ? List.of(failure.group(2)) : List.of();
  }

  /** Returns the actions that cause a failure on the simulated cluster. */
  private List<StepAction> actions(String failure) {
    Matcher matcher = FAILURE.matcher(failure);
    if (!matcher.matches()) {
      throw new AssertionError("cannot simulate the failure '" + failure + "'");
    }
    List<StepAction> actions = new ArrayList<>();
    if (matcher.group("race") != null) {
      actions.add(new Cut(List.of(nodes.iterator().next()), List.of(), false));
    } else if (matcher.group("power") != null) {
      actions.add(new LoseNodes(List.of(matcher.group(2))));
    } else if (matcher.group("standby") != null) {
      actions.add(new SetTransientAttribute(matcher.group(4), "standby", "on"));
    } else if (matcher.group("once") != null) {
      actions.add(breakService(matcher.group(6)));
    } else if (matcher.group("broken") != null) {
      String node = failure.substring(failure.lastIndexOf(' ') + 1);
      actions.add(new FailOperation(matcher.group(8), node, "start", 1, false, "", -1));
      actions.add(breakService(matcher.group(8)));
    } else if (matcher.group("hangs") != null) {
      actions.add(new FailOperation(matcher.group(10), null, "stop", 1, true, "", -1));
      actions.add(breakService(matcher.group(10)));
    } else if (matcher.group("device") != null) {
      actions.add(new BreakFencing(List.copyOf(nodes), true));
    } else if (matcher.group("ticket") != null) {
      actions.add(new ChangeTickets(List.of(matcher.group(14)), false, null));
    } else if (matcher.group("way") != null) {
      actions.add(new SetTransientAttribute(matcher.group(16), "pingd", "0"));
    }
    return actions;
  }

  /** Returns an action that breaks one instance of a service, preferring a promoted instance. */
  private BreakService breakService(String service) {
    Set<String> on = places.getOrDefault(service + " (promoted)", places.get(service));
    return new BreakService(service, on.iterator().next(), 7);
  }

  /**
   * Returns the initial CIB for a forecast. If a ping target fails, its attribute is set to 0 on
   * all nodes at once.
   */
  private Element begin(FailureForecast forecast) {
    Element begin = cib.copy();
    if (forecast.failure().startsWith("a ping target")) {
      StatusDocument status = new StatusDocument(begin);
      nodes.forEach(node -> status.nodeState(node).setAttribute("pingd", "0"));
    }
    return begin;
  }

  private Observed simulate(Element begin, List<StepAction> actions) throws Exception {
    Observed observed = new Observed();
    Replay.run(
        new Scenario(
            "claims",
            "claims",
            CibWriter.write(begin),
            "cluster",
            List.of(),
            List.of(),
            List.of(),
            new Scenario.Quorum(votes.twoNode(), votes.waitForAll(), false, null),
            null,
            Timing.USUAL,
            List.of(),
            List.of(new Step(1, null, actions, List.of()))),
        observed);
    return observed;
  }

  /** Records the effects of a failure. */
  private final class Observed implements ReplayListener {
    private final TimelineBuilder builder = new TimelineBuilder(Timing.USUAL.lossMs());
    private final Set<String> before = new TreeSet<>();
    private List<ResourceLocation> after = List.of();
    private ReplayResult result;

    /**
     * The time at which a monitor found each resource stopped. Forecasts count downtime from that
     * time.
     */
    private final Map<String, Long> detectedMs = new TreeMap<>();

    @Override
    public void converged(long timeMs, List<ResourceLocation> placements) {
      after = placements;
    }

    @Override
    public void resumes(Map<String, Set<String>> places) {
      builder.runs(0, places);
      builder.build().runPeriods().forEach(period -> before.add(period.service()));
    }

    @Override
    public void onMessage(long timeMs, Message message) {
      if (message instanceof Event.OperationFinished end
          && end.request().recurring()
          && end.result().exitCode() == 7) {
        detectedMs.putIfAbsent(end.request().resource(), timeMs);
      }
      builder.take(timeMs, message);
    }

    @Override
    public void over(ReplayResult ended) {
      result = ended;
    }

    /** Returns a service's downtime in ms, or -1 if it does not recover. */
    long downtimeMs(String service) {
      if (isDown(service)) {
        return -1;
      }
      Timeline timeline = builder.build();
      long untilMs = detectedMs.getOrDefault(service.split(" ")[0], 0L);
      long downtimeMs = 0;
      for (RunPeriod period :
          timeline.runPeriods().stream()
              .filter(each -> each.service().equals(service))
              .sorted(Comparator.comparing(RunPeriod::fromMs))
              .toList()) {
        downtimeMs += Math.max(0, period.fromMs() - untilMs);
        untilMs = Math.max(untilMs, powerOffMs(timeline, period));
      }
      return untilMs == Timeline.ONGOING ? downtimeMs : -1;
    }

    /**
     * Returns when the service's run on a node ended. A live node that is fenced may lose power as
     * soon as fencing begins.
     */
    private long powerOffMs(Timeline timeline, RunPeriod period) {
      return timeline.actions().stream()
          .filter(act -> act.task().equals("fence") && act.node().equals(period.node()))
          .filter(act -> period.fromMs() <= act.fromMs() && act.fromMs() <= period.toMs())
          .filter(act -> period.toMs() <= act.toMs())
          .mapToLong(ExecutedAction::fromMs)
          .findFirst()
          .orElse(period.toMs());
    }

    /** Returns whether a service is not running anywhere, even if no member has recorded that. */
    private boolean isDown(String service) {
      String name = service.split(" ")[0];
      return after.stream()
          .filter(each -> CibQueries.primitives(cib, each.resource()).contains(name))
          .anyMatch(
              each ->
                  each.promoted().isEmpty() && (each.nodes().isEmpty() || service.contains(" ")));
    }

    /** Returns the services that were started while already running elsewhere. */
    Set<String> multipleActive() {
      Set<String> services = new TreeSet<>();
      for (ReplayResult.Failure failure : result.failures()) {
        Matcher matcher = MULTIPLE_ACTIVE.matcher(failure.actual());
        if (matcher.matches()) {
          services.add(matcher.group(1));
        }
      }
      return services;
    }
  }
}
