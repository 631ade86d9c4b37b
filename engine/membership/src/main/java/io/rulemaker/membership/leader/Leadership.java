package io.rulemaker.membership.leader;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.AlertSource;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.DuplicateFilter;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.Reports;
import io.rulemaker.membership.core.Watchdogs;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.election.Election;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.control.PolicySetSelector;
import io.rulemaker.membership.leader.executors.Acknowledgements;
import io.rulemaker.membership.leader.executors.ProbedExecutors;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.leader.executors.StartBarrier;
import io.rulemaker.membership.leader.executors.UnprobedExecutors;
import io.rulemaker.membership.leader.registry.ExecutorShutdowns;
import io.rulemaker.membership.leader.registry.LeaveRequestTracker;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.RegistrationBarrier;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.DocumentBuilder;
import io.rulemaker.membership.leader.replication.MemberChanges;
import io.rulemaker.membership.leader.replication.PolicyAgreement;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.leader.replication.ReplicationProgress;
import io.rulemaker.membership.leader.replication.VoterChanges;
import io.rulemaker.membership.leader.replication.WriteQuorum;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Followers;
import io.rulemaker.membership.lease.Heartbeats;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.rules.PolicySet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A member's leadership in one term. Creates the leader's components, each of which calls only
 * those created before it, and routes inputs to them.
 */
public final class Leadership {
  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final Quorum quorum;
  private final WitnessVote witness;
  private final StatusReplica replica;
  private final Reports localReports;
  private final LocalPolicies localPolicies;
  private final Takeover start;
  private final CommittedCib committed;
  private final FencingCoordinator fencings;
  private final Term term;
  private final PolicySetSelector policies;
  private final StatusPublisher publisher;
  private final LeaderController control;
  private final RegisteredExecutors registered;
  private final NodeRegistry registry;
  private final WatchdogPromises promises;
  private final Replication replication;
  private final MemberChanges memberChanges;
  private final ProbedExecutors probed;
  private final ControlLoop loop;
  private final Executors executors;
  private final Partition partition;
  private final ReportHandler reports;
  private final FollowerAdmission admission;
  private final BlockedChangeResolver blockedChanges;
  private final Dampening dampening;
  private final CommandHandler commands;
  private final FollowerMessageHandler messages;

  /** Creates the leadership that follows an election. */
  public interface Factory {
    /**
     * Creates a leadership that has not begun yet.
     *
     * @param campaign starts a re-election immediately, when the leader needs a new term
     */
    Leadership create(Election won, Runnable campaign);
  }

  public Leadership(
      LocalNode self,
      Outbox out,
      Disk disk,
      MemberView view,
      Quorum quorum,
      WitnessVote witness,
      Watchdogs watchdog,
      StatusReplica replica,
      Reports localReports,
      LocalActions localActions,
      LocalPolicies localPolicies,
      AlertSource alerts,
      PolicySet rules,
      DuplicateFilter forwarded,
      Election won,
      Runnable campaign) {
    this.self = self;
    this.out = out;
    this.disk = disk;
    this.quorum = quorum;
    this.witness = witness;
    this.replica = replica;
    this.localReports = localReports;
    this.localPolicies = localPolicies;
    long termNumber = won.term();
    start =
        new Takeover(
            self,
            disk,
            view,
            quorum,
            replica,
            localReports,
            localActions,
            won.newestDocument(),
            won.votes());
    committed = new CommittedCib(start.document());
    fencings =
        new FencingCoordinator(self, out, disk, view, localActions, start.before().fencings());
    Followers followers = new Followers(self);
    followers.add(self.name(), self.instance(), self.nowMs());
    won.votes().forEach((node, vote) -> followers.add(node, vote.instance(), won.startedMs()));
    Heartbeats heartbeats =
        new Heartbeats(
            self,
            out,
            disk,
            view,
            quorum,
            witness,
            replica,
            termNumber,
            followers,
            committed,
            fencings);
    term = new Term(self, out, view, quorum, witness, termNumber, followers, heartbeats);

    // The controller, and what the leader knows about the nodes.
    policies =
        new PolicySetSelector(
            self, localPolicies, committed.cib(), Set.copyOf(followers.instances().values()));
    publisher = new StatusPublisher(replica, termNumber);
    control =
        new LeaderController(
            self,
            out,
            view,
            localReports,
            localPolicies,
            rules,
            term,
            fencings,
            publisher,
            policies,
            start.cib());
    UnprobedExecutors unprobed = new UnprobedExecutors(self, control);
    registered = new RegisteredExecutors(view, unprobed, start);
    RegistrationBarrier barrier = new RegistrationBarrier(view, term, control, registered);
    LeaveRequestTracker leaveRequests = new LeaveRequestTracker(self, out, term, committed);
    registry =
        new NodeRegistry(
            view,
            quorum,
            term,
            committed,
            control,
            registered,
            barrier,
            leaveRequests,
            start.lost());
    promises = new WatchdogPromises(self, out, view, quorum, watchdog, term, committed, control);

    // What the control loop drives.
    DocumentBuilder builder =
        new DocumentBuilder(self, quorum, term, control, registered, registry, promises, policies);
    WriteQuorum writeQuorum = new WriteQuorum(quorum, witness, term, control, registry);
    ReplicationProgress progress =
        new ReplicationProgress(self, out, disk, termNumber, followers, control);
    PolicyAgreement agreement =
        new PolicyAgreement(self, out, localPolicies, termNumber, followers);
    replication =
        new Replication(
            self,
            quorum,
            term,
            committed,
            control,
            builder,
            writeQuorum,
            progress,
            agreement,
            registry,
            promises,
            policies,
            start.tickets());
    memberChanges =
        new MemberChanges(
            view, quorum, term, committed, control, replication, registry, registered);
    VoterChanges voterChanges =
        new VoterChanges(self, quorum, witness, term, control, replication, memberChanges);
    StartBarrier startBarrier = new StartBarrier(self, view, unprobed, registered);
    ExecutorActionRouter router = new ExecutorActionRouter(self, out, registered, barrier);
    ActionDispatcher dispatcher =
        new ActionDispatcher(
            self,
            out,
            view,
            localActions,
            term,
            control,
            replication,
            registry,
            registered,
            startBarrier,
            router,
            fencings);
    ExecutorShutdowns shutdowns =
        new ExecutorShutdowns(out, view, term, control, registry, unprobed);
    probed =
        new ProbedExecutors(self, out, termNumber, control.controller(), registered, publisher);
    DerivedEvents derived = new DerivedEvents(term, registered, router, registry);
    loop =
        new ControlLoop(
            self,
            out,
            term,
            control,
            derived,
            dispatcher,
            replication,
            registry,
            promises,
            voterChanges,
            memberChanges,
            shutdowns,
            probed);

    // What feeds the control loop.
    Acknowledgements acknowledgements =
        new Acknowledgements(self, out, termNumber, control, publisher, registered);
    executors =
        new Executors(
            self,
            out,
            view,
            term,
            control,
            registry,
            fencings,
            publisher,
            registered,
            unprobed,
            startBarrier,
            router,
            dispatcher,
            shutdowns,
            acknowledgements,
            loop,
            start.startupFencing());
    partition =
        new Partition(
            self,
            view,
            quorum,
            witness,
            term,
            replication,
            fencings,
            registry,
            dispatcher,
            loop,
            campaign);
    FencingHandler fencingResults =
        new FencingHandler(
            self,
            out,
            view,
            term,
            registered,
            fencings,
            loop,
            acknowledgements,
            executors,
            partition);
    reports =
        new ReportHandler(
            out,
            alerts,
            term,
            publisher,
            control,
            registered,
            startBarrier,
            shutdowns,
            loop,
            acknowledgements,
            executors,
            fencingResults);
    admission =
        new FollowerAdmission(
            self,
            out,
            disk,
            quorum,
            replica,
            term,
            committed,
            replication,
            fencings,
            registry,
            promises,
            loop,
            partition,
            reports,
            !start.assumedDown().isEmpty());
    blockedChanges =
        new BlockedChangeResolver(quorum, term, committed, control, loop, replication, fencings);
    dampening = new Dampening(out, term, control, loop);
    commands =
        new CommandHandler(
            self,
            term,
            control,
            policies,
            registered,
            registry,
            replication,
            memberChanges,
            fencings,
            loop,
            partition,
            dampening);
    Readmission readmission = new Readmission(out, quorum, term, committed, replication, partition);
    messages =
        new FollowerMessageHandler(
            out,
            view,
            forwarded,
            term,
            policies,
            promises,
            registered,
            replication,
            loop,
            executors,
            partition,
            reports,
            admission,
            readmission,
            commands);
  }

  /** Takes over the state of earlier leaders, and sends the first heartbeat and status. */
  public void begin() {
    Map<String, VoteResponse> votes = start.votes();
    if (start.document() != disk.durable()) {
      disk.store(start.document().writtenIn(), start.document().cib(), problem -> {});
    }
    if (votes.values().stream().anyMatch(VoteResponse::allMembersSeen)) {
      quorum.counter().recordAllMembersSeen();
    }
    quorum.adopt(start.document());
    self.lease().use(self.failureTimeout(start.document().cib()), self.nowMs());
    partition.count();
    List<Event> events = initialEvents(votes);
    broadcastHeartbeat();
    control.recorder().begin();
    if (!quorum.counter().usesTwoNodeQuorum()) {
      replication.requestHousekeeping();
    }
    Effects effects = loop.step(events);
    registry.recordStarted();
    executors.await(start.timeoutMs());
    StatusSnapshot status = control.startPublishing(start.before(), replication.isSettled());
    term.followers().names().forEach(term.followers()::markIntroduced);
    promises.collectFromNewFollowers();
    out.sendAll(term.followers().others(), new MemberMessage.FullStatus(status));
    localReports.acknowledged(replica.acknowledgements());
    effects.all().forEach(loop::executeEffect);
    if (replication.idle()) {
      votes.forEach((node, vote) -> replication.progress().sendCibIfStale(node, vote.version()));
      replication.requestHousekeeping();
    }
    loop.updateRegistry();
    loop.publish();
  }

  /** Returns the membership, and everything that happened while there was no leader. */
  private List<Event> initialEvents(Map<String, VoteResponse> votes) {
    start.acknowledgedReports().forEach(publisher::acknowledge);
    start.acknowledgedExecutorReports().forEach(publisher::acknowledge);
    publisher.acknowledge(new ReportAck(self.name(), self.instance(), localReports.acknowledged()));
    votes.forEach(reports::recordProcessedReports);
    List<Event> events = new ArrayList<>();
    events.add(start.membership(term.quorate()));
    events.addAll(promises.restore());
    start.reports().forEach((node, open) -> events.addAll(reports.unprocessedEvents(node, open)));
    votes.forEach(
        (node, vote) -> {
          if (vote.leaving()) {
            events.add(new Event.ShutdownRequested(node));
          }
        });
    if (self.isLeaving()) {
      events.add(new Event.ShutdownRequested(self.name()));
    }
    return events;
  }

  /** Handles a timer; each component ignores the timers of the others. */
  public void handleTimer(String name) {
    if (name.equals(Timers.HEARTBEAT)) {
      runPeriodicTasks();
    } else {
      dampening.timer(name);
      executors.handleTimer(name);
      probed.handleTimer(name);
      control.handleTimer(name).ifPresent(loop::submit);
    }
  }

  private void runPeriodicTasks() {
    control.checkDecisionTime();
    broadcastHeartbeat();
    policies.usableBy(self.name(), localPolicies.loaded().problem());
    policies.retainProblemsOf(term.followers().names());
    replication.agreement().checkPending();
    blockedChanges.check();
    loop.advanceMembership();
    loop.updateRegistry();
  }

  private void broadcastHeartbeat() {
    partition.dropUnresponsive();
    promises.releaseIfUnused();
    executors.notifyUnregistered();
    term.broadcastHeartbeat();
    promises.recordOwn().ifPresent(loop::submitPromise);
    for (String member : promises.extendToLease()) {
      promises.extendInStatus(member).ifPresent(loop::submitPromise);
    }
    replication.progress().resend();
    out.timer(Timers.HEARTBEAT, self.lease().heartbeatMs(self.nowMs()));
  }

  /** Handles the timeout for confirming the lease; returns whether the leader must step down. */
  public boolean handleLeaseTimeout() {
    if (term.resumeIfMinority()) {
      loop.catchUp();
    }
    return term.isLeaseUnconfirmed();
  }

  public void handleViewChange() {
    partition.handleViewChange();
    executors.handleViewChange();
  }

  public void handleExecutorViewChange() {
    executors.handleViewChange();
  }

  /** Handles the completion of a write to the leader's own disk. */
  public void handleLocalWrite() {
    if (replication.progress().pollLocalAcknowledgement()) {
      loop.commitIfStored();
    }
  }

  /** Handles a vote that arrives after the election. */
  public void admit(String node, VoteResponse vote) {
    // Do not admit a member that is about to be removed from the list: it would be lost and fenced.
    if (vote.term() == term.number() && term.isActive() && !memberChanges.isRemovalFinal(node)) {
      admission.admit(node, vote);
    }
  }

  /** Handles a decision made by policies in shadow mode. */
  public void handleShadowDecision(MemberInput.ShadowDecided result) {
    publisher.shadow(result, self.wallMs());
    loop.publish();
  }

  /** Handles the predicted impact of each failure, simulated on a copy of the cluster. */
  public void handleSurvivalResult(MemberInput.SurvivalFound result) {
    publisher.survival(result.survival());
    loop.publish();
  }

  /** Returns a copy of the CIB for clients, with the entries that the controller does not have. */
  public Element cibForClients() {
    Element cib = control.cib().copy();
    policies.known().writeTo(cib);
    UnconfirmedChange.copy(committed.cib(), cib);
    Members.copy(committed.cib(), cib);
    return cib.set(CibVersion.WRITTEN, committed.cib().get(CibVersion.WRITTEN));
  }

  public Term term() {
    return term;
  }

  public ControlLoop loop() {
    return loop;
  }

  public Partition partition() {
    return partition;
  }

  public FencingCoordinator fencings() {
    return fencings;
  }

  public CommandHandler commands() {
    return commands;
  }

  public FollowerMessageHandler messages() {
    return messages;
  }

  public boolean hasExecutor(String node) {
    return registered.has(node);
  }

  /** Returns whether this node is shutting down and its resources have stopped. */
  public boolean isReadyToLeave() {
    return registry.leaveRequests().has(self.name());
  }

  /** Returns whether this node is ready to leave, and another member may take over. */
  public boolean isHandingOver() {
    return registry.leaveRequests().canExit();
  }

  public void announceResignation(String reason) {
    out.sendAll(term.followers().others(), new MemberMessage.Resign(term.number(), reason));
  }

  /** Ends the leadership, and rejects pending configuration changes with the given reason. */
  public void end(String reason) {
    control.cancelTimers();
    term.end();
    dampening.end();
    out.cancel(Timers.HEARTBEAT);
    witness.relinquish(term.number());
    replication.rejectAllQueued(Reply.Kind.NO_LEADER, reason);
  }
}
