package io.rulemaker.membership;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.WatchdogPromise;
import io.rulemaker.scheduler.model.Holder;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a quorum has stored about one node. {@link Transition} lists all changes of its state, and
 * mirrors {@code test-harness/model/node-record.pml}.
 *
 * @param instance the service instance that was admitted last; null if it is unknown
 * @param fenced whether a device has fenced the {@link Incarnation} of that instance
 * @param watchdog the time within which its watchdog resets the node; null if it does not
 * @param leftRunning the resources of a node in the state {@code LEFT_RUNNING}; otherwise empty
 */
public record NodeRecord(
    State state,
    @Nullable String instance,
    boolean fenced,
    @Nullable WatchdogPromise watchdog,
    Set<Holder> leftRunning) {
  /** The record of a node that no leader has admitted. */
  public static final NodeRecord NONE = new NodeRecord(State.UNKNOWN, null, false, null, Set.of());

  /** What a leader with quorum may assume about a node that it cannot reach. */
  public enum State {
    /** The record proves nothing, so the status and {@code startup-fencing} decide. */
    UNKNOWN,
    /** The node may run any resource. */
    MAY_RUN,
    /** The node has shut down without stopping some resources. */
    LEFT_RUNNING,
    /** The node runs no resource, and activates none until a quorum has stored its return. */
    DOWN
  }

  /** The transition table. */
  private enum Transition {
    JOIN(State.MAY_RUN),
    LOSE(State.MAY_RUN),
    LEAVE(State.LEFT_RUNNING),
    STOP(State.DOWN),
    CONFIRM(State.DOWN),
    FORGET(State.UNKNOWN);

    private final State to;

    Transition(State to) {
      this.to = to;
    }

    State from(State before) {
      boolean allowed =
          switch (this) {
            case JOIN, LOSE, CONFIRM -> true;
            case LEAVE, STOP -> before == State.MAY_RUN || before == State.LEFT_RUNNING;
            case FORGET -> before != State.LEFT_RUNNING;
          };
      Invariant.check(allowed, "a node record follows its transition table", before, this);
      return to;
    }
  }

  public NodeRecord {
    leftRunning = Set.copyOf(leftRunning);
    boolean left = state == State.LEFT_RUNNING;
    if (left == leftRunning.isEmpty()
        || (left && watchdog != null)
        || (fenced && instance == null)) {
      throw new Require.InvalidFieldException("its fields contradict its state");
    }
  }

  /** Returns the record after a leader has admitted a service instance. */
  public NodeRecord joined(String admitted) {
    Invariant.check(!(fenced && isIncarnationOf(admitted)), "a fenced node stays out", admitted);
    return new NodeRecord(Transition.JOIN.from(state), admitted, false, watchdog, Set.of());
  }

  /** Returns the record of a node that is unreachable and may have been up. */
  public NodeRecord lost() {
    return after(Transition.LOSE);
  }

  /**
   * Returns the record after a graceful shutdown. No watchdog stops what the node leaves running.
   */
  public NodeRecord left(Set<Holder> running) {
    return running.isEmpty()
        ? after(Transition.STOP)
        : new NodeRecord(Transition.LEAVE.from(state), instance, fenced, null, running);
  }

  /** Returns the record after a watchdog wait, or after an operator's confirmation. */
  public NodeRecord confirmedDown() {
    return after(Transition.CONFIRM);
  }

  /** Returns the record after a device has fenced the node. */
  public NodeRecord fencedByDevice() {
    return new NodeRecord(
        Transition.CONFIRM.from(state), instance, instance != null, watchdog, Set.of());
  }

  /** Returns the record of a node that is assumed to be down, or could return without a commit. */
  public NodeRecord forgotten() {
    return after(Transition.FORGET);
  }

  /** Returns a copy with another promise, which is null if the node does not reset itself. */
  public NodeRecord withWatchdog(@Nullable WatchdogPromise promise) {
    return state == State.LEFT_RUNNING
        ? this
        : new NodeRecord(state, instance, fenced, promise, leftRunning);
  }

  private NodeRecord after(Transition transition) {
    return new NodeRecord(transition.from(state), instance, fenced, watchdog, Set.of());
  }

  public boolean mayRun() {
    return state == State.MAY_RUN;
  }

  /** Returns whether a service instance belongs to the same incarnation as the recorded one. */
  public boolean isIncarnationOf(@Nullable String other) {
    return instance != null
        && other != null
        && Incarnation.of(instance).equals(Incarnation.of(other));
  }

  /** Returns whether a leader that has only this record would fence the current node correctly. */
  public boolean covers(NodeRecord current) {
    return mayRun()
        && Objects.equals(instance, current.instance)
        && (watchdog == null || (current.watchdog != null && watchdog.covers(current.watchdog)));
  }
}
