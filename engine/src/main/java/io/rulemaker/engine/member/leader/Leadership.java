package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Effects;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.PolicyRecord;
import io.rulemaker.engine.control.WatchdogPromise;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberInput;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberMessage.Grant;
import io.rulemaker.engine.member.MemberMessage.StatusCopy;
import io.rulemaker.engine.member.MemberMessage.Taken;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.configuration.Replication;
import io.rulemaker.engine.member.configuration.WritingLeader;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.election.Election;
import io.rulemaker.engine.member.election.Takeover;
import io.rulemaker.engine.member.executor.AwaitedExecutors;
import io.rulemaker.engine.member.fencing.FencingCoordinator;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.member.status.StatusPublisher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A member's leadership in one epoch. Creates the leader's components, each of which depends only
 * on those created before it, and routes events to them.
 */
public final class Leadership implements WritingLeader {
  private final Core core;
  private final Term term;
  private final FencingCoordinator fencings;
  private final Replication replication;
  private final PolicySetSelector policies;
  private final StatusPublisher publisher;
  private final ControlLoop control;
  private final Dampening dampening;
  private final WatchdogPromises watchdogs;
  private final RegisteredExecutors attending;
  private final UnsentActions unsent;
  private final NodeRegistry registry;
  private final Executors executors;
  private final Partition partition;
  private final ReportHandler reports;
  private final MemberChanges memberChanges;
  private final VoterChanges voterChanges;
  private final ActionDispatcher orders;
  private final FollowerAdmission admission;
  private final BlockedChangeResolver blockedChanges;

  /**
   * Dispatches the actions deferred by components that are created before {@link ActionDispatcher}.
   */
  private final DeferredActionDispatcher late =
      new DeferredActionDispatcher() {
        @Override
        public void dispatchDeferred(PerformOperation order) {
          orders.dispatchDeferred(order);
        }

        @Override
        public void resubmitDeferred(PerformOperation order) {
          orders.resubmitDeferred(order);
        }
      };

  /**
   * Creates the leader's components; {@link #begin} starts the leadership.
   *
   * @param claimAgain starts an election in a new epoch, used when a node has promised a higher one
   */
  public Leadership(Core core, Election won, Takeover start, Runnable claimAgain) {
    long epoch = won.epoch();
    Map<String, Grant> grants = won.grants();
    this.core = core;
    this.fencings = new FencingCoordinator(core, start.before().fencings());
    this.term = new Term(core, epoch, fencings::targets, this::run, this::publish, this::order);
    this.replication =
        new Replication(this, core, epoch, term.followers(), start.document(), start.tickets());
    Set<String> alive = new HashSet<>(Set.of(core.settings.instance()));
    grants.values().forEach(grant -> alive.add(grant.instance()));
    this.policies = new PolicySetSelector(core, start.document().cib(), alive);
    this.publisher = new StatusPublisher(core.status, epoch);
    this.control =
        new ControlLoop(
            core,
            term,
            replication,
            fencings,
            publisher,
            policies,
            start.cib(),
            this::completed,
            this::carryOut);
    this.dampening = new Dampening(core, control, term::whenSure);
    this.watchdogs = new WatchdogPromises(core, term, control, start.document().cib());
    this.attending =
        new RegisteredExecutors(core, new AwaitedExecutors(start.registeredExecutors()));
    this.unsent = new UnsentActions(core, attending);
    this.registry =
        new NodeRegistry(core, term, control, replication, attending, unsent, start, late);
    this.executors =
        new Executors(core, term, control, registry, fencings, publisher, attending, start, late);
    this.partition =
        new Partition(core, term, control, replication, fencings, registry, claimAgain);
    FencingHandler fencer =
        new FencingHandler(
            core, term, control, registry, unsent, executors, attending, partition, fencings);
    this.reports = new ReportHandler(core, term, control, executors, attending, fencer, publisher);
    this.memberChanges = new MemberChanges(core, term, control, replication, registry, attending);
    this.voterChanges = new VoterChanges(core, term, control, replication, memberChanges);
    ProbedExecutors probed =
        new ProbedExecutors(core, epoch, control.controller(), attending, publisher);
    this.orders =
        new ActionDispatcher(
            core, term, control, registry, executors, fencer, voterChanges, probed);
    this.admission =
        new FollowerAdmission(
            core, term, control, replication, fencings, registry, partition, reports, start);
    this.blockedChanges = new BlockedChangeResolver(core, term, control, replication, fencings);
    term.followers().add(core.node(), core.settings.instance(), core.nowMs());
    grants.forEach((node, grant) -> term.followers().add(node, grant.instance(), won.beganMs()));
  }

  /** Starts the leadership. */
  public void begin(Takeover start, Map<String, Grant> grants) {
    if (start.document() != core.disk.durable()) {
      core.disk.keep(start.document().writtenIn(), start.document().cib(), problem -> {});
    }
    grants.values().stream()
        .filter(Grant::sawAll)
        .forEach(grant -> core.votes.recordAllMembersSeen());
    core.adopt(start.document().cib(), replication.order());
    core.lease.use(core.failureTimeout(start.document().cib()), core.nowMs());
    partition.count();
    start.taken().forEach(publisher::took);
    start.acknowledgedExecutorReports().forEach(publisher::took);
    publisher.took(new Taken(core.node(), core.settings.instance(), core.reports.taken()));
    grants.forEach(reports::recordProcessedReports);
    List<Event> events = new ArrayList<>();
    events.add(start.membership(quorate()));
    events.addAll(watchdogs.restore());
    start.reports().forEach((node, open) -> events.addAll(reports.fresh(node, open)));
    grants.forEach(
        (node, grant) -> {
          if (grant.leaving()) {
            events.add(new Event.ShutdownRequested(node));
          }
        });
    if (core.leaving()) {
      events.add(new Event.ShutdownRequested(core.node()));
    }
    broadcastHeartbeat();
    control.recorder().begin();
    if (!core.votes.usesTwoNodeQuorum()) {
      replication.settle();
    }
    var effects = control.step(events);
    registry.begun();
    executors.await(start.patienceMs());
    StatusCopy all = control.startPublishing(start.before());
    term.followers().names().forEach(term.followers()::introduce);
    WatchdogPromises.collectNewPromises(core);
    core.out.sendAll(term.followers().others(), new MemberMessage.StatusFull(all));
    core.reports.taken(core.status.taken());
    effects.all().forEach(orders::carryOut);
    if (replication.idle()) {
      grants.forEach((node, grant) -> replication.copies().sendCibIfStale(node, grant.document()));
      replication.settle();
    }
    registry.reevaluate();
    publish();
  }

  /** Sends a heartbeat and runs periodic tasks. */
  public void beat() {
    control.beat();
    broadcastHeartbeat();
    policies.usableBy(core.node(), core.policyProblem());
    policies.retainProblemsOf(term.followers().names());
    replication.agreement().look();
    blockedChanges.check();
    voterChanges.reevaluate();
    registry.reevaluate();
  }

  private void broadcastHeartbeat() {
    partition.dropUnresponsive();
    maybeReleaseWatchdogs();
    executors.notifyUnregistered();
    term.followers().beat(term.hasConfirmedQuorum(), replication.order());
    watchdogs.review();
    replication.copies().repeat();
    core.out.timer(Timers.HEARTBEAT, core.lease.heartbeatMs(core.nowMs()));
  }

  private void maybeReleaseWatchdogs() {
    if (watchdogs.maybeReleasePromises(replication.order().writtenIn() == epoch())) {
      core.out.timer(Timers.HEARTBEAT, 0);
    }
  }

  /** Handles a follower's heartbeat response. */
  void alive(String node, MemberMessage.Alive message) {
    term.followers().alive(node, message);
    new Readmission(core, term, replication, partition).reported(node, message);
    term.guard().answered();
    watchdogs.answered(node, message);
    policies.usableBy(node, message.policyProblem());
  }

  /** Handles the {@code Grant} of a joining node. */
  public void joined(String node, Grant grant) {
    // Do not admit a member that is about to be removed from the list: it would be lost and fenced.
    if (grant.epoch() == epoch() && leads() && !memberChanges.isOver(node)) {
      admission.joined(node, grant);
    }
  }

  /** Handles a failed decision. */
  public void undecided(MemberInput.Undecided answer) {
    if (control.undecided(answer)) {
      registry.reevaluate();
    }
  }

  /** Handles a decision made by policies in shadow mode. */
  public void handleShadowDecision(MemberInput.ShadowDecided news) {
    publisher.shadow(news, core.wallMs());
    publish();
  }

  /** Handles the predicted impact of each failure, simulated on a copy of the cluster. */
  public void handleSurvivalResult(MemberInput.SurvivalFound news) {
    publisher.survival(news.survival());
    publish();
  }

  /** Handles a timer of the controller or of one of the components. */
  public void timer(String name) {
    if (!dampening.timer(name) && !executors.timer(name)) {
      orders.timer(name);
    }
  }

  /** Passes events to the controller that were deferred until the lease was known to be valid. */
  private void run(List<Event> news) {
    control.run(news);
  }

  private DocumentOrder order() {
    return replication.order();
  }

  /** Adds the derived events for executors to a list of events. */
  private List<Event> completed(List<Event> news) {
    List<Event> events = executors.completed(news.stream().map(this::withoutLostQuorum).toList());
    for (Event event : events) {
      if (event instanceof Event.FencingFinished fencing
          && fencing.confirmsTargetDown()
          && !attending.has(fencing.request().target())) { // otherwise it has rebooted since
        registry.recordExecutorDown(fencing.request().target());
      }
    }
    return events;
  }

  /** A deferred event may still report a quorum that was lost while it waited. */
  private Event withoutLostQuorum(Event event) {
    return event instanceof Event.MembershipChanged change && change.quorate() && !term.quorate()
        ? new Event.MembershipChanged(
            change.leader(),
            change.joined(),
            change.lost(),
            change.left(),
            false,
            change.histories())
        : event;
  }

  /** Executes the controller's effects. Rejects deferred actions if a new decision is due. */
  private void carryOut(Effects effects) {
    effects.all().forEach(orders::carryOut);
    maybeReleaseWatchdogs();
    executors.checkConnections();
    publish();
    replication.proceed();
    registry.reevaluate();
    if (control.controller().waits()) {
      List<PerformOperation> waiting = executors.takeBack();
      waiting.addAll(registry.barrier().takeBack());
      unsent.takeBack(waiting);
    }
    List<Event> answers = unsent.drainResults();
    if (!answers.isEmpty()) {
      control.take(answers);
    }
  }

  public long epoch() {
    return term.epoch();
  }

  /** Returns the {@code Term}, which holds the epoch, the followers and the quorum state. */
  public Term term() {
    return term;
  }

  /** Returns the loop that runs the controller. */
  public ControlLoop control() {
    return control;
  }

  public ReportHandler reports() {
    return reports;
  }

  public Partition partition() {
    return partition;
  }

  public Executors executors() {
    return executors;
  }

  public FencingCoordinator fencings() {
    return fencings;
  }

  RegisteredExecutors attending() {
    return attending;
  }

  Replication replication() {
    return replication;
  }

  Dampening dampening() {
    return dampening;
  }

  FollowerAdmission admission() {
    return admission;
  }

  NodeRegistry registry() {
    return registry;
  }

  PolicySetSelector policies() {
    return policies;
  }

  MemberChanges memberChanges() {
    return memberChanges;
  }

  @Override
  public boolean quorate() {
    return term.quorate();
  }

  /** Returns whether this leadership is still active. */
  @Override
  public boolean leads() {
    return term.lasts();
  }

  /** Returns whether fencing is enabled, as of the last decision. */
  @Override
  public boolean fences() {
    return control.fences();
  }

  @Override
  public boolean othersAreDown() {
    return registry.othersAreDown();
  }

  @Override
  public Set<String> nodesToRegister() {
    return registry.wanted();
  }

  @Override
  public Map<String, WatchdogPromise> watchdogPromises() {
    return watchdogs.promisesToPersist();
  }

  @Override
  public PolicyRecord policyRecord() {
    return policies.known();
  }

  @Override
  public void complete(Element configuration) {
    Housekeeping.complete(
        configuration, term.followers().names(), attending.names(), control, core);
  }

  /** Continues pending work after a configuration change has been committed. */
  @Override
  public void committed() {
    term.whenSure(this::applyFailureTimeout);
    voterChanges.reevaluate();
    registry.reevaluate();
    publish();
  }

  /** Runs after the controller has the new configuration, from which it derives watchdog waits. */
  private void applyFailureTimeout() {
    FailureTimeout timeout = core.failureTimeout(control.cib());
    if (!timeout.equals(core.lease.timeout())) {
      core.lease.use(timeout, core.nowMs());
      core.out.timer(Timers.HEARTBEAT, 0);
    }
  }

  @Override
  public void note(String text) {
    control.note(text);
  }

  @Override
  public void take(Event event) {
    control.take(event);
  }

  @Override
  public void whenSure(Runnable work) {
    term.whenSure(work);
  }

  /** Sends status changes to the followers, ahead of any actions that result from them. */
  @Override
  public void publish() {
    control.publish();
  }

  /** Returns whether this node is shutting down and its resources have stopped. */
  public boolean isReadyToLeave() {
    return registry.leaveRequests().has(core.node());
  }

  /**
   * Returns whether this node is shutting down, its resources have stopped, and another member may
   * take over.
   */
  public boolean isHandingOver() {
    return registry.leaveRequests().canExit();
  }

  /** Ends the leadership. Pending configuration changes are rejected with {@code why}. */
  public void end(String why) {
    orders.end();
    term.end();
    dampening.end();
    core.out.cancel(Timers.HEARTBEAT);
    core.witness.relinquish(epoch());
    replication.rejectAllQueued(Reply.Kind.NO_LEADER, why);
  }
}
