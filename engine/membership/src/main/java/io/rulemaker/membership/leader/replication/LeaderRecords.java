package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.controller.TicketRecord;
import io.rulemaker.controller.Voters;
import io.rulemaker.membership.ClusterMetadata;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.PolicySelector;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records that a leader stores in the root of the CIB for its successors: the {@link
 * ClusterMetadata}, the policy record, the {@link NodeIndexes} and the {@link MissedMembers}.
 */
final class LeaderRecords {
  private final LocalNode self;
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
    this.term = leader.term();
    this.committed = leader.committed();
    this.registry = leader.registry();

    this.policies = leader.policies();
    this.tickets = leader.start().tickets();
  }

  /**
   * Writes all records into a copy of the committed CIB.
   *
   * @param change the change of a ticket; null for none
   */
  void writeTo(Element cib, Members members, Voters voters, Event.@Nullable TicketChanged change) {
    registry.forgetObsolete();
    ClusterMetadata before = committed.metadata();
    TicketRecord changed = change == null ? tickets : tickets.with(change, self.wallMs() / 1000);
    current(changed).with(members, voters).writeTo(cib);
    policies.known().writeTo(cib);
    NodeIndexes.of(committed.cib(), before.members().names()).writeTo(cib);
    MissedMembers.update(cib, before.members(), members, upToDate);
  }

  /** Returns the committed metadata with the current node records, and the tickets' holders. */
  private ClusterMetadata current(TicketRecord grants) {
    NodeRecords nodes = registry.records();
    Set<String> mayBeUp = nodes.names(NodeRecord.State.MAY_RUN);
    return committed
        .metadata()
        .with(nodes)
        .with(grants.withHolders(term.followers().instances(), mayBeUp));
  }

  boolean supersede(Event.@Nullable TicketChanged change) {
    return change != null && tickets.supersedes(change);
  }

  void handleCommit(Set<String> storedBy) {
    upToDate = storedBy;

    tickets = committed.metadata().tickets();
  }

  /** Returns whether the committed CIB contains the current version of every record. */
  boolean areCommitted() {
    return current(tickets).equals(committed.metadata())
        && policies.known().equals(committed.policies());
  }

  /**
   * Returns whether the committed CIB lists a service instance as a holder of ticket grants that
   * this leader has revoked as expired.
   */
  boolean holdsExpiredGrants(String instance) {
    return tickets.holders().isEmpty()
        && committed.metadata().tickets().holders().containsValue(instance);
  }
}
