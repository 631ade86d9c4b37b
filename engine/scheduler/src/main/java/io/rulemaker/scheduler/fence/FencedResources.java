package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.fence.NeedyAction;
import io.rulemaker.rules.fence.WaitForFencing;
import io.rulemaker.scheduler.act.Notifications;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionPrerequisite;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Subjects;
import io.rulemaker.scheduler.place.ExecutorScope;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.Orderings;
import io.rulemaker.scheduler.status.HolderFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Applies the effects of a fencing action to resource actions (F-18). Starts on other nodes wait
 * for the fencing, and stops on the fenced node become pseudo-actions because the node can no
 * longer execute them.
 */
final class FencedResources {
  private final Cluster cluster;

  /** The managed primitives in order, each with its actions that require quorum or fencing. */
  private final List<AffectedResource> affectedResources = new ArrayList<>();

  private record AffectedResource(Primitive resource, List<Action> actions) {}

  FencedResources(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Orders the actions of all resources relative to a fencing action for a cluster, remote or guest
   * node.
   */
  void order(Action fencing) {
    for (AffectedResource affected : affected()) {
      if (!isUnrelated(affected.resource, fencing.node())) {
        orderStarts(affected, fencing);
      }
      markStopsImplied(affected.resource, fencing);
    }
  }

  /**
   * Blocks the actions that are unsafe while a policy prevents an unclean node from being fenced:
   * starting a resource whose state on that node is unknown, and promoting a clone that may have an
   * instance on it. A resource known to be active on the node is already blocked, because its stop
   * cannot run.
   */
  void blockUntilFenced(Node held) {
    for (AffectedResource affected : affected()) {
      Primitive resource = affected.resource;
      boolean unknown =
          !held.dependsOnConnection()
              && resource.config.needsFencing()
              && isUnknownOn(resource, held);
      for (Action action : affected.actions) {
        boolean starts = action.is(Task.START) && !resource.seen.active();
        boolean promotes = action.is(Task.PROMOTE) && resource.role() != Role.PROMOTED;
        if ((starts || promotes) && unknown || promotes && hasPartOn(resource, held)) {
          action.forbid();
        }
      }
    }
  }

  /** Returns whether a node is an unfenced executor that cannot be running a resource (ST-28b). */
  private boolean isUnrelated(Primitive resource, Node node) {
    return HolderFacts.of(cluster).isUnfenced(node)
        && ExecutorScope.excludes(cluster, resource, node)
        && !hasPartOn(resource, node)
        && node.active.stream().noneMatch(each -> each.seen.removed());
  }

  private static boolean hasPartOn(Primitive instance, Node node) {
    return instance.rootIncludingBundle().primitives().stream()
        .anyMatch(part -> part.seen.activeOn.contains(node));
  }

  private List<AffectedResource> affected() {
    if (affectedResources.isEmpty()) {
      cluster.primitives().stream().filter(Resource::isManaged).forEach(this::addAffected);
    }
    return affectedResources;
  }

  private void addAffected(Primitive resource) {
    List<Action> actions = new ArrayList<>(resource.plan.actions);
    actions.removeIf(action -> needs(action) == ActionPrerequisite.NOTHING);
    Collections.reverse(actions);
    affectedResources.add(new AffectedResource(resource, actions));
  }

  /**
   * Returns an action's prerequisite. The first step of a live migration has the same prerequisite
   * as the start it replaces.
   */
  private static ActionPrerequisite needs(Action action) {
    boolean begins =
        action.is(Task.MIGRATE_TO)
            || (action.is(Task.MIGRATE_FROM) && action.resource.migrationTarget() != null);
    return begins && action.migratable() ? action.resource.config.needs() : action.needs();
  }

  private void orderStarts(AffectedResource affected, Action fencing) {
    Node target = fencing.node();
    for (Action action : affected.actions) {
      // An action that requires fencing always waits, so skip the costly node lookups for it.
      boolean always = needs(action) == ActionPrerequisite.FENCING;
      NeedyAction situation =
          new NeedyAction(
              always,
              action.is(Task.START),
              !always && affected.resource.placement.allowed().contains(target),
              !always && isUnknownOn(affected.resource, target));
      WaitForFencing wait =
          Subjects.about(cluster, action.resource, target)
              .askOne(Phase.FENCE, situation, WaitForFencing.class);
      if (wait != null) {
        // GUEST_OK prevents this link from being disabled if it makes a launcher wait for the
        // fencing of its own guest node.
        int kinds = Kind.ORDER | Kind.GUEST_OK | (wait.blocking() ? Kind.BLOCK : Kind.NONE);
        Orderings.link(fencing, action, kinds);
      }
    }
  }

  /**
   * Returns whether a resource's state on a node is unknown. The state of an anonymous clone
   * instance counts as known if its clone's state is known (F-18). This does not apply to members
   * of a cloned group, because probing one member reveals nothing about the others.
   */
  private static boolean isUnknownOn(Primitive resource, Node node) {
    if (resource.seen.knownOn(node)) {
      return false;
    }
    return resource.isUnique()
        || !(resource.parent instanceof Clone)
        || !resource.parent.seen.knownOn(node);
  }

  private void markStopsImplied(Primitive resource, Action fencing) {
    Node target = fencing.node();
    boolean implied = resource.config.needsFencing() || target.isGuest();
    boolean bundled = resource.enclosingBundle() != null;
    List<Action> stops = Actions.withTask(resource, Task.STOP, target);
    for (int i = stops.size() - 1; i >= 0; i--) {
      Action stop = stops.get(i);
      stop.makeRunnablePseudo();
      if (implied) {
        if (!bundled) {
          Orderings.link(fencing, stop, Kind.ORDER);
        }
        Orderings.link(fencing, Actions.newest(resource.top(), Task.STOP, null), Kind.ORDER);
      }
      if (resource.notifies()) {
        Notifications.createForFencing(cluster, resource, stop, fencing);
      }
    }
    if (target.isOnlineAndClean() && !resource.hasFailed()) {
      return;
    }
    List<Action> demotes = Actions.withTask(resource, Task.DEMOTE, target);
    for (int i = demotes.size() - 1; i >= 0; i--) {
      Action demote = demotes.get(i);
      demote.makeRunnablePseudo();
      if (implied && !bundled) {
        Orderings.link(fencing, demote, Kind.ORDER);
      }
    }
  }
}
