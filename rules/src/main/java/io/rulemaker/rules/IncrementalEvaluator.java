package io.rulemaker.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Reuses the rule engine session of the user policies across decisions, so that only added, removed
 * or changed facts are matched again. The conclusions are the same as for a full evaluation. Not
 * thread-safe, and unusable after a failure.
 */
public final class IncrementalEvaluator {
  private final UserPolicies policies;
  private final PolicySession session;
  private final UnaryOperator<List<Object>> factOrder;

  /** The facts of the previous decision. */
  private final Map<Object, TrackedFact> tracked = new HashMap<>();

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
   * Creates an evaluator for an empty session. {@code factOrder} determines the order in which new
   * facts are inserted.
   */
  IncrementalEvaluator(
      UserPolicies policies, PolicySession session, UnaryOperator<List<Object>> factOrder) {
    this.factOrder = factOrder;
    this.policies = policies;
    this.session = session;
  }

  /**
   * Returns the conclusions of the user rules that supplement the built-in ones.
   *
   * @param facts all current facts, in any order; duplicates are ignored
   * @throws PolicyFailure if a rule fails or the rules together exceed their limits
   */
  public Conclusions derive(Collection<?> facts) {
    decision++;
    int distinct = 0;
    List<Object> added = new ArrayList<>();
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
    session.begin();
    session.change(removed, factOrder.apply(added));
    Conclusions supplementary = new Conclusions();
    supplementary.addIf(session.conclusions(), (fact, rule) -> policies.isSupplementary(rule));
    return supplementary;
  }
}
