package io.rulemaker.scheduler.order;

import com.google.common.collect.Lists;
import com.google.common.graph.Traverser;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.place.InstancePairing;
import io.rulemaker.scheduler.place.InstancePairing.PairingBasis;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Orders a resource's probes before the stops of the resources that would have to restart if a
 * probe finds it active (OG-20.2).
 *
 * <p>These links do not change flags, so they are added after flag propagation, and only for stops
 * and demotions that will run. This avoids a link from every probe to every later resource in a
 * long chain of orderings. The affected resources are found using the links and assignments from
 * before propagation.
 */
final class RestartProbes {
  private final Cluster cluster;
  private final int[] outputsBefore;
  private BitSet relevantActions;

  /** Records the number of output links that each action has before flag propagation. */
  RestartProbes(Cluster cluster) {
    this.cluster = cluster;
    List<Action> actions = cluster.actions;
    outputsBefore = new int[actions.size() + 1];
    for (Action action : actions) {
      outputsBefore[action.id] = action.outputs.size();
    }
  }

  /**
   * Adds the links from probes to stops and demotions. Call this once it is known which resources
   * will stop.
   */
  void add() {
    relevantActions = findActionsLeadingToRestart();
    if (!relevantActions.isEmpty()) {
      cluster.primitives().forEach(this::addFor);
    }
  }

  /**
   * Returns the ids of the actions that lead to the start or promotion of a restarting resource.
   */
  private BitSet findActionsLeadingToRestart() {
    List<Action> restarts = new ArrayList<>();
    for (Action action : cluster.actions) {
      if (isStoppingOrDemoting(action)) {
        restarts.addAll(action.resource.plan.actionsCreatedFor(Tasks.inverse(action.task())));
      }
    }
    BitSet leading = new BitSet();
    Traverser.<Action>forGraph(action -> Lists.transform(action.inputs, link -> link.other))
        .breadthFirst(restarts)
        .forEach(action -> leading.set(action.id));
    return leading;
  }

  private static boolean isStoppingOrDemoting(Action action) {
    return Tasks.deactivates(action.task())
        && !action.pseudo()
        && (action.required() || action.alwaysInGraph())
        && action.resource instanceof Primitive;
  }

  private void addFor(Primitive resource) {
    for (Action probe : ProbeOrderings.probes(resource)) {
      List<Link> outputs = probe.outputs;
      for (int i = outputsBefore[probe.id] - 1; i >= 0; i--) {
        for (Action down : findDeactivationsAfter(probe, outputs.get(i).other)) {
          probe.addOutput(down, Kind.ORDER);
          down.inputs.add(new Link(probe, Kind.ORDER));
        }
      }
    }
  }

  /** Returns the stops and demotions of the restarting resources ordered after {@code start}. */
  private List<Action> findDeactivationsAfter(Action probe, Action start) {
    List<Action> downs = new ArrayList<>();
    if (relevantActions.get(start.id)) {
      for (Action action :
          Traverser.<Action>forGraph(each -> followers(probe, each)).depthFirstPreOrder(start)) {
        if (action.resource instanceof Primitive primitive && primitive != probe.resource) {
          collectDeactivations(action, primitive, downs);
        }
      }
    }
    return downs;
  }

  private List<Action> followers(Action probe, Action action) {
    return Lists.reverse(action.outputs.subList(0, outputsBefore[action.id])).stream()
        .filter(link -> relevantActions.get(link.other.id) && shouldFollowLink(probe, action, link))
        .map(link -> link.other)
        .toList();
  }

  private static void collectDeactivations(Action up, Primitive primitive, List<Action> into) {
    if (up.is(Task.START) || up.is(Task.PROMOTE)) {
      for (Action down : primitive.plan.actionsCreatedFor(Tasks.inverse(up.task()))) {
        if (isStoppingOrDemoting(down)) {
          into.add(down);
        }
      }
    }
  }

  private boolean shouldFollowLink(Action probe, Action action, Link link) {
    if (link.has(Kind.FORCE)) {
      return true;
    }
    Resource collective = action.resource;
    Resource below = link.other.resource;
    if (collective == null
        || below == null
        || below.parent != collective
        || collective == probe.resource.parent
        || !(below instanceof Primitive || below instanceof Group)) {
      return false;
    }
    return !collective.plan.isInterleaved()
        || InstancePairing.instance(
                cluster, probe.resource, collective, PairingBasis.INITIALLY_ASSIGNED)
            == below;
  }
}
