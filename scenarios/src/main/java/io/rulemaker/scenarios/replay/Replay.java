package io.rulemaker.scenarios.replay;

import io.rulemaker.analysis.simulate.UnsetAttribute;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Expectation;
import io.rulemaker.scenarios.Invariant;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.Scenario.Step;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.StepAction.During;
import io.rulemaker.scenarios.invariant.ConvergedState;
import io.rulemaker.scenarios.invariant.InvariantMonitor;
import io.rulemaker.scenarios.invariant.NodeAttributes;
import io.rulemaker.scenarios.replay.ReplayResult.Failure;
import io.rulemaker.scenarios.replay.ReplayedCluster.NotConvergedException;
import io.rulemaker.scenarios.replay.StepRunner.InapplicableStepException;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.CibQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Runs a scenario with the members, controller and scheduler of a live cluster; only agents, fence
 * devices, disks, network and time are simulated.
 */
public final class Replay {
  /** The start time of a replay if the CIB has no recorded execution date: 2026-01-01. */
  private static final long START_MS = 1_767_225_600_000L;

  private final Scenario scenario;
  private final ReplayListener listener;

  private final StepLog log = new StepLog(this::timeMs);
  private final KnownNames names = new KnownNames();
  private final ReplayWarnings warnings = new ReplayWarnings();
  private final List<Failure> failures = new ArrayList<>();
  private final long startMs;
  private final Element cib;
  private final ReplayedCluster cluster;
  private final InvariantMonitor invariants;
  private final SimulatedConnectivity connectivity;
  private final StepRunner runner;
  private final Interruptions interruptions;
  private final ReplayWatcher watcher;
  private int checks;
  private PolicySet observedWith;
  private SchedulerSession observer;

  private Replay(Scenario scenario, PolicySet policies, ReplayListener listener)
      throws ScenarioException {
    this.scenario = scenario;
    this.listener = listener;
    this.cib = ScenarioInput.cib(scenario.clusterName(), scenario.cluster(), warnings::add);
    ConfiguredPolicies.removeReplaced(cib.child("configuration"), policies.sources());
    this.startMs = scenario.start() == null ? defaultStartMs(cib) : scenario.start().toEpochMilli();
    replaceStoredMembers();
    this.cluster =
        new ReplayedCluster(cib, policies, quorum(), scenario.timing(), startMs, this::note);
    if (!listener.showsDetails() && !expectsReasons(scenario)) {
      cluster.omitReasons();
    }
    this.connectivity = new SimulatedConnectivity(cluster.virtual());
    this.runner =
        new StepRunner(
            cluster,
            scenario,
            names,
            connectivity,
            what -> listener.happened(timeMs(), what),
            this::note);
    this.interruptions = new Interruptions(cluster, runner);
    this.watcher = new ReplayWatcher(cluster, log, interruptions, listener, this::timeMs);
    cluster.virtual().watch(watcher);
    cluster.virtual().watch(connectivity);
    cluster.virtual().watch(new SimulatedAttributeAgents(cluster.virtual()));
    this.invariants =
        new InvariantMonitor(scenario.invariants(), cluster.virtual(), listener::intendedOutage);
  }

  private static boolean expectsReasons(Scenario scenario) {
    return scenario.steps().stream()
        .flatMap(step -> step.expected().stream())
        .anyMatch(Expectation.Because.class::isInstance);
  }

  private static long defaultStartMs(Element cib) {
    String recorded = cib.get("execution-date", "");
    return recorded.matches("\\d{1,12}") ? Long.parseLong(recorded) * 1000 : START_MS;
  }

  /**
   * Runs a scenario.
   *
   * @throws ScenarioException if the scenario cannot be run, or a step is impossible
   */
  public static ReplayResult run(Scenario scenario, ReplayListener listener)
      throws ScenarioException {
    return run(
        scenario, ScenarioInput.policies(scenario), StepSource.of(scenario.steps()), listener);
  }

  /**
   * Runs the given steps with the given policies, in place of the scenario's own.
   *
   * @throws ScenarioException if the scenario cannot be run, or a step is impossible
   */
  public static ReplayResult run(
      Scenario scenario, PolicySet policies, StepSource steps, ReplayListener listener)
      throws ScenarioException {
    return new Replay(scenario, policies, listener).run(steps);
  }

  private ReplayResult run(StepSource steps) throws ScenarioException {
    listener.begins(scenario);
    cluster.virtual().policies().user().stream()
        .flatMap(user -> user.missingAnnotations().stream())
        .map(problem -> Check.failed(1, "'rulemaker policy load' accepts the policies", problem))
        .forEach(check -> report(0, check));
    runSteps(steps);
    ReplayResult result =
        new ReplayResult(
            scenario.file(),
            scenario.title(),
            scenario.steps().size(),
            watcher.decisions(),
            watcher.actions(),
            checks,
            failures,
            watcher.disabledPolicies(),
            watcher.policyProblems(),
            warnings.all(scenario),
            watcher.configurationErrors().stream()
                .map(problem -> scenario.file() + ": configuration " + problem)
                .toList(),
            timeMs());
    listener.fired(cluster.firedRules());
    listener.over(result);
    return result;
  }

  private QuorumCounter.Settings quorum() {
    Set<String> nodes = configuredNodes();
    boolean two = nodes.size() == 2;
    Scenario.Quorum rule =
        scenario.quorum() != null
            ? scenario.quorum()
            : new Scenario.Quorum(two, /* waitForAll= */ false, /* autoTieBreaker= */ false, null);
    return new QuorumCounter.Settings(
        nodes, rule.twoNode(), rule.waitForAll(), rule.autoTieBreaker(), rule.tieBreaker());
  }

  /**
   * A saved CIB has members and quorum settings, but its nodes and the scenario take precedence.
   */
  private void replaceStoredMembers() {
    QuorumCounter.Settings wanted = quorum();
    Set<String> nodes = wanted.members();
    Members stored = Members.of(cib).orElse(null);
    if (stored == null || (scenario.quorum() == null && stored.names().equals(nodes))) {
      return;
    }
    boolean specified = scenario.quorum() != null;
    QuorumOptions options =
        specified ? wanted.options() : Voters.of(cib, nodes).options().limitedTo(nodes);
    Members.first(nodes, Map.of(), specified ? wanted.twoNode() : stored.twoNode()).writeTo(cib);
    Voters.of(nodes, options).writeTo(cib);
  }

  private ActualState actualState() {
    return cluster.virtual().actualState();
  }

  private void note(String text) {
    listener.note(timeMs(), text);
  }

  private void runSteps(StepSource steps) throws ScenarioException {
    int number = 0;
    int line = 1;
    try {
      start();
      View view = view();
      reportPlacements(view);
      noteUnsetAttributes(view.cluster());
      checkPolicies(number, line);
      Optional<Step> next = steps.next(checkInvariants(view, number));
      while (next.isPresent()) {
        Step step = next.get();
        line = step.line();
        number++;
        if (number > 1 || !step.actions().isEmpty()) {
          log.clear();
          cluster.virtual().fencer().drainFencedNodes();
        }
        listener.step(timeMs(), number, title(step));
        run(step, number);
        view = view();
        checkStep(step, number, view);
        next = steps.next(checkInvariants(view, number));
      }
    } catch (NotConvergedException e) {
      checkPolicies(number, line);
      for (Check oscillation : invariants.drainOscillations()) {
        report(number, oscillation);
      }
      report(number, Check.failed(line, "the cluster converges", e.getMessage() + causes()));
    }
  }

  private void noteUnsetAttributes(Cluster observed) {
    Set<String> down = ServiceLocations.wanted(observed);
    down.removeAll(ServiceLocations.of(observed).keySet());
    List<String> unset = UnsetAttribute.affecting(observed, down);
    if (!unset.isEmpty()) {
      note(UnsetAttribute.describe(unset) + "; set it with an 'attribute' step");
    }
  }

  /**
   * Fails a step in which a policy was disabled, unless the step expects that. The first step can
   * also expect the failures during startup.
   */
  private void checkPolicies(int number, int line) {
    List<Expectation> expected =
        scenario.steps().stream()
            .skip(Math.max(0, number - 1))
            .findFirst()
            .map(Step::expected)
            .orElse(List.of());
    for (DisabledPolicy policy : watcher.drainDisabledPolicies()) {
      if (expected.stream()
          .noneMatch(each -> each instanceof Expectation.Disabled e && e.matches(policy.file()))) {
        String actual = policy.file() + " was disabled: " + policy.reason();
        report(number, Check.failed(line, "no policy oscillates or is disabled", actual));
      }
    }
  }

  private String causes() {
    List<String> last = log.causes();
    return last.isEmpty()
        ? ""
        : "; the last triggers were " + last.subList(Math.max(0, last.size() - 3), last.size());
  }

  private void start() throws ScenarioException {
    View recorded = view(cib, startMs / 1000);
    names.addAll(recorded.cluster());
    warnings.observe(recorded.cluster());
    connectivity.configure(recorded.cluster());
    List<String> nodes = recorded.onlineNodes();
    checkNodeSettings(nodes);
    checkInvariantNames();
    listener.step(0, 0, "the cluster starts");
    if (!nodes.isEmpty()) {
      listener.happened(
          0, "resuming from the recorded status with " + String.join(", ", nodes) + " online");
      recorded.transferTo(actualState());
      listener.resumes(recorded.places());
      watcher.resumes(nodes);
      cluster.resume(nodes, cib);
    } else {
      nodes = scenario.nodes().isEmpty() ? List.copyOf(configuredNodes()) : scenario.nodes();
      listener.happened(0, String.join(", ", nodes) + " up");
      cluster.join(nodes);
    }
    cluster.settle();
  }

  private void checkInvariantNames() throws ScenarioException {
    List<PolicySource> policies = cluster.virtual().policies().sources();
    for (Invariant invariant : scenario.invariants()) {
      try {
        names.check(invariant, () -> NodeAttributes.knownIn(scenario, cib, policies));
      } catch (InapplicableStepException e) {
        throw new ScenarioException(invariant.source() + ": " + e.getMessage(), e);
      }
    }
  }

  /** Checks the keys that name nodes, given the nodes that are online in the recorded status. */
  private void checkNodeSettings(List<String> online) throws ScenarioException {
    if (!online.isEmpty() && !scenario.nodes().isEmpty()) {
      throw new ScenarioException(
          "%s: 'nodes' conflicts with the status of the CIB, which shows %s online; remove one"
              .formatted(scenario.file(), String.join(", ", online)),
          null);
    }
    for (String node : scenario.nodes()) {
      requireMember("nodes", node);
    }
    requireMember("tie-breaker", quorum().tieBreaker());
  }

  private void requireMember(String key, String node) throws ScenarioException {
    if (node != null && !configuredNodes().contains(node)) {
      String problem = YamlFile.unknown("node", node, configuredNodes());
      throw new ScenarioException("%s: '%s': %s".formatted(scenario.file(), key, problem), null);
    }
  }

  private void run(Step step, int number) throws ScenarioException {
    long waitMs = 0;
    invariants.begin(step);
    try {
      for (StepAction action : step.actions()) {
        if (action instanceof During during) {
          interruptions.arm(during);
        }
      }
      for (StepAction action : step.actions()) {
        if (!(action instanceof During)) {
          waitMs = Math.max(waitMs, runner.run(action));
          invariants.actionApplied();
        }
      }
      cluster.pass(waitMs);
      interruptions
          .finish()
          .map(missed -> Check.failed(step.line(), missed.action() + " begins", "it did not"))
          .ifPresent(check -> report(number, check));
      awaitDelayedEffects(step);
    } catch (InapplicableStepException e) {
      ScenarioException error = invalid(step.line(), e);
      throw UnknownNames.mayAddNames(step.actions()) ? error : withLaterNames(error, step, number);
    }
  }

  /** Continues a step until its faults have been handled, unless it specifies its own duration. */
  private void awaitDelayedEffects(Step step) {
    if (step.actions().stream().anyMatch(StepAction.Wait.class::isInstance)) {
      return;
    }
    for (StepAction action : step.actions()) {
      if (action instanceof StepAction.FailOperation fault && fault.task().equals("monitor")) {
        runner.awaitRemainingFailures(fault);
      }
    }
    if (connectivity.pendingRemovalMs() > 0) {
      cluster.pass(connectivity.pendingRemovalMs());
    }
  }

  private ScenarioException invalid(int line, InapplicableStepException e) {
    return new ScenarioException(scenario.file() + ":" + line + ": " + e.getMessage(), e);
  }

  /** Adds the unknown names in the expectations of a step, and in the steps after it. */
  private ScenarioException withLaterNames(ScenarioException error, Step step, int number) {
    List<Step> unchecked = new ArrayList<>();
    unchecked.add(new Step(step.line(), step.name(), List.of(), step.expected()));
    scenario.steps().stream().skip(number).forEach(unchecked::add);
    return UnknownNames.addTo(error, scenario.file(), unchecked, names);
  }

  private void checkStep(Step step, int number, View view) throws ScenarioException {
    names.addAll(view.cluster());
    warnings.observe(view.cluster());
    connectivity.configure(view.cluster());
    reportPlacements(view);
    checkPolicies(number, step.line());
    for (ActualState.Violation violation : actualState().drainViolations()) {
      if (!isExpected(violation, step)) {
        boolean splitBrain = violation.isSplitBrain();
        if (splitBrain && !CibQueries.fencingEnabled(cluster.cib())) {
          note("fencing is disabled, so resources start before an unreachable node stops them");
        }
        String expected = splitBrain ? "no split brain" : "no safety violation";
        report(number, Check.failed(step.line(), expected, violation.text()));
      }
    }
    Set<String> fenced = new TreeSet<>(cluster.virtual().fencer().drainFencedNodes());
    // Watchdog fencing calls no device, and a leader that fences itself reports no result.
    log.actions().stream()
        .filter(action -> action.ok() && action.task().equals("fence"))
        .forEach(action -> fenced.add(action.node()));
    ExpectationChecker checker =
        new ExpectationChecker(actualState(), view, view.cib(), log, fenced, cluster.quorate());
    for (Expectation expectation : step.expected()) {
      try {
        names.check(expectation);
      } catch (InapplicableStepException e) {
        throw withLaterNames(invalid(expectation.line(), e), step, number);
      }
      checks++;
      report(number, checker.check(expectation));
    }
  }

  private ConvergedState checkInvariants(View view, int number) {
    Reply.State leader = cluster.state();
    ConvergedState state =
        new ConvergedState(
            cluster.virtual(), view.cluster(), leader == null ? null : leader.node());
    checks += scenario.invariants().size();
    invariants.check(state).forEach(violation -> report(number, violation));
    return state;
  }

  /** Returns whether the step expects the resource named in a violation to run on several nodes. */
  private boolean isExpected(ActualState.Violation violation, Step step) {
    String resource = violation.resource();
    BiPredicate<String, Set<String>> several =
        (id, nodes) ->
            nodes.size() > 1 && CibQueries.primitives(cluster.cib(), id).contains(resource);
    return violation.isSplitBrain()
        && step.expected().stream()
            .anyMatch(
                each ->
                    violation.promoted()
                        ? each instanceof Expectation.Promoted p
                            && several.test(p.resource(), p.nodes())
                        : each instanceof Expectation.Running r
                            && several.test(r.resource(), r.nodes()));
  }

  private View view() {
    Reply.State leader = cluster.state();
    Element current = leader == null ? cluster.cib() : leader.cib();
    // Evaluate time conditions on the leader's wall clock, which a scenario can shift.
    long nowSeconds =
        leader == null
            ? cluster.virtual().time().nowSeconds()
            : cluster.virtual().machine(leader.node()).wallMs() / 1000;
    return view(current, nowSeconds);
  }

  /** Keeps the session while the policies stay the same, so that only changed facts are matched. */
  private View view(Element current, long nowSeconds) {
    PolicySet policies = cluster.virtual().policiesFor(current);
    if (!policies.equals(observedWith)) {
      observedWith = policies;
      observer = new SchedulerSession(new Scheduler(policies));
    }
    return new View(observer, current, nowSeconds);
  }

  private void reportPlacements(View view) {
    if (listener.showsDetails()) {
      listener.converged(timeMs(), new Placements(view.cib(), actualState(), view).all());
    }
  }

  private void report(int step, Check check) {
    listener.checked(check);
    if (!check.met()) {
      failures.add(new Failure(check.line(), step, check.expected(), check.actual()));
    }
  }

  private static String title(Step step) {
    if (step.name() != null) {
      return step.name();
    }
    return step.actions().isEmpty() ? "check the current state" : "";
  }

  private long timeMs() {
    return cluster.virtual().time().nowMs() - startMs;
  }

  private Set<String> configuredNodes() {
    return new TreeSet<>(CibQueries.members(cib));
  }
}
