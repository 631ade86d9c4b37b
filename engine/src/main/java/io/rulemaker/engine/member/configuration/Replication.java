package io.rulemaker.engine.member.configuration;

import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.ConfigurationChanged;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.control.PolicyRecord;
import io.rulemaker.engine.control.PossiblyActiveNodes;
import io.rulemaker.engine.control.TicketRecord;
import io.rulemaker.engine.control.Voters;
import io.rulemaker.engine.control.WatchdogPromise;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.Reply.Kind;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.lease.Followers;
import io.rulemaker.engine.policy.ConfiguredPolicies;
import io.rulemaker.engine.port.MemberDocument;
import io.rulemaker.engine.port.Require;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Replicates the leader's configuration changes, one at a time. A change is committed, and its
 * client answered, once a quorum has persisted it (L-9, L-10).
 */
public final class Replication {
  private final WritingLeader leader;
  private final Core core;
  private final long epoch;
  private final Followers followers;
  private final DocumentBuilder builder;
  private final WriteQuorum quorum;
  private final ReplicationProgress copies;
  private final PolicyAgreement agreement;
  private final Deque<ConfigurationChange> waiting = new ArrayDeque<>();

  /** The changes waiting for members to confirm that they can use the new policies. */
  private final Set<ConfigurationChange> awaitingPolicyAgreement = new LinkedHashSet<>();

  private ConfigurationChange underWay;
  private MemberDocument inForce;

  /** The tickets of the committed CIB, without the grants that expired before this epoch. */
  private TicketRecord tickets;

  /** Whether the leader's own entries may be missing and have not been written yet. */
  private boolean housekeepingPending;

  /**
   * Starts from the newest CIB among the followers.
   *
   * @param document the CIB, without status; the caller must not modify it afterwards
   * @param tickets the tickets in that CIB that are still valid
   */
  public Replication(
      WritingLeader leader,
      Core core,
      long epoch,
      Followers followers,
      MemberDocument document,
      TicketRecord tickets) {
    this.leader = leader;
    this.core = core;
    this.epoch = epoch;
    this.followers = followers;
    this.tickets = tickets;
    this.builder = new DocumentBuilder(core, leader);
    this.agreement = new PolicyAgreement(core, epoch, followers);
    this.quorum = new WriteQuorum(leader, core, epoch, followers);
    this.copies =
        new ReplicationProgress(core, epoch, followers, leader::note, this::commitIfStored);
    use(document);
  }

  private void use(MemberDocument document) {
    underWay = null;
    inForce = document;
    copies.inForce(document);
  }

  /** Returns the component that replicates the newest CIB to the followers' disks. */
  public ReplicationProgress copies() {
    return copies;
  }

  /** Returns the component that checks whether members can use new policies. */
  public PolicyAgreement agreement() {
    return agreement;
  }

  /** Returns whether no change is in progress or queued. */
  public boolean idle() {
    return underWay == null && waiting.isEmpty();
  }

  /** Returns whether the change in progress cannot be committed until a failing disk is fixed. */
  public boolean isBlockedByDisks() {
    return underWay != null
        && !copies.failing().isEmpty()
        && !quorum.isPossibleWithout(copies.failing());
  }

  /** Returns the version of the committed configuration. */
  public DocumentOrder order() {
    return DocumentOrder.of(inForce);
  }

  /**
   * Submits a client's change.
   *
   * @param asker the user, if ACLs may apply; otherwise null
   */
  public void request(
      Command.ChangeConfiguration command, Command.AskedBy asker, Consumer<Reply> client) {
    ConfigurationChange change =
        new ConfigurationChange(
            command.expected(), command.configuration(), command.what(), command.origin(), client);
    change.asker = asker;
    change.written = command.written();
    change.undoAfterMs = command.undoAfterMs();
    request(change);
  }

  /** Confirms a change that would otherwise be reverted. */
  public void confirm(Consumer<Reply> client) {
    ConfigurationChange change =
        new ConfigurationChange(
            null, null, "a change was confirmed", ConfigurationChange.LEADER, client);
    change.undoAfterMs = Command.ChangeConfiguration.REVERTS_UNCONFIRMED;
    request(change);
  }

  /** Changes a ticket; the client is answered when a quorum has stored the change. */
  public void changeTicket(Event.TicketChanged ticket, Consumer<Reply> client) {
    ConfigurationChange change =
        new ConfigurationChange(
            null,
            null,
            "a ticket changed",
            ConfigurationChange.LEADER,
            reply -> client.accept(reply instanceof Reply.Done ? new Reply.Done("") : reply));
    change.ticket = ticket;
    request(change);
  }

  /** Whether an instance holds ticket grants that this leader has treated as expired. */
  public boolean holdsExpiredGrants(String instance) {
    return tickets.holders().isEmpty()
        && TicketRecord.of(inForce.cib()).holders().containsValue(instance);
  }

  private TicketRecord ticketsAfter(Event.TicketChanged change) {
    TicketRecord after = change == null ? tickets : tickets.with(change, core.wallMs() / 1000);
    return after.withHolders(followers.instances(), leader.nodesToRegister());
  }

  private void request(ConfigurationChange change) {
    if (!leader.quorate()) {
      change.client.accept(
          new Reply.Refused(
              Kind.NO_QUORUM,
              "the configuration cannot be changed: the members in touch "
                  + followers.names()
                  + " are not quorate"));
      return;
    }
    add(change);
  }

  private void add(ConfigurationChange change) {
    waiting.add(change);
    next();
  }

  /**
   * Adds the leader's own entries to the configuration and rewrites the CIB in this epoch. This
   * resolves changes that an earlier leader may have replicated only partially. Deferred if it is
   * not possible now.
   */
  public void settle() {
    housekeepingPending = true;
    maybeRunHousekeeping();
  }

  private void maybeRunHousekeeping() {
    boolean wanted = housekeepingPending || inForce.writtenIn() != epoch;
    if (wanted && leader.quorate() && idle() && isSoleWriter()) {
      housekeepingPending = false;
      Element completed = inForce.cib().child("configuration").copy();
      leader.complete(completed);
      boolean complete = completed.contentEquals(inForce.cib().child("configuration"));
      if (!complete || inForce.writtenIn() != epoch) {
        Element same = complete ? null : inForce.cib().child("configuration");
        add(new ConfigurationChange(same, "the cluster completed its properties"));
      }
    }
  }

  /** Changes the voters. */
  public void expect(Voters voters) {
    Element same = inForce.cib().child("configuration");
    ConfigurationChange change = new ConfigurationChange(same, "the voters changed");
    change.voters = voters;
    add(change);
  }

  /**
   * Changes the member list.
   *
   * @param how computes the new list; throws {@link Require.InvalidFieldException} if the change is
   *     invalid
   */
  public void changeMembers(UnaryOperator<Members> how, String what, Consumer<Reply> client) {
    ConfigurationChange change =
        new ConfigurationChange(null, null, what, ConfigurationChange.LEADER, client);
    change.members = how;
    request(change);
  }

  /**
   * Persists the nodes that may be running resources, the watchdog promises, the policy record and
   * the ticket holders, if any of them changed.
   */
  public void writeNodes() {
    if (idle()
        && isSoleWriter()
        && !(leader.nodesToRegister().equals(named())
            && leader.watchdogPromises().equals(WatchdogPromise.readAll(inForce.cib()))
            && ticketsAfter(null).equals(TicketRecord.of(inForce.cib()))
            && leader.policyRecord().equals(PolicyRecord.of(inForce.cib())))) {
      add(new ConfigurationChange(null, "nodes came up or went down"));
    }
  }

  /** Returns the committed CIB, without status; callers must not modify it. */
  public Element inForce() {
    return inForce.cib();
  }

  /** Returns the nodes that may be running resources, according to the committed CIB. */
  public Set<String> named() {
    return PossiblyActiveNodes.of(inForce.cib());
  }

  /**
   * Returns whether the next leader is guaranteed to see that a node may be running resources.
   * Returns false if the change in progress removes the node. A CIB from an earlier leader is not
   * sufficient, because another leader may have partially replicated a newer one without the node.
   * With {@code two_node} it is sufficient, since a member receives every committed CIB before it
   * can have quorum alone.
   */
  public boolean isNamed(String node) {
    boolean own = inForce.writtenIn() == epoch || core.votes.usesTwoNodeQuorum();
    return own
        && keepsStoredPromise(node)
        && PossiblyActiveNodes.of(inForce.cib()).contains(node)
        && (underWay == null || PossiblyActiveNodes.of(underWay.cib).contains(node));
  }

  /**
   * Returns false if a node has withdrawn or weakened its watchdog promise and that is not
   * persisted yet. Until then, the node must not start resources.
   */
  private boolean keepsStoredPromise(String node) {
    WatchdogPromise stored = WatchdogPromise.readAll(inForce.cib()).get(node);
    WatchdogPromise current = leader.watchdogPromises().get(node);
    return stored == null || (current != null && current.waitMs() <= stored.waitMs());
  }

  /** Returns whether no other leader can currently write. */
  public boolean isSoleWriter() {
    return quorum.isSoleWriter();
  }

  /**
   * Returns the oldest valid client change that is blocked because the peer may also be writing.
   */
  public Optional<BlockedChange> blocked() {
    for (ConfigurationChange change : List.copyOf(waiting)) {
      if (!quorum.mayWrite() && change.client != null && change.configuration != null) {
        Element requested = change.configuration;
        Optional<Reply> refusal = builder.build(change, inForce.cib());
        change.configuration = requested; // rebuilt when the change is dequeued
        if (refusal.isEmpty()) {
          return Optional.of(
              new BlockedChange(
                  change.cib,
                  why ->
                      withdraw(
                          change,
                          new Reply.Refused(Kind.NO_QUORUM, "nothing was changed: " + why))));
        }
        withdraw(change, refusal.get());
      }
    }
    return Optional.empty();
  }

  private void withdraw(ConfigurationChange change, Reply refusal) {
    if (waiting.remove(change)) {
      change.client.accept(refusal);
    }
  }

  /** Makes whatever progress is possible after followers, votes or acknowledgements changed. */
  public void proceed() {
    commitIfStored();
    revertBlockedVoterChange();
    maybeRunHousekeeping();
    next();
  }

  /**
   * Reverts a voter change that the current followers cannot commit, since it would block all other
   * changes and any actions for new followers. The previous voters are written again. This is safe
   * because a leader that has the change also needs a quorum of the previous voters.
   */
  private void revertBlockedVoterChange() {
    if (underWay != null
        && underWay.voters != null
        && leader.quorate()
        && !quorum.isPossible(underWay.cib)) {
      Element same = inForce.cib().child("configuration");
      ConfigurationChange instead =
          new ConfigurationChange(same, "a change of the voters was undone");
      instead.voters = core.votes.voters();
      instead.insteadOf = CibVersion.of(underWay.cib);
      use(inForce);
      waiting.addFirst(instead);
      next();
    }
  }

  private void next() {
    while (underWay == null && !waiting.isEmpty() && quorum.mayWrite()) {
      ConfigurationChange change = waiting.remove();
      if (prepare(change)) {
        underWay = change;
        leader.publish(); // reports that a change is in progress
        copies.send(change.cib);
      }
    }
  }

  private boolean prepare(ConfigurationChange change) {
    Optional<Reply> refusal = builder.build(change, inForce.cib());
    if (refusal.isPresent()) {
      if (change.client != null) {
        change.client.accept(refusal.get());
      }
      return false;
    }
    ticketsAfter(change.ticket).writeTo(change.cib);
    return change.client == null || change.configuration == null || isAgreed(change);
  }

  private static void refuse(ConfigurationChange change, String why) {
    change.client.accept(new Reply.Refused(Kind.INVALID, "nothing was changed: " + why));
  }

  /**
   * Returns whether all members can use the change's policies. If that is not known yet, starts a
   * check and requeues the change when it succeeds.
   */
  private boolean isAgreed(ConfigurationChange change) {
    Element policies =
        ConfiguredPolicies.changed(
            inForce.cib().child("configuration"), change.cib.child("configuration"));
    if (policies == null || (change.agreed != null && policies.contentEquals(change.agreed))) {
      return true;
    }
    awaitingPolicyAgreement.add(change);
    agreement.ask(
        policies.copy(),
        problem -> {
          if (!awaitingPolicyAgreement.remove(change)) {
            return; // already rejected because leadership was lost
          }
          if (problem != null) {
            refuse(change, problem);
            return;
          }
          change.agreed = policies;
          add(change);
        });
    return false;
  }

  /** Commits the change in progress if enough members have persisted it. */
  private void commitIfStored() {
    if (underWay == null
        || !leader.leads()
        || !leader.quorate()
        || !quorum.isStored(underWay.cib, copies.storedBy())) {
      return;
    }
    ConfigurationChange change = underWay;
    use(new MemberDocument(0, epoch, change.cib));
    core.adopt(change.cib, order());
    tickets = TicketRecord.of(change.cib);
    if (change.ticket != null) {
      leader.take(change.ticket);
    }
    if (change.configuration != null) {
      leader.take(
          new ConfigurationChanged(
              change.cib.child("configuration").copy(), change.what, change.origin));
    }
    if (change.client != null) {
      CibVersion version = CibVersion.of(change.cib);
      String text = "the configuration is version " + version.configuration();
      // The client must see the change if it reads the configuration now.
      leader.whenSure(() -> change.client.accept(new Reply.Done(text)));
    }
    next();
    maybeRunHousekeeping();
    leader.committed();
  }

  /**
   * Rejects all queued changes. The client of the change in progress is informed that its outcome
   * is unknown.
   */
  public void rejectAllQueued(Kind kind, String why) {
    if (underWay != null && underWay.client != null) {
      underWay.client.accept(
          new Reply.Refused(
              Kind.NO_LEADER, why + "; the change may have been made: read the configuration"));
      underWay.client = null; // the change may still be committed later
    }
    Queue<ConfigurationChange> refused = new ArrayDeque<>(waiting);
    refused.addAll(awaitingPolicyAgreement);
    waiting.clear();
    awaitingPolicyAgreement.clear();
    for (ConfigurationChange change : refused) {
      if (change.client != null) {
        change.client.accept(new Reply.Refused(kind, why));
      }
    }
  }
}
