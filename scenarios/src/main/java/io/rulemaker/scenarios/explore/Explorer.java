package io.rulemaker.scenarios.explore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.analysis.simulate.UnsetAttribute;
import io.rulemaker.cib.Element;
import io.rulemaker.common.thread.Lookahead;
import io.rulemaker.common.yaml.YamlWriter;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.invariant.ConvergedState;
import io.rulemaker.scenarios.replay.ScenarioInput;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.RandomChoices;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Searches for sequences of faults that violate an invariant, and shrinks the first failure with
 * each distinct cause. The same input and options give the same runs and findings.
 */
public final class Explorer {

  /**
   * The options of a search.
   *
   * @param faults the kinds of faults to inject
   * @param steps the number of random steps in a run
   * @param maxDown the number of nodes that may be impaired at once, or null for a minority
   */
  public record Options(long seed, Set<Fault> faults, int steps, Integer maxDown) {}

  /** Receives the progress of a search and decides when to stop it. */
  public interface Progress {
    /** Called before each run. Returns whether the search continues. */
    boolean continues(int completedRuns, int findings);

    /** Called before the first run with each error in the starting point's configuration. */
    default void configurationError(String message) {}

    /** Called before the steps of a new failure are shrunk. */
    void shrinking(int run, String expected, int steps);

    /** Called with each finding as soon as it is shrunk. */
    void found(Finding finding);

    /** Returns the number of runs after which the search stops, so that no more are prepared. */
    default int maxRuns() {
      return Integer.MAX_VALUE;
    }
  }

  /**
   * The result of a search, apart from the findings that {@link Progress} has received.
   *
   * @param runs the number of random runs; 0 if the starting point itself fails
   * @param failedRuns the number of those runs that violated an invariant
   * @param steps the total number of steps in all random runs
   * @param maxDown the number of nodes that could be impaired at once
   * @param attributes the node attributes that the search could change
   * @param intendedOutages the services that policies kept down on purpose, with the number of runs
   * @param neverRan the enabled services that were never active, and so were not tested
   * @param unsetAttributes the node attributes that those services may need, but that nothing sets
   */
  public record Result(
      int runs,
      int failedRuns,
      int steps,
      int maxDown,
      Set<String> attributes,
      Map<String, Integer> intendedOutages,
      Set<String> neverRan,
      List<String> unsetAttributes) {}

  private final StartingPoint start;
  private final Scenario scenario;
  private final PolicySet policies;
  private final List<PolicySource> sources;
  private final Options options;
  private final Progress progress;
  private final SearchSpace space;
  private final List<Cause> causes = new ArrayList<>();

  /**
   * Creates a search that uses the given policies in place of those of the starting point.
   *
   * @throws ScenarioException if the cluster is invalid, or no fault applies to it
   */
  public Explorer(StartingPoint start, PolicySet policies, Options options, Progress progress)
      throws ScenarioException {
    this.start = start;
    this.scenario = start.scenario();
    this.policies = policies;
    this.sources = policies.sources();
    this.options = options;
    this.progress = progress;
    this.space = space();
  }

  /**
   * Runs the search.
   *
   * @throws ScenarioException if an invariant names something unknown, or a given step is
   *     impossible
   */
  public Result search() throws ScenarioException {
    Run baseline = runOf(start.steps()).on(scenario, policies);
    baseline.configurationErrors().forEach(progress::configurationError);
    record(baseline, 0);
    Set<String> neverRan = new TreeSet<>(baseline.neverRan());
    Map<String, Integer> intended = new TreeMap<>();
    RandomChoices seeds = new RandomChoices(options.seed());
    int runs = 0;
    int failedRuns = 0;
    int steps = 0;
    try (Lookahead<Run> attempted =
        new Lookahead<>(
            Stream.generate(() -> task(randomRun(seeds.split())))
                .limit(progress.maxRuns())
                .iterator())) {
      while (baseline.failure().isEmpty() && progress.continues(runs, causes.size())) {
        Run run = attempted.next();
        record(run, ++runs);
        failedRuns += run.failure().isPresent() ? 1 : 0;
        steps += run.steps().size();
        run.intendedOutages().forEach(service -> intended.merge(service, 1, Integer::sum));
        neverRan.retainAll(run.neverRan());
      }
    }
    Set<String> attributes =
        space.faults().contains(Fault.ATTRIBUTE) ? space.attributes().keySet() : Set.of();
    return new Result(
        runs,
        failedRuns,
        steps,
        space.maxDown(),
        attributes,
        intended,
        runs == 0 ? Set.of() : neverRan,
        runs == 0 ? List.of() : UnsetAttribute.affecting(baseline.lastState(), neverRan));
  }

  private Supplier<Run> task(Run run) {
    return () -> {
      attempt(run);
      return run;
    };
  }

  private SearchSpace space() throws ScenarioException {
    Element cib = ScenarioInput.cib(scenario.clusterName(), scenario.cluster());
    if (CibQueries.section(cib, "nodes").children("node").isEmpty()) {
      throw new ScenarioException(
          "The cluster has no nodes; add a line such as 'node 1: n1' for each member.", null);
    }
    List<PolicySource> all = new ArrayList<>(ConfiguredPolicies.of(cib));
    all.addAll(sources);
    SearchSpace choices = SearchSpace.of(options, cib, all, scenario.invariants());
    if (choices.faults().isEmpty()) {
      throw new ScenarioException(
          "None of the selected faults applies to this cluster; select more faults.", null);
    }
    return choices;
  }

  private Run randomRun(RandomChoices random) {
    Impairments impairments = new Impairments(space.maxDown());
    RandomSteps generator = new RandomSteps(random, space, impairments);
    Iterator<ObjectNode> given = start.steps().iterator();
    return limited(
        impairments, state -> given.hasNext() ? Optional.of(given.next()) : generator.next(state));
  }

  private Run runOf(List<ObjectNode> steps) {
    Iterator<ObjectNode> remaining = steps.iterator();
    return limited(
        new Impairments(space.maxDown()),
        state -> remaining.hasNext() ? Optional.of(remaining.next()) : Optional.empty());
  }

  /**
   * Returns a run that ends as soon as its next step would impair too many nodes. Without this
   * limit, shrinking could remove a repair and turn a subtle outage into a trivial one. The steps
   * of the starting point are exempt.
   */
  private Run limited(
      Impairments impairments, Function<ConvergedState, Optional<ObjectNode>> source) {
    return new Run(
        state -> {
          Optional<ObjectNode> next =
              source
                  .apply(state)
                  .filter(step -> start.steps().contains(step) || impairments.admit(step, state));
          next.ifPresent(impairments::record);
          return next;
        });
  }

  /** Executes a run. Returns false if one of its steps cannot be applied to the cluster. */
  private boolean attempt(Run run) {
    try {
      run.on(scenario, policies);
      return true;
    } catch (ScenarioException impossibleStep) {
      return false;
    }
  }

  private void record(Run run, int number) throws ScenarioException {
    String expected = run.failure().map(Check::expected).orElse(null);
    if (expected == null || isKnown(expected, run)) {
      return;
    }
    progress.shrinking(number, expected, run.steps().size());
    List<ObjectNode> steps =
        new Shrinker(space.faults(), fewer -> reproduce(fewer, expected)).shrink(run.steps());
    String actual = runOf(steps).on(scenario, policies).failure().orElseThrow().actual();
    List<String> lines = new ArrayList<>();
    steps.forEach(step -> lines.add(YamlWriter.block(step).stripTrailing()));
    String text =
        "# Found by 'rulemaker explore' in run %s of seed %s.\n".formatted(number, options.seed())
            + start.write(expected, sources, steps);
    causes.add(Cause.of(expected, steps));
    progress.found(new Finding(expected, actual, number, lines, text));
  }

  private boolean isKnown(String expected, Run run) {
    Cause cause = Cause.of(expected, run.steps());
    return causes.stream().anyMatch(known -> known.explains(cause));
  }

  private Optional<List<ObjectNode>> reproduce(List<ObjectNode> steps, String expected) {
    Run run = runOf(steps);
    // Shrinking must not turn a new failure into one that has been reported.
    return attempt(run) && !isKnown(expected, run)
        ? run.failure().filter(each -> each.expected().equals(expected)).map(each -> run.steps())
        : Optional.empty();
  }
}
