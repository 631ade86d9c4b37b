package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the effective flags ("views") of actions for ordering purposes (OG-24). The view of a
 * collective's action is derived from the actions of its children, and computing it also updates
 * the collective's own action. Node-independent views are cached until an action in the collective
 * changes.
 */
public final class ActionViews {
  /** The action is optional. */
  public static final int OPTIONAL = 1;

  /** The action can be executed. */
  public static final int RUNNABLE = 2;

  /** The action may be part of a live migration. */
  public static final int MIGRATABLE = 4;

  private final Changes changes;
  private final int[] known;
  private final int[] knownAt;
  private final Map<Action, MemberActions> memberActions = new IdentityHashMap<>();
  private final Map<Action, InstanceActions> instanceActions = new IdentityHashMap<>();

  /** Creates views for the actions that currently exist. */
  public ActionViews(Cluster cluster) {
    this(cluster, new Changes());
  }

  ActionViews(Cluster cluster, Changes changes) {
    this.changes = changes;
    this.known = new int[cluster.actions.size() + 1];
    this.knownAt = new int[cluster.actions.size() + 1];
  }

  /**
   * Returns the view of an action.
   *
   * @param node the node of the ordering's other action, or null if unknown; for a clone, only
   *     instances on that node make the action required
   * @return a combination of {@link #OPTIONAL}, {@link #RUNNABLE} and {@link #MIGRATABLE}
   */
  public int of(Action action, Node node) {
    Resource resource = action.resource;
    if (resource == null || resource instanceof Primitive) {
      return own(action);
    }
    int anywhere = cached(action);
    return node != null && resource instanceof Clone
        ? instancesView(action, node) | (anywhere & RUNNABLE)
        : anywhere;
  }

  /**
   * Returns the effective flags of an instance's action on a node; a null node matches all nodes.
   */
  int instanceView(Action action, Node node) {
    if (action.resource instanceof Group group) {
      return node == null ? cached(action) : groupView(action, group, node);
    }
    return own(action);
  }

  private static int own(Action action) {
    return (!action.required() ? OPTIONAL : 0)
        | (action.runnable() ? RUNNABLE : 0)
        | (action.migratable() ? MIGRATABLE : 0);
  }

  private int cached(Action action) {
    int id = action.id;
    if (id >= known.length) {
      return compute(action);
    }
    if (knownAt[id] == 0 || knownAt[id] <= changes.last(action)) {
      known[id] = compute(action);
      knownAt[id] = changes.now() + 1;
    }
    return known[id];
  }

  private int compute(Action action) {
    return action.resource instanceof Group group
        ? groupView(action, group, null)
        : instancesView(action, null);
  }

  private int groupView(Action action, Group group, Node node) {
    MemberActions below =
        memberActions.computeIfAbsent(action, absent -> new MemberActions(action, group));
    List<Action> members = node == null ? below.all : below.on(node);
    boolean down = Tasks.deactivates(below.task);
    int view = OPTIONAL | RUNNABLE;
    if (!down && members.size() < group.members.size()) {
      view &= ~RUNNABLE;
    }
    for (Action member : members) {
      if (member.required()) {
        view &= ~OPTIONAL;
        changes.require(action);
      }
      if (!member.runnable() && below.isCompletion) {
        view &= ~RUNNABLE;
        changes.forbid(action);
      }
    }
    return view;
  }

  private int instancesView(Action action, Node node) {
    InstanceActions below =
        instanceActions.computeIfAbsent(action, absent -> new InstanceActions(action));
    boolean required = false;
    boolean runnable = node != null && below.hasInstanceWithNothingToStop(node);
    for (Action instance : node == null ? below.all : below.on(node)) {
      if (required && runnable && !below.ofGroups) {
        // The remaining actions cannot change the result. Group actions are never skipped, because
        // computing their views also updates their flags.
        break;
      }
      int view = instanceView(instance, node);
      required |= (view & OPTIONAL) == 0;
      runnable |= (view & RUNNABLE) != 0;
    }
    if (required) {
      changes.require(action);
    }
    if (!runnable && node == null) {
      changes.forbid(action);
    }
    return (required ? 0 : OPTIONAL) | (runnable ? RUNNABLE : 0);
  }

  /** The actions of a group's members that correspond to one action of the group. */
  private static final class MemberActions {
    private final Group group;
    private final Task task;
    private final boolean isCompletion;
    private final List<Action> all;

    MemberActions(Action action, Group group) {
      this.group = group;
      task = Tasks.atomic(action.task());
      isCompletion = task != action.task();
      all = on(null);
    }

    List<Action> on(Node node) {
      return Collectives.newestOfEach(group.members, task, node);
    }
  }

  /**
   * The actions of a clone's or bundle's instances that correspond to one action of the clone or
   * bundle.
   */
  private static final class InstanceActions {
    private final List<Action> all = new ArrayList<>();
    private final Map<Node, List<Action>> byNode = new HashMap<>();
    private final boolean ofGroups;
    private final boolean groupsDeactivate;
    private int groups;

    InstanceActions(Action action) {
      Task task = Collectives.subject(action);
      List<? extends Resource> instances = instances(action.resource, action.task(), task);
      boolean atomic = !instances.isEmpty() && instances.get(0) instanceof Primitive;
      Task below = atomic ? Tasks.atomic(task) : task;
      ofGroups = !atomic;
      Task atomicTask = Tasks.atomic(below);
      groupsDeactivate = Tasks.deactivates(atomicTask);
      for (Resource instance : instances) {
        add(instance, below, atomicTask);
      }
    }

    private static List<? extends Resource> instances(Resource resource, Task ownTask, Task task) {
      if (resource instanceof Bundle bundle
          && (Tasks.isNotification(ownTask) || Tasks.isPromoteOrDemote(task))) {
        return bundle.inner() == null ? List.of() : bundle.inner().instances;
      }
      return resource.parts();
    }

    private void add(Resource instance, Task task, Task atomicTask) {
      Action newest = Collectives.newest(instance, task, null);
      if (newest != null) {
        all.add(newest);
      }
      if (instance instanceof Group group) {
        addGroup(group, newest, atomicTask);
      } else {
        for (Action action : instance.plan.actionsCreatedFor(task)) {
          if (action.node() != null && action.intervalMs == 0) {
            List<Action> there = byNode.computeIfAbsent(action.node(), n -> new ArrayList<>(1));
            // Keep only the newest action of each instance; the list is oldest first.
            there.removeIf(other -> other.resource == instance);
            there.add(action);
          }
        }
      }
    }

    private void addGroup(Group group, Action newest, Task atomicTask) {
      if (newest == null) {
        return;
      }
      groups++;
      for (Primitive member : group.members) {
        for (Action action : member.plan.actionsCreatedFor(atomicTask)) {
          if (action.node() != null && action.intervalMs == 0) {
            List<Action> there = byNode.computeIfAbsent(action.node(), n -> new ArrayList<>(1));
            if (!there.contains(newest)) {
              there.add(newest);
            }
          }
        }
      }
    }

    List<Action> on(Node node) {
      return byNode.getOrDefault(node, List.of());
    }

    /**
     * Returns whether any instance of a cloned group has nothing to stop or demote on a node. The
     * clone's stop or demotion then counts as runnable on that node.
     */
    boolean hasInstanceWithNothingToStop(Node node) {
      return groupsDeactivate && groups > on(node).size();
    }
  }
}
