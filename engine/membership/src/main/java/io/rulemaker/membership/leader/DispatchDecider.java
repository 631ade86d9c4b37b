package io.rulemaker.membership.leader;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.leader.DispatchFacts.NodeFact;
import io.rulemaker.membership.leader.DispatchFacts.PartitionFact;
import io.rulemaker.membership.leader.Verdict.Skip;
import io.rulemaker.membership.leader.Verdict.Wait;
import io.rulemaker.scheduler.model.Holder;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether an action may be sent. It has no state, and changes none. */
record DispatchDecider(DispatchFacts facts) {

  Verdict decide(PerformOperation action) {
    Optional<Wait> wait = awaitedBy(action);
    if (wait.isPresent()) {
      return wait.get();
    }
    if (action.request().type().isActivating() && !mayActivate(action)) {
      return new Verdict.NoQuorum();
    }
    Verdict exclusion = checkExclusion(action);
    return exclusion instanceof Verdict.Send && action.request().migrationTarget() != null
        ? facts
            .reservationFor(action.request())
            .map(DispatchDecider::afterReservation)
            .orElseGet(Verdict.Reserve::new)
        : exclusion;
  }

  Verdict decide(FenceNode action) {
    String target = action.request().target();
    boolean unfences = action.request().unfences();
    if (!facts.is(target, NodeFact.MAY_RUN_RESOURCES)) {
      return Skip.FOREIGN;
    }
    if (unfences && !facts.is(target, NodeFact.ADMITTED)) {
      // A change of a device makes the scheduler unfence every node, even one that it has fenced.
      return Skip.DISCONNECTED;
    }
    if (unfences && mayBeFencedWithoutRecord(target)) {
      return Skip.RECOVERED_ELSEWHERE;
    }
    if (facts.is(PartitionFact.ISOLATED) && !facts.is(target, NodeFact.LEADER)) {
      return Skip.ISOLATED;
    }
    if (!unfences) {
      return isQuorumOnlyDelayed() ? Skip.QUORUM_DELAYED : new Verdict.Send();
    }
    Optional<Wait> wait = awaitedBy(action);
    if (wait.isPresent()) {
      return wait.get();
    }
    return mayBeFencedByQuorum(target) ? Skip.NO_QUORUM : new Verdict.Send();
  }

  /** Applies the one check that also holds for the leader's own probes and reservations. */
  Verdict checkExclusion(PerformOperation action) {
    Set<Holder> obstacles = facts.obstacles(action.node(), action.request());
    return obstacles.isEmpty() ? new Verdict.Send() : new Verdict.Excluded(obstacles);
  }

  /** Returns what an operation must wait for. Without quorum, no commit can follow. */
  Optional<Wait> awaitedBy(PerformOperation action) {
    if (action.request().activates()
        && nodesOf(action).anyMatch(node -> facts.is(node, NodeFact.BEING_FENCED))) {
      return Optional.of(Wait.FENCING);
    }
    if (facts.is(PartitionFact.QUORATE) && !isKnownToNextLeader(action)) {
      return Optional.of(Wait.COMMIT);
    }
    return facts.is(action.node(), NodeFact.REGISTERED)
            && !facts.isReservationPending(action.request())
        ? Optional.empty()
        : Optional.of(Wait.NODE);
  }

  /** An unfencing could undo a fencing that is pending, or on which another leader relies. */
  Optional<Wait> awaitedBy(FenceNode unfencing) {
    String target = unfencing.request().target();
    if (facts.is(target, NodeFact.MAY_YET_BE_FENCED)) {
      return Optional.of(Wait.FENCING);
    }
    return facts.is(PartitionFact.QUORATE)
            && !(facts.is(target, NodeFact.RECORDED) && facts.is(PartitionFact.SOLE_WRITER))
        ? Optional.of(Wait.COMMIT)
        : Optional.empty();
  }

  private static Verdict afterReservation(OperationResult result) {
    return result.exitCode() == ExitCode.OK
        ? new Verdict.Send()
        : new Verdict.ReservationFailed(result);
  }

  /** The scheduler permits any start under {@code fence}, but executors are not fenced by it. */
  private boolean mayActivate(PerformOperation action) {
    return facts.is(PartitionFact.QUORATE)
        || facts.is(PartitionFact.IGNORES_QUORUM)
        || (!facts.is(PartitionFact.FENCES_WITHOUT_QUORUM) && isKnownToNextLeader(action));
  }

  /** Returns whether a quorum has stored everything that the next leader must know of an action. */
  private boolean isKnownToNextLeader(PerformOperation action) {
    boolean activates = action.request().activates();
    boolean recorded =
        !facts.is(PartitionFact.FENCING_ENABLED)
            || (allAre(action, NodeFact.RECORDED)
                && (!activates || facts.is(PartitionFact.FENCINGS_RECORDED)));
    return recorded && (!activates || allAre(action, NodeFact.PROMISE_HOLDS));
  }

  private boolean allAre(PerformOperation action, NodeFact fact) {
    return nodesOf(action).allMatch(node -> facts.is(node, fact));
  }

  /** Returns the node of an action, and the target if it is a live migration. */
  private static Stream<String> nodesOf(PerformOperation action) {
    String target = action.request().migrationTarget();
    return target == null ? Stream.of(action.node()) : Stream.of(action.node(), target);
  }

  /**
   * Returns whether a partition that would fence itself lacks only the votes of connected members,
   * such as those that wait for a fence device. No other partition can then have quorum, and each
   * further fencing would cause the next loss of quorum.
   */
  private boolean isQuorumOnlyDelayed() {
    return !facts.is(PartitionFact.QUORATE)
        && facts.is(PartitionFact.FENCES_WITHOUT_QUORUM)
        && facts.is(PartitionFact.QUORUM_CONNECTED);
  }

  /**
   * A leader that ignores quorum recovers resources after a fencing that it cannot record, so only
   * the holds show it. A target that was not fenced still has the access with which it started.
   */
  private boolean mayBeFencedWithoutRecord(String target) {
    return facts.is(PartitionFact.IGNORES_QUORUM) && facts.is(target, NodeFact.SHARES_RESOURCES);
  }

  /** Returns whether a quorum may have fenced this incarnation, and recovered its resources. */
  private boolean mayBeFencedByQuorum(String target) {
    return !facts.is(PartitionFact.QUORATE)
        && (facts.is(target, NodeFact.RECORDED) || facts.is(target, NodeFact.HOLDS_RESOURCES));
  }
}
