package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.transition.ConcurrencyLimits;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes, for operators, what the actions of a decision wait for. */
public final class WaitReasons {
  private static final Set<Task> ROUTINE =
      Set.of(
          Task.MONITOR,
          Task.NOTIFY,
          Task.CANCEL,
          Task.DELETE,
          Task.LRM_DELETE,
          Task.CLEAR_FAILCOUNT,
          Task.MIGRATE_FROM);

  /** Matches the node or else the resource in a line of a transition summary. */
  private static final Pattern SUBJECT = Pattern.compile("Fence \\S+ (\\S+)|\\S+ +(\\S+)");

  private static final Pattern REMARK =
      Pattern.compile(" {2}\\[(waits for|in progress:|undecided until) [^\\]]*]$");

  private final Collection<RunningAction> running;
  private final List<Wait> waits = new ArrayList<>();
  private final Map<String, String> resourceRemarks = new HashMap<>();
  private final Map<String, String> undecided = new HashMap<>();
  private final Map<String, String> nodeRemarks = new HashMap<>();

  /** An action that cannot begin yet, with a reason such as {@code waits for fencing of n1}. */
  public record Wait(GraphAction action, String reason) {
    /** Returns the resource instance or, for an action on a node, that node. */
    public String subject() {
      return subjectOf(action);
    }

    public String message() {
      boolean unfencing = "on".equals(action.meta().get("stonith_action"));
      return (unfencing ? "un" : "") + RunningAction.of(action).describe() + " " + reason;
    }
  }

  private WaitReasons(Collection<RunningAction> running) {
    this.running = running;
  }

  /**
   * Finds the waits for the pending operations in the CIB of a {@link Planner}'s decision, and for
   * fencings.
   */
  public static WaitReasons of(Decision decision, Collection<String> fencingTargets) {
    Dependencies dependencies = Dependencies.of(decision.cluster());
    List<RunningAction> running =
        RunningAction.pendingIn(decision.cluster().cib, dependencies.promotable());
    fencingTargets.forEach(node -> running.add(RunningAction.fencing(node)));
    if (running.isEmpty()) {
      return new WaitReasons(running);
    }
    TransitionGraph graph = decision.graph();
    var waiting = new WaitingActions(graph, dependencies, List.of(), running);
    WaitReasons reasons = of(graph, dependencies, waiting, running);
    reasons.addQueued(
        waiting.runnable(id -> 0), new Settings(decision.cluster().options()).limits());
    return reasons;
  }

  static WaitReasons of(
      TransitionGraph graph,
      Dependencies dependencies,
      WaitingActions waiting,
      Collection<RunningAction> running) {
    var reasons = new WaitReasons(running);
    List<GraphAction> held =
        graph.actions().stream()
            .filter(each -> !each.isPseudo() && waiting.blockerOf(each) != null)
            .toList();
    Set<RunningAction> planned = held.stream().map(RunningAction::of).collect(Collectors.toSet());
    Function<GraphAction, RunningAction> blocker =
        each -> Objects.requireNonNull(waiting.blockerOf(each));
    held.stream()
        .filter(each -> reasons.restarts(each, planned))
        .collect(Collectors.groupingBy(blocker))
        .forEach((pending, starts) -> reasons.addUndecided(pending, starts, dependencies));
    held.stream()
        .filter(each -> !reasons.isUndecided(subjectOf(each)))
        .forEach(each -> reasons.add(each, blocker.apply(each)));
    return reasons;
  }

  private void addUndecided(
      RunningAction pending, List<GraphAction> starts, Dependencies dependencies) {
    if (starts.stream().anyMatch(start -> isMisread(pending, start, dependencies))) {
      String remark = "undecided until " + pending.describe() + " ends";
      starts.forEach(start -> undecided.put(subjectOf(start), remark));
    }
  }

  /** Returns whether an action starts an instance on a node where it is still active. */
  private boolean restarts(GraphAction action, Set<RunningAction> planned) {
    String id = RunningAction.of(action).resource();
    return action.is(Task.START)
        && (planned.contains(new RunningAction(Task.STOP, id, action.node(), null, false))
            || running.contains(new RunningAction(Task.DEMOTE, id, action.node(), null, false)));
  }

  /**
   * Returns whether the scheduler restarts a resource only because an operation has no result yet:
   * a demotion, the start of a recovery, or the stop on the source of a live migration.
   */
  private static boolean isMisread(
      RunningAction pending, GraphAction start, Dependencies dependencies) {
    return start.primitive().id().equals(pending.resource())
        && switch (pending.task()) {
          case DEMOTE -> true;
          case START -> dependencies.failed().contains(pending.primitive());
          case STOP -> start.primitive().longId() == null && !pending.node().equals(start.node());
          default -> false;
        };
  }

  private void add(GraphAction action, RunningAction blocker) {
    RunningAction planned = RunningAction.of(action);
    Map<String, String> remarks = action.primitive() == null ? nodeRemarks : resourceRemarks;
    boolean routine = ROUTINE.contains(action.type());
    if ((!routine || action.is(Task.MIGRATE_FROM)) && running.contains(planned)) {
      remarks.put(subjectOf(action), "in progress: " + planned.describe());
    } else if (!routine) {
      var wait = new Wait(action, "waits for " + blocker.describe());
      remarks.putIfAbsent(wait.subject(), wait.reason());
      if (running.stream().noneMatch(each -> endsMigration(planned, each))) {
        waits.add(wait);
      }
    }
  }

  private static boolean endsMigration(RunningAction planned, RunningAction step) {
    return planned.task() == Task.STOP
        && Objects.equals(planned.resource(), step.resource())
        && planned.node().equals(step.task() == Task.MIGRATE_TO ? step.node() : step.peer());
  }

  /** Adds the actions that are ready, but exceed a concurrency limit. */
  private void addQueued(TransitionGraph runnable, ConcurrencyLimits limits) {
    running.forEach(each -> limits.occupy(each.node(), each.peer()));
    for (GraphAction action :
        new TransitionRun(runnable, new ConcurrencyLimits(-1, -1, -1)).begin()) {
      // A queued probe is the only sign of the start that follows it.
      boolean listed = !action.isPseudo() && (action.isProbe() || !ROUTINE.contains(action.type()));
      if (listed && limits.reachedBy(action) != null) {
        waits.add(new Wait(action, "waits for a free slot (" + limits.reachedBy(action) + ")"));
      }
    }
  }

  private static String subjectOf(GraphAction action) {
    GraphAction.Instance instance = action.primitive();
    return instance == null
        ? action.node()
        : Objects.requireNonNullElse(instance.longId(), instance.id());
  }

  /** Returns the waiting actions, except routine ones and those that continue a running action. */
  public List<Wait> all() {
    return waits;
  }

  /**
   * Returns the running action that delays the summary row of an instance, as a clause, or null.
   */
  public @Nullable String ofResource(String instance) {
    return isUndecided(instance) ? undecided.get(instance) : resourceRemarks.get(instance);
  }

  /** Returns whether the planned restart of an instance is void if a running operation succeeds. */
  public boolean isUndecided(String instance) {
    return undecided.containsKey(instance);
  }

  /** Like {@link #ofResource}, for the fencing of a node. */
  public @Nullable String ofNode(String node) {
    return nodeRemarks.get(node);
  }

  public boolean isFencing(String node) {
    return running.contains(RunningAction.fencing(node));
  }

  /** Returns whether a running operation, other than a probe, belongs to a configured primitive. */
  public boolean isChanging(String primitive) {
    return running.stream()
        .anyMatch(each -> each.task() != Task.MONITOR && each.primitive().equals(primitive));
  }

  /** Appends a remark to a line of the transition summary if its action waits or is running. */
  String withRemark(String line) {
    Matcher subject = SUBJECT.matcher(line);
    if (!subject.lookingAt()) {
      return line;
    }
    String remark =
        subject.group(1) == null ? ofResource(subject.group(2)) : ofNode(subject.group(1));
    return remark == null ? line : line + "  [" + remark + "]";
  }

  /** Returns the summary of an executed decision as the scheduler wrote it. */
  public static List<String> withoutRemarks(List<String> summary) {
    return summary.stream().map(line -> REMARK.matcher(line).replaceFirst("")).toList();
  }
}
