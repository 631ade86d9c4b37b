package io.rulemaker.scenarios.virtual;

import io.rulemaker.rules.PolicySet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Simulates the user policies of a cluster and the outcome of decisions made with them. Decisions
 * with the built-in policies can also be made to fail temporarily.
 */
public final class SimulatedPolicies {
  private static final int MAX_RETAINED = 10;

  private final List<String> sets = new ArrayList<>();
  private final Map<String, PolicySet> written = new HashMap<>();
  private final Map<String, DecisionOutcome> decisionOutcomes = new HashMap<>();
  private final Map<String, String> problems = new HashMap<>();
  private final Set<String> olderVersionNodes = new HashSet<>();
  private DecisionOutcome builtIn = DecisionOutcome.DECIDES;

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
    /** The decision crashes the service. */
    KILLS
  }

  /** Installs a new policy set on all machines. Earlier sets are retained. */
  public void install(DecisionOutcome outcome) {
    install(outcome + "-" + sets.size(), outcome);
  }

  /** Installs a named policy set. If the name already exists, only its outcome changes. */
  public void install(String name, DecisionOutcome outcome) {
    decisionOutcomes.put(name, outcome);
    if (!sets.contains(name)) {
      add(name);
    }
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

  /** Makes a machine behave like an older version that does not respond to policy checks. */
  public void simulateOlderVersionOn(String node) {
    olderVersionNodes.add(node);
  }

  /** Returns whether a machine responds to policy checks. */
  boolean supportsPolicyCheck(String node) {
    return !olderVersionNodes.contains(node);
  }

  /** Installs a policy set with real rules, rather than a simulated outcome, on all machines. */
  public void install(PolicySet rules) {
    String name = "WRITTEN-" + written.size();
    written.put(name, rules);
    add(name);
  }

  /** Removes all user policies. */
  public void remove() {
    add("");
  }

  private void add(String name) {
    sets.add(0, name);
    if (sets.size() > MAX_RETAINED) {
      sets.remove(MAX_RETAINED);
    }
  }

  /** Sets the outcome of decisions that use only the built-in policies. */
  public void builtIn(DecisionOutcome outcome) {
    builtIn = outcome;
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

  /** Returns the names of all retained policy sets, newest first. */
  public List<String> sets() {
    return List.copyOf(sets);
  }

  /** Returns the real rules of a policy set, or null if the set has only the built-in rules. */
  public PolicySet written(String set) {
    return set == null ? null : written.get(set);
  }

  /**
   * Returns the outcome of the next decision with the given policy set, or with the built-in
   * policies if {@code set} is null.
   */
  public DecisionOutcome next(String set) {
    DecisionOutcome outcome = decisionOutcomes.getOrDefault(set, builtIn);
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
