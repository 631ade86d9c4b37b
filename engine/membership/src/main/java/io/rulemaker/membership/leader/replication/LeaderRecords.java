package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.controller.TicketRecord;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.PolicySelector;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records that a leader stores in the root of the CIB for its successors: the {@link
 * NodeRecords}, the policy record, the tickets, the {@link NodeIndexes} and the {@link
 * MissedMembers}.
 */
final class LeaderRecords {
  private final LocalNode self;
  private final Quorum quorum;
  private final Term term;
  private final CommittedCib committed;
  private final NodeRegistry registry;
  private final PolicySelector policies;

  /** The tickets of the committed CIB, without the grants that expired before this term. */
  private TicketRecord tickets;

  /** The members that had stored the committed CIB when this leader committed it. */
  private Set<String> upToDate = Set.of();

  LeaderRecords(LeaderContext leader) {
    this.self = leader.member().self();
    this.quorum = leader.member().quorum();
    this.term = leader.term();
    this.committed = leader.committed();
    this.registry = leader.registry();

    this.policies = leader.policies();
    this.tickets = leader.start().tickets();
  }

  /** Writes all records except the tickets. */
  void writeTo(Element cib) {
    registry.forgetObsolete();
    registry.records().writeTo(cib);
    policies.known().writeTo(cib);
    NodeIndexes.of(committed.cib(), quorum.membersOf(committed.cib()).names()).writeTo(cib);
    MissedMembers.update(cib, quorum.membersOf(committed.cib()), upToDate);
  }

  /**
   * Returns the tickets and their current holders after applying a change.
   *
   * @param change the ticket change; null for none
   */
  TicketRecord ticketsAfter(Event.@Nullable TicketChanged change) {
    TicketRecord after = change == null ? tickets : tickets.with(change, self.wallMs() / 1000);
    return after.withHolders(
        term.followers().instances(), registry.records().names(NodeRecord.State.MAY_RUN));
  }

  boolean supersede(Event.@Nullable TicketChanged change) {
    return change != null && tickets.supersedes(change);
  }

  void handleCommit(Set<String> storedBy) {
    upToDate = storedBy;

    tickets = TicketRecord.of(committed.cib());
  }

  /** Returns whether the committed CIB contains the current version of every record. */
  boolean areCommitted() {
    NodeRecords nodes = registry.records();
    return nodes.equals(committed.nodes())
        && tickets
            .withHolders(term.followers().instances(), nodes.names(NodeRecord.State.MAY_RUN))
            .equals(TicketRecord.of(committed.cib()))
        && policies.known().equals(PolicyRecord.of(committed.cib()));
  }

  /**
   * Returns whether the committed CIB lists a service instance as a holder of ticket grants that
   * this leader has revoked as expired.
   */
  boolean holdsExpiredGrants(String instance) {
    return tickets.holders().isEmpty()
        && TicketRecord.of(committed.cib()).holders().containsValue(instance);
  }
}
