package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.PossiblyActiveNodes;
import io.rulemaker.controller.TicketRecord;
import io.rulemaker.controller.WatchdogPromise;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.PolicySelector;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records that a leader stores in the root of the CIB for its successors: the nodes that may be
 * running resources, the stopped members, the {@link Holder#COMMITTED} holders, the watchdog
 * promises, the policy record, the tickets and the {@link MissedMembers}.
 */
final class LeaderRecords {
  private final LocalNode self;
  private final Quorum quorum;
  private final Term term;
  private final CommittedCib committed;
  private final NodeRegistry registry;
  private final WatchdogPromises promises;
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
    this.promises = leader.promises();
    this.policies = leader.policies();
    this.tickets = leader.start().tickets();
  }

  /** Writes all records except the tickets. */
  void writeTo(Element cib) {
    PossiblyActiveNodes.write(cib, registry.nodesToRegister());
    PossiblyActiveNodes.writeStopped(cib, registry.stopped().names());
    Holder.write(cib, Holder.COMMITTED, registry.holdersToCommit());
    WatchdogPromise.writeAll(cib, promises.promisesToPersist());
    policies.known().writeTo(cib);
    MissedMembers.update(cib, quorum.membersOf(committed.cib()), upToDate);
  }

  /**
   * Returns the tickets and their current holders after applying a change.
   *
   * @param change the ticket change; null for none
   */
  TicketRecord ticketsAfter(Event.@Nullable TicketChanged change) {
    TicketRecord after = change == null ? tickets : tickets.with(change, self.wallMs() / 1000);
    return after.withHolders(term.followers().instances(), registry.nodesToRegister());
  }

  void handleCommit(Set<String> storedBy) {
    upToDate = storedBy;
    registry.stopped().handleCommit();
    tickets = TicketRecord.of(committed.cib());
  }

  /** Returns whether the committed CIB contains the current version of every record. */
  boolean areCommitted() {
    Set<String> nodes = registry.nodesToRegister();
    return nodes.equals(committed.activeNodes())
        && registry.stopped().awaitingCommit().isEmpty()
        && registry.stopped().names().equals(PossiblyActiveNodes.stopped(committed.cib()))
        && registry.holdersToCommit().equals(Holder.read(committed.cib(), Holder.COMMITTED))
        && promises.promisesToPersist().equals(WatchdogPromise.readAll(committed.cib()))
        && tickets
            .withHolders(term.followers().instances(), nodes)
            .equals(TicketRecord.of(committed.cib()))
        && policies.known().equals(PolicyRecord.of(committed.cib()));
  }

  /** Returns whether the committed CIB has a leaving node's holders, and no withdrawn promise. */
  boolean isLeaveCommitted(String node) {
    Set<Holder> stored = Holder.read(committed.cib(), Holder.COMMITTED);
    return keepsStoredPromise(node)
        && registry.holdersToCommit().stream()
            .filter(holder -> holder.node().equals(node))
            .allMatch(stored::contains);
  }

  /**
   * Returns whether the committed CIB lists a service instance as a holder of ticket grants that
   * this leader has revoked as expired.
   */
  boolean holdsExpiredGrants(String instance) {
    return tickets.holders().isEmpty()
        && TicketRecord.of(committed.cib()).holders().containsValue(instance);
  }

  /**
   * Returns whether a node still honors the watchdog promise in the committed CIB. A node that has
   * withdrawn its promise or lengthened its timeout must not start resources until that change is
   * committed.
   */
  boolean keepsStoredPromise(String node) {
    WatchdogPromise stored = WatchdogPromise.readAll(committed.cib()).get(node);
    WatchdogPromise current = promises.promisesToPersist().get(node);
    return stored == null || (current != null && stored.covers(current));
  }
}
