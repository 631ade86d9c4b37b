package io.rulemaker.scheduler.request;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.ImpliedOrder;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Resource;

/** Stores orderings and creates links between actions (OG-1, OG-3, OG-12). */
public final class Orderings {
  private Orderings() {}

  /**
   * Stores an ordering between the tasks of two resources, plus the orderings that OG-12 adds for
   * resources that can migrate.
   *
   * @param kinds a bit mask of {@link Kind} flags
   */
  public static void store(
      Cluster cluster, Resource first, Task firstTask, Resource then, Task thenTask, int kinds) {
    store(cluster, new Ordering(first, firstTask, null, then, thenTask, null, kinds));
  }

  /** Stores an ordering that rules concluded for two resources, given in configuration order. */
  public static void store(Cluster cluster, Resource earlier, Resource later, ImpliedOrder order) {
    Resource first = order.reversed() ? later : earlier;
    Resource then = order.reversed() ? earlier : later;
    store(cluster, first, order.first(), then, order.then(), order.kinds());
    cluster.placementRecorder.ordered(first, then, order);
  }

  /** Stores an ordering in which an action precedes a resource's task. */
  public static void store(Cluster cluster, Action first, Resource then, Task thenTask, int kinds) {
    store(cluster, new Ordering(first.resource, first.task(), first, then, thenTask, null, kinds));
  }

  /** Stores an ordering in which a resource's task precedes an action. */
  public static void store(
      Cluster cluster, Resource first, Task firstTask, Action then, int kinds) {
    store(cluster, new Ordering(first, firstTask, null, then.resource, then.task(), then, kinds));
  }

  /** Stores an ordering between two actions. */
  public static void store(Cluster cluster, Action first, Action then, int kinds) {
    store(
        cluster,
        new Ordering(first.resource, first.task(), first, then.resource, then.task(), then, kinds));
  }

  private static void store(Cluster cluster, Ordering ordering) {
    cluster.order(ordering);
    if (mayInvolveMigration(ordering.firstResource(), ordering.thenResource())) {
      storeMigrationEquivalents(cluster, ordering);
    }
  }

  /** Links two actions immediately (OG-3). Returns true if a new link was created. */
  public static boolean link(Action first, Action then, int kinds) {
    if (kinds == Kind.NONE || first == null || then == null) {
      return false;
    }
    if (first == then) {
      throw new IllegalStateException(
          "Internal error: action '" + first + "' was ordered before itself");
    }
    if ((first.outputKinds(then) & kinds) != 0) {
      return false;
    }
    first.addOutput(then, kinds);
    then.inputs.add(new Link(first, kinds));
    return true;
  }

  private static void add(
      Cluster cluster, Resource first, Task firstTask, Resource then, Task thenTask, int kinds) {
    cluster.order(new Ordering(first, firstTask, null, then, thenTask, null, kinds));
  }

  private static boolean mayInvolveMigration(Resource first, Resource then) {
    return first != null
        && then != null
        && first != then
        && then.mayMigrate()
        && !first.isAncestorOf(then)
        && !then.isAncestorOf(first);
  }

  /**
   * Adds the equivalent orderings for live migration (OG-12). A migrating resource is neither
   * stopped nor started, so its migration steps must wait for the same predecessors as its stop and
   * start. For an interrupted migration, only {@code migrate_from} remains to be ordered.
   */
  private static void storeMigrationEquivalents(Cluster cluster, Ordering ordering) {
    Resource first = ordering.firstResource();
    Resource then = ordering.thenResource();
    Task firstTask = ordering.firstTask();
    Task thenTask = ordering.thenTask();
    boolean sameTask = firstTask == thenTask;
    boolean start = thenTask == Task.START && (sameTask || firstTask == Task.PROMOTE);
    boolean stop = thenTask == Task.STOP && (sameTask || firstTask == Task.DEMOTE);
    if (!start && !stop) {
      return;
    }
    int kinds = Kind.ORDER;
    if (sameTask && first.mayMigrate()) {
      kinds |= Kind.IF_UNMIG;
      if (start) {
        add(cluster, first, Task.MIGRATE_FROM, then, Task.MIGRATE_TO, Kind.ORDER);
      }
    }
    add(cluster, first, firstTask, then, Task.MIGRATE_TO, kinds);
    if (stop && then.migrationTarget() != null) {
      add(cluster, first, firstTask, then, Task.MIGRATE_FROM, kinds);
    }
  }
}
