package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.event.MoveCause;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.status.RecordedEvent;
import io.rulemaker.scheduler.status.RecordedEvent.Failure;
import io.rulemaker.scheduler.status.RecordedEvent.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records cluster events in the event history of a working CIB, and recognizes moves and failovers.
 * The recorder derives all of its state from that history, so a new leader continues where the
 * previous leader stopped. Call {@link #setTime} before recording.
 */
public final class EventRecorder {
  private final Element cib;
  private final long term;
  private final EventHistory history;

  /** The nodes on which an operation has failed since the last completed transition. */
  private final Set<String> recovering = new HashSet<>();

  /** Whether a resource has stopped since the last completed transition. */
  private boolean hasStopped;

  private long nowMs;
  private long recorded;

  /**
   * Opens the history of a CIB with a status section. The CIB is modified in place.
   *
   * @param term the term of the leader that records the events
   */
  public EventRecorder(Element cib, long term) {
    this.cib = cib;
    this.term = term;
    this.history = new EventHistory(cib);
    for (RecordedEvent entry : RecordedEvent.in(cib)) {
      if (entry.type() == Type.RECOVERY) {
        recovering.clear();
        hasStopped = false;
      } else if (entry.type() == Type.STOP) {
        hasStopped = true;
      } else if (entry.type() == Type.FAILURE) {
        recovering.add(entry.node());
      }
    }
  }

  /** Sets the timestamp of the events recorded from now on, in ms since the Unix epoch. */
  public void setTime(long timeMs) {
    nowMs = timeMs;
    history.alignWithClock(timeMs);
  }

  /** Returns the number of entries that this recorder has added. */
  public long count() {
    return recorded;
  }

  /** Records that a node is in the cluster, unless the history already shows that. */
  public void nodeJoined(String node) {
    if (membership(node) != Type.NODE_JOINED) {
      add(Type.NODE_JOINED, node, "", "", null);
    }
  }

  /** Returns whether the history shows a node as being in the cluster. */
  public boolean isPresent(String node) {
    return membership(node) == Type.NODE_JOINED;
  }

  /** Returns whether the history shows a node as having left or been lost. */
  public boolean isAbsent(String node) {
    return membership(node) != null && !isPresent(node);
  }

  /** Records that a node left gracefully, unless it is already absent. */
  public void nodeLeft(String node) {
    if (!isAbsent(node)) {
      add(Type.NODE_LEFT, node, "", "", null);
    }
  }

  /**
   * Records the loss of a node and of its resources, unless it is already absent. Call this before
   * the node's operation history is cleared.
   */
  public void nodeLost(String node) {
    if (isAbsent(node)) {
      return;
    }
    add(Type.NODE_LOST, node, "", "", null);
    NodeState.of(cib, node).histories().forEach(operations -> recordLossIfActive(operations, node));
  }

  /** Records that a node was fenced. Call this before the node's operation history is cleared. */
  public void nodeFenced(String node) {
    if (NodeState.of(cib, node).hasJoined() || isPresent(node)) {
      nodeLost(node);
    }
    fencingBegan(node, false);
    countBegunFencing(node);
    add(Type.NODE_FENCED, node, "", "", null);
  }

  /**
   * Records the causes of a fencing that may take a node down.
   *
   * @param demanded whether a custom rule has demanded it
   */
  public void fencingBegan(String node, boolean demanded) {
    for (OperationHistory operations : NodeState.of(cib, node).histories()) {
      operations.entries().stream()
          .filter(entry -> entry.isLastFailureOf(operations.resource()) && !entry.isActiveProbe())
          .map(failure -> RecordedEvent.cause(failure.xml()))
          .forEach(cause -> add(Type.FENCING_BEGUN, node, operations.resource(), cause, null));
    }
    if (demanded) {
      add(Type.FENCING_BEGUN, node, "", RecordedEvent.POLICY, null);
    }
  }

  /**
   * Counts the fencing that has begun since a node joined, now that it is down or has restarted.
   */
  public void countBegunFencing(String node) {
    RecordedEvent counted = history.latest(node, Type.NODE_JOINED, Type.NODE_FENCED);
    history.latestOfEachSubject(Type.FENCING_BEGUN).stream()
        .filter(begun -> begun.node().equals(node))
        .filter(begun -> counted == null || begun.timeMs() > counted.timeMs())
        .forEach(begun -> add(Type.FENCING_CAUSE, node, begun.resource(), begun.detail(), null));
  }

  private @Nullable Type membership(String node) {
    RecordedEvent last = history.latest(node, Type.NODE_JOINED, Type.NODE_LEFT, Type.NODE_LOST);
    return last == null ? null : last.type();
  }

  private void recordLossIfActive(OperationHistory operations, String node) {
    HistoryEntry last =
        operations.entries().stream()
            .filter(entry -> !entry.isRecurring() && entry.task() != Task.NOTIFY)
            .max(HistoryEntry.CHRONOLOGICAL)
            .orElse(null);
    if (last == null) {
      return;
    }
    Task task = last.task();
    int exitCode = last.isPending() ? -1 : last.exitCode();
    boolean promoted =
        task == Task.PROMOTE ? exitCode == ExitCode.OK : exitCode == ExitCode.PROMOTED;
    boolean active =
        switch (task) {
          case STOP -> exitCode != ExitCode.OK;
          case MONITOR -> exitCode == ExitCode.OK || promoted;
          default -> true;
        };
    if (active) {
      resourceLost(
          operations.resource(), node, promoted || isPromoted(operations.resource(), node));
    }
  }

  private void resourceLost(String resource, String node, boolean promoted) {
    if (promoted) {
      add(Type.DEMOTION, node, resource, "", MoveCause.NODE_LOST);
    }
    add(
        Type.RESOURCE_LOST,
        node,
        resource,
        promoted ? Role.PROMOTED.name() : "",
        MoveCause.NODE_LOST);
  }

  /** Records a failed operation. */
  public void operationFailed(String resource, String node, String operation, Failure failure) {
    recovering.add(node);
    add(Type.FAILURE, node, resource, operation, null, failure);
  }

  /**
   * Records a successful operation, if it changed the state of its resource.
   *
   * @param meta the operation's meta-attributes, as in the transition graph
   */
  public void operationSucceeded(
      String resource, String node, Task task, Map<String, String> meta) {
    boolean anonymous =
        meta.containsKey("clone") && InstanceIds.stripInstanceNumber(resource).equals(resource);
    switch (task) {
      case START, MIGRATE_FROM -> started(resource, node, anonymous, meta.get("migrate_source"));
      case STOP -> stopped(resource, node);
      case PROMOTE -> promoted(resource, node);
      case DEMOTE -> demoted(resource, node);
      default -> {}
    }
  }

  private void started(
      String resource, String node, boolean anonymous, @Nullable String migratedFrom) {
    RecordedEvent before = history.latest(resource, Type.START, Type.STOP, Type.RESOURCE_LOST);
    add(Type.START, node, resource, "", null);
    if (migratedFrom != null) {
      add(Type.MOVE, node, resource, migratedFrom, causeOfLeaving(resource, migratedFrom));
    } else if (!anonymous && before != null && !before.node().equals(node)) {
      // If the previous event is a start, no stop was recorded on the old node. Treat the move as a
      // failover.
      MoveCause cause = before.type() == Type.START ? MoveCause.NODE_LOST : before.cause();
      add(Type.MOVE, node, resource, before.node(), cause);
    }
  }

  private void stopped(String resource, String node) {
    if (isPromoted(resource, node)) {
      demoted(resource, node);
    }
    if (!isCleanup(resource, node, Task.START, Type.START)) {
      hasStopped = true;
      add(Type.STOP, node, resource, "", causeOfLeaving(resource, node));
    }
  }

  private void promoted(String resource, String node) {
    RecordedEvent before = history.latest(resource, Type.PROMOTION, Type.DEMOTION);
    add(Type.PROMOTION, node, resource, "", null);
    if (before != null && before.type() == Type.DEMOTION && !before.node().equals(node)) {
      add(Type.MOVE, node, resource, before.node(), before.cause());
    }
  }

  private void demoted(String resource, String node) {
    if (!isCleanup(resource, node, Task.PROMOTE, Type.PROMOTION)) {
      add(Type.DEMOTION, node, resource, "", causeOfLeaving(resource, node));
    }
  }

  private MoveCause causeOfLeaving(String resource, String node) {
    return recovering.contains(node) ? MoveCause.FAILURE : MoveCauses.of(cib, resource, node);
  }

  /** Records the conditions that have begun to hold, and forgets those that have ended. */
  public void conditionsHold(List<String> details) {
    history.retain(Type.CONDITION, Set.copyOf(details));
    for (String detail : details) {
      if (history.latest(detail, Type.CONDITION) == null) {
        add(Type.CONDITION, "", "", detail, null);
      }
    }
  }

  private boolean isPromoted(String resource, String node) {
    RecordedEvent last = history.latest(resource, Type.PROMOTION, Type.DEMOTION);
    return last != null && last.type() == Type.PROMOTION && last.node().equals(node);
  }

  /**
   * Returns whether a stop or demotion only cleans up after a failed start or promotion. In that
   * case the resource never reached the started or promoted role.
   */
  private boolean isCleanup(String resource, String node, Task attempt, Type success) {
    RecordedEvent last = history.latest(resource, Type.FAILURE, success);
    return last != null && last.node().equals(node) && last.detail().equals(attempt.toString());
  }

  /**
   * Records that a transition completed. Later stops no longer count as failovers caused by earlier
   * failures, and earlier stops no longer count as part of an interrupted restart or move.
   */
  public void recoveryCompleted() {
    if (hasStopped || !recovering.isEmpty()) {
      hasStopped = false;
      recovering.clear();
      add(Type.RECOVERY, "", "", "", null);
    }
  }

  /**
   * Calls {@link #recoveryCompleted}, and removes expired and obsolete entries.
   *
   * @param resources the ids of all resources, including clone instances
   * @param isNode tests whether a node exists
   * @param maxEarlierEvents the value of the cluster option {@code event-history-max}
   */
  public void transitionCompleted(
      Set<String> resources, Predicate<String> isNode, int maxEarlierEvents) {
    recoveryCompleted();
    history.prune(
        nowMs,
        entry ->
            entry.resource().isEmpty()
                ? entry.node().isEmpty() || isNode.test(entry.node())
                : resources.contains(entry.resource())
                    || resources.contains(entry.resource() + ":0"));
    history.trim(maxEarlierEvents);
  }

  private void add(
      Type type, String node, String resource, String detail, @Nullable MoveCause cause) {
    add(type, node, resource, detail, cause, null);
  }

  private void add(
      Type type,
      String node,
      String resource,
      String detail,
      @Nullable MoveCause cause,
      @Nullable Failure failure) {
    long quorateTerm = Booleans.isTrue(cib.get("have-quorum")) ? term : 0;
    history.add(
        new RecordedEvent(type, nowMs, node, resource, detail, cause, quorateTerm, failure));
    recorded++;
  }
}
