package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.List;

/**
 * Records shutdown locks in resource histories (K-2, L-20). A lock is the only part of a node's
 * history that survives its graceful shutdown and its return.
 *
 * <p>A history must lose its lock as soon as it may show the resource as active, because the
 * scheduler deletes a history that shows both (AC-47).
 */
public final class LockedHistories {
  private static final String ATTRIBUTE = "shutdown-lock";

  private LockedHistories() {}

  /** Records the lock that a successful stop carries, if any. */
  public static void lock(StatusDocument status, Element state, GraphAction stop) {
    if (stop.lockedSince() > 0) {
      status
          .histories(state, stop.primitive().id())
          .forEach(history -> history.set(ATTRIBUTE, Long.toString(stop.lockedSince())));
    }
  }

  public static void unlock(StatusDocument status, Element state, String resource) {
    status.histories(state, resource).forEach(history -> history.set(ATTRIBUTE, null));
  }

  /** Gives a history the lock of an earlier copy, or none if that has none. */
  public static void copyLock(Element earlier, Element history) {
    history.set(ATTRIBUTE, earlier.get(ATTRIBUTE));
  }

  /** Updates the agent of a history that holds only a lock, because it may have changed since. */
  public static void updateAgent(StatusDocument status, Element state, GraphAction.Instance now) {
    for (Element history : status.histories(state, now.id())) {
      if (history.has(ATTRIBUTE) && history.children().isEmpty()) {
        history.set("class", now.agentClass()).set("provider", now.provider());
        history.set("type", now.type());
      }
    }
  }

  /** Returns copies of a node's locked histories without their operations. */
  public static List<Element> of(Element state) {
    return StatusDocument.historiesOf(state).stream()
        .filter(history -> history.has(ATTRIBUTE))
        .map(Element::copyWithoutChildren)
        .toList();
  }

  /** Restores a lock from {@link #of} after the node's history has been discarded or replaced. */
  public static void restore(StatusDocument status, Element state, Element locked) {
    List<Element> histories = status.histories(state, locked.id());
    if (histories.isEmpty()) {
      status.addHistory(state, locked);
    } else if (histories.get(0).children().stream().allMatch(LockedHistories::foundNothing)) {
      copyLock(locked, histories.get(0));
    }
  }

  private static boolean foundNothing(Element entry) {
    return Integers.parse(entry.get("rc-code"), ExitCode.ERROR) == ExitCode.NOT_RUNNING;
  }
}
