package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.ConfigurationChanged;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Reply.Kind;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the leader's configuration changes, one at a time. A change is committed, and its
 * client answered, once a quorum has persisted it (L-9, L-10).
 */
public final class Replication {
  private final Quorum quorum;
  private final Term term;
  private final CommittedCib committed;
  private final LeaderController control;
  private final LeaderRecords records;
  private final Housekeeping housekeeping;
  private final DocumentBuilder builder;
  private final MemberView view;
  private final WitnessVote witness;
  private final NodeRegistry registry;
  private final ReplicationProgress progress;
  private final PolicyAgreement agreement;
  private final ReplicationInvariants invariants;
  private final Deque<ConfigurationChange> waiting = new ArrayDeque<>();

  /** The changes waiting for members to confirm that they can use the new policies. */
  private final Set<ConfigurationChange> awaitingPolicyAgreement = new LinkedHashSet<>();

  private @Nullable ConfigurationChange inProgress;

  /** Whether {@link #requestHousekeeping} was called and has not been carried out yet. */
  private boolean housekeepingPending;

  public Replication(LeaderContext leader) {
    this.quorum = leader.member().quorum();
    this.term = leader.term();
    this.committed = leader.committed();
    this.control = leader.control();
    this.records = new LeaderRecords(leader);

    this.housekeeping = new Housekeeping(leader);
    this.builder =
        new DocumentBuilder(
            leader.member().self(),
            quorum,
            housekeeping,
            records,
            new DeletionCheck(leader),
            leader.files());
    this.view = leader.member().view();
    this.witness = leader.member().witness();
    this.registry = leader.registry();
    this.progress = new ReplicationProgress(leader);
    this.agreement = new PolicyAgreement(leader);
    this.invariants =
        new ReplicationInvariants(
            leader.member().self(), leader.member().disk(), quorum, term, committed);
  }

  private void use(MemberDocument document) {
    inProgress = null;
    committed.set(document);
    progress.recordCommitted(document);
  }

  public ReplicationProgress progress() {
    return progress;
  }

  public PolicyAgreement agreement() {
    return agreement;
  }

  /** Returns whether no change is in progress or queued. */
  public boolean idle() {
    return inProgress == null && waiting.isEmpty();
  }

  /**
   * Returns whether no change is pending, or the pending changes cannot be committed because of
   * lost quorum or failing disks.
   */
  public boolean isSettled() {
    return idle() || !term.quorate() || isBlockedByDisks();
  }

  private boolean isBlockedByDisks() {
    return inProgress != null
        && !progress.failing().isEmpty()
        && !writeQuorum().isPossibleWithout(progress.failing(), mayOmitDisks(inProgress));
  }

  /**
   * A member counts votes by the CIB on its disk, so a change of that count omits no disk. A member
   * that keeps a reverted first step only needs more votes than the others.
   */
  private boolean mayOmitDisks(ConfigurationChange change) {
    return (change.voters == null || (change.insteadOf != null && change.voters.before() == null))
        && change.members == null
        && quorum.isIgnoredBy(change.cib()) == quorum.isIgnoredBy(committed.cib());
  }

  /** Submits a client's change; the requester is null unless ACLs may apply. */
  public void request(
      Command.ChangeConfiguration command,
      Command.@Nullable OnBehalfOf requester,
      Consumer<Reply> client) {
    request(new ConfigurationChange(command, requester, client));
  }

  /** Confirms a change that would otherwise be reverted. */
  public void confirm(Consumer<Reply> client) {
    ConfigurationChange change = new ConfigurationChange(null, "a change was confirmed", client);
    change.undoAfterMs = Command.ChangeConfiguration.REVERTS_UNCONFIRMED;
    request(change);
  }

  /** Changes a ticket; the client is answered when a quorum has stored the change. */
  public void changeTicket(Event.TicketChanged ticket, Consumer<Reply> client) {
    Consumer<Reply> quiet =
        reply -> client.accept(reply instanceof Reply.Done ? new Reply.Done("") : reply);
    ConfigurationChange change = new ConfigurationChange(null, "a ticket changed", quiet);
    change.ticket = ticket;
    request(change);
  }

  /**
   * Returns whether the committed CIB lists a service instance as a holder of ticket grants that
   * this leader has revoked as expired.
   */
  public boolean holdsExpiredGrants(String instance) {
    return records.holdsExpiredGrants(instance);
  }

  private void request(ConfigurationChange change) {
    if (term.quorate()) {
      add(change);
    } else {
      String reason =
          "the configuration cannot be changed: the connected members %s are not quorate";
      change.reply(new Reply.Refused(Kind.NO_QUORUM, reason.formatted(term.followers().names())));
    }
  }

  private void add(ConfigurationChange change) {
    waiting.add(change);
    next();
  }

  /**
   * Schedules a change that adds the {@link Housekeeping} entries and rewrites the CIB in this
   * term. The rewrite supersedes any change that an earlier leader replicated only partially. The
   * change is deferred until the leader can write.
   */
  public void requestHousekeeping() {
    housekeepingPending = true;
    maybeRunHousekeeping();
  }

  private void maybeRunHousekeeping() {
    boolean wanted = housekeepingPending || !committed.isWrittenIn(term);
    if (wanted && term.quorate() && idle() && isSoleWriter()) {
      housekeepingPending = false;
      Element completed = committed.configuration().copy();
      housekeeping.complete(completed);
      boolean complete = completed.contentEquals(committed.configuration());
      if (!complete || !committed.isWrittenIn(term)) {
        Element same = complete ? null : committed.configuration();
        add(new ConfigurationChange(same, "updated the cluster-maintained properties", null));
      }
    }
  }

  /**
   * Starts a step of a voter change. If the CIB is from an earlier term, only rewrites it: the
   * previous step may have reached no quorum, and the caller asks again after the commit.
   */
  public void changeVoters(Voters voters) {
    if (!committed.isWrittenIn(term)) {
      add(new ConfigurationChange(null, "updated the cluster-maintained properties", null));
      return;
    }
    changeVoters(
        voters,
        voters.before() == null ? "completed a voter change" : "began a voter change",
        null);
  }

  /** Starts a step of a voter change. The CIB must be from this term, and no change in progress. */
  void changeVoters(Voters voters, String what, @Nullable Consumer<Reply> client) {
    invariants.checkVoterChange(voters);
    ConfigurationChange change = new ConfigurationChange(committed.configuration(), what, client);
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
    if (!committed.metadata().hasStoredMembers() && isValid(how)) {
      // Commit the list from node.yaml first. If the change were superseded by a CIB without a
      // list, a member that had stored it would take the voters from its updated node.yaml.
      requestMembers(UnaryOperator.identity(), "stored the member list", reply -> {});
    }
    requestMembers(how, what, client);
  }

  private boolean isValid(UnaryOperator<Members> how) {
    try {
      var unused = how.apply(quorum.members());
      return true;
    } catch (Require.InvalidFieldException e) {
      return false; // The client receives the reason when the change is processed.
    }
  }

  private void requestMembers(UnaryOperator<Members> how, String what, Consumer<Reply> client) {
    ConfigurationChange change = new ConfigurationChange(null, what, client);
    change.members = how;
    request(change);
  }

  /** Persists the {@link LeaderRecords} if any of them has changed. */
  public void writeRecords() {
    if (!idle() || !isSoleWriter()) {
      return;
    }
    registry.forgetObsolete();
    if (!records.areCommitted()) {
      add(new ConfigurationChange(null, "the active nodes changed", null));
    }
  }

  /** Returns whether no other leader can currently write. */
  public boolean isSoleWriter() {
    return registry.peers().isSoleWriter();
  }

  /**
   * Returns whether a client's change may start. With {@code two_node} and no fencing, a member can
   * never confirm that its peer is down: during a partition each member changes its own copy, and
   * the copy of the later leader wins.
   */
  boolean mayWrite() {
    return isSoleWriter() || !control.fences();
  }

  private WriteQuorum writeQuorum() {
    return new WriteQuorum(
        quorum.counter(),
        term.followers().names(),
        term.votesOf(Set.of()),
        view.isIsolated(),
        mayWrite());
  }

  /**
   * Returns the oldest valid client change that is blocked because the unfenced peer of a two-node
   * cluster may also be writing.
   */
  public Optional<BlockedChange> blocked() {
    for (ConfigurationChange change : List.copyOf(waiting)) {
      if (!mayWrite() && change.client != null && change.configuration != null) {
        Element requested = change.configuration;
        Optional<Reply> refusal = builder.build(change, committed);
        // Building the CIB modifies the change object. Restore the requested configuration, because
        // the change is built again when it is dequeued.
        change.configuration = requested;
        if (refusal.isEmpty()) {
          Consumer<String> reject =
              reason -> withdraw(change, ConfigurationChange.rejection(Kind.NO_QUORUM, reason));
          return Optional.of(new BlockedChange(change.cib(), reject));
        }
        withdraw(change, refusal.get());
      }
    }
    return Optional.empty();
  }

  private void withdraw(ConfigurationChange change, Reply refusal) {
    if (waiting.remove(change)) {
      change.reply(refusal);
    }
  }

  /** Starts the next change if possible. Call after followers, votes or acknowledgements change. */
  public void proceed() {
    revertBlockedVoterChange();
    maybeRunHousekeeping();
    next();
  }

  /** Returns whether the followers whose disks work form a quorum of the given voters. */
  boolean canCommit(Voters voters) {
    List<String> writable = new ArrayList<>(term.followers().names());
    writable.removeAll(progress.failing());
    return quorum.counter().enough(term.votesOf(writable), voters);
  }

  /**
   * Reverts a voter change that the current followers cannot commit, by writing the previous voters
   * again. Such a change would block all other changes, and all actions for new followers.
   * Reverting is safe because any leader that has seen the change still needs a quorum of the
   * previous voters.
   */
  private void revertBlockedVoterChange() {
    if (inProgress != null
        && inProgress.voters != null
        && term.quorate()
        && !canCommit(committed.proposed().voters())
        && writeQuorum().isPossibleWithout(progress.failing(), /* mayOmitDisks= */ true)) {
      ConfigurationChange instead =
          new ConfigurationChange(committed.configuration(), "reverted a voter change", null);
      instead.voters = quorum.voters();
      instead.insteadOf = CibVersion.of(inProgress.cib());
      inProgress.reply(
          ConfigurationChange.rejection(
              Kind.NO_QUORUM, "the connected members can no longer commit the change"));
      use(committed.document());
      waiting.addFirst(instead);
      next();
    }
  }

  private void next() {
    while (inProgress == null && !waiting.isEmpty() && mayWrite()) {
      ConfigurationChange change = waiting.remove();
      if (prepare(change)) {
        invariants.checkWrite(change);
        inProgress = change;
        committed.propose(change.cib());
        if (!isSettled()) {
          control.publish(/* settled= */ false); // Tell the followers that a change is in progress.
        }
        progress.send(change.cib());
      }
    }
  }

  private boolean prepare(ConfigurationChange change) {
    if (records.supersede(change.ticket)) {
      change.reply(new Reply.Done("the ticket was granted or revoked in the meantime"));
      return false;
    }
    Element requested = change.configuration;
    Optional<Reply> refusal = builder.build(change, committed);
    if (refusal.isPresent()) {
      change.reply(refusal.get());
      return false;
    }
    return change.client == null || change.configuration == null || isAgreed(change, requested);
  }

  /**
   * Returns whether all members can use the change's policies. If that is not known yet, starts a
   * check and requeues the change when the check succeeds.
   *
   * @param requested the configuration as the client sent it, without the parts hidden by ACLs
   */
  private boolean isAgreed(ConfigurationChange change, @Nullable Element requested) {
    Element policies =
        ConfiguredPolicies.toValidate(committed.cib(), change.cib().child("configuration"));
    if (policies == null || (change.agreed != null && policies.contentEquals(change.agreed))) {
      return true;
    }
    awaitingPolicyAgreement.add(change);
    agreement.check(
        policies.copy(),
        problem -> {
          if (!awaitingPolicyAgreement.remove(change)) {
            return; // The change was already rejected, because leadership or quorum was lost.
          }
          if (problem != null) {
            change.reply(ConfigurationChange.rejection(Kind.INVALID, problem));
            return;
          }
          change.agreed = policies;
          change.configuration = requested;
          add(change);
        });
    return false;
  }

  /**
   * Commits the change in progress if enough members have persisted it.
   *
   * @return the resulting work, or null if nothing was committed. After a commit, the caller must
   *     call {@link #startNext}.
   */
  public @Nullable List<LeaderWork> commitIfStored() {
    if (inProgress == null
        || !term.isActive()
        || !term.quorate()
        || (inProgress.members != null && !isSoleWriter())) {
      return null;
    }
    ConfigurationChange change = inProgress;
    Set<String> unwritable = mayOmitDisks(change) ? progress.unwritable() : Set.of();
    boolean stored =
        switch (writeQuorum()
            .assess(committed.proposed().voters(), progress.storedBy(), unwritable)) {
          case SUFFICIENT -> true;
          case NEEDS_WITNESS -> {
            witness.requestStorage(change.cib(), term.number());
            yield witness.hasStoredRequestedVersion(term.number());
          }
          case INSUFFICIENT -> false;
        };
    if (!stored) {
      return null;
    }
    invariants.checkCommit(change, progress.storedBy());
    Set<String> storedBy = Set.copyOf(progress.storedBy());
    use(new MemberDocument(0, term.number(), change.cib()));
    quorum.adopt(committed.document());
    quorum.recordPresence(term.followers().names());
    records.handleCommit(storedBy);
    List<Event> events = new ArrayList<>();
    if (change.ticket != null) {
      events.add(change.ticket);
    }
    if (change.configuration != null) {
      Element configuration = committed.configuration().copy();
      events.add(
          new ConfigurationChanged(configuration, change.what, change.origin, change.adminEpoch));
    }
    List<LeaderWork> work = new ArrayList<>();
    events.forEach(event -> work.add(new LeaderWork.RunController(List.of(event))));
    if (change.client != null) {
      // Reply only after the controller has the change, so that the client can read it back.
      String text = "the configuration is version " + CibVersion.of(change.cib()).configuration();
      work.add(new LeaderWork.SendReply(new Reply.Done(text, change.warnings), change.client));
    }
    return work;
  }

  public void startNext() {
    next();
    maybeRunHousekeeping();
  }

  /** Rejects all queued changes, and reports the outcome of the one in progress as unknown. */
  public void rejectAllQueued(Kind kind, String reason) {
    if (inProgress != null) {
      String unknown = reason + "; the change may have been committed, so check the configuration";
      inProgress.reply(new Reply.Refused(Kind.NO_LEADER, unknown));
      inProgress.client = null; // Do not reply a second time if the change is committed later.
    }
    List<ConfigurationChange> rejected = new ArrayList<>(waiting);
    rejected.addAll(awaitingPolicyAgreement);
    waiting.clear();
    awaitingPolicyAgreement.clear();
    rejected.forEach(change -> change.reply(new Reply.Refused(kind, reason)));
  }
}
