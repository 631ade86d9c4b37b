package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.order.ActionOrder;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * All {@link ActionOrder} conclusions for one pair of tasks, combined.
 *
 * @param reversed whether the first task belongs to the later of the two resources
 * @param kinds the {@link Kind} flags
 * @param rules the rules that drew the conclusions
 */
public record ImpliedOrder(
    Task first, Task then, boolean reversed, int kinds, List<Derivation> rules) {
  /** The sequence in which orderings are stored, which affects the result (OG-18). */
  static final Comparator<ImpliedOrder> STORAGE_ORDER =
      Comparator.comparing(ImpliedOrder::involvesPromotion)
          .thenComparing(ImpliedOrder::reversed)
          .thenComparing(order -> order.then != Task.STOP)
          .thenComparing(ImpliedOrder::then)
          .thenComparing(ImpliedOrder::first);

  static ImpliedOrder of(ActionOrder order, Derivation rule) {
    Task first = Task.of(order.firstAction());
    int kind =
        switch (order.effect()) {
          case SEQUENCE -> Kind.ORDER;
          case BLOCK -> Kind.BLOCK;
          case TRIGGER -> Kind.FORCE;
          case REQUIRE -> first == Task.DEMOTE ? Kind.NEED_PROMOTED : Kind.RESTART;
          case LIMIT_MIGRATION -> Kind.NEED;
          case BLOCK_CHANGE -> Kind.ASYM;
          case SERIALIZE -> Kind.SERIAL;
        };
    return new ImpliedOrder(
        first, Task.of(order.thenAction()), order.reversed(), kind, List.of(rule));
  }

  ImpliedOrder plus(ImpliedOrder other) {
    List<Derivation> both = Stream.concat(rules.stream(), other.rules.stream()).toList();
    return new ImpliedOrder(first, then, reversed, kinds | other.kinds, both);
  }

  /**
   * Keeps a start or promotion that never runs from triggering another one. This affects only
   * overrides, because the built-in rules block the second action instead.
   */
  ImpliedOrder withConditionalTrigger() {
    boolean activates = List.of(Task.START, Task.PROMOTE).containsAll(List.of(first, then));
    return activates && (kinds & (Kind.FORCE | Kind.BLOCK)) == Kind.FORCE
        ? new ImpliedOrder(
            first, then, reversed, (kinds & ~Kind.FORCE) | Kind.FORCE_IF_RUNNABLE, rules)
        : this;
  }

  /** Returns whether either task is a promotion or demotion. */
  public boolean involvesPromotion() {
    return Tasks.isPromoteOrDemote(first) || Tasks.isPromoteOrDemote(then);
  }
}
