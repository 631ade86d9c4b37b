package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the actions of a decision that must wait for running actions, whose results the scheduler
 * did not know. They are left to a later decision, and all other actions run at once.
 *
 * <p>Two resources are related if one depends on the other, directly or not. Sharing a prerequisite
 * does not relate them.
 */
public final class WaitingActions {
  /** The tasks that do not change the state of a service. */
  private static final Set<Task> PASSIVE =
      Set.of(Task.MONITOR, Task.CANCEL, Task.DELETE, Task.LRM_DELETE, Task.CLEAR_FAILCOUNT);

  /** The tasks during which a resource can use capacity that the scheduler considers free. */
  private static final Set<Task> OCCUPYING =
      Set.of(Task.START, Task.STOP, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  private final TransitionGraph graph;
  private final Dependencies dependencies;
  private final Map<String, Set<String>> prerequisites = new HashMap<>();
  private final Map<String, Set<String>> dependents = new HashMap<>();
  private final Map<Integer, List<GraphAction>> successors = new HashMap<>();

  /** The actions of each primitive or coupled clone. Those of nodes have an empty key. */
  private final Map<String, List<GraphAction>> byResource = new HashMap<>();

  private final Map<String, List<GraphAction>> byNode = new HashMap<>();
  private final Set<RunningAction> planned = new HashSet<>();

  /** The steps that complete a live migration, by the ID of the stop whose place they take. */
  private final Map<Integer, RunningAction> migrationSteps = new TreeMap<>();

  private final Map<Integer, RunningAction> waiting = new HashMap<>();
  private final Deque<GraphAction> unvisited = new ArrayDeque<>();

  /**
   * Analyzes the graph of a decision.
   *
   * @param earlier the dependencies under which the running actions began, if they are known
   */
  public WaitingActions(
      TransitionGraph graph,
      Dependencies dependencies,
      List<Dependencies> earlier,
      Collection<RunningAction> running) {
    this.graph = graph;
    this.dependencies = dependencies;
    if (running.isEmpty() && dependencies.migrationSteps().isEmpty()) {
      return;
    }
    relate(dependencies);
    earlier.forEach(this::relate);
    graph.synapses().forEach(this::index);
    running.forEach(this::waitFor);
    dependencies.migrationSteps().forEach(this::preferToRestart);
    migrationSteps.forEach(
        (id, step) -> {
          hold(successors.getOrDefault(id, List.of()), any -> true, step);
          waitFor(step);
        });
  }

  private void relate(Dependencies source) {
    source
        .prerequisites()
        .forEach(
            (id, required) -> {
              prerequisites.computeIfAbsent(id, any -> new HashSet<>()).addAll(required);
              required.forEach(
                  each -> dependents.computeIfAbsent(each, any -> new HashSet<>()).add(id));
            });
  }

  private void index(Synapse synapse) {
    GraphAction action = synapse.action();
    synapse
        .inputs()
        .forEach(
            input -> successors.computeIfAbsent(input.id(), any -> new ArrayList<>()).add(action));
    if (!action.isPseudo()) {
      RunningAction subject = RunningAction.of(action);
      planned.add(subject);
      actionsOf(subject.primitive()).add(action);
      actionsOn(action.node()).add(action);
    }
  }

  private List<GraphAction> actionsOf(String primitive) {
    return byResource.computeIfAbsent(
        dependencies.coupledClones().getOrDefault(primitive, primitive), any -> new ArrayList<>());
  }

  private List<GraphAction> actionsOn(@Nullable String node) {
    return byNode.computeIfAbsent(Objects.toString(node, ""), any -> new ArrayList<>());
  }

  /**
   * Until a live migration is complete, the scheduler can only move its resource by a restart.
   * Until the stop on its source, the same is true of the guests that are ordered after it.
   */
  private void preferToRestart(RunningAction step) {
    List<GraphAction> actions = actionsOf(step.primitive());
    if ((step.task() == Task.STOP || actions.stream().anyMatch(each -> each.is(Task.START)))
        && actions.stream().noneMatch(each -> each.is(Task.DELETE))) {
      var stop = new RunningAction(Task.STOP, step.resource(), step.node(), null, false);
      actions.stream()
          .filter(each -> blockerOf(each) == null && stop.equals(RunningAction.of(each)))
          .forEach(each -> migrationSteps.put(each.id(), step));
    }
  }

  private void waitFor(RunningAction running) {
    holdNodeActions(running);
    if (running.resource() == null) {
      hold(actionsOn(running.node()), any -> true, running);
    } else {
      hold(actionsOf(running.primitive()), each -> running.involves(each.node()), running);
      if (!running.recurring() && running.task() != Task.CANCEL) {
        holdRelated(running);
        holdForCapacity(running);
      } else if (running.recurring() && running.task() == Task.MONITOR) {
        // Many agents set their promotion score in the first monitor.
        hold(actionsOf(running.primitive()), each -> each.is(Task.PROMOTE), running);
      }
    }
    while (!unvisited.isEmpty()) {
      GraphAction action = unvisited.remove();
      hold(successors.getOrDefault(action.id(), List.of()), any -> true, running);
      if (action.isResourceOperation()) {
        hold(
            actionsOf(""),
            each -> each.is(Task.DO_SHUTDOWN) && each.node().equals(action.node()),
            running);
        holdPreparations(action, running);
      }
    }
  }

  /** A connected node is fenced only after the guests that are leaving it have escaped. */
  private void holdNodeActions(RunningAction running) {
    boolean serial = running.resource() == null && !dependencies.concurrentFencing();
    Predicate<GraphAction> escapes =
        each -> running.task() == Task.MIGRATE_TO && running.node().equals(each.node());
    hold(
        actionsOf(""),
        each -> each.isFencing() ? serial || escapes.test(each) : running.involves(each.node()),
        running);
  }

  /**
   * An independent clone relates actions only on the same node. If the running action is its own,
   * the graph must repeat that action, because only then does it order the other nodes' actions.
   */
  private void holdRelated(RunningAction running) {
    String id = running.primitive();
    Predicate<GraphAction> nearby =
        each ->
            running.involves(each.node()) || running.involves(each.meta().get("migrate_target"));
    boolean local = dependencies.independentClones().contains(id) && planned.contains(running);
    Predicate<GraphAction> affected = each -> changesState(each) && (!local || nearby.test(each));
    hold(actionsOf(id), affected.or(each -> each.is(Task.NOTIFY)), running);
    Dependencies.closure(dependents, id)
        .forEach(other -> hold(actionsOf(other), affected, running));
    for (String other : Dependencies.closure(prerequisites, id)) {
      boolean everywhere = !dependencies.independentClones().contains(other);
      hold(
          actionsOf(other),
          each -> changesState(each) && (everywhere || nearby.test(each)),
          running);
    }
  }

  /**
   * If the graph repeats the running action, the scheduler has accounted for its capacity. It
   * cannot know that of a resource that a probe is about to find.
   */
  private void holdForCapacity(RunningAction running) {
    boolean unaccounted =
        running.task() == Task.MONITOR
            || (OCCUPYING.contains(running.task())
                && (!planned.contains(running) || migrationSteps.containsValue(running)));
    if (unaccounted && dependencies.consumers().contains(running.primitive())) {
      Predicate<GraphAction> consumes =
          each ->
              each.type().activatesLocally()
                  && dependencies.consumers().contains(RunningAction.of(each).primitive());
      hold(actionsOn(running.node()), consumes, running);
      hold(actionsOn(running.peer()), consumes, running);
    }
  }

  /**
   * A healthy service is not interrupted, and nothing moves to join it, while its activation waits.
   * Notifications and cleanups accompany the action that they belong to.
   */
  private void holdPreparations(GraphAction action, RunningAction running) {
    if (!changesState(action)) {
      return;
    }
    String id = RunningAction.of(action).primitive();
    boolean independent = dependencies.independentClones().contains(id);
    boolean keepsRunning = action.type().isActivating() && !dependencies.failed().contains(id);
    hold(
        actionsOf(id),
        each ->
            (!independent || each.primitive().equals(action.primitive()))
                && (changesState(each) ? keepsRunning : !each.is(Task.MONITOR)),
        running);
    if (action.type().activatesLocally()) {
      for (String other : dependents.getOrDefault(id, Set.of())) {
        hold(
            actionsOf(other),
            each ->
                each.type().activatesLocally()
                    && (!independent || each.node().equals(action.node())),
            running);
      }
    }
  }

  private static boolean changesState(GraphAction action) {
    return !PASSIVE.contains(action.type()) && !action.is(Task.NOTIFY);
  }

  private void hold(
      List<GraphAction> candidates, Predicate<GraphAction> waits, RunningAction running) {
    for (GraphAction action : candidates) {
      if (!waiting.containsKey(action.id())
          && !migrationSteps.containsKey(action.id())
          && waits.test(action)) {
        waiting.put(action.id(), running);
        unvisited.add(action);
      }
    }
  }

  /** Returns the running action for which an action of the graph waits; null if it does not. */
  public @Nullable RunningAction blockerOf(GraphAction action) {
    return waiting.get(action.id());
  }

  /** Returns the running actions for which anything waits. */
  Set<RunningAction> blockers() {
    return new HashSet<>(waiting.values());
  }

  /**
   * Returns whether other actions wait for this action of the same graph, and need a new decision.
   */
  boolean endsMigration(GraphAction action) {
    return migrationSteps.containsKey(action.id());
  }

  /**
   * Returns the graph of the actions that need not wait, given the longest timeout of each
   * resource.
   */
  TransitionGraph runnable(ToLongFunction<String> timeoutsMs) {
    List<Synapse> synapses = new ArrayList<>();
    for (Synapse each : graph.synapses()) {
      RunningAction step = migrationSteps.get(each.action().id());
      if (step != null) {
        GraphAction action =
            step.task() == Task.STOP
                ? each.action()
                : asArrival(each.action(), step, timeoutsMs.applyAsLong(step.primitive()));
        synapses.add(new Synapse(0, action, List.of()));
      } else if (blockerOf(each.action()) == null) {
        synapses.add(each);
      }
    }
    return new TransitionGraph(graph.options(), synapses);
  }

  private static GraphAction asArrival(GraphAction stop, RunningAction step, long timeoutMs) {
    SortedMap<String, String> meta = new TreeMap<>(stop.meta());
    meta.keySet().removeAll(Set.of("name", "on_fail"));
    meta.put("timeout", Long.toString(timeoutMs));
    meta.put("migrate_source", step.peer());
    meta.put("migrate_target", step.node());
    String task = step.task().toString();
    var head =
        new ActionHead(
            stop.id(),
            stop.kind(),
            task,
            step.resource() + "_" + task + "_0",
            null,
            stop.node(),
            stop.nodeId(),
            stop.head().router());
    return new GraphAction(
        head, stop.primitive(), stop.parameters(), meta, 0, List.of(), stop.maintenance());
  }
}
