package io.rulemaker.scheduler.model;

import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.order.ActionOrder;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Asks the policies how resources and their actions relate to each other. */
public final class Relations {
  /**
   * The combined form of each answer. The policies cache their answers, so all resources in the
   * same situation share one key.
   */
  private final Map<List<ActionOrder>, List<ImpliedOrder>> combined = new IdentityHashMap<>();

  private Relations() {}

  /** Returns the policies bound to a resource, which add each concluding rule to {@code rules}. */
  public static PolicySet about(Cluster cluster, Resource resource, List<Derivation> rules) {
    return Subjects.about(cluster, resource, null)
        .withListener(
            (conclusion, rule) -> {
              if (conclusion instanceof Record) {
                rules.add(rule);
              }
            });
  }

  /** Returns the orderings that follow from a fact about a resource, in storage order. */
  public static List<ImpliedOrder> orders(Cluster cluster, Resource resource, Record fact) {
    return orders(cluster, Subjects.about(cluster, resource, null), Phase.RELATE, fact);
  }

  /** Returns the orderings that follow from a fact, in storage order. */
  public static List<ImpliedOrder> orders(
      Cluster cluster, PolicySet policies, Phase phase, Record fact) {
    return cluster
        .part(Relations.class, unused -> new Relations())
        .combined
        .computeIfAbsent(
            policies.ask(phase, fact, ActionOrder.class), unused -> combine(policies, phase, fact));
  }

  private static List<ImpliedOrder> combine(PolicySet policies, Phase phase, Record fact) {
    Map<ImpliedOrder, ImpliedOrder> byTasks = new TreeMap<>(ImpliedOrder.STORAGE_ORDER);
    policies
        .withListener(
            (conclusion, rule) -> {
              if (conclusion instanceof ActionOrder answer) {
                ImpliedOrder order = ImpliedOrder.of(answer, rule);
                byTasks.merge(order, order, ImpliedOrder::plus);
              }
            })
        .ask(phase, fact, ActionOrder.class);
    return byTasks.values().stream().map(ImpliedOrder::withConditionalTrigger).toList();
  }
}
