package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.StatusDocument;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Keeps the recorded times of a live migration in the order in which its operations ran.
 *
 * <p>The scheduler compares a {@code migrate_to} on the source with the operations on the target by
 * their times in whole seconds (ST-23, ST-37). Unless a stop or probe on the target has a later
 * time, the resource is still considered active there. That would happen if both ended in the same
 * second, if the leader's clock was set back in between, or if the clock of a new leader is behind.
 */
final class MigrationOrder {
  private MigrationOrder() {}

  /** Returns the time to record for a completed operation, in epoch seconds. */
  static long timeOf(StatusDocument status, OperationRequest request, long nowSeconds) {
    boolean establishesState = request.is(Task.START) || request.is(Task.STOP) || request.probes();
    if (establishesState && status.mayHaveMigrated(request.resource())) {
      OptionalLong departure =
          latest(status, request, entry -> entry.isMigrationTo(request.node()));
      return departure.isPresent() ? Math.max(nowSeconds, departure.getAsLong() + 1) : nowSeconds;
    }
    if (request.is(Task.MIGRATE_TO)) {
      // Earlier operations on the target must not appear to follow this migration.
      return Math.max(nowSeconds, latest(status, request, entry -> true).orElse(nowSeconds));
    }
    return nowSeconds;
  }

  /** Returns whether a request probes the target of a recorded {@code migrate_to}. */
  static boolean probesTarget(StatusDocument status, OperationRequest request) {
    return request.probes()
        && status.mayHaveMigrated(request.resource())
        && latest(status, request, entry -> entry.isMigrationTo(request.node())).isPresent();
  }

  private static OptionalLong latest(
      StatusDocument status, OperationRequest request, Predicate<HistoryEntry> selected) {
    return status.operationsOnAllNodes(request.resource()).stream()
        .filter(selected)
        .mapToLong(HistoryEntry::changedAtSeconds)
        .max();
  }
}
