package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.Orderings;
import java.util.List;

/**
 * Orders probes before the actions that their results may affect: starts of inactive instances
 * (OG-20.1), and actions that wait for a stop (OG-21). For restarts, see {@link RestartProbes}.
 */
final class ProbeOrderings {
  private ProbeOrderings() {}

  static void add(Cluster cluster) {
    cluster.primitives().forEach(ProbeOrderings::addFor);
    cluster.orderings.forEach(ProbeOrderings::addForStop);
  }

  private static void addFor(Primitive resource) {
    for (Action probe : probes(resource)) {
      if (!probe.runnable()) {
        List<Link> outputs = probe.outputs;
        for (int i = outputs.size() - 1; i >= 0; i--) {
          orderBeforeInstances(probe, outputs.get(i));
        }
      }
    }
  }

  /** Returns the probes of a resource, oldest first. */
  static List<Action> probes(Resource resource) {
    return Actions.withTask(resource, Task.MONITOR, null);
  }

  /** Makes an unrunnable probe block the starts of inactive instances (OG-20.1). */
  private static void orderBeforeInstances(Action probe, Link link) {
    Resource collective = link.other.resource;
    if (link.has(Kind.BLOCK)
        || !link.other.is(Task.START)
        || !Collectives.hasInstances(link.other)
        || !collective.isAncestorOf(probe.resource)) {
      return;
    }
    List<Link> outputs = link.other.outputs;
    for (int i = outputs.size() - 1; i >= 0; i--) {
      Action then = outputs.get(i).other;
      if (then.is(Task.START)
          && then.resource != null
          && collective.isAncestorOf(then.resource)
          && !then.resource.seen.active()) {
        Orderings.link(probe, then, Kind.ORDER | Kind.BLOCK);
      }
    }
  }

  /**
   * Makes actions that wait for a resource's stop also wait for its probes, because a probe may
   * find the resource active (OG-21).
   */
  private static void addForStop(Ordering ordering) {
    Resource first = ordering.firstResource();
    if (ordering.kinds() == Kind.NONE
        || first == null
        || first == ordering.thenResource()
        || first.isCollective()
        || ordering.firstTask() != Task.STOP
        || isStopOfContainer(ordering)) {
      return;
    }
    List<Action> probes = probes(first);
    if (probes.isEmpty()) {
      return;
    }
    int kinds =
        ordering.kinds() == Kind.ANTI || ordering.kinds() == Kind.LOAD
            ? ordering.kinds()
            : Kind.ORDER | (ordering.kinds() & (Kind.IF_UNMIG | Kind.SAME_NODE));
    for (Action then : StoredOrderings.findThenActions(ordering)) {
      for (Action probe : probes) {
        if (!isIndependentOfProbe(probe, then)) {
          Orderings.link(probe, then, kinds);
        }
      }
    }
  }

  private static boolean isStopOfContainer(Ordering ordering) {
    return ordering.thenResource() != null
        && ordering.thenResource() == ordering.firstResource().launcher()
        && ordering.thenTask() == Task.STOP;
  }

  /**
   * Returns whether {@code then} need not wait for the probe because it unfences the probe's node
   * or shuts down another node.
   */
  private static boolean isIndependentOfProbe(Action probe, Action then) {
    if (then.is(Task.DO_SHUTDOWN)) {
      return then.node() != probe.node();
    }
    return then.is(Task.STONITH)
        && then.node() == probe.node()
        && "on".equals(then.meta.get("stonith_action"));
  }
}
