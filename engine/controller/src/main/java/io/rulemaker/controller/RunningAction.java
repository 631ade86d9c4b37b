package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An action that has been dispatched and has no result yet.
 *
 * @param resource the ID of the instance in the history; null for a fencing or unfencing
 * @param node the node on which an operation runs, or the target of a fencing
 * @param peer the other node of a live migration; otherwise null
 * @param recurring whether this is the first run of a recurring operation
 */
public record RunningAction(
    Task task, @Nullable String resource, String node, @Nullable String peer, boolean recurring) {
  public static RunningAction of(GraphAction action) {
    return new RunningAction(
        action.type(),
        action.primitive() == null ? null : action.primitive().id(),
        action.node(),
        peer(action.type(), action.meta()::get),
        action.intervalMs() > 0);
  }

  public static RunningAction fencing(String target) {
    return new RunningAction(Task.STONITH, null, target, null, false);
  }

  /** Returns the non-recurring operations that a CIB shows as pending on connected nodes. */
  public static List<RunningAction> pendingIn(Element cib) {
    return pendingIn(cib, Set.of());
  }

  /** Like {@link #pendingIn(Element)}, plus the first monitors of some active primitives. */
  static List<RunningAction> pendingIn(Element cib, Set<String> monitored) {
    List<RunningAction> pending = new ArrayList<>();
    for (NodeState state : NodeState.all(cib)) {
      for (OperationHistory history :
          state.hasJoined() ? state.histories() : List.<OperationHistory>of()) {
        for (HistoryEntry entry : history.entries()) {
          if (entry.isPending() && (!entry.isRecurring() || isAwaited(entry, history, monitored))) {
            pending.add(
                new RunningAction(
                    entry.task(),
                    history.resource(),
                    state.name(),
                    peer(entry.task(), entry::migrationNode),
                    entry.isRecurring()));
          }
        }
      }
    }
    return pending;
  }

  /** The entry of a monitor stays pending if its first result is a failure, which has its own. */
  private static boolean isAwaited(
      HistoryEntry pending, OperationHistory history, Set<String> monitored) {
    return monitored.contains(InstanceIds.stripInstanceNumber(history.resource()))
        && history.mayRunService()
        && history.entries().stream()
            .noneMatch(
                each -> !each.isPending() && Objects.equals(each.keyText(), pending.keyText()));
  }

  private static @Nullable String peer(Task task, Function<String, @Nullable String> attributes) {
    return switch (task) {
      case MIGRATE_TO -> attributes.apply("migrate_target");
      case MIGRATE_FROM -> attributes.apply("migrate_source");
      default -> null;
    };
  }

  /** Returns the ID of the configured primitive; empty for an action on a node. */
  String primitive() {
    return resource == null ? "" : InstanceIds.stripInstanceNumber(resource);
  }

  boolean involves(@Nullable String other) {
    return other != null && (other.equals(node) || other.equals(peer));
  }

  /** Returns a phrase such as {@code start of db on n1}. */
  public String describe() {
    if (resource == null) {
      return (task == Task.STONITH ? "fencing" : "shutdown") + " of " + node;
    }
    return "%s of %s on %s"
        .formatted(task == Task.MONITOR && !recurring ? "probe" : task, resource, node);
  }
}
