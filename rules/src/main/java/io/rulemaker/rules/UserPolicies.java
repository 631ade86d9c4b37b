package io.rulemaker.rules;

import io.rulemaker.rules.check.ClusterNames;
import io.rulemaker.rules.check.Diagnostic;
import io.rulemaker.rules.check.PolicySetChecker;
import io.rulemaker.rules.check.PolicySummary;
import io.rulemaker.rules.check.SplitBrainCheck;
import io.rulemaker.rules.check.TimedConditionNames;
import io.rulemaker.rules.compiler.KnowledgeBaseBuilder;
import io.rulemaker.rules.compiler.LoadedPolicy;
import io.rulemaker.rules.compiler.PolicyArtifact;
import io.rulemaker.rules.compiler.PolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import io.rulemaker.rules.runtime.RuleProfiler;
import io.rulemaker.rules.safety.SplitBrainRisk;
import io.rulemaker.rules.sandbox.EvaluationBudget;
import io.rulemaker.rules.sandbox.RuleFailure;
import io.rulemaker.rules.sandbox.RuleSite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kie.api.KieBase;

/**
 * Policies written by an operator, which either override built-in rules or supplement them in a
 * separate session. Immutable and thread-safe. The code of a policy is loaded only when a session
 * is opened.
 */
public final class UserPolicies {
  private final List<PolicySource> sources;
  private final List<LoadedPolicy> policies;

  /** All rules, including disabled ones, in file order. */
  private final Map<Derivation, PolicySummary.Rule> rules = new LinkedHashMap<>();

  /** The enabled rules that supplement, rather than override, the built-in ones. */
  private final Set<Derivation> supplementary = new HashSet<>();

  private final Map<Phase, Map<String, BuiltInChange>> changes = new EnumMap<>(Phase.class);
  private final Set<Derivation> placementDependent = new HashSet<>();
  private final Set<Derivation> instanceDependent = new HashSet<>();
  private final Map<Class<? extends Record>, Boolean> matched = new ConcurrentHashMap<>();

  /** The results of {@link #withOnlyOverrides}, whose knowledge bases are expensive to build. */
  private final Map<List<BuiltInChange>, PolicySet> subsets = new ConcurrentHashMap<>();

  private KieBase base;

  private UserPolicies(Collection<PolicySource> sources, List<LoadedPolicy> policies) {
    this.policies = policies;
    this.sources = List.copyOf(sources);
    policies.forEach(policy -> policy.summary().rules().forEach(rule -> add(policy, rule)));
  }

  private void add(LoadedPolicy policy, PolicySummary.Rule rule) {
    Derivation derivation = new Derivation(policy.file(), rule.name());
    rules.put(derivation, rule);
    if (policy.summary().overridesBuiltIn()) {
      Phase phase = Phase.ofPackage(policy.summary().packageName()).orElseThrow();
      changes
          .computeIfAbsent(phase, unused -> new TreeMap<>())
          .put(rule.name(), new BuiltInChange(policy.file(), rule));
    } else if (rule.enabled()) {
      supplementary.add(derivation);
      if (rule.placementDependent()) {
        placementDependent.add(derivation);
      }
      if (rule.instanceDependent()) {
        instanceDependent.add(derivation);
      }
    }
  }

  /**
   * Validates and compiles policies without running them, using the {@link PolicyCompilers#current
   * compiler of this process}.
   *
   * @throws PolicyException listing every problem as {@code file:line: problem; remedy}
   */
  public static UserPolicies compile(Collection<PolicySource> sources) throws PolicyException {
    List<PolicySource> files = List.copyOf(sources);
    List<PolicyArtifact> artifacts = artifacts(files);
    List<String> problems = new ArrayList<>();
    List<LoadedPolicy> policies = new ArrayList<>();
    Map<String, PolicySummary> summaries = new LinkedHashMap<>();
    for (int i = 0; i < files.size(); i++) {
      String file = files.get(i).file();
      PolicyArtifact artifact = artifacts.get(i);
      artifact.problems().forEach(problem -> problems.add(problem.in(file)));
      if (summaries.containsKey(file)) {
        problems.add(file + ":1: a policy of this name is already defined; specify each file once");
      } else if (artifact.problems().isEmpty()) {
        policies.add(new LoadedPolicy(file, artifact));
        summaries.put(file, artifact.summary());
      }
    }
    problems.addAll(PolicySetChecker.problems(summaries));

    if (!problems.isEmpty()) {
      throw new PolicyException(problems, warningsBesideErrors(files, artifacts));
    }
    return new UserPolicies(files, policies);
  }

  private static List<String> warningsBesideErrors(
      List<PolicySource> files, List<PolicyArtifact> artifacts) {
    List<String> warnings = new ArrayList<>();
    List<String> invalid = new ArrayList<>();
    Map<String, PolicySummary> summaries = new LinkedHashMap<>();
    for (int i = 0; i < files.size(); i++) {
      PolicySource source = files.get(i);
      PolicyArtifact artifact = artifacts.get(i);
      artifact.warnings().forEach(each -> warnings.add(each.in(source.file())));
      if (!artifact.problems().isEmpty()) {
        invalid.add(source.text());
      }
      if (artifact.summary() != null) {
        summaries.put(source.file(), artifact.summary());
      }
    }
    warnings.addAll(TimedConditionNames.warnings(summaries, invalid));
    return warnings;
  }

  private static List<PolicyArtifact> artifacts(List<PolicySource> files) throws PolicyException {
    try {
      return PolicyCompilers.current().compile(files.stream().map(PolicySource::text).toList());
    } catch (PolicyCompiler.Unavailable e) {
      throw new PolicyException(e);
    }
  }

  /**
   * Opens a session with no facts. The session throws a {@link PolicyFailure} if a rule fails or
   * the rules together exceed their limits.
   *
   * @param cancelled returns true once the result is no longer needed
   */
  PolicySession open(BooleanSupplier cancelled) {
    return open(base(), cancelled);
  }

  /**
   * Opens a session on a knowledge base that contains rules of these policies, such as overrides of
   * built-in rules.
   */
  PolicySession open(KieBase knowledge, BooleanSupplier cancelled) {
    return new PolicySession(
        knowledge,
        UserPolicies::derivation,
        () -> limits(new EvaluationBudget(cancelled)),
        /* keepMatches= */ true);
  }

  private static Consumer<Runnable> limits(EvaluationBudget budget) {
    return rules -> {
      try {
        budget.run(rules);
      } catch (RuleFailure e) {
        RuleSite at = e.site();
        throw new PolicyFailure(at.file(), at.line(), at.rule(), e.getMessage(), e.getCause());
      } finally {
        RuleProfiler.at(null);
      }
    };
  }

  private synchronized KieBase base() {
    if (base == null) {
      KnowledgeBaseBuilder builder =
          matchConclusions() ? withOverrides(Phase.PLACE) : new KnowledgeBaseBuilder();
      policies.stream()
          .filter(policy -> !policy.summary().overridesBuiltIn())
          .forEach(policy -> builder.add(policy, rule -> true));
      base = builder.build();
    }
    return base;
  }

  /** Returns the built-in rules of a phase, with custom rules replacing those of the same name. */
  KnowledgeBaseBuilder withOverrides(Phase phase) {
    Set<String> changed = changes(phase).keySet();
    KnowledgeBaseBuilder builder = new KnowledgeBaseBuilder();
    BuiltInRules.models(phase)
        .forEach(model -> builder.add(model, name -> !changed.contains(name)));
    overriding(phase).forEach(policy -> builder.add(policy, rule -> changed.contains(rule.name())));
    return builder;
  }

  private Stream<LoadedPolicy> overriding(Phase phase) {
    return policies.stream()
        .filter(each -> each.summary().packageName().equals(phase.packageName()));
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
  PolicySet withOnlyOverrides(List<BuiltInChange> kept) {
    return subsets.computeIfAbsent(
        List.copyOf(kept),
        key -> {
          UserPolicies fewer = new UserPolicies(sources, policies);
          fewer.changes.values().forEach(each -> each.values().retainAll(kept));
          fewer.changes.values().removeIf(Map::isEmpty);
          return PolicySet.builtIn().with(fewer);
        });
  }

  /** Returns whether these policies override built-in rules. */
  boolean hasOverrides() {
    return !changes.isEmpty();
  }

  /** Returns whether a rule belongs to these policies and is enabled. */
  boolean has(Derivation rule) {
    return rules.containsKey(rule) && rules.get(rule).enabled();
  }

  /** Returns whether a rule is an enabled custom rule that does not override a built-in rule. */
  public boolean isSupplementary(Derivation rule) {
    return supplementary.contains(rule);
  }

  /** Returns the enabled rules' insertions. */
  public List<PolicySummary.Conclusion> conclusions() {
    return rules.values().stream().flatMap(rule -> rule.conclusions().stream()).toList();
  }

  public List<PolicySource> sources() {
    return sources;
  }

  /** Returns warnings about valid but suspicious rules, as {@code file:line: problem; remedy}. */
  public List<String> warnings() {
    Map<String, PolicySummary> summaries = new LinkedHashMap<>();
    policies.forEach(policy -> summaries.put(policy.file(), policy.summary()));
    List<String> warnings = new ArrayList<>(messages(policy -> policy.artifact().warnings()));
    warnings.addAll(TimedConditionNames.warnings(summaries));
    return warnings;
  }

  /**
   * Reports the names that the policies reference but the cluster does not have, as {@code
   * file:line: problem; remedy}.
   */
  public List<String> unknownNames(ClusterNames names) {
    return messages(policy -> names.check(policy.summary()));
  }

  /**
   * Reports each rule that lacks {@code EndangersData} although a constant in its conclusion risks
   * split brain. The format is {@code file:line: problem; remedy}. A file with such a rule must not
   * be loaded into a cluster. The file still compiles, so that it can be simulated, but the rule
   * fails if its conclusion would take effect.
   */
  public List<String> missingAnnotations() {
    return messages(policy -> SplitBrainCheck.problems(policy.summary()));
  }

  private List<String> messages(Function<LoadedPolicy, List<Diagnostic>> diagnostics) {
    return policies.stream()
        .flatMap(policy -> diagnostics.apply(policy).stream().map(each -> each.in(policy.file())))
        .toList();
  }

  /**
   * Returns whether a session can be reused for later facts. If not, a rule's conclusions can
   * depend on the earlier facts of the session, for example because it modifies a fact.
   */
  boolean isIncremental() {
    return policies.stream().allMatch(policy -> policy.artifact().program().incremental());
  }

  /**
   * Returns whether the cluster status must be read in a preliminary pass. The pass is needed if a
   * rule both matches status facts and changes how the status is interpreted, for example by
   * overriding {@code on-fail}.
   */
  public boolean needsStatusPass() {
    return policies.stream().anyMatch(policy -> policy.summary().needsStatusPass());
  }

  /**
   * Returns the rules that place resources relative to the placement of others. Their conclusions
   * change during placement.
   */
  public Set<Derivation> placementDependentRules() {
    return Collections.unmodifiableSet(placementDependent);
  }

  /**
   * Returns the rules that place a resource relative to its own placement. Their conclusions about
   * a clone change while its instances are placed.
   */
  public Set<Derivation> instanceDependentRules() {
    return Collections.unmodifiableSet(instanceDependent);
  }

  /**
   * Returns whether any supplementary rule matches on placement conclusions. If so, the custom
   * rules run together with the built-in placement rules.
   */
  public boolean matchConclusions() {
    return policies.stream().anyMatch(policy -> policy.summary().matchesOnPlacement());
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
    return match(fact) && overriding(phase).anyMatch(policy -> policy.matches(fact));
  }

  /** Describes each rule that is annotated with {@code EndangersData}, in one line. */
  public List<String> unsafeRules() {
    return rules.keySet().stream()
        .filter(rule -> rules.get(rule).endangersData())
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
    if (has(rule) && !rules.get(rule).endangersData()) {
      throw new PolicyFailure(rule.policy(), line(rule), rule.rule(), " " + risk.problem(), null);
    }
  }

  public Set<Derivation> rules() {
    return rules.keySet().stream().filter(this::has).collect(Collectors.toSet());
  }

  /** Returns the enabled rules that match facts of a type, in file order. */
  public List<Derivation> rulesMatching(Class<? extends Record> fact) {
    return rules.keySet().stream()
        .filter(rule -> has(rule) && rules.get(rule).matches().contains(fact.getSimpleName()))
        .toList();
  }

  /** Returns the enabled rules that insert facts, unlike those that are only extended. */
  public List<Derivation> concludingRules() {
    return rules.keySet().stream()
        .filter(rule -> !rules.get(rule).conclusions().isEmpty())
        .toList();
  }

  /** Returns the line where a rule begins; 1 if it is not in these policies. */
  public int line(Derivation rule) {
    return rules.containsKey(rule) ? rules.get(rule).line() : 1;
  }

  /** Returns the number of enabled rules. */
  public int size() {
    return rules().size();
  }

  private static Derivation derivation(org.kie.api.definition.rule.Rule rule) {
    RuleSite site = KnowledgeBaseBuilder.origin(rule);
    return new Derivation(site.file(), site.rule());
  }
}
