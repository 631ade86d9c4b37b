package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.ConfigurationChanged;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.PolicyRecord;
import io.rulemaker.controller.PossiblyActiveNodes;
import io.rulemaker.controller.TicketRecord;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.WatchdogPromise;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Reply.Kind;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.control.PolicySetSelector;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
  private final LocalNode self;
  private final Quorum quorum;
  private final Term term;
  private final CommittedCib committed;
  private final LeaderController control;
  private final DocumentBuilder builder;
  private final WriteQuorum writeQuorum;
  private final ReplicationProgress progress;
  private final PolicyAgreement agreement;
  private final NodeRegistry registry;
  private final WatchdogPromises promises;
  private final PolicySetSelector policies;
  private final Deque<ConfigurationChange> waiting = new ArrayDeque<>();

  /** The changes waiting for members to confirm that they can use the new policies. */
  private final Set<ConfigurationChange> awaitingPolicyAgreement = new LinkedHashSet<>();

  private ConfigurationChange inProgress;

  /** The tickets of the committed CIB, without the grants that expired before this term. */
  private TicketRecord tickets;

  /** Whether the leader's own entries may be missing and have not been written yet. */
  private boolean housekeepingPending;

  public Replication(
      LocalNode self,
      Quorum quorum,
      Term term,
      CommittedCib committed,
      LeaderController control,
      DocumentBuilder builder,
      WriteQuorum writeQuorum,
      ReplicationProgress progress,
      PolicyAgreement agreement,
      NodeRegistry registry,
      WatchdogPromises promises,
      PolicySetSelector policies,
      TicketRecord tickets) {
    this.self = self;
    this.quorum = quorum;
    this.term = term;
    this.committed = committed;
    this.control = control;
    this.builder = builder;
    this.writeQuorum = writeQuorum;
    this.progress = progress;
    this.agreement = agreement;
    this.registry = registry;
    this.promises = promises;
    this.policies = policies;
    this.tickets = tickets;
    use(committed.document());
  }

  private void use(MemberDocument document) {
    inProgress = null;
    committed.set(document);
    progress.recordCommitted(document);
  }

  /** Returns the component that replicates the newest CIB to the followers' disks. */
  public ReplicationProgress progress() {
    return progress;
  }

  /** Returns the component that checks whether members can use new policies. */
  public PolicyAgreement agreement() {
    return agreement;
  }

  /** Returns whether no change is in progress or queued. */
  public boolean idle() {
    return inProgress == null && waiting.isEmpty();
  }

  /** Returns whether no change is pending, or none can be committed for lack of votes or disks. */
  public boolean isSettled() {
    return idle() || !term.quorate() || isBlockedByDisks();
  }

  private boolean isBlockedByDisks() {
    return inProgress != null
        && !progress.failing().isEmpty()
        && !writeQuorum.isPossibleWithout(progress.failing());
  }

  /**
   * Submits a client's change.
   *
   * @param requester the user, if ACLs may apply; otherwise null
   */
  public void request(
      Command.ChangeConfiguration command, Command.OnBehalfOf requester, Consumer<Reply> client) {
    ConfigurationChange change =
        new ConfigurationChange(
            command.expected(), command.configuration(), command.what(), command.origin(), client);
    change.requester = requester;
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
        && TicketRecord.of(committed.cib()).holders().containsValue(instance);
  }

  private TicketRecord ticketsAfter(Event.TicketChanged change) {
    TicketRecord after = change == null ? tickets : tickets.with(change, self.wallMs() / 1000);
    return after.withHolders(term.followers().instances(), registry.nodesToRegister());
  }

  private void request(ConfigurationChange change) {
    if (!term.quorate()) {
      change.client.accept(
          new Reply.Refused(
              Kind.NO_QUORUM,
              "the configuration cannot be changed: the connected members "
                  + term.followers().names()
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
   * Adds the leader's own entries to the configuration and rewrites the CIB in this term. This
   * resolves changes that an earlier leader may have replicated only partially. Deferred if it is
   * not possible now.
   */
  public void requestHousekeeping() {
    housekeepingPending = true;
    maybeRunHousekeeping();
  }

  private void maybeRunHousekeeping() {
    boolean wanted = housekeepingPending || !isWrittenInThisTerm();
    if (wanted && term.quorate() && idle() && isSoleWriter()) {
      housekeepingPending = false;
      Element completed = committed.cib().child("configuration").copy();
      builder.addLeaderEntries(completed);
      boolean complete = completed.contentEquals(committed.cib().child("configuration"));
      if (!complete || !isWrittenInThisTerm()) {
        Element same = complete ? null : committed.cib().child("configuration");
        add(new ConfigurationChange(same, "updated the cluster-maintained properties"));
      }
    }
  }

  private boolean isWrittenInThisTerm() {
    return committed.document().writtenIn() == term.number();
  }

  public void changeVoters(Voters voters) {
    Element same = committed.cib().child("configuration");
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
        && !(registry.nodesToRegister().equals(committed.activeNodes())
            && promises.promisesToPersist().equals(WatchdogPromise.readAll(committed.cib()))
            && ticketsAfter(null).equals(TicketRecord.of(committed.cib()))
            && policies.known().equals(PolicyRecord.of(committed.cib())))) {
      add(new ConfigurationChange(null, "the active nodes changed"));
    }
  }

  /**
   * Returns whether the next leader is guaranteed to see that a node may be running resources.
   * Returns false if the change in progress removes the node. A CIB from an earlier leader is not
   * sufficient, because another leader may have partially replicated a newer one without the node.
   * With {@code two_node} it is sufficient, since a member receives every committed CIB before it
   * can have quorum alone.
   */
  public boolean isRegistered(String node) {
    boolean own = isWrittenInThisTerm() || quorum.counter().usesTwoNodeQuorum();
    return own
        && keepsStoredPromise(node)
        && committed.activeNodes().contains(node)
        && (inProgress == null || PossiblyActiveNodes.of(inProgress.cib).contains(node));
  }

  /**
   * Returns false if a node has withdrawn or weakened its watchdog promise and that is not
   * persisted yet. Until then, the node must not start resources.
   */
  private boolean keepsStoredPromise(String node) {
    WatchdogPromise stored = WatchdogPromise.readAll(committed.cib()).get(node);
    WatchdogPromise current = promises.promisesToPersist().get(node);
    return stored == null || (current != null && current.waitMs() <= stored.waitMs());
  }

  /** Returns whether no other leader can currently write. */
  public boolean isSoleWriter() {
    return writeQuorum.isSoleWriter();
  }

  /**
   * Returns the oldest valid client change that is blocked because the peer may also be writing.
   */
  public Optional<BlockedChange> blocked() {
    for (ConfigurationChange change : List.copyOf(waiting)) {
      if (!writeQuorum.mayWrite() && change.client != null && change.configuration != null) {
        Element requested = change.configuration;
        Optional<Reply> refusal = builder.build(change, committed.cib());
        change.configuration = requested; // rebuilt when the change is dequeued
        if (refusal.isEmpty()) {
          return Optional.of(
              new BlockedChange(
                  change.cib,
                  reason ->
                      withdraw(
                          change,
                          new Reply.Refused(Kind.NO_QUORUM, "nothing was changed: " + reason))));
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

  /** Starts the next change, after followers, votes or acknowledgements changed. */
  public void proceed() {
    revertBlockedVoterChange();
    maybeRunHousekeeping();
    next();
  }

  /**
   * Reverts a voter change that the current followers cannot commit, since it would block all other
   * changes and any actions for new term.followers(). The previous voters are written again. This
   * is safe because a leader that has the change also needs a quorum of the previous voters.
   */
  private void revertBlockedVoterChange() {
    if (inProgress != null
        && inProgress.voters != null
        && term.quorate()
        && !writeQuorum.isPossible(inProgress.cib)) {
      Element same = committed.cib().child("configuration");
      ConfigurationChange instead = new ConfigurationChange(same, "reverted a voter change");
      instead.voters = quorum.voters();
      instead.insteadOf = CibVersion.of(inProgress.cib);
      use(committed.document());
      waiting.addFirst(instead);
      next();
    }
  }

  private void next() {
    while (inProgress == null && !waiting.isEmpty() && writeQuorum.mayWrite()) {
      ConfigurationChange change = waiting.remove();
      if (prepare(change)) {
        inProgress = change;
        control.publish(isSettled()); // reports that a change is in progress
        progress.send(change.cib);
      }
    }
  }

  private boolean prepare(ConfigurationChange change) {
    Optional<Reply> refusal = builder.build(change, committed.cib());
    if (refusal.isPresent()) {
      if (change.client != null) {
        change.client.accept(refusal.get());
      }
      return false;
    }
    ticketsAfter(change.ticket).writeTo(change.cib);
    return change.client == null || change.configuration == null || isAgreed(change);
  }

  private static void refuse(ConfigurationChange change, String reason) {
    change.client.accept(new Reply.Refused(Kind.INVALID, "nothing was changed: " + reason));
  }

  /**
   * Returns whether all members can use the change's policies. If that is not known yet, starts a
   * check and requeues the change when it succeeds.
   */
  private boolean isAgreed(ConfigurationChange change) {
    Element policies =
        ConfiguredPolicies.changed(
            committed.cib().child("configuration"), change.cib.child("configuration"));
    if (policies == null || (change.agreed != null && policies.contentEquals(change.agreed))) {
      return true;
    }
    awaitingPolicyAgreement.add(change);
    agreement.check(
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

  /**
   * A committed change.
   *
   * @param events the events for the controller
   * @param reply answers the client; null if there is none
   */
  public record Commit(List<Event> events, Runnable reply) {}

  /**
   * Commits the change in progress if enough members have persisted it.
   *
   * @return the commit, after which the caller must call {@link #startNext}; otherwise null
   */
  public Commit commitIfStored() {
    if (inProgress == null
        || !term.isActive()
        || !term.quorate()
        || !writeQuorum.isStored(inProgress.cib, progress.storedBy())) {
      return null;
    }
    ConfigurationChange change = inProgress;
    use(new MemberDocument(0, term.number(), change.cib));
    quorum.adopt(committed.document());
    tickets = TicketRecord.of(change.cib);
    List<Event> events = new ArrayList<>();
    if (change.ticket != null) {
      events.add(change.ticket);
    }
    if (change.configuration != null) {
      events.add(
          new ConfigurationChanged(
              change.cib.child("configuration").copy(), change.what, change.origin));
    }
    String text = "the configuration is version " + CibVersion.of(change.cib).configuration();
    return new Commit(
        events, change.client == null ? null : () -> change.client.accept(new Reply.Done(text)));
  }

  public void startNext() {
    next();
    maybeRunHousekeeping();
  }

  /**
   * Rejects all queued changes. The client of the change in progress is informed that its outcome
   * is unknown.
   */
  public void rejectAllQueued(Kind kind, String reason) {
    if (inProgress != null && inProgress.client != null) {
      inProgress.client.accept(
          new Reply.Refused(
              Kind.NO_LEADER,
              reason + "; the change may have been committed, so check the configuration"));
      inProgress.client = null; // the change may still be committed later
    }
    Queue<ConfigurationChange> refused = new ArrayDeque<>(waiting);
    refused.addAll(awaitingPolicyAgreement);
    waiting.clear();
    awaitingPolicyAgreement.clear();
    for (ConfigurationChange change : refused) {
      if (change.client != null) {
        change.client.accept(new Reply.Refused(kind, reason));
      }
    }
  }
}
