package io.rulemaker.scheduler.transition;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The execution state of a transition (SO-27 to SO-30, L-13 to L-17): which actions may start,
 * which are in progress, and the outcome. This class executes nothing itself, so the live cluster,
 * replay and simulation all use it.
 *
 * <p>Actions are processed in passes over the graph. An action becomes ready when its last input
 * completes. It starts in the current pass if it comes later in the graph, and otherwise in the
 * next pass.
 */
public final class TransitionRun {

  /** The possible outcomes of a transition (L-17). */
  public enum Outcome {
    /** All actions succeeded. */
    COMPLETE,
    /** An action failed or the cluster changed, so dependent actions did not run. */
    ABORTED,
    /** All actions succeeded that did not have to wait for those of an earlier transition. */
    WAITING,
    /** The remaining actions wait for each other or for an action that is not in the graph. */
    TERMINATED
  }

  /** An action that is waiting, in progress or complete. */
  private static final class Item {
    final int position;
    final int priority;
    final GraphAction action;
    final List<Integer> advisory;
    int unconfirmed;
    boolean blocked;

    /** The finished step of a live migration that this action continues; null if there is none. */
    GraphAction migration;

    Item(int position, Synapse synapse) {
      this.position = position;
      this.priority = synapse.priority();
      this.action = synapse.action();
      this.advisory = synapse.advisory();
      this.unconfirmed = synapse.inputs().size();
    }
  }

  private static final Comparator<Item> IN_GRAPH_ORDER = Comparator.comparingInt(i -> i.position);

  private final ConcurrencyLimits limits;
  private final Map<Integer, List<Item>> waitingFor = new HashMap<>();
  private final Map<Integer, Item> inProgress = new LinkedHashMap<>();
  private final Map<String, Integer> unfinished = new HashMap<>();

  /** The ready actions that exceed the migration limit. */
  private final List<Item> held = new ArrayList<>();

  /**
   * The ready actions that wait for a free slot, by node. They return to the pass one at a time, so
   * that the cost of a result does not depend on the length of the queues.
   */
  private final Map<String, PriorityQueue<Item>> queued = new HashMap<>();

  private final int size;
  private PriorityQueue<Item> thisPass = new PriorityQueue<>(IN_GRAPH_ORDER);
  private PriorityQueue<Item> nextPass = new PriorityQueue<>(IN_GRAPH_ORDER);

  /** The graph position of the action being processed in the current pass; -1 between passes. */
  private int position = -1;

  private int actions;
  private int done;
  private int abortPriority;
  private boolean aborted;
  private Predicate<String> migratesOn = node -> false;

  /** Creates a run without starting any action. */
  public TransitionRun(TransitionGraph graph, ConcurrencyLimits limits) {
    this.limits = limits;
    this.size = graph.synapses().size();
    for (int i = 0; i < size; i++) {
      add(new Item(i, graph.synapses().get(i)), graph.synapses().get(i).inputs());
    }
  }

  private void add(Item item, List<ActionHead> inputs) {
    actions += item.action.isPseudo() ? 0 : 1;
    if (item.action.isResourceOperation()) {
      unfinished.merge(item.action.node(), 1, Integer::sum);
    }
    for (ActionHead input : inputs) {
      waitingFor.computeIfAbsent(input.id(), id -> new ArrayList<>(2)).add(item);
    }
    if (inputs.isEmpty()) {
      thisPass.add(item);
    }
  }

  /**
   * Executes a whole transition sequentially. After a failure, only pseudo-actions and actions with
   * priority INFINITY run.
   *
   * @param runner executes an action and returns whether it succeeded; pseudo-actions always
   *     succeed
   */
  public static Outcome walk(TransitionGraph graph, Predicate<GraphAction> runner) {
    TransitionRun run = new TransitionRun(graph, new ConcurrencyLimits(-1, -1, -1));
    for (GraphAction action = run.next(); action != null; action = run.next()) {
      boolean succeeded = runner.test(action);
      if (action.isPseudo()) {
        continue;
      }
      if (succeeded) {
        run.confirm(action.id());
      } else {
        run.fail(action.id());
        run.abort(Score.INFINITY);
      }
    }
    return run.outcome();
  }

  /** Returns the number of actions, excluding pseudo-actions. */
  public int actions() {
    return actions;
  }

  /**
   * Marks the actions that can start now as in progress, and returns them. Pseudo-actions are
   * included, but complete immediately.
   */
  public List<GraphAction> begin() {
    List<GraphAction> begun = new ArrayList<>();
    for (GraphAction action = next(); action != null; action = next()) {
      begun.add(action);
    }
    return begun;
  }

  /** Returns the next action to start, or null if none can start now. */
  private GraphAction next() {
    while (true) {
      Item item = thisPass.poll();
      if (item == null) {
        position = -1;
        if (nextPass.isEmpty()) {
          thisPass.addAll(held);
          held.clear();
          queued.keySet().forEach(this::dequeue);
          return null;
        }
        PriorityQueue<Item> finishedPass = thisPass;
        thisPass = nextPass;
        nextPass = finishedPass;
        continue;
      }
      position = item.position;
      if (item.action.isPseudo()) {
        finish(item, true);
        return item.action;
      }
      String node = item.action.node();
      if (mayStart(item) && limits.isFullFor(item.action)) {
        queued.computeIfAbsent(node, name -> new PriorityQueue<>(IN_GRAPH_ORDER)).add(item);
        continue;
      }
      dequeue(node);
      if (!mayStart(item)) {
        continue; // The transition was aborted, so this action will never start.
      }
      if (limits.take(item.action)) {
        inProgress.put(item.action.id(), item);
        return item.action;
      }
      held.add(item);
    }
  }

  private boolean mayStart(Item item) {
    return !aborted
        || item.priority >= abortPriority
        || (item.migration != null
            && migratesOn.test(item.migration.node())
            && migratesOn.test(item.action.node()));
  }

  private void dequeue(String node) {
    PriorityQueue<Item> queue = queued.get(node);
    if (queue != null && !queue.isEmpty()) {
      thisPass.add(queue.poll());
    }
  }

  /** Returns the in-progress action with the given id, or null if there is none. */
  public GraphAction underWay(int action) {
    Item item = inProgress.get(action);
    return item == null ? null : item.action;
  }

  /** Returns all in-progress actions in the order in which they started. */
  public List<GraphAction> underWay() {
    return inProgress.values().stream().map(item -> item.action).toList();
  }

  /** Returns the actions in progress, and those that wait only for a concurrency limit. */
  public List<GraphAction> remaining() {
    Stream<Item> ready =
        Stream.concat(thisPass.stream(), queued.values().stream().flatMap(Collection::stream));
    return Stream.concat(inProgress.values().stream(), ready.filter(this::mayStart))
        .map(item -> item.action)
        .filter(action -> !action.isPseudo())
        .toList();
  }

  /** Returns whether every resource operation on a node has completed with the expected result. */
  public boolean hasSucceededOn(String node) {
    return unfinished.getOrDefault(node, 0) == 0;
  }

  public void confirm(int action) {
    finish(remove(action), true);
  }

  /**
   * Marks an in-progress action as failed. Its dependent actions do not run, except for those with
   * priority INFINITY, such as post-notifications.
   */
  public void fail(int action) {
    Item item = remove(action);
    finish(item, false);
    abort(Score.add(item.priority, 1));
  }

  /**
   * Marks a fencing as failed for good. Unlike with {@link #fail}, the actions that do not depend
   * on it still run. So does the leader's shutdown, which waits only so that the fencing is
   * attempted.
   */
  public void giveUp(int fencing) {
    finish(remove(fencing), false);
    releaseShutdownAfter(fencing);
    aborted = true;
  }

  private void releaseShutdownAfter(int fencing) {
    for (Item waiting : waitingFor.getOrDefault(fencing, List.of())) {
      if (waiting.action.is(Task.STONITH)) {
        releaseShutdownAfter(waiting.action.id()); // Without concurrent-fencing, they form a chain.
      } else if (waiting.action.is(Task.DO_SHUTDOWN) && --waiting.unconfirmed == 0) {
        nextPass.add(waiting);
      }
    }
  }

  /**
   * Records that an action was not attempted. Unlike after a failure, no action that depends on it
   * runs, not even a completion event, and all other actions do.
   */
  public void block(int action) {
    remove(action);
    blockDependents(action);
    done++;
    aborted = true;
  }

  private void blockDependents(int action) {
    for (Item waiting : waitingFor.getOrDefault(action, List.of())) {
      if (waiting.advisory.contains(action)) {
        if (--waiting.unconfirmed == 0) {
          nextPass.add(waiting);
        }
      } else if (!waiting.blocked) {
        waiting.blocked = true;
        blockDependents(waiting.action.id());
      }
    }
  }

  private Item remove(int action) {
    Item item = inProgress.remove(action);
    limits.release(item.action);
    return item;
  }

  private void finish(Item finished, boolean succeeded) {
    done++;
    if (succeeded && finished.action.isResourceOperation()) {
      unfinished.merge(finished.action.node(), -1, Integer::sum);
    }
    for (Item waiting : waitingFor.getOrDefault(finished.action.id(), List.of())) {
      if (continuesMigration(waiting.action, finished.action)) {
        waiting.migration = finished.action;
      }
      // Completion events and their notifications also run after a failure, so that clone instances
      // learn about it.
      if ((succeeded || waiting.priority >= Score.INFINITY) && --waiting.unconfirmed == 0) {
        (waiting.position > position ? thisPass : nextPass).add(waiting);
      }
    }
  }

  /**
   * Aborts the transition, so that no further action with a priority below {@code priority} starts.
   * A later call can raise this threshold but not lower it.
   */
  public void abort(int priority) {
    aborted = true;
    abortPriority = Math.max(abortPriority, priority);
  }

  private static boolean continuesMigration(GraphAction next, GraphAction finished) {
    boolean follows =
        finished.is(Task.MIGRATE_TO)
            ? next.is(Task.MIGRATE_FROM)
            : finished.is(Task.MIGRATE_FROM) && next.is(Task.STOP);
    return follows && Objects.equals(next.primitive(), finished.primitive());
  }

  /** Returns whether the next step of a live migration follows an action that has just ended. */
  public boolean migrationContinuesAfter(int action) {
    return waitingFor.getOrDefault(action, List.of()).stream()
        .anyMatch(next -> next.migration != null && next.unconfirmed == 0 && mayStart(next));
  }

  /**
   * Lets {@code migrate_from} and the stop on the source follow a {@code migrate_to} even after an
   * abort.
   */
  public void completeMigrations() {
    migratesOn = node -> true;
  }

  /**
   * Excludes the live migrations from or to the selected nodes from {@link #completeMigrations}.
   */
  public void interruptMigrations(Predicate<String> nodes) {
    migratesOn = migratesOn.and(nodes.negate());
  }

  /**
   * Returns whether no action is in progress or waits for a limit. Call after {@link #begin}
   * returned no actions.
   */
  public boolean isComplete() {
    return inProgress.isEmpty() && thisPass.isEmpty();
  }

  /**
   * Returns the actions that never ran because they wait for each other, in graph order. Call this
   * after the transition has ended.
   */
  public List<GraphAction> deadlockedActions() {
    return stuck().stream().map(item -> item.action).toList();
  }

  private List<Item> stuck() {
    return waitingFor.values().stream()
        .flatMap(List::stream)
        .filter(item -> item.unconfirmed > 0 && !item.action.isPseudo())
        .distinct()
        .sorted(IN_GRAPH_ORDER)
        .toList();
  }

  public Outcome outcome() {
    if (aborted) {
      return Outcome.ABORTED;
    }
    return done == size ? Outcome.COMPLETE : Outcome.TERMINATED;
  }
}
