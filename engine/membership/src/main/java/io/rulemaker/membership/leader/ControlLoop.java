package io.rulemaker.membership.leader;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.MemberChanges;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.leader.replication.VoterChanges;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;

/**
 * Passes events to the leader's controller, executes its effects, and resumes the work that those
 * effects unblock. Other components return follow-up events instead of calling back, so this is the
 * only class that re-enters the controller.
 */
public final class ControlLoop {
  private final LocalNode self;
  private final Outbox out;
  private final Term term;
  private final LeaderController control;
  private final ReconnectPause pause;
  private final ActionDispatcher dispatcher;
  private final Replication replication;
  private final NodeRegistry registry;
  private final WatchdogPromises promises;
  private final FencingCoordinator fencings;
  private final VoterChanges voterChanges;
  private final MemberChanges memberChanges;
  private final Acknowledgements acknowledgements;
  private final HolderResolver holders;
  private final Holdings localHoldings;

  ControlLoop(
      LeaderContext leader,
      ActionDispatcher dispatcher,
      Replication replication,
      MemberChanges memberChanges,
      Acknowledgements acknowledgements) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.term = leader.term();
    this.control = leader.control();
    this.pause = new ReconnectPause(leader);
    this.dispatcher = dispatcher;
    this.replication = replication;
    this.registry = leader.registry();
    this.promises = leader.promises();
    this.fencings = leader.fencings();
    this.voterChanges = new VoterChanges(leader, replication, memberChanges);
    this.memberChanges = memberChanges;
    this.acknowledgements = acknowledgements;
    this.holders = new HolderResolver(leader, dispatcher, pause);
    this.localHoldings = leader.member().localActions().holdings();
  }

  /** Runs the controller once the leader's lease is known to be valid. */
  void submit(Event event) {
    submit(List.of(event));
  }

  void submit(List<Event> events) {
    term.whenLeaseValid(() -> run(events));
  }

  /** Runs the controller now; the lease must be valid. */
  void run(List<Event> events) {
    publishAndExecute(step(events));
  }

  /** Runs a controller step; the caller must publish the status and execute the effects. */
  Effects step(List<Event> events) {
    return control.step(pause.addTo(holders.addTo(events.stream().map(this::prepare).toList())));
  }

  /** Applies an event to the registry just before the controller receives it. */
  private Event prepare(Event event) {
    // A node that is admitted again has rebooted since it was fenced.
    if (event instanceof Event.FencingFinished fencing
        && fencing.confirmsTargetDown()
        && !term.followers().has(fencing.request().target())) {
      registry.recordDown(fencing.request().target());
    }
    return event instanceof Event.MembershipChanged change
        ? registry.awaited().complete(registry.withStoppedMembers(change))
        : event;
  }

  /** Runs the work that was deferred, if the lease is valid. */
  void catchUp() {
    if (!term.guard().isLeaseInDoubt()) {
      out.cancel(Timers.CONFIRM_LEASE);
      if (term.guard().catchUp(this::run)) {
        publish();
      }
    }
  }

  void handleDecision(MemberInput.Decided result) {
    if (control.isAwaitingDecision(result.requestId())
        && control.acceptDecision(result.decision())) {
      term.guard().endDecision(() -> publishAndExecute(control.resumeWith(result.decision())));
      catchUp();
    }
  }

  void handleFailedDecision(MemberInput.DecisionFailed result) {
    if (!control.isAwaitingDecision(result.requestId())) {
      return;
    }
    if (control.retryFailedDecision(result)) {
      updateRegistry();
    } else {
      term.guard().endDecision(() -> publishAndExecute(control.resumeWithoutDecision()));
      catchUp();
    }
  }

  void handleTimer(String name) {
    acknowledgements.handleTimer(name);
    if (holders.handleTimer(name)) {
      submit(List.of());
    }
    control.handleTimer(name).map(dispatcher::handleTimer).ifPresent(this::submit);
    pause.handleTimer(name).ifPresent(this::submit);
  }

  HolderResolver holders() {
    return holders;
  }

  /** Sends status changes to the followers. */
  void publish() {
    control.publish(replication.isSettled());
  }

  /**
   * Returns whether the controller is idle and every pending configuration change, if any, is
   * blocked.
   */
  public boolean isSettled() {
    return control.isIdle() && replication.isSettled();
  }

  /**
   * Publishes the status and then executes the effects, so that followers receive a status change
   * before any resulting action.
   */
  private void publishAndExecute(Effects effects) {
    publish();
    execute(effects);
  }

  /** Executes effects, and then resumes the work that they have unblocked. */
  void execute(Effects effects) {
    effects.all().forEach(this::executeEffect);
    promises.releaseIfUnused();
    registry.forgetDeletedNodes();
    publish();
    advanceReplication();
    updateRegistry();
    if (control.controller().waits()) {
      dispatcher.withdrawDeferred();
    }
    boolean holdersChanged = holders.advance();
    List<Event> results = dispatcher.drainResults();
    if (holdersChanged || !results.isEmpty()) {
      submit(results);
    }
  }

  void executeEffect(Effect effect) {
    control.observe(effect);
    holders.observe(effect);
    acknowledgements.observe(effect);
    if (effect instanceof PerformOperation action && holders.needsProbeFirst(action)) {
      dispatcher.skip(action);
    } else if (effect instanceof PerformOperation action) {
      dispatcher.submit(action);
    } else if (effect instanceof FenceNode action) {
      dispatcher.fence(action);
    } else if (effect instanceof Effect.LetLeave permission) {
      if (!holders.awaitsProbe(permission.node())) {
        registry.leaveRequests().permit(permission);
        advanceMembership();
      }
    } else if (effect instanceof Effect.SetTimer timer) {
      control.setTimer(timer);
    } else if (effect instanceof Effect.Note note) {
      control.note(note.text());
    } else if (effect instanceof Effect.Decided decided) {
      registry.barrier().forgetExpired();
      registry.leaveRequests().forgetPermissions();
      out.add(new MemberOutput.Publish(decided));
      control.inputs().save(decided.transition());
    } else if (effect instanceof Effect.TransitionEnded ended) {
      out.add(new MemberOutput.Publish(ended));
    }
  }

  /**
   * Commits the current change if possible and starts the next. Call after followers, votes or
   * acknowledgements change.
   */
  void advanceReplication() {
    commitIfStored();
    replication.proceed();
  }

  /** Commits the configuration change in progress if enough members have persisted it. */
  void commitIfStored() {
    Replication.Commit commit = replication.commitIfStored();
    if (commit == null) {
      return;
    }
    commit.events().forEach(this::submit);
    if (commit.reply() != null) {
      // Reply only after the controller has the change, so that the client can read it back.
      term.whenLeaseValid(commit.reply());
    }
    replication.startNext();
    term.whenLeaseValid(this::applyLossDetection);
    advanceMembership();
    updateRegistry();
    publish();
  }

  /**
   * Switches to the configured loss detection time. The controller must receive the new
   * configuration first, because it derives watchdog wait times from the loss detection time.
   */
  private void applyLossDetection() {
    LossDetection timeout = self.lossDetection(control.cib());
    if (!timeout.equals(self.lease().timeout())) {
      self.lease().use(timeout, self.nowMs());
      out.timer(Timers.HEARTBEAT, 0);
    }
  }

  /** Requests an update of the configuration entries that the leader itself maintains. */
  void requestHousekeeping() {
    term.whenLeaseValid(replication::requestHousekeeping);
  }

  /** Records a node's new watchdog timeout in the status, and updates {@code have-watchdog}. */
  void submitPromise(Event change) {
    submit(change);
    requestHousekeeping();
  }

  /**
   * Performs the next voter change. If none is due, advances member removals and allows waiting
   * nodes to leave.
   */
  void advanceMembership() {
    if (voterChanges.advance()) {
      return;
    }
    if (term.hasConfirmedQuorum()) {
      for (String member : memberChanges.removals()) {
        memberChanges.advanceRemoval(member).ifPresent(this::submit);
      }
    }
    for (Effect.LetLeave permission : registry.leaveRequests().drainPermissions()) {
      if (permission.node().equals(self.name())) {
        handleLeaveRequest(self.name(), self.instance(), localHoldings.all());
      } else {
        out.send(permission.node(), permission);
      }
    }
  }

  /** Handles a follower's request to leave, which it repeats until it gets a response. */
  void handleLeaveRequest(String node, String instance, List<Hold> holds) {
    if (instance.equals(term.followers().instance(node))) {
      registry.recordLeft(node, holds);
      term.whenLeaseValid(this::publish);
      promises.withdrawIfLeftRunning(node);
      updateRegistry();
    }
  }

  /**
   * Updates the CIB's list of possibly active nodes, and releases the actions and leave requests
   * that were waiting for it.
   */
  void updateRegistry() {
    if (term.hasConfirmedQuorum()) {
      replication.writeRecords();
    }
    registry.announceMigrationTargets();
    dispatcher.releaseRegistered();
    registry
        .leaveRequests()
        .releaseUnlisted(replication.isSoleWriter(), replication.idle(), this::isLeaveCommitted);
    dispatcher.resumeExpired().ifPresent(this::submit);
  }

  /**
   * Returns whether neither this leader nor a later one relies on the self-fencing of a leaving
   * node to stop the resources that it leaves running.
   */
  boolean isLeaveCommitted(String node) {
    return replication.isUnregistered(node) && !fencings.targets().contains(node);
  }
}
