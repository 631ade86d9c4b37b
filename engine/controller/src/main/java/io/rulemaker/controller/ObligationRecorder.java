package io.rulemaker.controller;

import static io.rulemaker.scheduler.status.Obligations.Attribute.DEPENDENTS;
import static io.rulemaker.scheduler.status.Obligations.Attribute.NOTIFICATIONS;
import static io.rulemaker.scheduler.status.Obligations.Attribute.PREREQUISITES;
import static io.rulemaker.scheduler.status.Obligations.Attribute.RESTART;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.status.Obligations;
import io.rulemaker.scheduler.status.Obligations.Notification;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@link Obligations} into the status at the moment at which their cause disappears, and
 * removes them once they are met. They therefore survive a new decision and a new leader.
 */
final class ObligationRecorder {
  private final WorkingCib cib;

  /** The histories that have gained an obligation since the last decision. */
  private final Set<OperationHistory> recent = new HashSet<>();

  /** The owed notifications that a running action delivers. One that was sent earlier does not. */
  private final Map<OperationHistory, Set<String>> sent = new HashMap<>();

  ObligationRecorder(WorkingCib cib) {
    this.cib = cib;
  }

  /** Records the restarts that an activation requires, and whose stops have not begun. */
  void dispatched(GraphAction action, Transition transition) {
    RunningAction running = RunningAction.of(action);
    for (ImpliedRestart restart :
        transition
            .plan()
            .dependencies()
            .impliedRestarts()
            .getOrDefault(running.primitive(), List.of())) {
      if (action.is(restart.cause()) && !transition.dispatchedMs().containsKey(restart.stop())) {
        histories(restart.resource(), restart.node()).stream()
            .filter(OperationHistory::mayRunService)
            .forEach(history -> add(RESTART, history, Set.of(running.primitive())));
      }
    }
    if (action.is(Task.NOTIFY) && "post".equals(action.meta().get("notify_type"))) {
      for (OperationHistory history : histories(action.primitive().id(), action.node())) {
        Set<String> words = history.get(NOTIFICATIONS);
        words.retainAll(announcedBy(action.meta()));
        sent.computeIfAbsent(history, any -> new HashSet<>()).addAll(words);
      }
    }
    if (action.is(Task.MIGRATE_FROM) && running.peer() != null) {
      for (OperationHistory source : histories(action.primitive().id(), running.peer())) {
        histories(action.primitive().id(), action.node())
            .forEach(target -> add(RESTART, target, source.get(RESTART)));
      }
    }
  }

  /**
   * Records the notifications that the result of an operation requires, and removes what it has
   * met.
   *
   * @param plan the last decision; null if there is none
   */
  void finished(OperationRequest request, boolean succeeded, @Nullable TransitionPlan plan) {
    if (request.recurring()) {
      return;
    }
    boolean stopped = succeeded && request.is(Task.STOP);
    for (OperationHistory history : histories(request.resource(), request.node())) {
      if (stopped || (request.probes() && !history.mayRunService())) {
        remove(RESTART, history, any -> true);
        remove(NOTIFICATIONS, history, any -> true);
      } else if (request.is(Task.NOTIFY) && "post".equals(request.meta().get("notify_type"))) {
        Set<String> words = sent.getOrDefault(history, new HashSet<>());
        remove(
            NOTIFICATIONS,
            history,
            word -> announcedBy(request.meta()).contains(word) && words.remove(word));
      }
      if (request.is(Task.MIGRATE_FROM) && history.has(RESTART)) {
        recent.add(history);
      }
      if (stopped || (cib.isConfigured(request.resource()) && !isBusy(history))) {
        remove(PREREQUISITES, history, any -> true);
        remove(DEPENDENTS, history, any -> true);
      }
    }
    String primitive = InstanceIds.stripInstanceNumber(request.resource());
    if (succeeded && Tasks.changesRole(request.type()) && isNotified(primitive, plan)) {
      owe(new Notification(request.type(), request.node()), Set.of(primitive));
    }
  }

  private static List<String> announcedBy(Map<String, String> meta) {
    String task = meta.getOrDefault("notify_operation", "");
    return Stream.of(meta.getOrDefault("notify_" + task + "_uname", "").split(" "))
        .map(node -> new Notification(Task.of(task), node).word())
        .toList();
  }

  /** Before the first decision, any resource may be notified. {@link #decided} corrects that. */
  private static boolean isNotified(String primitive, @Nullable TransitionPlan plan) {
    return plan == null || plan.dependencies().notified().contains(primitive);
  }

  /**
   * Records a notification for the instances that may be active, in place of one that it makes
   * untrue.
   */
  private void owe(Notification notification, Set<String> primitives) {
    String opposite =
        new Notification(Tasks.inverse(notification.task()), notification.node()).word();
    update(
        (node, history) ->
            primitives.contains(primitiveOf(history))
                && mayBeActive(history)
                && !(notification.task() == Task.STOP && node.equals(notification.node())),
        history -> {
          remove(NOTIFICATIONS, history, opposite::equals);
          add(NOTIFICATIONS, history, Set.of(notification.word()));
          recent.add(history);
          sent.getOrDefault(history, new HashSet<>()).remove(notification.word());
        });
  }

  /**
   * Records that the other instances of a fenced node's clones need a notification. Call before the
   * history of that node is discarded.
   *
   * @param plan the last decision; null if there is none
   */
  void fenced(NodeState target, @Nullable TransitionPlan plan) {
    Set<String> stopped =
        target.histories().stream()
            .filter(
                history ->
                    mayBeActive(history)
                        || (plan != null && plan.isActive(history.resource(), target.name())))
            .map(ObligationRecorder::primitiveOf)
            .filter(id -> isNotified(id, plan))
            .collect(Collectors.toSet());
    if (!stopped.isEmpty()) {
      owe(new Notification(Task.STOP, target.name()), stopped);
    }
  }

  /** Returns whether a notification or restart is owed that the last decision did not know of. */
  boolean needsDecision() {
    return recent.stream().anyMatch(history -> history.has(NOTIFICATIONS) || history.has(RESTART));
  }

  /** Drops the notifications of the resources that receive none, if those may have changed. */
  void decided(@Nullable TransitionPlan before, TransitionPlan plan) {
    recent.clear();
    sent.values().removeIf(Set::isEmpty);
    if (before != null
        && plan.dependencies().notified().containsAll(before.dependencies().notified())) {
      return;
    }
    update(
        (node, history) ->
            history.has(NOTIFICATIONS)
                && !plan.dependencies().notified().contains(primitiveOf(history)),
        history -> remove(NOTIFICATIONS, history, any -> true));
  }

  /**
   * Keeps the relations of the instances that have a running action, or must stop because they were
   * deleted. Call after a change of the configuration.
   *
   * @param before the dependencies in the last decision
   */
  void configurationChanged(Dependencies before, Transitions transitions) {
    Map<String, Set<String>> dependents = new HashMap<>();
    before
        .prerequisites()
        .forEach(
            (id, required) ->
                required.forEach(
                    each -> dependents.computeIfAbsent(each, any -> new HashSet<>()).add(id)));
    update(
        (node, history) ->
            isBusy(history)
                || (!cib.isConfigured(history.resource())
                    && (history.mayRunService()
                        || transitions.isActingOn(history.resource(), node))),
        history -> {
          add(
              PREREQUISITES,
              history,
              before.prerequisites().getOrDefault(primitiveOf(history), Set.of()));
          add(DEPENDENTS, history, dependents.getOrDefault(primitiveOf(history), Set.of()));
        });
  }

  /** After a refresh, the state of an instance is unknown until it has been probed. */
  private static boolean mayBeActive(OperationHistory history) {
    return history.mayRunService() || history.observations().isEmpty();
  }

  /** Returns whether an operation is changing the state of an instance. */
  private static boolean isBusy(OperationHistory history) {
    return history.entries().stream()
        .anyMatch(entry -> entry.isPending() && entry.task() != Task.MONITOR);
  }

  private void update(
      BiPredicate<String, OperationHistory> selected, Consumer<OperationHistory> change) {
    for (NodeState state : NodeState.all(cib.element())) {
      for (OperationHistory history : state.histories()) {
        if (selected.test(state.name(), history)) {
          histories(history.resource(), state.name()).forEach(change);
        }
      }
    }
  }

  /** Returns the histories of an instance for modification, so that they are replicated. */
  private List<OperationHistory> histories(String resource, String node) {
    return cib.status().find(node) == null
        ? List.of()
        : cib.status().histories(cib.nodeState(node), resource);
  }

  private void add(Obligations.Attribute attribute, OperationHistory history, Set<String> words) {
    Set<String> all = history.get(attribute);
    if (all.addAll(words)) {
      history.set(attribute, all);
      cib.statusChanged();
    }
  }

  private void remove(
      Obligations.Attribute attribute, OperationHistory history, Predicate<String> words) {
    if (history.has(attribute)) {
      Set<String> all = history.get(attribute);
      all.removeIf(words);
      history.set(attribute, all);
      cib.statusChanged();
    }
  }

  private static String primitiveOf(OperationHistory history) {
    return InstanceIds.stripInstanceNumber(history.resource());
  }
}
