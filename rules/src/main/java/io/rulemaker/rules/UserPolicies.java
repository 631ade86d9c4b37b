package io.rulemaker.rules;

import io.rulemaker.rules.language.CompiledPolicy;
import io.rulemaker.rules.language.EvaluationBudget;
import io.rulemaker.rules.language.RecursionDetector;
import io.rulemaker.rules.language.RuleFailure;
import io.rulemaker.rules.safety.SplitBrainRisk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.drools.model.impl.ModelImpl;
import org.drools.modelcompiler.KieBaseBuilder;
import org.kie.api.KieBase;
import org.kie.api.definition.rule.Rule;

/**
 * Policies written by an operator in the language of {@link io.rulemaker.rules.language}. They are
 * validated when loaded and run in sessions separate from the built-in policies. Immutable and
 * thread-safe; the knowledge base is built on first use.
 */
public final class UserPolicies {
  /** The rules that supplement, rather than override, the built-in ones. */
  private final Map<org.drools.model.Rule, Derivation> supplementary = new LinkedHashMap<>();

  private final Map<Phase, List<org.drools.model.Rule>> overriding = new EnumMap<>(Phase.class);
  private final Map<Phase, Map<String, BuiltInChange>> changes = new EnumMap<>(Phase.class);
  private final Map<String, Derivation> derivations = new HashMap<>();
  private final Map<Derivation, Integer> lines = new HashMap<>();

  private final List<CompiledPolicy> policies;
  private final List<PolicySource> sources;

  private final boolean needsStatusPass;
  private final Set<Derivation> endangering = new HashSet<>();
  private final Set<Derivation> placementDependent = new HashSet<>();
  private final Map<Class<? extends Record>, Boolean> matched = new ConcurrentHashMap<>();
  private KieBase base;

  private UserPolicies(Collection<PolicySource> sources, List<CompiledPolicy> policies) {
    this.policies = policies;
    this.sources = List.copyOf(sources);
    policies.forEach(this::add);
    this.needsStatusPass = CompiledPolicy.needsStatusPass(policies);
  }

  private void add(CompiledPolicy policy) {
    for (Map.Entry<org.drools.model.Rule, String> entry : policy.rules().entrySet()) {
      org.drools.model.Rule rule = entry.getKey();
      Derivation derivation = new Derivation(policy.file(), entry.getValue());
      if (policy.overridesBuiltIn()) {
        overriding.computeIfAbsent(phase(policy), phase -> new ArrayList<>()).add(rule);
      } else {
        supplementary.put(rule, derivation);
      }
      derivations.put(rule.getPackage() + "/" + rule.getName(), derivation);
    }
    for (CompiledPolicy.Change change : policy.changes()) {
      changes
          .computeIfAbsent(phase(policy), phase -> new TreeMap<>())
          .put(change.rule(), new BuiltInChange(policy.file(), change));
    }
    policy.endangeringRules().forEach(name -> endangering.add(new Derivation(policy.file(), name)));
    policy.lines().forEach((name, line) -> lines.put(new Derivation(policy.file(), name), line));
    policy
        .placementDependentRules()
        .forEach(name -> placementDependent.add(new Derivation(policy.file(), name)));
  }

  private static Phase phase(CompiledPolicy policy) {
    return Phase.ofPackage(policy.packageName()).orElseThrow();
  }

  /**
   * Validates and compiles policies without running them.
   *
   * @throws PolicyException listing every problem as {@code file:line: problem; remedy}
   */
  public static UserPolicies compile(Collection<PolicySource> sources) throws PolicyException {
    List<String> problems = new ArrayList<>();
    List<CompiledPolicy> policies = new ArrayList<>();
    Map<String, String> known = new HashMap<>();
    for (PolicySource source : sources) {
      CompiledPolicy policy =
          CompiledPolicy.of(source.file(), source.text(), BuiltInTexts::ofPackage);
      problems.addAll(policy.problems());
      problems.addAll(policy.findDuplicateNames(known));
      policies.add(policy);
    }
    if (problems.isEmpty()) {
      problems.addAll(RecursionDetector.problems(policies));
    }
    if (problems.isEmpty()) {
      policies.forEach(policy -> problems.addAll(BuiltInChange.problems(policy)));
    }
    if (!problems.isEmpty()) {
      throw new PolicyException(problems);
    }
    return new UserPolicies(sources, policies);
  }

  /**
   * Opens a session with no facts. The session throws a {@link PolicyFailure} if a rule fails or
   * the rules together exceed their limits.
   *
   * @param cancelled returns true once the result is no longer needed
   */
  PolicySession open(BooleanSupplier cancelled) {
    return open(base(), cancelled, true);
  }

  /**
   * Opens a session on a knowledge base that contains rules of these policies, such as overrides of
   * built-in rules.
   *
   * @param keepMatches whether to keep the facts from which conclusions are drawn
   */
  PolicySession open(KieBase knowledge, BooleanSupplier cancelled, boolean keepMatches) {
    return new PolicySession(
        knowledge, this::derivation, () -> limits(new EvaluationBudget(cancelled)), keepMatches);
  }

  private static Consumer<Runnable> limits(EvaluationBudget budget) {
    return rules -> {
      try {
        budget.run(rules);
      } catch (RuleFailure e) {
        throw new PolicyFailure(e.file(), e.line(), e.rule(), e.getMessage(), e.getCause());
      }
    };
  }

  private synchronized KieBase base() {
    if (base == null) {
      ModelImpl model =
          matchConclusions() ? BuiltInRules.model(Phase.PLACE, this) : new ModelImpl("user");
      supplementary.keySet().forEach(model::addRule);
      base = KieBaseBuilder.createKieBaseFromModel(model);
    }
    return base;
  }

  /** Returns the file (or built-in package) and declared name of a rule. */
  private Derivation derivation(Rule rule) {
    String key = rule.getPackageName() + "/" + rule.getName();
    return derivations.getOrDefault(key, Derivation.ofBuiltIn(rule));
  }

  /** Returns the rules that replace or extend the built-in ones of a phase. */
  List<org.drools.model.Rule> overridingRules(Phase phase) {
    return overriding.getOrDefault(phase, List.of());
  }

  /** Returns the overrides of the built-in rules of a phase, keyed by rule name. */
  public Map<String, BuiltInChange> changes(Phase phase) {
    return Collections.unmodifiableMap(changes.getOrDefault(phase, Map.of()));
  }

  /** Returns all overrides of built-in rules, sorted by phase and name. */
  public List<BuiltInChange> changes() {
    return changes.values().stream().flatMap(phase -> phase.values().stream()).toList();
  }

  /** Returns a copy that keeps only the given overrides of built-in rules. */
  UserPolicies withOnlyOverrides(Collection<BuiltInChange> kept) {
    UserPolicies fewer = new UserPolicies(sources, policies);
    fewer.changes.values().forEach(each -> each.values().retainAll(kept));
    fewer.changes.values().removeIf(Map::isEmpty);
    fewer.overriding.forEach(
        (phase, rules) -> rules.removeIf(rule -> !fewer.changes(phase).containsKey(nameOf(rule))));
    return fewer;
  }

  private String nameOf(org.drools.model.Rule rule) {
    return derivations.get(rule.getPackage() + "/" + rule.getName()).rule();
  }

  /** Returns whether these policies override built-in rules. */
  boolean hasOverrides() {
    return !changes.isEmpty();
  }

  /** Returns whether a rule belongs to these policies. */
  boolean has(Derivation rule) {
    return derivations.containsValue(rule);
  }

  /** Returns whether a rule belongs to these policies and does not override a built-in rule. */
  boolean isSupplementary(Derivation rule) {
    return supplementary.containsValue(rule);
  }

  public List<PolicySource> sources() {
    return sources;
  }

  /** Returns warnings about valid but suspicious rules, as {@code file:line: problem; remedy}. */
  public List<String> warnings() {
    return policies.stream().flatMap(policy -> policy.warnings().stream()).toList();
  }

  /**
   * Reports the nodes and resources that the policies reference but the cluster does not have, as
   * {@code file:line: problem; remedy}.
   *
   * @param nodes the names of the cluster's nodes
   * @param resources the ids of the cluster's resources
   */
  public List<String> unknownNames(Collection<String> nodes, Collection<String> resources) {
    Map<String, Collection<String>> known = Map.of("node", nodes, "resource", resources);
    return policies.stream().flatMap(policy -> policy.unknownNames(known).stream()).toList();
  }

  /**
   * Returns whether the cluster status must be read in a preliminary pass. The pass is needed if a
   * rule both matches status facts and changes how the status is interpreted, for example by
   * overriding {@code on-fail}.
   */
  public boolean needsStatusPass() {
    return needsStatusPass;
  }

  /**
   * Returns the rules that place resources relative to the placement of others. Their conclusions
   * change during placement.
   */
  public Set<Derivation> placementDependentRules() {
    return Collections.unmodifiableSet(placementDependent);
  }

  /**
   * Returns whether any supplementary rule matches on placement conclusions. If so, the user rules
   * run together with the built-in placement rules.
   */
  public boolean matchConclusions() {
    return policies.stream().anyMatch(CompiledPolicy::matchesOnPlacement);
  }

  /**
   * Returns whether any rule matches facts of a type. Callers use this to avoid collecting
   * expensive facts that no rule needs.
   */
  public boolean match(Class<? extends Record> fact) {
    return matched.computeIfAbsent(
        fact, type -> policies.stream().anyMatch(policy -> policy.matches(type)));
  }

  /** Returns whether an override of the built-in rules of a phase matches facts of a type. */
  boolean match(Phase phase, Class<? extends Record> fact) {
    return match(fact)
        && policies.stream()
            .anyMatch(
                policy -> policy.packageName().equals(phase.packageName()) && policy.matches(fact));
  }

  /** Describes each rule that is annotated with {@code EndangersData}, in one line. */
  public List<String> unsafeRules() {
    return endangering.stream()
        .map(rule -> "rule \"%s\" (%s:%s)".formatted(rule.rule(), rule.policy(), line(rule)))
        .sorted()
        .toList();
  }

  /**
   * Checks a rule whose conclusion can cause split brain. Built-in rules are always accepted.
   *
   * @throws PolicyFailure if the rule is not annotated with {@code EndangersData}
   */
  public void requireEndangersData(Derivation rule, SplitBrainRisk risk) {
    if (has(rule) && !endangering.contains(rule)) {
      throw new PolicyFailure(rule.policy(), line(rule), rule.rule(), " " + risk.problem(), null);
    }
  }

  public Set<Derivation> rules() {
    return new HashSet<>(derivations.values());
  }

  /** Returns the line where a rule begins; 1 if it is not in these policies. */
  public int line(Derivation rule) {
    return lines.getOrDefault(rule, 1);
  }

  public int size() {
    return rules().size();
  }
}
