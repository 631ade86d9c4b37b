package io.rulemaker.scheduler.constraint;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.order.OrderSetting;
import io.rulemaker.rules.order.OrderStrictness;
import io.rulemaker.rules.order.OrderedActions;
import io.rulemaker.rules.order.Strictness;
import io.rulemaker.rules.order.SymmetricOrder;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.ImpliedOrder;
import io.rulemaker.scheduler.model.Relations;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Subjects;
import io.rulemaker.scheduler.model.Tasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The strictness and symmetry of an ordering constraint, as determined by the policies (OG-4 to
 * OG-6).
 *
 * @param policies the policies, bound to the constraint's resources
 * @param symmetric whether the inverse actions are ordered too
 */
record OrderingSemantics(PolicySet policies, Strictness strictness, boolean symmetric) {
  /** Returns the semantics given by a constraint's own attributes. */
  static OrderingSemantics of(Cluster cluster, Element constraint) {
    return of(bind(cluster, constraint), constraint, constraint.get("symmetrical"));
  }

  /** Returns the semantics of a resource set, which inherits attributes from its constraint. */
  static OrderingSemantics ofSet(Cluster cluster, Element constraint, Element set) {
    boolean own = set.has("kind") || set.has("score");
    String symmetrical = set.get("symmetrical", constraint.get("symmetrical"));
    return of(bind(cluster, constraint), own ? set : constraint, symmetrical);
  }

  private static PolicySet bind(Cluster cluster, Element constraint) {
    return Subjects.aboutAll(cluster, () -> resources(cluster, constraint));
  }

  private static List<Resource> resources(Cluster cluster, Element constraint) {
    List<String> ids = new ArrayList<>();
    ids.add(constraint.get("first"));
    ids.add(constraint.get("then"));
    constraint.children("resource_set").stream()
        .map(cluster.document::resolve)
        .filter(Objects::nonNull)
        .flatMap(set -> set.children("resource_ref").stream())
        .forEach(reference -> ids.add(reference.id()));
    return ids.stream()
        .flatMap(id -> cluster.expand(id).stream())
        .map(cluster::named)
        .filter(Objects::nonNull)
        .toList();
  }

  private static OrderingSemantics of(PolicySet policies, Element source, String symmetrical) {
    OrderSetting setting =
        new OrderSetting(
            source.get("kind"),
            source.get("score", "").matches("[+-]?0+"),
            symmetrical == null ? "unset" : Boolean.toString(Booleans.isTrue(symmetrical)));
    OrderStrictness strictness = policies.answer(Phase.ORDER, setting, OrderStrictness.class);
    boolean symmetric = !policies.ask(Phase.ORDER, setting, SymmetricOrder.class).isEmpty();
    return new OrderingSemantics(policies, strictness.strictness(), symmetric);
  }

  /** Returns the forward and reverse orderings that the policies conclude for two tasks (OG-6). */
  List<ImpliedOrder> orders(Cluster cluster, Task first, Task then, boolean betweenSets) {
    OrderedActions actions =
        new OrderedActions(
            first.toString(),
            then.toString(),
            Objects.toString(Tasks.inverse(first), ""),
            Objects.toString(Tasks.inverse(then), ""),
            strictness,
            symmetric,
            betweenSets);
    return Relations.orders(cluster, policies, Phase.ORDER, actions);
  }

  boolean serializes() {
    return strictness == Strictness.SERIALIZE;
  }
}
