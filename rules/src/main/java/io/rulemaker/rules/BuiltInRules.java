package io.rulemaker.rules;

import io.rulemaker.rules.compiler.BuiltInSources;
import io.rulemaker.rules.fact.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.drools.model.Model;
import org.drools.modelcompiler.KieBaseBuilder;
import org.kie.api.KieBase;

/** Holds the knowledge bases of the built-in rules, their overrides, and cached conclusions. */
final class BuiltInRules {
  private static final String MODEL_INDEX =
      "/META-INF/kie/io.rulemaker/rulemaker-rules/drools-model";

  /** The maximum number of cached query results; far more than real clusters need. */
  private static final int MAX_ANSWERS = 20_000;

  private static final Map<Phase, KieBase> UNMODIFIED = new ConcurrentHashMap<>();

  /**
   * By phase, the knowledge bases with a rule removed by {@link PolicySet#without}. They are used
   * instead of the complete knowledge bases.
   */
  private final Map<Phase, KieBase> reduced;

  private final UserPolicies overrides;
  private final Map<Phase, KieBase> overridden;
  private final Map<Question, Answers> answers;

  /** Answers the queries that depend on facts about the cluster; null outside a decision. */
  private final InformedRules informed;

  private final Supplier<List<Subject>> subjects;

  private record Question(Phase phase, Record shape, Class<?> answer) {}

  /**
   * The conclusions for one query fact.
   *
   * @param drawn the same conclusions with their rules, and the facts of declared types that
   *     overrides derived on the way
   */
  record Answers(List<?> facts, Conclusions drawn) {
    Derivation ruleOf(Object fact) {
      return drawn.derivationOf(fact);
    }

    static Answers of(Conclusions conclusions, Class<?> type) {
      Conclusions drawn = new Conclusions();
      drawn.addIf(conclusions, (fact, rule) -> type.isInstance(fact) || !(fact instanceof Record));
      return new Answers(List.copyOf(drawn.of(type)), drawn);
    }
  }

  BuiltInRules(Map<Phase, KieBase> reduced, UserPolicies overrides) {
    this.reduced = reduced;
    this.overrides = overrides;
    this.overridden = new ConcurrentHashMap<>();
    this.answers = new ConcurrentHashMap<>();
    this.informed = null;
    this.subjects = List::of;
  }

  /** Creates a view that shares the knowledge bases and cached conclusions of {@code rules}. */
  private BuiltInRules(
      BuiltInRules rules, InformedRules informed, Supplier<List<Subject>> subjects) {
    this.reduced = rules.reduced;
    this.overrides = rules.overrides;
    this.overridden = rules.overridden;
    this.answers = rules.answers;
    this.informed = informed;
    this.subjects = subjects;
  }

  BuiltInRules withClusterFacts(Supplier<List<Object>> facts) {
    return overrides == null
        ? this
        : new BuiltInRules(this, new InformedRules(overrides, facts), List::of);
  }

  BuiltInRules about(Supplier<List<Subject>> subjects) {
    return informed == null ? this : new BuiltInRules(this, informed, subjects);
  }

  /** Returns the policies that override built-in rules, or null if there are none. */
  UserPolicies overrides() {
    return overrides;
  }

  BuiltInRules withOverrides(UserPolicies policies) {
    return new BuiltInRules(reduced, policies);
  }

  BuiltInRules without(Phase phase, String rule) {
    KieBase base = load(phase);
    if (base.getRule(phase.packageName(), rule) == null) {
      throw new IllegalArgumentException("No rule '" + rule + "' in phase " + phase);
    }
    base.removeRule(phase.packageName(), rule);
    Map<Phase, KieBase> bases = new HashMap<>(reduced);
    bases.put(phase, base);
    return new BuiltInRules(bases, overrides);
  }

  /** Returns the facts about the cluster from which an override drew an answer in this decision. */
  List<Object> matchedFor(Object answer, Derivation rule) {
    return informed == null ? List.of() : informed.matchedFor(answer, rule);
  }

  boolean isOverridden(Phase phase) {
    return overrides != null && !overrides.changes(phase).isEmpty();
  }

  /**
   * Returns the conclusions of type {@code answer} that follow from the query fact {@code shape}.
   * The result is cached unless the phase's overrides match facts about the cluster.
   */
  Answers ask(Phase phase, Record shape, Class<?> answer, BooleanSupplier cancelled) {
    if (informed != null && informed.covers(phase)) {
      return informed.ask(phase, shape, subjects, answer, () -> open(phase, cancelled, false));
    }
    Question question = new Question(phase, shape, answer);
    Answers cached = answers.get(question);
    if (cached == null) {
      if (answers.size() >= MAX_ANSWERS) {
        answers.clear();
      }
      cached = Answers.of(run(phase, List.of(shape), cancelled, false), answer);
      answers.put(question, cached);
    }
    return cached;
  }

  /**
   * Runs the rules of a phase in a new session. The evaluation budget applies only if the phase has
   * overrides.
   */
  Conclusions run(Phase phase, List<?> facts, BooleanSupplier cancelled, boolean keepMatches) {
    try (PolicySession session = open(phase, cancelled, keepMatches)) {
      session.change(List.of(), facts);
      return session.conclusions();
    }
  }

  private PolicySession open(Phase phase, BooleanSupplier cancelled, boolean keepMatches) {
    return isOverridden(phase)
        ? overrides.open(base(phase), cancelled)
        : new PolicySession(base(phase), Derivation::ofBuiltIn, () -> Runnable::run, keepMatches);
  }

  private KieBase base(Phase phase) {
    if (reduced.containsKey(phase)) {
      return reduced.get(phase);
    }
    return isOverridden(phase)
        ? overridden.computeIfAbsent(phase, each -> overrides.withOverrides(each).build())
        : unmodified(phase);
  }

  /** Returns the shared knowledge base of the unmodified rules of a phase. */
  static KieBase unmodified(Phase phase) {
    return UNMODIFIED.computeIfAbsent(phase, BuiltInRules::load);
  }

  /** Builds a new knowledge base from the unmodified rules of a phase. */
  static KieBase load(Phase phase) {
    return KieBaseBuilder.createKieBaseFromModel(models(phase));
  }

  /** Returns the models that the build compiled from the policies of a phase. */
  static List<Model> models(Phase phase) {
    return BuiltInSources.read(MODEL_INDEX)
        .lines()
        .filter(name -> name.startsWith(phase.packageName() + "."))
        .map(BuiltInRules::instantiate)
        .toList();
  }

  private static Model instantiate(String className) {
    try {
      return (Model) Class.forName(className).getDeclaredConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot load the built-in policies: " + className, e);
    }
  }
}
