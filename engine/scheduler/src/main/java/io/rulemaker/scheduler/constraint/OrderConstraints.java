package io.rulemaker.scheduler.constraint;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.ImpliedOrder;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.request.Orderings;
import java.util.ArrayList;
import java.util.List;

/** Reads configured ordering constraints (OG-4 to OG-11, CL-41). */
public final class OrderConstraints {
  private OrderConstraints() {}

  public static void read(Cluster cluster, Element constraint) {
    List<Element> sets = constraint.children("resource_set");
    String first = constraint.get("first");
    String then = constraint.get("then");
    if (!sets.isEmpty()) {
      readSets(cluster, constraint, sets);
    } else if (cluster.isTemplateOrTag(first) || cluster.isTemplateOrTag(then)) {
      Element firsts = asSet(cluster, first, constraint.get("first-action"));
      Element thens = asSet(cluster, then, constraint.get("then-action"));
      readSets(cluster, constraint, List.of(firsts, thens));
    } else {
      readSimple(cluster, constraint, first, then);
    }
  }

  private static void readSimple(
      Cluster cluster, Element constraint, String firstId, String thenId) {
    List<Resource> firsts = resolve(cluster, constraint, firstId);
    List<Resource> thens = resolve(cluster, constraint, thenId);
    // The connection to an executor resolves to no resource.
    if (firsts == null || thens == null || firsts.isEmpty() || thens.isEmpty()) {
      return;
    }
    Resource first = firsts.get(0);
    Resource then = thens.get(0);
    Task firstTask = task(constraint, "first-action", Task.START);
    Task thenTask = task(constraint, "then-action", firstTask);
    OrderingSemantics semantics = OrderingSemantics.of(cluster, constraint);
    int minimum = minimum(constraint, first);
    for (ImpliedOrder order : semantics.orders(cluster, firstTask, thenTask, false)) {
      if (minimum > 0 && !order.reversed()) {
        String key = "clone-one-or-more:" + constraint.id();
        Action enough = OrderSet.atLeast(cluster, key, minimum, first.children(), order.first());
        Orderings.store(cluster, enough, then, order.then(), order.kinds() | Kind.BLOCK);
        cluster.placementRecorder.ordered(first, then, order);
      } else {
        Orderings.store(cluster, first, then, order);
      }
    }
  }

  /** Resolves a resource, template or tag (OG-10). Reports an error and returns null on failure. */
  private static List<Resource> resolve(Cluster cluster, Element constraint, String id) {
    List<Resource> resources = new ArrayList<>();
    for (String member : cluster.expand(id)) {
      Resource resource = cluster.named(member);
      if (resource == null) {
        cluster.error(
            Code.UNKNOWN_REFERENCE,
            constraint,
            "the ordering is ignored because '" + member + "' is not a resource, tag or template",
            "configure the resource, or remove the constraint");
        return null;
      }
      resources.add(resource);
    }
    return resources;
  }

  private static Task task(Element element, String attribute, Task otherwise) {
    String text = element.get(attribute);
    return text == null ? otherwise : Task.of(text);
  }

  /**
   * Returns how many instances of the clone {@code first} must be runnable to satisfy the
   * constraint, or 0 if there is no minimum (CL-41).
   */
  private static int minimum(Element constraint, Resource first) {
    if (!(first instanceof Clone clone)) {
      return 0;
    }
    String minimum = clone.config.meta("clone-min");
    if (minimum != null) {
      return Integers.count(minimum, 0);
    }
    String requireAll = constraint.get("require-all");
    return requireAll == null || Booleans.isTrue(requireAll) ? 0 : 1;
  }

  /**
   * Converts one side of an ordering constraint to a resource set. Used when either side names a
   * tag or template.
   */
  private static Element asSet(Cluster cluster, String id, String action) {
    Element set = new Element("resource_set").set("id", id).set("action", action);
    if (cluster.isTemplateOrTag(id)) {
      set.set("sequential", "false");
    }
    set.add(new Element("resource_ref").set("id", id));
    return set;
  }

  private static void readSets(Cluster cluster, Element constraint, List<Element> elements) {
    OrderingSemantics semantics = OrderingSemantics.of(cluster, constraint);
    OrderSet previous = null;
    for (Element element : elements) {
      OrderSet set = readSet(cluster, constraint, element);
      if (set == null) {
        return;
      }
      if (set.members().isEmpty() && !cluster.executorConnections.isEmpty()) {
        continue; // A set of connections to executors must not separate its neighbors.
      }
      set.storeInternalOrderings(cluster);
      if (previous != null) {
        previous.storeBefore(cluster, set, semantics);
      }
      previous = set;
    }
  }

  private static OrderSet readSet(Cluster cluster, Element constraint, Element written) {
    Element element = cluster.document.resolve(written);
    if (element == null) {
      cluster.error(
          Code.UNKNOWN_REFERENCE,
          constraint,
          "set '" + written.get("id-ref") + "' does not exist",
          "specify an existing set");
      return null;
    }
    List<Resource> members = new ArrayList<>();
    for (Element reference : element.children("resource_ref")) {
      List<Resource> named = resolve(cluster, constraint, reference.id());
      if (named == null) {
        return null;
      }
      members.addAll(named);
    }
    String sequential = element.get("sequential");
    String requireAll = element.get("require-all");
    return new OrderSet(
        element.id(),
        members,
        task(element, "action", Task.START),
        sequential == null ? null : Booleans.isTrue(sequential),
        requireAll == null || Booleans.isTrue(requireAll),
        OrderingSemantics.ofSet(cluster, constraint, element));
  }

  /**
   * Orders the two resources of a mandatory anti-colocation, so that each starts on a node only
   * after the other has left that node (OG-11).
   */
  public static void addForAntiColocation(Cluster cluster, Colocation by) {
    orderHandover(cluster, by.dependent(), by.dependentRole(), by.primary(), by.primaryRole());
    orderHandover(cluster, by.primary(), by.primaryRole(), by.dependent(), by.dependentRole());
  }

  private static void orderHandover(
      Cluster cluster, Resource leaving, Role left, Resource entering, Role entered) {
    for (Task undone : enteringTasks(left)) {
      for (Task enter : enteringTasks(entered)) {
        Orderings.store(cluster, leaving, Tasks.inverse(undone), entering, enter, Kind.ANTI);
      }
    }
  }

  private static List<Task> enteringTasks(Role role) {
    return switch (role) {
      case PROMOTED -> List.of(Task.PROMOTE);
      case UNPROMOTED -> List.of(Task.START, Task.DEMOTE);
      default -> List.of(Task.START);
    };
  }
}
