package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.status.HistoryWriter;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.status.StatusReader;
import java.util.Comparator;
import java.util.List;

/**
 * Keeps a lost executor unclean until it is fenced or rejoins.
 *
 * <p>Once its connection is stopped, the scheduler fences a remote node only if its history shows
 * an active resource. A cleanup removes that evidence, and an interrupted probe never records it.
 * The resource would then start elsewhere although fencing has failed.
 */
public final class LostExecutors {
  private LostExecutors() {}

  /** Returns whether an executor was lost, and has neither been fenced nor rejoined since. */
  public static boolean isMarked(Element cib, String executor) {
    return StatusDocument.statesOf(cib).stream()
        .anyMatch(
            state -> state.has(StatusReader.NODE_LOST) && executor.equals(state.get("uname")));
  }

  /**
   * Marks a disconnected executor as lost, unless it was taken out of service first.
   *
   * @param shuttingDown whether it requested a shutdown, which may leave unmanaged resources active
   */
  static void markIfPossiblyActive(StatusDocument status, String executor, boolean shuttingDown) {
    Element state = status.find(executor);
    if (state == null) {
      return;
    }
    boolean connected =
        status.nodeStates().stream()
            .anyMatch(each -> mayBeActive(status.histories(each, executor)));
    if (connected || (!shuttingDown && mayBeActive(StatusDocument.historiesOf(state)))) {
      mark(state);
    }
  }

  static void mark(Element state) {
    state.set(StatusReader.NODE_LOST, "1");
  }

  private static boolean mayBeActive(List<Element> histories) {
    return !histories.stream().allMatch(LostExecutors::showsStopped);
  }

  private static boolean showsStopped(Element history) {
    List<Element> entries = history.children("lrm_rsc_op");
    return entries.stream().noneMatch(HistoryWriter::isPending)
        && entries.stream()
            .max(Comparator.comparingLong(HistoryWriter::callId))
            .filter(LostExecutors::endedStopped)
            .isPresent();
  }

  private static boolean endedStopped(Element entry) {
    int exitCode = Integers.parse(entry.get("rc-code"), ExitCode.ERROR);
    return switch (Task.of(entry.get("operation", ""))) {
      case STOP -> exitCode == ExitCode.OK;
      case MONITOR -> exitCode == ExitCode.NOT_RUNNING || exitCode == ExitCode.NOT_INSTALLED;
      default -> false;
    };
  }
}
