package io.rulemaker.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Reuses a session of the user rules across decisions, so that only added, removed or changed facts
 * are matched again. The conclusions are the same as for a full evaluation. Not thread-safe, and
 * unusable after a failure.
 */
public final class StandingPolicies {
  private final UserPolicies policies;
  private final PolicySession session;
  private final UnaryOperator<List<Object>> factOrder;

  /** The facts of the previous decision. */
  private final Map<Object, Known> known = new HashMap<>();

  private int decision;

  /** A fact in the session and the number of the last decision that included it. */
  private static final class Known {
    private final Object fact;
    private int decision;

    private Known(Object fact) {
      this.fact = fact;
    }
  }

  /**
   * Wraps a session that has no facts yet.
   *
   * @param factOrder determines the order in which facts are inserted
   */
  StandingPolicies(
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
      Known same = known.get(fact);
      if (same == null) {
        same = new Known(fact);
        known.put(fact, same);
        added.add(fact);
      }
      if (same.decision != decision) {
        same.decision = decision;
        distinct++;
      }
    }
    List<Object> gone = new ArrayList<>();
    if (distinct < known.size()) {
      known.values().stream()
          .filter(each -> each.decision != decision)
          .forEach(each -> gone.add(each.fact));
      gone.forEach(known::remove);
    }
    session.begin();
    session.change(gone, factOrder.apply(added));
    Conclusions own = new Conclusions();
    own.addIf(session.conclusions(), (fact, rule) -> policies.isBeside(rule));
    return own;
  }
}
