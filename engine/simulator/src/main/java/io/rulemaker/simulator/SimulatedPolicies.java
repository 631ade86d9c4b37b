package io.rulemaker.simulator;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Simulates the local policy files of all machines, and the outcome of decisions made with them.
 * Decisions with the built-in policies can also be made to fail temporarily.
 */
public final class SimulatedPolicies {
  private final PolicySet initial;
  private final Map<String, PolicySource> files = new LinkedHashMap<>();

  /** The outcomes of the files that have no real rules, by file name. */
  private final Map<String, DecisionOutcome> decisionOutcomes = new HashMap<>();

  private final Map<String, String> problems = new HashMap<>();
  private final Set<String> silentNodes = new HashSet<>();
  private DecisionOutcome builtIn = DecisionOutcome.DECIDES;
  private boolean compilerAvailable = true;

  /** The random source that selects failing decisions, or null if none fail at random. */
  private RandomChoices failureRandom;

  private int failurePercent;
  private int failedDecisionCount;

  /** The outcome of a decision. */
  public enum DecisionOutcome {
    /** The decision succeeds. */
    DECIDES,
    /** A rule fails, or exceeds its limits. */
    FAILS,
    /** The decision times out. */
    HANGS,
    /**
     * The decision process crashes. If no policy file is at fault, the cluster service crashes
     * instead.
     */
    KILLS
  }

  SimulatedPolicies(PolicySet initial) {
    this.initial = initial;
    initial.sources().forEach(this::install);
  }

  /** Installs or replaces a policy file with real rules on all machines. */
  public void install(PolicySource source) {
    files.put(source.file(), source);
  }

  /** Installs or replaces a file that has no rules, but determines the outcome of decisions. */
  public void install(String file, DecisionOutcome outcome) {
    setOutcome(file, outcome);
    install(new PolicySource(file, outcome.name()));
  }

  /** Changes the outcome of decisions that use a file, without changing the file's text. */
  public void setOutcome(String file, DecisionOutcome outcome) {
    decisionOutcomes.put(file, outcome);
  }

  /**
   * Marks all policies as unusable on a machine for the given reason. A null reason makes the
   * policies usable again.
   */
  public void markUnusableOn(String node, String why) {
    problems.put(node, why);
  }

  /** Returns the reason why policies are unusable on a machine, or null if they are usable. */
  String problemOn(String node) {
    return problems.get(node);
  }

  /** Makes a machine leave policy checks unanswered, as if its compiler hung. */
  public void ignoreChecksOn(String node) {
    silentNodes.add(node);
  }

  /** Returns whether a machine responds to policy checks. */
  boolean supportsPolicyCheck(String node) {
    return !silentNodes.contains(node);
  }

  /** Removes a policy file from all machines. */
  public void remove(String file) {
    files.remove(file);
  }

  /** Sets the outcome of decisions that use only the built-in policies. */
  public void builtIn(DecisionOutcome outcome) {
    builtIn = outcome;
  }

  /** Starts or ends a compiler outage, during which all decisions with policy files fail. */
  public void setCompilerAvailable(boolean available) {
    compilerAvailable = available;
  }

  boolean isCompilerAvailable() {
    return compilerAvailable;
  }

  /** Makes a percentage of decisions fail at random, regardless of leader and policies. */
  public void injectRandomFailures(int percent, RandomChoices random) {
    failurePercent = percent;
    failureRandom = random;
  }

  /** Makes decisions with the built-in policies succeed again and stops random failures. */
  public void recover() {
    builtIn = DecisionOutcome.DECIDES;
    failureRandom = null;
  }

  /** Returns the number of decisions that failed at random. */
  public int failedDecisionCount() {
    return failedDecisionCount;
  }

  public List<PolicySource> files() {
    return List.copyOf(files.values());
  }

  /** Compiles the given files, except for the placeholders that only determine an outcome. */
  PolicySet compile(List<PolicySource> sources) throws PolicyException {
    List<PolicySource> real =
        sources.stream().filter(each -> !decisionOutcomes.containsKey(each.file())).toList();
    return real.equals(initial.sources()) ? initial : PolicySet.of(real);
  }

  /** Returns the first of the files that is set to make decisions fail, or null. */
  String failingFile(List<PolicySource> sources) {
    return sources.stream()
        .map(PolicySource::file)
        .filter(decisionOutcomes::containsKey)
        .filter(file -> decisionOutcomes.get(file) != DecisionOutcome.DECIDES)
        .findFirst()
        .orElse(null);
  }

  /** Returns the simulated outcome of the next decision, in which the named policy file fails. */
  DecisionOutcome next(String failingFile) {
    DecisionOutcome outcome = decisionOutcomes.getOrDefault(failingFile, builtIn);
    if (outcome != DecisionOutcome.DECIDES
        || failureRandom == null
        || !failureRandom.percent(failurePercent)) {
      return outcome;
    }
    failedDecisionCount++;
    return failureRandom.pick(
        List.of(DecisionOutcome.FAILS, DecisionOutcome.HANGS, DecisionOutcome.KILLS));
  }
}
