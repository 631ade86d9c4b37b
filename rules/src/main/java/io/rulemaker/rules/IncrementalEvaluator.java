package io.rulemaker.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Reuses the rule engine session of the custom policies across decisions, so that only added,
 * removed or changed facts are matched again. The conclusions are the same as for a full
 * evaluation: if a change cannot be applied incrementally, the session is replaced. Not
 * thread-safe.
 */
public final class IncrementalEvaluator {
  private final UserPolicies policies;
  private final Supplier<PolicySession> sessions;
  private final UnaryOperator<List<Object>> factOrder;
  private final boolean reversible;

  /** The facts of the previous decision. */
  private final Map<Object, TrackedFact> tracked = new LinkedHashMap<>();

  /** The reused session; null before the first decision and after a failure. */
  private PolicySession session;

  private int decision;

  /** A fact in the session and the number of the last decision that included it. */
  private static final class TrackedFact {
    private final Object fact;
    private int decision;

    private TrackedFact(Object fact) {
      this.fact = fact;
    }
  }

  /**
   * Creates an evaluator without facts.
   *
   * @param sessions opens an empty session
   * @param factOrder determines the order in which new facts are inserted
   */
  IncrementalEvaluator(
      UserPolicies policies,
      Supplier<PolicySession> sessions,
      UnaryOperator<List<Object>> factOrder) {
    this.factOrder = factOrder;
    this.policies = policies;
    this.sessions = sessions;
    this.reversible = policies.isIncremental();
  }

  /**
   * Returns the conclusions of the custom rules that supplement the built-in ones.
   *
   * @param facts all current facts, in any order; duplicates are ignored
   * @throws PolicyFailure if a rule fails or the rules together exceed their limits
   */
  public Conclusions derive(Collection<?> facts) {
    List<Object> added = new ArrayList<>();
    List<Object> removed = track(facts, added);
    long timeMs = PolicySession.timeOf(facts);
    if (session == null || !reversible || !session.canFollow(timeMs, removed, added)) {
      close();
      session = sessions.get();
      removed.clear();
      added = facts.stream().distinct().map(fact -> tracked.get(fact).fact).toList();
    }
    List<Object> ordered = factOrder.apply(new ArrayList<>(added));
    session.begin();
    run(() -> session.change(timeMs, removed, ordered));
    Conclusions supplementary = new Conclusions();
    supplementary.addIf(session.conclusions(), (fact, rule) -> policies.isSupplementary(rule));
    return supplementary;
  }

  /** Like {@link #derive}, but does not keep the session. */
  Conclusions deriveOnce(Collection<?> facts) {
    Conclusions conclusions = derive(facts);
    close();
    return conclusions;
  }

  /**
   * Updates the tracked facts. Adds the new facts to {@code added} and returns the removed facts.
   */
  private List<Object> track(Collection<?> facts, List<Object> added) {
    decision++;
    int distinct = 0;
    for (Object fact : facts) {
      TrackedFact entry = tracked.get(fact);
      if (entry == null) {
        entry = new TrackedFact(fact);
        tracked.put(fact, entry);
        added.add(fact);
      }
      if (entry.decision != decision) {
        entry.decision = decision;
        distinct++;
      }
    }
    List<Object> removed = new ArrayList<>();
    if (distinct < tracked.size()) {
      tracked.values().stream()
          .filter(each -> each.decision != decision)
          .forEach(each -> removed.add(each.fact));
      removed.forEach(tracked::remove);
    }
    return removed;
  }

  /**
   * Returns when a time window, a temporal operator or a rule's effective date can next change the
   * conclusions, in ms since 1970; {@link Long#MAX_VALUE} if never.
   */
  public long nextTimerMs() {
    return session == null ? Long.MAX_VALUE : session.nextTimerMs();
  }

  /**
   * Predicts the conclusions at a later time, by updating the clock-dependent facts of the last
   * decision. The session's clock is not advanced, so the result holds only before {@link
   * #nextTimerMs}. All previews share the evaluation budget of the last decision. Later decisions
   * are not affected.
   *
   * @param later maps a fact that changes with the clock to its value at a later time
   * @throws PolicyFailure if a rule fails or the rules together exceed their limits
   */
  public Set<Object> preview(UnaryOperator<Object> later) {
    List<Object> facts = tracked.values().stream().map(each -> each.fact).toList();
    if (session == null || !reversible) {
      List<Object> all = facts.stream().map(f -> isClockFact(f) ? later.apply(f) : f).toList();
      return recordsOf(new IncrementalEvaluator(policies, sessions, factOrder).deriveOnce(all));
    }
    List<Object> present = facts.stream().filter(IncrementalEvaluator::isClockFact).toList();
    List<Object> future = present.stream().map(later).toList();
    run(() -> session.change(session.timeMs(), present, future));
    Set<Object> result = recordsOf(session.conclusions());
    run(() -> session.change(session.timeMs(), future, present));
    return result;
  }

  private static boolean isClockFact(Object fact) {
    return TimeDependence.CLOCK_FACTS.contains(fact.getClass());
  }

  /** Returns the conclusions without the intermediate facts of types that a policy declares. */
  private static Set<Object> recordsOf(Conclusions conclusions) {
    Set<Object> records = new HashSet<>();
    conclusions.each((fact, rule) -> records.add(fact));
    records.removeIf(fact -> !(fact instanceof Record));
    return records;
  }

  /** Applies a change to the session, and discards the session if the change fails. */
  private void run(Runnable change) {
    boolean succeeded = false;
    try {
      change.run();
      succeeded = true;
    } finally {
      if (!succeeded) {
        close();
      }
    }
  }

  private void close() {
    if (session != null) {
      session.close();
      session = null;
    }
  }
}
