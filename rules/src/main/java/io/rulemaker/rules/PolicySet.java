package io.rulemaker.rules;

import io.rulemaker.rules.fact.Subject;
import io.rulemaker.rules.safety.SplitBrainRisk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The active policies. Built-in policies are compiled at build time. Custom policies are compiled
 * when loaded and run in separate sessions on the same facts. Immutable and thread-safe; knowledge
 * bases are built on first use.
 */
public final class PolicySet {
  private static final PolicySet BUILT_IN =
      new PolicySet(new BuiltInRules(Map.of(), null), null, facts -> facts, () -> false, null);

  private final BuiltInRules builtIn;
  private final UserPolicies user;
  private final UnaryOperator<List<Object>> factOrder;
  private final BooleanSupplier cancelled;

  /** The callback for conclusions of built-in rules, or null if there is none. */
  private final BiConsumer<Object, Derivation> listener;

  private PolicySet(
      BuiltInRules builtIn,
      UserPolicies user,
      UnaryOperator<List<Object>> factOrder,
      BooleanSupplier cancelled,
      BiConsumer<Object, Derivation> listener) {
    this.builtIn = builtIn;
    this.user = user;
    this.factOrder = factOrder;
    this.cancelled = cancelled;
    this.listener = listener;
  }

  /** Returns the built-in policies. */
  public static PolicySet builtIn() {
    return BUILT_IN;
  }

  /** Builds the knowledge base of a phase's built-in rules now, instead of on first use. */
  public static void preload(Phase phase) {
    BuiltInRules.unmodified(phase);
  }

  /**
   * Returns the built-in policies combined with the given files, if any.
   *
   * @throws PolicyException if a file is invalid
   */
  public static PolicySet of(List<PolicySource> sources) throws PolicyException {
    return sources.isEmpty() ? BUILT_IN : BUILT_IN.with(UserPolicies.compile(sources));
  }

  /** Returns the files of the custom policies, possibly none. */
  public List<PolicySource> sources() {
    return user == null ? List.of() : user.sources();
  }

  /** Returns a copy with custom policies, which supplement or override the built-in ones. */
  public PolicySet with(UserPolicies policies) {
    BuiltInRules changed = policies.hasOverrides() ? builtIn.withOverrides(policies) : builtIn;
    return new PolicySet(changed, policies, factOrder, cancelled, listener);
  }

  /**
   * Returns a copy without the supplementary custom rules. Overrides of built-in rules are kept.
   */
  public PolicySet withoutUser() {
    return new PolicySet(builtIn, null, factOrder, cancelled, listener);
  }

  /**
   * Returns a copy that reports the conclusions of overridden built-in rules to a callback.
   *
   * @param listener receives each such conclusion with its rule, possibly more than once
   */
  public PolicySet withOverrideListener(BiConsumer<Object, Derivation> listener) {
    if (builtIn.overrides() == null) {
      return this;
    }
    BiConsumer<Object, Derivation> changesOnly =
        (fact, rule) -> {
          if (fact instanceof Record && builtIn.overrides().has(rule)) {
            listener.accept(fact, rule);
          }
        };
    return withListener(changesOnly);
  }

  /**
   * Returns a copy that also reports all conclusions of the built-in rules to a callback.
   *
   * @param listener receives each conclusion with its rule, possibly more than once
   */
  public PolicySet withListener(BiConsumer<Object, Derivation> listener) {
    BiConsumer<Object, Derivation> all =
        this.listener == null ? listener : this.listener.andThen(listener);
    return new PolicySet(builtIn, user, factOrder, cancelled, all);
  }

  /**
   * Bisects the overrides of built-in rules to find the first override that, together with the
   * preceding ones, causes a failure.
   *
   * @param succeeds tests a policy set that contains a subset of the overrides
   * @return empty if there are no overrides or the test also fails without them
   */
  public Optional<BuiltInChange> findFailingOverride(Predicate<PolicySet> succeeds) {
    List<BuiltInChange> all = changes();
    if (all.isEmpty() || !succeeds.test(withOnlyOverrides(List.of()))) {
      return Optional.empty();
    }
    int good = 0;
    int bad = all.size();
    while (bad - good > 1) {
      int middle = (good + bad) / 2;
      if (succeeds.test(withOnlyOverrides(all.subList(0, middle)))) {
        good = middle;
      } else {
        bad = middle;
      }
    }
    return Optional.of(all.get(good));
  }

  private PolicySet withOnlyOverrides(List<BuiltInChange> kept) {
    PolicySet fewer = builtIn.overrides().withOnlyOverrides(kept);
    return new PolicySet(
        fewer.builtIn, user == null ? null : fewer.user, factOrder, cancelled, null);
  }

  /**
   * Returns a copy without the given built-in rule, to demonstrate the rule's effect.
   *
   * @throws IllegalArgumentException if the phase has no rule of that name
   */
  public PolicySet without(Phase phase, String rule) {
    return new PolicySet(builtIn.without(phase, rule), user, factOrder, cancelled, listener);
  }

  /**
   * Returns a copy that reorders the facts in every session. Tests use this to verify that no
   * decision depends on fact order.
   */
  public PolicySet withFactOrder(UnaryOperator<List<Object>> order) {
    // Copy the built-in rules to clear their cached conclusions.
    return new PolicySet(
        builtIn.withOverrides(builtIn.overrides()), user, order, cancelled, listener);
  }

  /**
   * Returns a copy whose custom rules abort with a {@link PolicyFailure} once their result is no
   * longer needed.
   *
   * @param cancelled the cancellation check, polled periodically by the thread that computes the
   *     decision
   */
  public PolicySet withCancellation(BooleanSupplier cancelled) {
    return new PolicySet(builtIn, user, factOrder, cancelled, listener);
  }

  /**
   * Returns a copy for one decision. In its {@link #ask} queries, overrides of built-in rules can
   * also match facts about the cluster. The copy is not thread-safe.
   *
   * @param facts called at most once, and only if an override matches such facts
   */
  public PolicySet withClusterFacts(Supplier<List<Object>> facts) {
    return withRules(builtIn.withClusterFacts(facts));
  }

  /**
   * Returns a copy whose {@link #ask} queries are about specific resources or nodes. Overrides of
   * built-in rules can match them as {@link Subject} facts.
   *
   * @param subjects called only if an override matches {@link Subject}
   */
  public PolicySet about(Supplier<List<Subject>> subjects) {
    return withRules(builtIn.about(subjects));
  }

  private PolicySet withRules(BuiltInRules rules) {
    return rules == builtIn ? this : new PolicySet(rules, user, factOrder, cancelled, listener);
  }

  /** Returns the custom overrides of built-in rules, sorted by phase and name. */
  public List<BuiltInChange> changes() {
    return builtIn.overrides() == null ? List.of() : builtIn.overrides().changes();
  }

  /**
   * Returns whether a custom policy overrides any built-in rule of a phase. If so, the phase's
   * rules may match any fact.
   */
  public boolean changes(Phase phase) {
    return builtIn.isOverridden(phase);
  }

  /** Returns the custom policies, if any are loaded. */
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
   * @param keepMatches whether to keep the facts that rules matched, for {@link #justify}
   */
  public Conclusions derive(Phase phase, Collection<?> facts, boolean keepMatches) {
    Conclusions conclusions =
        builtIn.run(phase, factOrder.apply(new ArrayList<>(facts)), cancelled, keepMatches);
    if (listener != null) {
      conclusions.each(listener);
    }
    return conclusions;
  }

  /**
   * Returns why a rule drew a conclusion, or empty if its policy is not active.
   *
   * @param conclusions the result of an evaluation of these policies
   * @param conclusion one of these conclusions, compared by identity
   * @param facts supplies the facts that explain {@code not} conditions; null to omit those
   */
  public Optional<Justification> justify(
      Conclusions conclusions, Object conclusion, Derivation rule, Supplier<List<Object>> facts) {
    List<Object> recorded = conclusions.matchedFor(conclusion, rule);
    List<Object> matched = recorded.isEmpty() ? builtIn.matchedFor(conclusion, rule) : recorded;
    return Stream.concat(
            user == null ? Stream.empty() : user.sources().stream(), BuiltInTexts.sources())
        .filter(source -> BuiltInTexts.has(source, rule))
        .findFirst()
        .map(source -> Justification.of(rule.rule(), source, matched, facts));
  }

  /**
   * Runs the custom policies on the given facts.
   *
   * @return the conclusions; empty if there are no custom policies
   * @throws PolicyFailure if a rule fails
   */
  public Conclusions deriveUser(Collection<?> facts) {
    return user == null ? new Conclusions() : newUserEvaluator().deriveOnce(facts);
  }

  /**
   * Opens an empty session of the custom policies that is reused across decisions.
   *
   * @throws IllegalStateException if there are no custom policies
   */
  public IncrementalEvaluator newUserEvaluator() {
    return new IncrementalEvaluator(requireUser(), this::openUser, factOrder);
  }

  /**
   * Opens a session of the custom policies whose facts can be updated during a decision, unlike
   * {@link #deriveUser}. If custom rules match on conclusions, the session also holds the
   * conclusions of the built-in rules.
   *
   * @throws IllegalStateException if there are no custom policies
   */
  public PolicySession openUser(Collection<?> facts) {
    PolicySession session = openUser();
    session.change(List.of(), factOrder.apply(new ArrayList<>(facts)));
    return session;
  }

  private PolicySession openUser() {
    return requireUser().open(cancelled);
  }

  private UserPolicies requireUser() {
    if (user == null) {
      throw new IllegalStateException("No custom policies are loaded");
    }
    return user;
  }

  /**
   * Returns the conclusions that the rules of a phase draw from a single fact. Answers are cached,
   * so a fact that describes a generic situation (such as "a recurring monitor without on-fail on a
   * fence device") is evaluated once, however many resources it applies to. Such facts therefore
   * contain no resource or node names. Supplementary custom rules are not evaluated here, because
   * they match named objects; see {@link #deriveUser}.
   *
   * <p>If overrides lead to conflicting answers, only the safest is returned, and listeners receive
   * a {@link Conflict}.
   */
  @SuppressWarnings("unchecked")
  public <T> List<T> ask(Phase phase, Record shape, Class<T> answer) {
    BuiltInRules.Answers answers = builtIn.ask(phase, shape, answer, cancelled);
    List<?> facts = builtIn.isOverridden(phase) ? safest(shape, answers) : answers.facts();
    if (listener != null) {
      facts.forEach(
          fact -> answers.drawn().rulesOf(fact).forEach(rule -> listener.accept(fact, rule)));
      answers
          .drawn()
          .each(
              (fact, rule) -> {
                if (!(fact instanceof Record)) {
                  listener.accept(fact, rule);
                }
              });
    }
    return (List<T>) facts;
  }

  /**
   * Keeps the safest of conflicting answers. Throws if an answer risks split brain and its rule is
   * not annotated with {@code EndangersData}.
   */
  private List<?> safest(Record shape, BuiltInRules.Answers answers) {
    UserPolicies overrides = builtIn.overrides();
    List<?> facts = Conflict.resolve(answers.facts(), answers::ruleOf, this::report);
    for (Object fact : facts) {
      SplitBrainRisk.of(shape, fact)
          .ifPresent(risk -> overrides.requireEndangersData(answers.ruleOf(fact), risk));
    }
    return facts;
  }

  private void report(Conflict conflict) {
    if (listener != null) {
      boolean saferIsOverride = builtIn.overrides().has(conflict.safer());
      listener.accept(conflict, saferIsOverride ? conflict.safer() : conflict.other());
    }
  }

  /** Like {@link #ask}, but expects at most one conclusion. Returns null if there is none. */
  public <T> T askOne(Phase phase, Record shape, Class<T> answer) {
    List<T> all = ask(phase, shape, answer);
    if (all.size() > 1) {
      List<Derivation> rules =
          all.stream().map(builtIn.ask(phase, shape, answer, cancelled)::ruleOf).toList();
      String problem =
          "rules reach conflicting conclusions for " + shape + ": " + all + ", by " + rules;
      throw failure(phase, shape, problem, builtIn);
    }
    return all.isEmpty() ? null : all.get(0);
  }

  /** Like {@link #askOne}, but throws if there is no conclusion. */
  public <T> T answer(Phase phase, Record shape, Class<T> answer) {
    T one = askOne(phase, shape, answer);
    if (one == null) {
      String problem = "no rule concludes a " + answer.getSimpleName() + " for " + shape;
      throw failure(phase, shape, problem, BUILT_IN.builtIn);
    }
    return one;
  }

  /**
   * Creates the exception for a missing or contradictory conclusion. The failure is attributed to
   * an override if one is involved; otherwise it is an internal error.
   *
   * @param suspects the rules to rerun to identify the rule responsible
   */
  private RuntimeException failure(
      Phase phase, Record shape, String problem, BuiltInRules suspects) {
    if (builtIn.overrides() != null) {
      Map<String, BuiltInChange> changes = builtIn.overrides().changes(phase);
      for (Derivation rule : suspects.run(phase, List.of(shape), cancelled, false).rules()) {
        BuiltInChange change = changes.get(rule.rule());
        if (change != null) {
          return new PolicyFailure(
              change.file(), change.rule().line(), rule.rule(), ": " + problem, null);
        }
      }
    }
    return new IllegalStateException(problem);
  }
}
