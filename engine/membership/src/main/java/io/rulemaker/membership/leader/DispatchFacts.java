package io.rulemaker.membership.leader;

import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.scheduler.model.Holder;
import java.util.Optional;
import java.util.Set;

/** All that the {@link DispatchDecider} knows. No method changes anything. */
interface DispatchFacts {
  /** A property of the leader's partition. */
  enum PartitionFact {
    QUORATE,
    /** The connected members would be a quorum, although some do not follow this leader yet. */
    QUORUM_CONNECTED,
    /** The leader cannot reach the message brokers. */
    ISOLATED,
    FENCING_ENABLED,
    /** The last decision has {@code no-quorum-policy=ignore}. */
    IGNORES_QUORUM,
    /** The last decision has {@code no-quorum-policy=fence}. */
    FENCES_WITHOUT_QUORUM,
    /** No other leader can have quorum. */
    SOLE_WRITER,
    /** No future leader can unfence an incarnation that this leader has fenced. */
    FENCINGS_RECORDED
  }

  /** A property of one node. */
  enum NodeFact {
    LEADER,
    /** It is a member, or an executor that is not known to be down. */
    MAY_RUN_RESOURCES,
    /** It is a member, or an executor that has registered with this leader. */
    REGISTERED,
    /** It has told this leader what it holds, and has not been lost since. */
    ADMITTED,
    /** Every future leader will know that it may run resources. */
    RECORDED,
    /** It has made no watchdog promise, or has repeated that promise to a leader with quorum. */
    PROMISE_HOLDS,
    BEING_FENCED,
    /** A fencing of it may still take effect, even one of an earlier leader. */
    MAY_YET_BE_FENCED,
    HOLDS_RESOURCES,
    /** It holds a resource that requires unfencing, and that another node also holds. */
    SHARES_RESOURCES
  }

  boolean is(PartitionFact fact);

  boolean is(String node, NodeFact fact);

  boolean isReservationPending(OperationRequest migration);

  /** Returns the target's answer to the reservation for a live migration, if it has given one. */
  Optional<OperationResult> reservationFor(OperationRequest migration);

  /** Returns the holders because of which an operation on a node is unsafe. */
  Set<Holder> obstacles(String node, OperationRequest request);
}
