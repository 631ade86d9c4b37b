package io.rulemaker.rules;

import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.fact.DecisionTime;
import io.rulemaker.rules.fact.Subject;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Answers the {@link PolicySet#ask} queries of one decision, in the phases whose overrides match
 * facts about the cluster. These answers cannot be cached across decisions. Each phase keeps one
 * session with the cluster's facts, into which each query fact is inserted and then removed. Not
 * thread-safe.
 */
final class InformedRules {
  private final UserPolicies overrides;
  private final Supplier<List<Object>> source;
  private final Map<Phase, Boolean> informed = new EnumMap<>(Phase.class);
  private final Map<Phase, PolicySession> sessions = new EnumMap<>(Phase.class);
  private final Map<List<Object>, BuiltInRules.Answers> answers = new HashMap<>();
  private List<Object> facts;

  /** Creates an instance that calls {@code source} for the facts at most once. */
  InformedRules(UserPolicies overrides, Supplier<List<Object>> source) {
    this.overrides = overrides;
    this.source = source;
  }

  /** Returns whether the answers of a phase depend on facts besides the query fact. */
  boolean covers(Phase phase) {
    return phase != Phase.CONTROL
        && informed.computeIfAbsent(
            phase,
            each ->
                overrides.match(each, Subject.class)
                    || Vocabulary.FACTS.stream().anyMatch(type -> overrides.match(each, type)));
  }

  /**
   * Returns the conclusions of one type that follow from a query fact and the cluster's facts.
   *
   * @param open opens an empty session of the phase
   */
  BuiltInRules.Answers ask(
      Phase phase,
      Record shape,
      Supplier<List<Subject>> subjects,
      Class<?> answer,
      Supplier<PolicySession> open) {
    List<Object> question = new ArrayList<>(List.of(shape));
    if (overrides.match(phase, Subject.class)) {
      question.addAll(subjects.get());
    }
    return answers.computeIfAbsent(
        List.of(phase, question, answer), key -> evaluate(phase, question, answer, open));
  }

  List<Object> matchedFor(Object answer, Derivation rule) {
    return answers.values().stream()
        .flatMap(each -> each.drawn().matchedFor(answer, rule).stream())
        .filter(fact -> Vocabulary.FACTS.contains(fact.getClass()))
        .toList();
  }

  private BuiltInRules.Answers evaluate(
      Phase phase, List<Object> question, Class<?> answer, Supplier<PolicySession> open) {
    PolicySession session = sessions.computeIfAbsent(phase, each -> inform(each, open.get()));
    int sizeBefore = session.conclusions().size();
    session.change(List.of(), question);
    BuiltInRules.Answers result = BuiltInRules.Answers.of(session.conclusions(), answer);
    session.change(question, List.of());
    if (session.conclusions().size() != sizeBefore) {
      // A rule used insert instead of insertLogical. Discard the session, so that the leftover fact
      // cannot affect the next query.
      sessions.remove(phase).close();
    }
    return result;
  }

  private PolicySession inform(Phase phase, PolicySession session) {
    if (facts == null) {
      facts = source.get();
    }
    // Always include DecisionTime, even if no rule matches it, because it sets the session's clock.
    List<Class<? extends Record>> matched =
        Vocabulary.FACTS.stream()
            .filter(type -> type == DecisionTime.class || overrides.match(phase, type))
            .toList();
    session.change(
        List.of(), facts.stream().filter(fact -> matched.contains(fact.getClass())).toList());
    return session;
  }
}
