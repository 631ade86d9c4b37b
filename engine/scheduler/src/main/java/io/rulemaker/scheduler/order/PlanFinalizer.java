package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.act.Notifications;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.status.FencingLimit;
import java.util.Comparator;
import java.util.List;

/**
 * The final planning step. Creates the notifications, which depend on which actions will run, and
 * then selects the actions and links of the graph. The plan does not change afterwards.
 */
public final class PlanFinalizer {
  private static final Comparator<Link> BY_NUMBER =
      Comparator.comparingInt((Link link) -> link.other.id);

  private final Cluster cluster;
  private final ActionViews views;

  private PlanFinalizer(Cluster cluster) {
    this.cluster = cluster;
    this.views = new ActionViews(cluster);
  }

  public static void apply(Cluster cluster) {
    PlanFinalizer finalizer = new PlanFinalizer(cluster);
    cluster.resources.forEach(finalizer::notifyInstances);
    finalizer.addMaintenanceAction();
    cluster.actions.forEach(PlanFinalizer::select);
    for (FencingLimit.Withheld failed : FencingLimit.of(cluster).stopsToRetry()) {
      ActionFactory.request(cluster, failed.resource(), Task.STOP, failed.node(), false).select();
    }
  }

  private void notifyInstances(Resource resource) {
    if (resource instanceof Bundle bundle && bundle.inner() != null) {
      notifyInstances(bundle.inner());
    } else if (resource instanceof Clone clone) {
      List<Action> own = clone.plan.actions;
      for (int i = own.size() - 1; i >= 0; i--) {
        views.of(own.get(i), null); // Called only to update the action's flags.
      }
      Notifications.createForInstances(cluster, clone);
    }
  }

  /** Adds the action that notifies remote nodes about maintenance mode changes (M-7). */
  private void addMaintenanceAction() {
    if (cluster.nodes.stream().anyMatch(Node::maintenanceChanged)) {
      ActionFactory.pseudo(cluster, Task.MAINTENANCE_NODES.toString()).keepInGraph();
    }
  }

  private static void select(Action action) {
    mergeInputs(action.inputs);
    if (GraphRelevance.includes(action)) {
      action.select();
      for (Link link : action.inputs) {
        if (GraphRelevance.includes(link, action)) {
          link.select();
        }
      }
    }
  }

  /** Sorts inputs by action id and merges links from the same action (OG-38). */
  static void mergeInputs(List<Link> inputs) {
    if (inputs.size() < 2) {
      return;
    }
    inputs.sort(BY_NUMBER);
    int lastIndex = 0;
    for (int i = 1; i < inputs.size(); i++) {
      Link link = inputs.get(i);
      Link last = inputs.get(lastIndex);
      if (link.other == last.other) {
        last.replace(Kind.NONE, link.kinds());
      } else {
        inputs.set(++lastIndex, link);
      }
    }
    inputs.subList(lastIndex + 1, inputs.size()).clear();
  }
}
