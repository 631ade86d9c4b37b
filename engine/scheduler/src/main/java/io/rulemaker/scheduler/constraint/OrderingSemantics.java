package io.rulemaker.scheduler.constraint;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.order.OrderSetting;
import io.rulemaker.rules.order.OrderStrictness;
import io.rulemaker.rules.order.Strictness;
import io.rulemaker.rules.order.SymmetricOrder;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Subjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The strictness and symmetry of an ordering constraint, as determined by the policies (OG-4 to
 * OG-6).
 *
 * @param symmetric whether the inverse actions are ordered too
 */
record OrderingSemantics(Strictness strictness, boolean symmetric) {
  /** Returns the semantics given by a constraint's own attributes. */
  static OrderingSemantics of(Cluster cluster, Element constraint) {
    return of(policies(cluster, constraint), constraint, constraint.get("symmetrical"));
  }

  /** Returns the semantics of a resource set, which inherits attributes from its constraint. */
  static OrderingSemantics ofSet(Cluster cluster, Element constraint, Element set) {
    boolean own = set.has("kind") || set.has("score");
    String symmetrical = set.get("symmetrical", constraint.get("symmetrical"));
    return of(policies(cluster, constraint), own ? set : constraint, symmetrical);
  }

  private static PolicySet policies(Cluster cluster, Element constraint) {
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
    return new OrderingSemantics(strictness.strictness(), symmetric);
  }

  /** Returns the {@link Kind} flags of the forward or the inverse ordering (OG-6). */
  int kinds(boolean inverse, Task firstTask) {
    return switch (strictness) {
      case OPTIONAL -> Kind.ORDER;
      case SERIALIZE -> Kind.SERIAL;
      case MANDATORY -> {
        if (!symmetric) {
          yield Kind.ORDER | Kind.ASYM;
        } else if (inverse) {
          yield Kind.ORDER | Kind.NEED;
        }
        boolean activates =
            firstTask == Task.START || firstTask == Task.PROMOTE || firstTask == Task.MIGRATE_FROM;
        yield Kind.ORDER | Kind.FORCE | (activates ? Kind.BLOCK : Kind.NONE);
      }
    };
  }

  boolean serializes() {
    return strictness == Strictness.SERIALIZE;
  }
}
