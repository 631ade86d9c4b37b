package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import java.util.List;

/**
 * The part of a sorted history that describes the resource's current state. Entries before the last
 * start are obsolete (ST-54).
 *
 * @param start the index of the last start or equivalent entry; -1 if there is none
 * @param stop the index of the last successful stop; -1 if there is none
 */
record ActiveWindow(int start, int stop) {
  private static final int NONE = -1;

  /** Finds the active window in a list of operations sorted oldest first. */
  static ActiveWindow of(List<OperationEntry> operations) {
    int start = NONE;
    int stop = NONE;
    int roleChange = NONE;
    int activeMonitor = NONE;
    for (int i = 0; i < operations.size(); i++) {
      OperationEntry entry = operations.get(i);
      switch (entry.task()) {
        case STOP -> stop = entry.status() == ExecutionStatus.DONE ? i : stop;
        case START, MIGRATE_FROM -> start = i;
        case PROMOTE, DEMOTE -> roleChange = i;
        case MONITOR -> {
          if (activeMonitor <= stop
              && (entry.exitCode() == ExitCode.OK || entry.exitCode() == ExitCode.PROMOTED)) {
            activeMonitor = i;
          }
        }
        default -> {}
      }
    }
    if (start == NONE) {
      start = roleChange != NONE ? roleChange : activeMonitor;
    }
    return new ActiveWindow(start, stop);
  }

  /** Returns whether a successful stop follows the last start. */
  boolean stopped() {
    return start < stop;
  }

  /** Returns the index of the first entry that is still relevant. */
  int begin() {
    return stopped() ? stop + 1 : Math.max(0, start);
  }
}
