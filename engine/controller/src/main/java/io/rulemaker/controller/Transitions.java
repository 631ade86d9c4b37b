package io.rulemaker.controller;

import static java.util.Objects.requireNonNull;

import io.rulemaker.controller.status.ActionNames;
import io.rulemaker.scheduler.transition.ConcurrencyLimits;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The unfinished transitions of a controller, and the running actions that it has inherited. */
final class Transitions {
  private final WorkingCib cib;
  private final Map<Long, Transition> unfinished = new TreeMap<>();
  private final OperationTimeouts timeouts = new OperationTimeouts();

  /** The pending operations of no unfinished transition for which the last decision waits. */
  private List<RunningAction> inherited = List.of();

  private final ConcurrencyLimits limits = new ConcurrencyLimits(0, 0, 0);

  Transitions(WorkingCib cib) {
    this.cib = cib;
  }

  /** Begins to execute a decision around the running actions, whichever leader dispatched them. */
  Transition begin(long number, TransitionPlan plan, Settings settings, Step step) {
    Set<RunningAction> running = new LinkedHashSet<>();
    all()
        .forEach(
            each -> each.run().remaining().stream().map(RunningAction::of).forEach(running::add));
    inherited = RunningAction.pendingIn(cib.element(), plan.dependencies().promotable());
    inherited.removeAll(running);
    running.addAll(inherited);
    var waiting =
        new WaitingActions(
            plan.graph(),
            plan.dependencies(),
            all().stream().map(each -> each.plan().dependencies()).toList(),
            running);
    inherited.retainAll(waiting.blockers());
    limits.changeTo(settings.limits());
    var run = new TransitionRun(waiting.runnable(this::longestTimeoutMs), limits);
    run.completeMigrations();
    cib.pruneSavedHistories();
    var records =
        new OperationHistoryWriter(
            cib,
            new ActionNames(plan.resourceNames()),
            problem -> step.add(new Effect.Note(problem)));
    List<String> summary =
        plan.summary().stream()
            .map(WaitReasons.of(plan.graph(), plan.dependencies(), waiting, running)::withRemark)
            .toList();
    var transition = new Transition(number, plan, waiting, summary, run, records, new HashMap<>());
    unfinished.put(number, transition);
    return transition;
  }

  /** Returns the unfinished transitions, oldest first. */
  List<Transition> all() {
    return List.copyOf(unfinished.values());
  }

  void remove(Transition transition) {
    unfinished.remove(transition.number());
  }

  boolean isEmpty() {
    return unfinished.isEmpty();
  }

  /** Returns the running action with the given numbers; null if its result is not awaited. */
  Transition.@Nullable InFlight find(long number, int id) {
    Transition transition = unfinished.get(number);
    if (transition == null || transition.run().underWay(id) == null) {
      return null;
    }
    return new Transition.InFlight(transition, transition.run().underWay(id));
  }

  /** Returns when the newest running action was dispatched, in epoch ms; 0 if there is none. */
  long lastDispatchMs() {
    return unfinished.values().stream().mapToLong(Transition::lastDispatchMs).max().orElse(0);
  }

  boolean isFencing() {
    return unfinished.values().stream()
        .flatMap(each -> each.run().underWay().stream())
        .anyMatch(GraphAction::isFencing);
  }

  long longestTimeoutMs(String resource) {
    return timeouts.longestMs(cib.element(), resource);
  }

  boolean awaitsInherited() {
    return !inherited.isEmpty();
  }

  /** Returns how long the awaited inherited operations may still run, in ms. */
  long inheritedTimeoutMs() {
    return inherited.stream().mapToLong(each -> longestTimeoutMs(each.primitive())).max().orElse(0);
  }

  /** Clears the histories of the inherited operations that are overdue, so that they are probed. */
  List<Trigger> expireInherited() {
    List<Trigger> triggers = new ArrayList<>();
    Set<String> awaited =
        inherited.stream().map(RunningAction::primitive).collect(Collectors.toSet());
    for (RunningAction action : RunningAction.pendingIn(cib.element(), awaited)) {
      if (inherited.contains(action)) {
        cib.status()
            .clearOperationHistory(cib.nodeState(action.node()), requireNonNull(action.resource()));
        cib.statusChanged();
        triggers.add(
            Trigger.urgent(
                action.resource() + ": no result of an earlier action on " + action.node()));
      }
    }
    return triggers;
  }

  /** Returns whether an operation is running on an instance, even if a refresh has erased it. */
  boolean isActingOn(String resource, String node) {
    return all().stream()
        .flatMap(transition -> transition.run().underWay().stream())
        .filter(action -> action.isResourceOperation() && node.equals(action.node()))
        .anyMatch(action -> action.primitive().id().equals(resource));
  }
}
