package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Task;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A planned operation, or a pseudo-action that exists only to be ordered (chapter 06 §2). */
public final class Action {
  /**
   * The number of output links at which an index is built to avoid linear scans. A fencing action
   * can have a link to every other action.
   */
  private static final int OUTPUT_INDEX_THRESHOLD = 16;

  /** The sequence number in creation order, starting at 1. */
  public final int id;

  /** {@code <resource>_<task>_<interval>}, or the name of a pseudo-action (AC-1). */
  public final String key;

  /**
   * The resource that this action belongs to. Null for node-level actions, and for pseudo-actions
   * that wait for a minimum number of runnable predecessors.
   */
  public final Resource resource;

  /** Interval in ms, as given in the key; 0 for non-recurring operations. */
  public final long intervalMs;

  private Task task;
  private final String name;
  private Node node;
  private boolean required;
  private boolean runnable = true;
  private boolean pseudo;
  private boolean alwaysInGraph;
  private boolean inGraph;
  private boolean migratable;
  private boolean reissued;
  private int minRunnablePredecessors;
  private String reason;
  private Action blocker;
  private Map<String, String> parameters;
  private Map<Action, Integer> outputIndex;

  /** Meta-attributes of the operation, printed as {@code CRM_meta_*}. */
  public final CopyOnWriteSortedMap meta = new CopyOnWriteSortedMap();

  /**
   * The links to this action's predecessors, oldest first. Flag propagation traverses this list in
   * reverse (chapter 07).
   */
  public final List<Link> inputs = new ArrayList<>();

  /** The links to this action's successors, oldest first. */
  public final List<Link> outputs = new ArrayList<>();

  Action(int id, String key, Resource resource, String operation, long intervalMs, Node node) {
    this.id = id;
    this.key = key;
    this.resource = resource;
    this.task = Task.of(operation);
    this.name = operation;
    this.intervalMs = intervalMs;
    this.node = node;
  }

  /**
   * Returns the combined kinds of all links from this action to {@code then}, or {@link Kind#NONE}
   * if there is no link (OG-3).
   */
  public int outputKinds(Action then) {
    if (outputIndex != null) {
      return outputIndex.getOrDefault(then, Kind.NONE);
    }
    int kinds = Kind.NONE;
    for (Link link : outputs) {
      if (link.other == then) {
        kinds |= link.kinds();
      }
    }
    return kinds;
  }

  /** Appends an output link. The kinds of an output link never change (OG-1). */
  public void addOutput(Action then, int kinds) {
    Link link = new Link(then, kinds);
    outputs.add(link);
    if (outputIndex != null) {
      index(link);
    } else if (outputs.size() == OUTPUT_INDEX_THRESHOLD) {
      outputIndex = new IdentityHashMap<>();
      outputs.forEach(this::index);
    }
  }

  private void index(Link link) {
    outputIndex.merge(link.other, link.kinds(), (a, b) -> a | b);
  }

  /** Returns the task, which is {@code CANCEL} once {@link #cancel} has been called. */
  public Task task() {
    return task;
  }

  /** Turns a recurring operation into its cancellation. */
  public void cancel() {
    task = Task.CANCEL;
  }

  /** Returns the node where the action runs, or null if it is unknown or there is none. */
  public Node node() {
    return node;
  }

  /** Assigns the action to a node, unless it already has one. */
  public void adopt(Node where) {
    node = node == null ? where : node;
  }

  /**
   * Returns whether the action must be executed. An optional action exists only so that orderings
   * can refer to it.
   */
  public boolean required() {
    return required;
  }

  public void require() {
    required = true;
  }

  public void requireIf(boolean condition) {
    required |= condition;
  }

  public void makeOptional() {
    required = false;
  }

  public boolean runnable() {
    return runnable;
  }

  public void allow() {
    runnable = true;
  }

  /** Marks the action as unrunnable. */
  public void forbid() {
    runnable = false;
  }

  public boolean pseudo() {
    return pseudo;
  }

  public void makePseudo() {
    pseudo = true;
  }

  public void makeRunnablePseudo() {
    pseudo = true;
    runnable = true;
  }

  public void makeReal() {
    pseudo = false;
  }

  /** Returns whether the action may be part of a live migration. */
  public boolean migratable() {
    return migratable;
  }

  public void allowMigration() {
    migratable = true;
  }

  public void forbidMigration() {
    migratable = false;
  }

  /** Returns whether the action is included in the graph even if it is optional. */
  public boolean alwaysInGraph() {
    return alwaysInGraph;
  }

  public void keepInGraph() {
    alwaysInGraph = true;
  }

  public boolean inGraph() {
    return inGraph;
  }

  /** Marks the action as part of the graph; called when the plan is finalized. */
  public void select() {
    inGraph = true;
  }

  /** Returns whether an active recurring operation must be reissued. */
  public boolean reissued() {
    return reissued;
  }

  public void reissue() {
    reissued = true;
  }

  /** Returns how many predecessors must be runnable (kind MIN); 0 if there is no minimum. */
  public int minRunnablePredecessors() {
    return minRunnablePredecessors;
  }

  public void setMinRunnablePredecessors(int minimum) {
    minRunnablePredecessors = minimum;
  }

  /**
   * Returns the action's prerequisite: quorum, fencing or nothing. Only starts and promotions have
   * a prerequisite, because no other task can make a resource active on multiple nodes (CF-58).
   */
  public ActionPrerequisite needs() {
    boolean up = task == Task.START || task == Task.PROMOTE;
    return up && resource instanceof Primitive
        ? resource.config.needs()
        : ActionPrerequisite.NOTHING;
  }

  /**
   * Returns the action whose ordering or colocation made this one unrunnable, or null if there is
   * none.
   */
  public Action blocker() {
    return blocker;
  }

  public void setBlocker(Action cause) {
    blocker = cause;
  }

  /** Returns the reason shown to operators, or null if none was recorded. */
  public String reason() {
    return reason;
  }

  /** Sets the reason shown to operators, replacing any previous reason; null clears it. */
  public void explain(String why) {
    reason = why;
  }

  /** Sets the reason shown to operators, unless a reason is already recorded. */
  public void setReasonIfAbsent(String why) {
    reason = reason == null ? why : reason;
  }

  /** Returns the operation-specific parameters (AC-13); empty until they have been evaluated. */
  public Map<String, String> parameters() {
    return parameters == null ? Map.of() : parameters;
  }

  /** Sets the parameters from {@code evaluation}, unless they are already set. */
  public void evaluate(Supplier<Map<String, String>> evaluation) {
    parameters = parameters == null ? evaluation.get() : parameters;
  }

  public boolean is(Task wanted) {
    return task == wanted;
  }

  public boolean isCollective() {
    return resource != null && resource.isCollective();
  }

  /** Returns the name of the task as passed to agents. */
  public String operation() {
    return task == Task.OTHER ? name : task.toString();
  }

  @Override
  public String toString() {
    return key + (node == null ? "" : " on " + node.name);
  }
}
