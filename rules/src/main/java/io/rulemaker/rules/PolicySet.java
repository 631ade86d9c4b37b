package io.rulemaker.rules;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.drools.model.Model;
import org.drools.model.impl.ModelImpl;
import org.drools.modelcompiler.KieBaseBuilder;
import org.kie.api.KieBase;
import org.kie.api.definition.rule.Rule;

/**
 * The active policies. Built-in policies are compiled at build time. User policies are compiled
 * when loaded and run in separate sessions on the same facts. Immutable and thread-safe; knowledge
 * bases are built on first use.
 */
public final class PolicySet {
  private static final String MODEL_INDEX =
      "META-INF/kie/io.rulemaker/rulemaker-rules/drools-model";

  /**
   * Bounds the memory used by cached answers. Far above the number of distinct queries seen in
   * practice.
   */
  private static final int MAX_ANSWERS = 20_000;

  /** The unmodified built-in knowledge bases, created on first use. */
  private static final Map<Phase, KieBase> UNCHANGED = new ConcurrentHashMap<>();

  private static final PolicySet BUILT_IN =
      new PolicySet(new BuiltIn(Map.of(), null), null, facts -> facts, () -> false, null);

  private final BuiltIn builtIn;
  private final UserPolicies user;
  private final UnaryOperator<List<Object>> factOrder;
  private final BooleanSupplier over;

  /** The callback for conclusions of built-in rules, or null if there is none. */
  private final BiConsumer<Object, Derivation> witness;

  private PolicySet(
      BuiltIn builtIn,
      UserPolicies user,
      UnaryOperator<List<Object>> factOrder,
      BooleanSupplier over,
      BiConsumer<Object, Derivation> witness) {
    this.builtIn = builtIn;
    this.user = user;
    this.factOrder = factOrder;
    this.over = over;
    this.witness = witness;
  }

  /** Returns the built-in policies. */
  public static PolicySet builtIn() {
    return BUILT_IN;
  }

  /**
   * Returns a copy with the given user policies, which supplement or override the built-in ones.
   */
  public PolicySet with(UserPolicies policies) {
    BuiltIn changed = policies.changeBuiltIn() ? new BuiltIn(builtIn.replaced, policies) : builtIn;
    return new PolicySet(changed, policies, factOrder, over, witness);
  }

  /**
   * Returns a copy without the supplementary user policies. Overrides of built-in rules are kept.
   */
  public PolicySet withoutUser() {
    return new PolicySet(builtIn, null, factOrder, over, witness);
  }

  /**
   * Returns a copy that reports the conclusions of overridden built-in rules to a callback.
   *
   * @param witness receives each such conclusion with its rule, possibly more than once
   */
  public PolicySet tellingChanges(BiConsumer<Object, Derivation> witness) {
    if (builtIn.changes == null) {
      return this;
    }
    BiConsumer<Object, Derivation> changesOnly =
        (fact, rule) -> {
          if (builtIn.changes.has(rule)) {
            witness.accept(fact, rule);
          }
        };
    return new PolicySet(
        builtIn,
        user,
        factOrder,
        over,
        this.witness == null ? changesOnly : this.witness.andThen(changesOnly));
  }

  /**
   * Returns a copy that reports all conclusions of the built-in rules to a callback.
   *
   * @param witness receives each conclusion with its rule, possibly more than once
   */
  public PolicySet tellingAll(BiConsumer<Object, Derivation> witness) {
    return new PolicySet(builtIn, user, factOrder, over, witness);
  }

  /**
   * Bisects the overrides of built-in rules to find the one that causes a failure: the first that
   * fails in combination with those before it.
   *
   * @param works tests a policy set that contains a subset of the overrides
   * @return empty if there are no overrides or the test also fails without them
   */
  public Optional<BuiltInChange> culprit(Predicate<PolicySet> works) {
    List<BuiltInChange> all = changes();
    if (all.isEmpty() || !works.test(changingOnly(List.of()))) {
      return Optional.empty();
    }
    int good = 0;
    int bad = all.size();
    while (bad - good > 1) {
      int middle = (good + bad) / 2;
      if (works.test(changingOnly(all.subList(0, middle)))) {
        good = middle;
      } else {
        bad = middle;
      }
    }
    return Optional.of(all.get(good));
  }

  private PolicySet changingOnly(List<BuiltInChange> some) {
    UserPolicies fewer = builtIn.changes.changingOnly(some);
    return new PolicySet(
        new BuiltIn(builtIn.replaced, fewer.changeBuiltIn() ? fewer : null),
        user == null ? null : fewer,
        factOrder,
        over,
        null);
  }

  /**
   * Returns a copy without the given built-in rule, to demonstrate the rule's effect.
   *
   * @throws IllegalArgumentException if the phase has no rule of that name
   */
  public PolicySet without(Phase phase, String rule) {
    KieBase base = load(phase);
    if (base.getRule(phase.packageName(), rule) == null) {
      throw new IllegalArgumentException("No rule '" + rule + "' in phase " + phase);
    }
    base.removeRule(phase.packageName(), rule);
    Map<Phase, KieBase> map = new EnumMap<>(Phase.class);
    map.putAll(builtIn.replaced);
    map.put(phase, base);
    return new PolicySet(new BuiltIn(map, builtIn.changes), user, factOrder, over, witness);
  }

  /**
   * Returns a copy that reorders the facts in every session. Tests use this to verify that no
   * decision depends on fact order.
   */
  public PolicySet withFactOrder(UnaryOperator<List<Object>> order) {
    return new PolicySet(
        new BuiltIn(builtIn.replaced, builtIn.changes), user, order, over, witness);
  }

  /**
   * Returns a copy whose user rules abort with a {@link PolicyFailure} once their result is no
   * longer needed.
   *
   * @param over the cancellation check, polled periodically by the thread that computes the
   *     decision
   */
  public PolicySet stoppedWhen(BooleanSupplier over) {
    return new PolicySet(builtIn, user, factOrder, over, witness);
  }

  /** Returns the names of the built-in rules of a phase, sorted. */
  public static List<String> ruleNames(Phase phase) {
    return load(phase).getKiePackages().stream()
        .flatMap(kiePackage -> kiePackage.getRules().stream())
        .map(Rule::getName)
        .sorted()
        .toList();
  }

  /** Returns the user's overrides of built-in rules, sorted by phase and name. */
  public List<BuiltInChange> changes() {
    return builtIn.changes == null ? List.of() : builtIn.changes.changes();
  }

  /**
   * Returns whether the built-in rules of a phase are overridden. Overriding rules may match any
   * fact.
   */
  public boolean changes(Phase phase) {
    return builtIn.isChanged(phase);
  }

  /** Returns the user policies, if any are loaded. */
  public Optional<UserPolicies> user() {
    return Optional.ofNullable(user);
  }

  /** Runs the built-in rules of a phase on facts, given in any order, in a new session. */
  public Conclusions derive(Phase phase, Collection<?> facts) {
    return derive(phase, facts, false);
  }

  /**
   * Runs the built-in rules of a phase, optionally keeping the justification of each conclusion.
   *
   * @param reasons whether to keep the facts that rules matched, for {@link #because}
   */
  public Conclusions derive(Phase phase, Collection<?> facts, boolean reasons) {
    Conclusions conclusions = run(phase, factOrder.apply(new ArrayList<>(facts)), reasons);
    if (witness != null) {
      conclusions.each(witness);
    }
    return conclusions;
  }

  /**
   * Returns the justification of a conclusion, or empty if no rule drew it.
   *
   * @param conclusions a result of these policies
   * @param demand one of these conclusions, compared by identity
   */
  public Optional<Because> because(Conclusions conclusions, Object demand) {
    Derivation rule = conclusions.derivationOf(demand);
    if (rule == null) {
      return Optional.empty();
    }
    return Stream.concat(
            user == null ? Stream.empty() : user.sources().stream(), BuiltInTexts.sources())
        .filter(source -> BuiltInTexts.has(source, rule))
        .findFirst()
        .map(source -> Because.of(rule.rule(), source, conclusions.matchedFor(demand)));
  }

  /**
   * Runs the user policies on the given facts.
   *
   * @return the conclusions; empty if there are no user policies
   * @throws PolicyFailure if a rule fails
   */
  public Conclusions deriveUser(Collection<?> facts) {
    return user == null ? new Conclusions() : standingUser().derive(facts);
  }

  /**
   * Opens an empty session of the user policies that is reused across decisions.
   *
   * @throws IllegalStateException if there are no user policies
   */
  public StandingPolicies standingUser() {
    return new StandingPolicies(user, openUser(), factOrder);
  }

  /**
   * Opens a session of the user policies for facts that change during a decision; see {@link
   * #deriveUser}. If user rules match on conclusions, the session's conclusions include those of
   * the built-in rules.
   *
   * @throws IllegalStateException if there are no user policies
   */
  public PolicySession openUser(Collection<?> facts) {
    PolicySession session = openUser();
    session.change(List.of(), factOrder.apply(new ArrayList<>(facts)));
    return session;
  }

  private PolicySession openUser() {
    if (user == null) {
      throw new IllegalStateException("No custom policies are loaded");
    }
    return user.open(over);
  }

  /**
   * Returns the conclusions that the rules of a phase draw from a single fact. Answers are cached,
   * so a fact that describes a generic situation (such as "a recurring monitor without on-fail on a
   * fence device") is evaluated once, however many resources it applies to. Such facts therefore
   * contain no resource or node names. User policies are not evaluated here: they match named
   * objects, in {@link #derive}.
   */
  @SuppressWarnings("unchecked")
  public <T> List<T> ask(Phase phase, Record shape, Class<T> answer) {
    Question question = new Question(phase, shape, answer);
    Answers known = builtIn.answers.get(question);
    if (known == null) {
      if (builtIn.answers.size() >= MAX_ANSWERS) {
        builtIn.answers.clear();
      }
      Conclusions conclusions = run(phase, List.of(shape), false);
      List<T> all = List.copyOf(conclusions.of(answer));
      List<Derivation> rules = all.stream().map(conclusions::derivationOf).toList();
      known = new Answers(all, rules);
      builtIn.answers.put(question, known);
    }
    for (int i = 0; witness != null && i < known.rules.size(); i++) {
      witness.accept(known.facts.get(i), known.rules.get(i));
    }
    return (List<T>) known.facts;
  }

  /** Like {@link #ask}, for rules with at most one answer; null if there is none. */
  public <T> T askOne(Phase phase, Record shape, Class<T> answer) {
    List<T> all = ask(phase, shape, answer);
    if (all.size() > 1) {
      String what = "rules reach conflicting conclusions for " + shape + ": " + all;
      throw failure(phase, what, () -> run(phase, List.of(shape), false).rules());
    }
    return all.isEmpty() ? null : all.get(0);
  }

  /** Like {@link #askOne}, for rules that always have an answer. */
  public <T> T answer(Phase phase, Record shape, Class<T> answer) {
    T one = askOne(phase, shape, answer);
    if (one == null) {
      String what = "no rule concludes a " + answer.getSimpleName() + " for " + shape;
      throw failure(phase, what, () -> BUILT_IN.run(phase, List.of(shape), false).rules());
    }
    return one;
  }

  /**
   * Returns the exception for a missing or contradictory answer. Unless the user overrode one of
   * the rules involved, this indicates a bug.
   *
   * @param concerned the rules that answer the query, or did so before they were overridden
   */
  private RuntimeException failure(Phase phase, String what, Supplier<Set<Derivation>> concerned) {
    if (builtIn.changes != null) {
      Map<String, BuiltInChange> changes = builtIn.changes.changes(phase);
      for (Derivation rule : concerned.get()) {
        BuiltInChange change = changes.get(rule.rule());
        if (change != null) {
          return new PolicyFailure(
              change.file(), change.change().line(), rule.rule(), ": " + what, null);
        }
      }
    }
    return new IllegalStateException(what);
  }

  private record Question(Phase phase, Record shape, Class<?> answer) {}

  /** Cached answers and the rule that produced each. */
  private record Answers(List<?> facts, List<Derivation> rules) {}

  /**
   * The built-in policies of one policy set, with their answer cache.
   *
   * @param replaced knowledge bases from which a rule has been removed
   * @param changes the user's overrides, or null if there are none
   * @param changed knowledge bases with the overrides applied, created on first use
   */
  private record BuiltIn(
      Map<Phase, KieBase> replaced,
      UserPolicies changes,
      Map<Phase, KieBase> changed,
      Map<Question, Answers> answers) {
    BuiltIn(Map<Phase, KieBase> replaced, UserPolicies changes) {
      this(replaced, changes, new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
    }

    boolean isChanged(Phase phase) {
      return changes != null && !changes.changes(phase).isEmpty();
    }

    KieBase base(Phase phase) {
      KieBase other = replaced.get(phase);
      if (other != null) {
        return other;
      }
      return isChanged(phase)
          ? changed.computeIfAbsent(
              phase, each -> KieBaseBuilder.createKieBaseFromModel(model(each, changes)))
          : UNCHANGED.computeIfAbsent(phase, PolicySet::load);
    }
  }

  private Conclusions run(Phase phase, Collection<?> facts, boolean reasons) {
    KieBase base = builtIn.base(phase);
    try (PolicySession session =
        builtIn.isChanged(phase)
            ? builtIn.changes.open(base, over, reasons)
            : new PolicySession(
                base,
                rule -> new Derivation(rule.getPackageName(), rule.getName()),
                () -> Runnable::run,
                reasons)) {
      session.change(List.of(), facts);
      return session.conclusions();
    }
  }

  private static KieBase load(Phase phase) {
    return KieBaseBuilder.createKieBaseFromModel(models(phase));
  }

  /** Returns the built-in rules of a phase, with user rules replacing those of the same name. */
  static ModelImpl model(Phase phase, UserPolicies changes) {
    ModelImpl changed = new ModelImpl(phase.packageName());
    for (Model model : models(phase)) {
      model.getTypeMetaDatas().forEach(changed::addTypeMetaData);
      model.getRules().stream()
          .filter(rule -> !changes.changes(phase).containsKey(rule.getName()))
          .forEach(changed::addRule);
    }
    changes.changed(phase).forEach(changed::addRule);
    return changed;
  }

  /** Returns the compiled policies of a phase; an empty model if it has none. */
  private static List<Model> models(Phase phase) {
    String prefix = phase.packageName() + ".";
    return modelNames().stream()
        .filter(name -> name.startsWith(prefix))
        .map(PolicySet::instantiate)
        .toList();
  }

  private static Model instantiate(String className) {
    try {
      return (Model)
          Class.forName(className, true, PolicySet.class.getClassLoader())
              .getDeclaredConstructor()
              .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot load the built-in policies: " + className, e);
    }
  }

  private static List<String> modelNames() {
    try (InputStream in = PolicySet.class.getClassLoader().getResourceAsStream(MODEL_INDEX)) {
      if (in == null) {
        throw new IllegalStateException(
            "Missing compiled built-in policies ("
                + MODEL_INDEX
                + "); build the rules module with Maven");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().skip(1).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
