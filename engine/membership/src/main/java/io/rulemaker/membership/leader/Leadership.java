package io.rulemaker.membership.leader;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ClusterMetadata;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.registry.RegistryInvariant;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.Followers;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.InitialStatuses;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A member's leadership in one term: begins and ends it, and routes inputs to the components that
 * {@link LeadershipFactory} has created.
 */
public record Leadership(
    LeaderContext context,
    Replication replication,
    ActionDispatcher dispatcher,
    ControlLoop loop,
    Partition partition,
    ReportHandler reports,
    MemberAdmission members,
    ExecutorAdmission executors,
    BlockedChangeResolver blockedChanges,
    CommandHandler commands,
    FollowerMessageHandler messages) {

  public Term term() {
    return context.term();
  }

  public FencingCoordinator fencings() {
    return context.fencings();
  }

  /** Returns the newest configuration that this leader has inherited or committed. */
  public MemberDocument document() {
    return context.committed().document();
  }

  private MemberContext member() {
    return context.member();
  }

  /** Takes over the state of earlier leaders, and sends the first heartbeat and status. */
  public void begin() {
    term().guard().begin(this::perform);
    Takeover start = context.start();
    adoptConfiguration(start);
    partition.count();
    List<Event> events = initialEvents(start);
    broadcastHeartbeat();
    context.control().recorder().begin(context.registry().guard()::holders);
    if (!member().quorum().counter().usesTwoNodeQuorum()) {
      replication.requestHousekeeping();
    }
    Effects effects = loop.step(events);
    sendInitialStatus(start);
    effects.all().forEach(loop::executeEffect);
    if (replication.idle()) {
      start
          .votes()
          .forEach(
              (node, state) -> replication.progress().sendCibIfStale(node, state.vote().version()));
    }
    replication.requestHousekeeping();
    loop.membership().updateRegistry();
    loop.publish();
  }

  private void adoptConfiguration(Takeover start) {
    MemberDocument document = start.document();
    if (document != member().disk().durable()) {
      member().disk().store(document.writtenIn(), document.requireCib(), problem -> {});
    }
    QuorumCounter counter = member().quorum().counter();
    start
        .votes()
        .forEach(
            (node, state) -> {
              // The vote of a member that is fencing itself conceals that it has seen its peer.
              if (!(counter.isFencingItself() && node.equals(member().self().name()))) {
                counter.setAllMembersSeen(node, state.vote().allMembersSeen());
              }
            });
    member().quorum().adopt(document);
    LocalNode self = member().self();
    // A longer time may never be committed, and the next leader would then not wait for it.
    Element cib = document.requireCib();
    long timeoutMs =
        member()
            .quorum()
            .metadataOf(cib)
            .nodes()
            .shortestLossDetectionMs(self.lossDetection(cib).ms());
    self.lease().use(new LossDetection(timeoutMs), self.nowMs());
  }

  /** Returns the initial membership event and the events that no leader has processed. */
  private List<Event> initialEvents(Takeover start) {
    start.acknowledgedReports().forEach(context.publisher()::acknowledge);
    List<Event> events = new ArrayList<>();
    events.add(start.membership(term().quorate()));
    events.addAll(context.promises().refresh());
    start.reports().forEach((node, open) -> events.addAll(reports.unprocessedEvents(node, open)));
    start.leavingFollowers().forEach(node -> events.add(new Event.ShutdownRequested(node)));
    return events;
  }

  private void sendInitialStatus(Takeover start) {

    StatusSnapshot status =
        context.control().startPublishing(start.before(), replication.isSettled());
    Followers followers = term().followers();
    followers.names().forEach(followers::markIntroduced);
    context.promises().collectFromNewFollowers();
    InitialStatuses messages = new InitialStatuses(status, start.sources());
    for (String node : followers.others()) {
      term()
          .snapshots()
          .sendStatus(node, messages.forVoter(requireNonNull(start.votes().get(node)).vote()));
    }
    member().localReports().acknowledged(member().replica().acknowledgements());
  }

  private void perform(LeaderWork work) {
    if (work instanceof LeaderWork.RunController step) {
      loop.run(step.events());
    } else if (work instanceof LeaderWork.ProcessReports received) {
      reports.process(received.batch());
    } else if (work instanceof LeaderWork.ApplyDecision decision) {
      loop.applyDecision(decision.plan());
    } else if (work instanceof LeaderWork.SendAction released) {
      dispatcher.sendIfAwaited(released.action());
    } else if (work instanceof LeaderWork.ExecuteCommand request) {
      commands.executeCommand(request.command(), request.client());
    } else if (work instanceof LeaderWork.SendReply response) {
      response.client().accept(response.reply());
    } else if (work instanceof LeaderWork.ApplyDampened due) {
      commands.dampening().apply(due.attribute());
    } else if (work instanceof LeaderWork.AdmitMember joining) {
      members.complete(joining.node(), joining.state());
    } else if (work instanceof LeaderWork.AdmitExecutor joining) {
      executors.complete(joining.node(), joining.request());
    } else {
      switch ((LeaderWork.Update) work) {
        case STATUS -> loop.publish();
        case REPLICATION -> loop.advanceReplication();
        case WATCHDOGS -> loop.updatePromises();
        case LOSS_DETECTION -> applyLossDetection();
      }
    }
  }

  /**
   * Switches to the committed loss detection time. The controller must receive the new
   * configuration first, because it derives watchdog wait times from the loss detection time.
   */
  private void applyLossDetection() {
    LocalNode self = member().self();
    LossDetection timeout = self.lossDetection(context.control().cib());
    if (!timeout.equals(self.lease().timeout())) {
      self.lease().use(timeout, self.nowMs());
      member().out().timer(Timers.HEARTBEAT, 0);
    }
    self.lease().confirm();
  }

  /** Handles the inputs that concern the controller and its decisions; ignores all others. */
  public void handleControllerInput(MemberInput input) {
    if (input instanceof MemberInput.Decided result) {
      loop.handleDecision(result);
    } else if (input instanceof MemberInput.DecisionFailed result) {
      loop.handleFailedDecision(result);
    } else if (input instanceof MemberInput.PoliciesLoaded) {
      if (context.policies().isOutdated()) {
        loop.submit(new Event.PoliciesChanged());
      }
    } else if (input instanceof MemberInput.ClockStepped) {
      // Date rules may evaluate differently after the clock change.
      loop.submit(new Event.ClockStepped());
    } else if (input instanceof MemberInput.Analyzed result) {
      context.publisher().findings(result.findings());
      loop.publish();
    }
  }

  /** Recounts the votes, because this member has failed to fence itself. */
  public void handleVoteRestored() {
    partition.handleVoteRestored();
  }

  /** Passes an expired timer to all components; only the one that set it reacts. */
  public void handleTimer(String name) {
    if (name.equals(Timers.HEARTBEAT)) {
      runPeriodicTasks();
    } else {
      commands.dampening().handleTimer(name);
      reports.handleTimer(name);
      executors.handleTimer(name);
      loop.handleTimer(name);
    }
  }

  private void runPeriodicTasks() {
    context.precedence().update();
    broadcastHeartbeat();
    commands.fencing().runPeriodicTasks();
    dispatcher.recallLost();
    context.policies().refreshProblems(term().followers().names());
    replication.agreement().checkPending();
    blockedChanges.check();
    context.files().reportDifferences();
    loop.commitIfStored(); // The wait for a disk that does not respond may have ended.
    if (!term().guard().isLeaseInDoubt() && !term().guard().isDeciding()) {
      loop.updatePromises();
    }
    if (context.control().isIdle()) {
      RegistryInvariant.check(
          context.registry(), context.term().followers(), context.control().cib());
    }
    loop.membership().advance();
    loop.membership().updateRegistry();
  }

  private void broadcastHeartbeat() {
    partition.dropUnresponsive();
    context.promises().applySettings();
    executors.inviteExecutors();
    term().broadcastHeartbeat();

    term().snapshots().probeAll(term().followers().others());
    replication.progress().resend();
    LocalNode self = member().self();
    member().out().timer(Timers.HEARTBEAT, self.lease().heartbeatMs(self.nowMs()));
  }

  /** Handles the timeout for confirming the lease. Returns true if the leader must step down. */
  public boolean handleLeaseTimeout() {
    if (term().resumeIfMinority()) {
      loop.catchUp();
    }
    return term().isLeaseUnconfirmed();
  }

  /** Handles the completion of a write to the leader's own disk. */
  public void handleLocalWrite() {
    if (replication.progress().pollLocalAcknowledgement()) {
      loop.commitIfStored();
    }
  }

  /**
   * Captures the CIB for clients without its status, including the root attributes that the
   * controller's copy lacks. The result builds a new copy on any thread.
   */
  public Supplier<Element> captureConfiguration() {
    Element committed = context.committed().cib();
    Element root = context.control().cib().copyWithoutChildren();
    context.policies().known().writeTo(root);
    NodeIndexes.copy(committed, root);
    UnconfirmedChange.copy(committed, root);
    ClusterMetadata.copyForClients(committed, root);
    root.set(CibVersion.WRITTEN, committed.get(CibVersion.WRITTEN));
    Element configuration = context.control().cib().child("configuration").copy();
    return () -> {
      Element cib = root.copy();
      cib.add(configuration.copy());
      return cib;
    };
  }

  /** Returns whether this node is shutting down and its resources have stopped. */
  public boolean isReadyToLeave() {
    return context.registry().leaveRequests().has(member().self().name());
  }

  /** Returns whether this node has completed its shutdown and may hand over the leadership. */
  public boolean isHandingOver() {
    return context.registry().leaveRequests().canExit();
  }

  /** Returns whether a quorum has stored what this node leaves running. */
  public boolean isLeaveCommitted() {
    return loop.membership().isLeaveCommitted(member().self().name());
  }

  /**
   * Returns whether to resign in favor of another leader. With {@code two_node}, a leader first
   * completes its fencing of that one, whose result it could not rely on afterwards.
   */
  public boolean yieldsTo(String rival, MemberMessage.Heartbeat heartbeat) {
    return term().isOutrankedBy(heartbeat)
        && !(term().hasConfirmedQuorum() && fencings().hasCalledDeviceFor(rival));
  }

  public void announceResignation(String reason) {
    member()
        .out()
        .sendAll(term().followers().others(), new MemberMessage.Resign(term().number(), reason));
  }

  /** Ends the leadership, and rejects pending configuration changes with the given reason. */
  public void end(String reason) {
    context.control().cancelTimers();
    fencings().end();
    term().end();
    member().self().tables().endTerm();
    commands.dampening().end();
    member().out().cancel(Timers.HEARTBEAT);
    member().witness().relinquish(term().number());
    replication.rejectAllQueued(Reply.Kind.NO_LEADER, reason);
  }
}
