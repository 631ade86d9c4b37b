package io.rulemaker.membership;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.ElementPatch;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter.Settings;
import io.rulemaker.controller.StopOrder;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Reply.Findings;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The messages exchanged between members. {@code FenceNode}, {@code LetLeave} and the operations
 * for executors are sent unwrapped. Sender and receiver share the elements in a message, so neither
 * may modify them or attach them to a document.
 */
public sealed interface MemberMessage extends Message {

  /** Returns whether members accept this type of message from an executor. */
  static boolean isAllowedFromExecutor(Message message) {
    return message instanceof Report
        || message instanceof RegisterExecutor
        || message instanceof ExecutorHeartbeat
        || message instanceof LeaveRequest
        || message instanceof ForwardRequest;
  }

  /**
   * Announces the service instance that runs on the sender. Broadcast when the view changes or the
   * leader is silent.
   *
   * @param instance distinguishes this run of the service from earlier ones
   * @param votedTerm the highest term in which the sender has voted
   * @param version the version of the newest configuration that the sender has seen
   * @param members the member list of that configuration, as written by {@link
   *     io.rulemaker.controller.Members}; null if it has none
   */
  record Hello(
      String instance, long votedTerm, ConfigurationVersion version, @Nullable String members)
      implements MemberMessage {
    public Hello {
      Require.term(votedTerm, "votedTerm");
      Require.name(instance, "instance");
      Require.present(version, "version");
    }
  }

  /**
   * A vote request from a candidate for a term.
   *
   * @param version the version of the candidate's configuration
   * @param instance the candidate's service instance; null if it is unknown
   */
  record VoteRequest(long term, ConfigurationVersion version, @Nullable String instance)
      implements MemberMessage {
    public VoteRequest {
      Require.term(term, "term");
      Require.present(version, "version");
    }
  }

  /**
   * Grants a vote. The sender has already persisted the vote. The vote counts once the candidate
   * has received the sender's {@link FetchResponse}.
   *
   * @param allMembersSeen whether the sender, or a leader it followed, has seen all members
   *     connected at once
   * @param leaving whether it was asked to shut down
   * @param version the version of its configuration
   * @param statusTerm the term of its copy of the status; 0 if it has just started and has none
   * @param statusNumber the number of the last update in that copy
   * @param recovering whether it is a non-voting follower because it has not caught up yet
   * @param respondedMs the send time on its own clock; echoed in {@link Heartbeat}
   */
  record VoteResponse(
      long term,
      String instance,
      boolean allMembersSeen,
      boolean leaving,
      ConfigurationVersion version,
      long statusTerm,
      long statusNumber,
      boolean recovering,
      long respondedMs)
      implements MemberMessage {
    public VoteResponse {
      Require.name(instance, "instance");
      Require.present(version, "version");
    }
  }

  /** The part of a voter's copy of the status that a {@link FetchRequest} asks for. */
  enum StatusScope {
    NONE,
    /** The states of all nodes, but only the voter's own resource histories. */
    OWN_HISTORIES,
    ALL
  }

  /**
   * Asks a member that has voted for what the sender needs to lead it.
   *
   * @param number increases with each request; echoed in {@link FetchResponse}
   * @param configuration whether to include the voter's configuration
   */
  record FetchRequest(long term, long number, boolean configuration, StatusScope status)
      implements MemberMessage {
    public FetchRequest {
      Require.present(status, "status");
    }
  }

  /**
   * The state of a voter at one instant.
   *
   * @param vote its vote, which has the versions of {@code cib} and {@code status}
   * @param cib its configuration; null unless it was requested
   * @param status its copy of the status; null unless it was requested
   * @param acknowledged the number of its last report known to be acknowledged by a leader
   * @param reports its unacknowledged reports, oldest first
   * @param pendingActions the keys of the actions pending on it
   * @param fenceCalls the fencings that it is still performing
   * @param holds the resources that may be active on it, after all of its reports
   * @param file the members and the quorum settings in its own file; null until it is upgraded from
   *     0.4
   * @param silencesMs when it last heard from each node, as in {@code Contacts}; null until it is
   *     upgraded from 0.4
   */
  record FetchResponse(
      long number,
      VoteResponse vote,
      @Nullable Element cib,
      @Nullable StatusSnapshot status,
      long acknowledged,
      List<Report> reports,
      List<String> pendingActions,
      List<FenceCall> fenceCalls,
      List<Hold> holds,
      @Nullable Settings file,
      @Nullable Map<String, Long> silencesMs)
      implements MemberMessage {
    public FetchResponse {
      Require.present(vote, "vote");
      if (cib != null) {
        NodeRecords.of(Require.document(cib, "cib"));
      }
      reports = Require.all(reports, "reports");
      pendingActions = Require.all(pendingActions, "pendingActions");
      fenceCalls = Require.copyOrEmpty(fenceCalls, "fenceCalls"); // Release 0.4.0 omits it.
      holds = Require.all(holds, "holds");
      silencesMs = silencesMs == null ? null : Require.all(silencesMs, "silencesMs");
    }

    /** Returns a copy with a repetition of the vote, whose send time is more recent. */
    public FetchResponse withVote(VoteResponse repeated) {
      return new FetchResponse(
          number,
          repeated,
          cib,
          status,
          acknowledged,
          reports,
          pendingActions,
          fenceCalls,
          holds,
          file,
          silencesMs);
    }

    /** Returns the number of the sender's last report. */
    public long lastReport() {
      return acknowledged + reports.size();
    }
  }

  /** Tells a candidate that the sender will grant its vote as soon as the vote is persisted. */
  record VotePending(long term) implements MemberMessage {
    public VotePending {
      Require.term(term, "term");
    }
  }

  /**
   * Rejects a vote request.
   *
   * @param votedTerm the highest term in which the sender has voted, possibly for itself
   * @param leader the leader that the sender follows; null if none
   */
  record VoteRejection(long term, long votedTerm, @Nullable String leader, String reason)
      implements MemberMessage {
    public VoteRejection {
      Require.term(votedTerm, "votedTerm");
    }
  }

  /**
   * The leader's heartbeat.
   *
   * @param sentMs the send time on the leader's clock; echoed in {@link HeartbeatResponse}
   * @param followers the names of all followers, including the leader
   * @param quorate whether the followers have quorum
   * @param allMembersSeen whether all members have been seen connected at once
   * @param version the version of the active configuration
   * @param statusNumber the number of the last {@link StatusUpdate} in this term; 0 if none has
   *     been sent
   * @param fencingTargets the nodes being fenced, which must stop feeding their watchdogs
   * @param lossDetectionMs the cluster-wide loss detection time, which the receivers adopt
   * @param watchdogsReleased whether a committed configuration disables watchdog fencing
   * @param respondedMs when each follower sent the last response that the leader has received, on
   *     the follower's clock, by service instance. It shows the follower how old this heartbeat can
   *     be.
   * @param survivor the member that fences first if two members lose contact; null if none does
   * @param watchesExecutors whether executors must answer, so that their silence is noticed early
   */
  record Heartbeat(
      long term,
      long sentMs,
      List<String> followers,
      boolean quorate,
      boolean allMembersSeen,
      ConfigurationVersion version,
      long statusNumber,
      List<String> fencingTargets,
      long lossDetectionMs,
      boolean watchdogsReleased,
      Map<String, Long> respondedMs,
      @Nullable String survivor,
      boolean watchesExecutors)
      implements MemberMessage {
    public Heartbeat {
      if (!LossDetection.isValid(lossDetectionMs)) {
        throw new Require.InvalidFieldException(
            "invalid loss detection time '" + lossDetectionMs + "'");
      }
      Require.term(term, "term");
      followers = Require.all(followers, "followers");
      fencingTargets = Require.all(fencingTargets, "fencingTargets");

      respondedMs = Require.all(respondedMs, "respondedMs");
      Require.present(version, "version");
    }

    public LossDetection lossDetection() {
      return new LossDetection(lossDetectionMs);
    }

    /**
     * Returns until when this heartbeat counts for a follower, in ms on that follower's clock. That
     * is at most two leases after it was sent, however long its delivery took.
     */
    public long validUntilMs(String instance) {
      Long earliestSentMs = respondedMs.get(instance);
      return earliestSentMs == null
          ? Long.MIN_VALUE
          : earliestSentMs + 2 * lossDetection().leaseMs();
    }
  }

  /**
   * A follower's response to a {@link Heartbeat}.
   *
   * @param watchdogMs the timeout of its armed watchdog, in ms; 0 if it does not promise to
   *     self-fence
   * @param policyProblem why the follower cannot use the policies in its configuration; null if it
   *     can
   * @param recovering whether it is a non-voting follower because it has not caught up yet
   * @param received the number of the last {@link Replicate} of this term, even if it is not stored
   *     yet; 0 if there is none, and -1 if it was discarded
   * @param respondedMs the send time on its own clock; echoed in {@link Heartbeat}
   */
  record HeartbeatResponse(
      long term,
      long sentMs,
      String instance,
      long watchdogMs,
      @Nullable String policyProblem,
      boolean recovering,
      long received,
      long respondedMs)
      implements MemberMessage {
    public HeartbeatResponse {
      Require.name(instance, "instance");
    }
  }

  /** An executor's answer to a {@link Heartbeat} that asks for one. */
  record ExecutorHeartbeat() implements MemberMessage {}

  /** Reports that a fence device considers a silent node to be off. That is not a proof. */
  record PoweredOff(String node) implements MemberMessage {
    public PoweredOff {
      Require.name(node, "node");
    }
  }

  /**
   * Announces that the sender has no vote, because its disk was empty or restored from a backup.
   *
   * @param version the version of the configuration on its disk
   */
  record Recovering(String instance, ConfigurationVersion version) implements MemberMessage {
    public Recovering {
      Require.name(instance, "instance");
      Require.present(version, "version");
    }
  }

  /**
   * Restores the vote of a recovering member.
   *
   * @param term the sender's term
   * @param instance the service instance to readmit. Any other instance ignores the message,
   *     because the disk may have been lost again.
   * @param version the minimum configuration version that the receiver must have persisted
   */
  record Readmit(long term, String instance, ConfigurationVersion version)
      implements MemberMessage {
    public Readmit {
      Require.term(term, "term");
      Require.name(instance, "instance");
      Require.present(version, "version");
    }
  }

  /** Announces that the leader has stepped down, so that its followers elect a new one. */
  record Resign(long term, String reason) implements MemberMessage {}

  /**
   * Asks a follower to persist a configuration.
   *
   * @param number increases with each configuration that the leader sends in this term
   * @param cibTerm the term in which the configuration was written
   * @param cib the CIB without its status; null if {@code change} is sent instead
   */
  record Replicate(
      long term, long number, long cibTerm, @Nullable Element cib, @Nullable CibChange change)
      implements MemberMessage {
    public Replicate {
      if (change == null || cib != null) {
        NodeRecords.of(Require.document(cib, "cib"));
      }
    }

    public Replicate(long term, long number, long cibTerm, Element cib) {
      this(term, number, cibTerm, cib, null);
    }

    /** Returns the CIB of a message that has the whole of it. */
    public Element requireCib() {
      return Require.present(cib, "cib");
    }

    /** Returns this whole message as a change to an earlier one of the same term. */
    public Replicate relativeTo(Replicate base) {
      ElementPatch patch = ElementPatch.between(base.requireCib(), requireCib());
      return new Replicate(
          term,
          number,
          cibTerm,
          null,
          new CibChange(base.number, patch, requireCib().contentHash()));
    }

    /**
     * Returns this message with the whole CIB; empty if it is a change that does not fit.
     *
     * @param base the receiver's newest whole message, if any
     */
    public Optional<Replicate> resolve(@Nullable Replicate base) {
      if (change == null || cib != null) {
        return Optional.of(this);
      } else if (base == null || base.term != term || base.number != change.base()) {
        return Optional.empty();
      }
      try {
        Element result = change.patch().applyTo(base.requireCib().copy());
        return result.contentHash() == change.hash()
            ? Optional.of(new Replicate(term, number, cibTerm, result))
            : Optional.empty();
      } catch (CibException | Require.InvalidFieldException e) {
        return Optional.empty();
      }
    }
  }

  /**
   * A CIB as the difference from an earlier one.
   *
   * @param base the number of the {@link Replicate} to which the patch applies
   * @param hash the content hash of the result
   */
  record CibChange(long base, ElementPatch patch, int hash) {
    public CibChange {
      Require.present(patch, "patch");
    }
  }

  /**
   * Reports whether the sender persisted a configuration.
   *
   * @param problem null on success
   * @param hash the content hash of the sender's copy, to which it can apply a {@link CibChange}; 0
   *     if it has none
   */
  record ReplicateResponse(long term, long number, @Nullable String problem, int hash)
      implements MemberMessage {}

  /**
   * Asks whether the receiver, which may run a different software version, can use new policies.
   *
   * @param number the request number, echoed in {@link CheckPoliciesResponse}
   */
  record CheckPolicies(long term, long number, Element policies) implements MemberMessage {
    public CheckPolicies {
      Require.present(policies, "policies");
    }
  }

  /** Answers {@link CheckPolicies}. The problem is null if the sender can use the policies. */
  record CheckPoliciesResponse(long term, long number, @Nullable String problem)
      implements MemberMessage {}

  /** A full status snapshot, for a follower whose copy is missing or stale. */
  record FullStatus(StatusSnapshot status) implements MemberMessage {
    public FullStatus {
      Require.present(status, "status");
    }
  }

  /**
   * The first status of a term, for a follower whose previous copy the new leader also has.
   *
   * @param status the status, without the histories of the unchanged nodes
   * @param baseTerm the term of the common copy
   * @param baseNumber the number of the last update in that copy
   * @param unchangedNodes the nodes whose histories the follower takes from that copy
   */
  record InitialStatus(
      StatusSnapshot status, long baseTerm, long baseNumber, List<String> unchangedNodes)
      implements MemberMessage {
    public InitialStatus {
      Require.present(status, "status");
      unchangedNodes = Require.all(unchangedNodes, "unchangedNodes");
    }
  }

  /**
   * An incremental status update.
   *
   * @param number the sequence number, consecutive within the term
   * @param root the attributes of the CIB root element
   * @param removedNodes the names of the nodes whose status was removed
   * @param tickets the tickets if they changed; null otherwise
   * @param acknowledgements the acknowledgements that have changed, at most one for each node
   * @param notes the notes added since the previous update
   * @param fencings the most recent fencings if they changed; null otherwise
   * @param settled whether the leader has no pending actions or decisions
   * @param findings the results of background analysis if they changed; null otherwise
   * @param events the changes to the event history; null if there are none
   */
  record StatusUpdate(
      long term,
      long number,
      Element root,
      List<NodeChange> nodes,
      List<String> removedNodes,
      @Nullable Element tickets,
      List<ReportAck> acknowledgements,
      @Nullable List<String> notes,
      @Nullable List<Reply.Fencing> fencings,
      boolean settled,
      @Nullable Findings findings,
      @Nullable EventChanges events)
      implements MemberMessage {
    public StatusUpdate {
      Require.present(root, "root");
      nodes = Require.all(nodes, "nodes");
      removedNodes = Require.all(removedNodes, "removedNodes");
      acknowledgements = Require.all(acknowledgements, "acknowledgements");
      notes = notes == null ? null : Require.all(notes, "notes");
      fencings = fencings == null ? null : Require.all(fencings, "fencings");
    }
  }

  /** Requests a full status snapshot after the sender missed an update. */
  record Resync(long term) implements MemberMessage {}

  /**
   * Follows a snapshot on the bus. Its arrival shows that the snapshot is no longer in flight.
   *
   * @param number identifies the last snapshot sent to the receiver
   */
  record SnapshotProbe(long term, long number) implements MemberMessage {}

  /** Echoes a {@link SnapshotProbe}. */
  record SnapshotProbeResponse(long term, long number) implements MemberMessage {}

  /**
   * Carries a resource operation to a member or an executor.
   *
   * @param instance the service instance that the leader has admitted there. If it is null, the
   *     node only reports the action as missed, unless it has received it before.
   */
  record Dispatch(Effect.PerformOperation action, @Nullable String instance)
      implements MemberMessage {
    public Dispatch {
      Require.present(action, "action");
    }

    /** Returns the operation in a dispatch, or any other message unchanged. */
    public static Message unwrap(Message message) {
      return message instanceof Dispatch dispatch ? dispatch.action() : message;
    }
  }

  /** Asks a fencer to report a fencing as failed, unless it has received that request before. */
  record RecallFencing(Effect.FenceNode action) implements MemberMessage {
    public RecallFencing {
      Require.present(action, "action");
    }
  }

  /** Forwards a client's command to the leader. */
  record ForwardRequest(long id, Command command) implements MemberMessage {
    public ForwardRequest {
      Require.present(command, "command");
    }
  }

  /** The reply to a {@link ForwardRequest}. */
  record ForwardResponse(long id, Reply reply) implements MemberMessage {
    public ForwardResponse {
      Require.present(reply, "reply");
    }
  }

  /**
   * Reports an event on the sender's node.
   *
   * @param number the sequence number, which the leader acknowledges with {@link ReportAck}
   * @param targetInstance for a fencing, the instance that ran on the target when it began; null if
   *     unknown
   */
  record Report(String instance, long number, Event event, @Nullable String targetInstance)
      implements MemberMessage {
    public Report {
      Require.name(instance, "instance");
      Require.present(event, "event");
    }

    /** Returns whether the report concerns only the given node. */
    public boolean isAbout(String node) {
      return event instanceof Event.OperationFinished end
              && end.request().node().equals(node)
              && end.node().equals(node)
          || event instanceof Event.AttributeChanged change && change.node().equals(node);
    }
  }

  /**
   * Announces that a service instance was fenced. If that instance is still running, it must exit,
   * because its resources are being started elsewhere.
   */
  record FencedInstance(long term, String node, String instance) implements MemberMessage {
    public FencedInstance {
      Require.name(node, "node");
      Require.name(instance, "instance");
    }
  }

  /**
   * A follower's answer to {@code LetLeave}: the follower accepts no further actions. From then on,
   * its absence is not treated as a failure.
   *
   * @param holds the resources that it leaves running, for example because they are unmanaged
   */
  record LeaveRequest(long term, String instance, List<Hold> holds) implements MemberMessage {
    public LeaveRequest {
      holds = Require.all(holds, "holds");
      Require.name(instance, "instance");
    }
  }

  /**
   * Acknowledges a {@link LeaveRequest}; the follower may now exit.
   *
   * @param committed whether a quorum has stored what the follower leaves running, so that no
   *     leader relies on its self-fencing to stop those resources
   */
  record LeaveResponse(long term, String instance, boolean committed) implements MemberMessage {
    public LeaveResponse {
      Require.name(instance, "instance");
    }
  }

  /**
   * Registers an executor with a leader, as a {@link VoteResponse} does for a member. The executor
   * has already persisted this leader's term.
   *
   * @param instance distinguishes this run of its service from earlier ones
   * @param leaving whether it was asked to shut down
   * @param acknowledged the number of its last report known to be acknowledged by a leader
   * @param reports its unacknowledged reports, oldest first
   * @param busyResources the resources that have pending actions on the executor
   * @param holds the resources that may be active on the executor, after all of its reports
   */
  record RegisterExecutor(
      long term,
      String instance,
      boolean leaving,
      long acknowledged,
      List<Report> reports,
      List<String> busyResources,
      List<Hold> holds)
      implements MemberMessage {

    public RegisterExecutor {
      Require.term(term, "term");
      Require.name(instance, "instance");
      reports = Require.all(reports, "reports");
      busyResources = Require.all(busyResources, "busyResources");
      busyResources.forEach(id -> Require.name(id, "resource"));
      holds = Require.all(holds, "holds");
    }
  }

  /**
   * Confirms the registration of an executor, and acknowledges its reports.
   *
   * @param acknowledged the number of the last report that the leader has processed
   * @param noQuorumPolicy the no-quorum-policy that the executor applies if it loses the leader
   * @param storageFencing whether the cluster unfences nodes; null if the leader does not know yet
   * @param probed whether the executor has been probed for every resource that may run on it
   * @param stops how the executor stops resources without a leader; null if that is unchanged
   */
  record RegisterExecutorResponse(
      long term,
      String instance,
      long acknowledged,
      @Nullable String noQuorumPolicy,
      @Nullable Boolean storageFencing,
      boolean probed,
      @Nullable LeaderlessStops stops)
      implements MemberMessage {
    public RegisterExecutorResponse {
      Require.name(instance, "instance");
    }

    public RegisterExecutorResponse withStops(@Nullable LeaderlessStops other) {
      return new RegisterExecutorResponse(
          term, instance, acknowledged, noQuorumPolicy, storageFencing, probed, other);
    }
  }

  /**
   * How an executor stops its resources without a leader.
   *
   * @param unprotected the primitives that stop even if the no-quorum-policy is to freeze, sorted
   */
  record LeaderlessStops(StopOrder order, List<String> unprotected) {
    public LeaderlessStops {
      Require.present(order, "order");
      unprotected = Require.all(unprotected, "unprotected");
    }
  }

  /** Acknowledges the reports of an instance up to the given number. */
  record ReportAck(String node, String instance, long number) {
    public ReportAck {
      Require.name(node, "node");
      Require.name(instance, "instance");
    }
  }

  /**
   * The leader's view of a node's state.
   *
   * @param head the {@code node_state} element, without children
   * @param attributes the {@code transient_attributes} element; null if there is none
   * @param histories all {@code lrm_resource} elements
   * @param confirmedTerm the last term in which the node was known for certain to be up or down
   * @param confirmedNumber the number of the status update that confirmed the node's state
   */
  record NodeSnapshot(
      Element head,
      @Nullable Element attributes,
      List<Element> histories,
      long confirmedTerm,
      long confirmedNumber) {
    /** Orders copies of a node's state by when it was last confirmed. */
    public static final Comparator<NodeSnapshot> BY_CONFIRMATION =
        Comparator.comparingLong(NodeSnapshot::confirmedTerm)
            .thenComparingLong(NodeSnapshot::confirmedNumber);

    public NodeSnapshot {
      Require.name(new NodeState(Require.present(head, "head")).name(), "uname");
      histories = Require.all(histories, "histories");
    }

    public String name() {
      return membership().name();
    }

    /** Returns the state without its attributes and histories. It must not be modified. */
    public NodeState membership() {
      return new NodeState(head);
    }

    /** Returns a copy of the complete state. */
    public NodeState toState() {
      return NodeState.assemble(head, attributes, histories);
    }

    /** Returns a copy with other {@code lrm_resource} elements. */
    public NodeSnapshot withHistories(List<Element> others) {
      return new NodeSnapshot(head, attributes, others, confirmedTerm, confirmedNumber);
    }
  }

  /**
   * The changes to a node's state.
   *
   * @param head as in {@link NodeSnapshot}
   * @param attributes the {@code transient_attributes} element, even if unchanged; null if there is
   *     none
   * @param histories the changed {@code lrm_resource} elements
   * @param removedHistories the ids of the removed histories
   */
  record NodeChange(
      Element head,
      @Nullable Element attributes,
      List<Element> histories,
      List<String> removedHistories,
      long confirmedTerm,
      long confirmedNumber) {
    public NodeChange {
      Require.name(new NodeState(Require.present(head, "head")).name(), "uname");
      histories = Require.all(histories, "histories");
      removedHistories = Require.all(removedHistories, "removedHistories");
    }
  }

  /**
   * The changes to the event history.
   *
   * @param added the new {@code event} elements
   * @param removed the times of the removed entries, in ms since the Unix epoch
   */
  record EventChanges(List<Element> added, List<Long> removed) {
    public EventChanges {
      added = Require.all(added, "added");
      removed = Require.all(removed, "removed");
    }
  }

  /** A full snapshot of the cluster status. See {@link StatusUpdate} for the shared fields. */
  record StatusSnapshot(
      long term,
      long number,
      Element root,
      List<NodeSnapshot> nodes,
      @Nullable Element tickets,
      List<ReportAck> acknowledgements,
      List<String> notes,
      List<Reply.Fencing> fencings,
      boolean settled,
      Findings findings,
      List<Element> events) {
    public StatusSnapshot {
      Require.present(root, "root");
      nodes = Require.all(nodes, "nodes");
      acknowledgements = Require.all(acknowledgements, "acknowledgements");
      notes = Require.all(notes, "notes");
      fencings = Require.all(fencings, "fencings");
      Require.present(findings, "findings");
      events = Require.all(events, "events");
    }

    public Optional<NodeSnapshot> node(String name) {
      return nodes.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Returns a copy in which a function has replaced each node. */
    public StatusSnapshot mapNodes(UnaryOperator<NodeSnapshot> change) {
      List<NodeSnapshot> changed = nodes.stream().map(change).toList();
      return new StatusSnapshot(
          term,
          number,
          root,
          changed,
          tickets,
          acknowledgements,
          notes,
          fencings,
          settled,
          findings,
          events);
    }
  }
}
