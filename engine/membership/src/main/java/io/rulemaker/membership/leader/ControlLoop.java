package io.rulemaker.membership.leader;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.MemberChanges;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes events to the leader's controller, executes its effects, and resumes the work that those
 * effects unblock. The components that it drives do not call back. They return follow-up events, or
 * pass {@link LeaderWork} to the term.
 */
public final class ControlLoop {
  private final Outbox out;
  private final Term term;
  private final LeaderController control;
  private final ReconnectPause pause;
  private final ActionDispatcher dispatcher;
  private final Replication replication;
  private final FencingCoordinator fencings;
  private final NodeRegistry registry;
  private final WatchdogPromises promises;
  private final MembershipUpdater membership;
  private final Acknowledgements acknowledgements;
  private final HolderResolver holders;

  ControlLoop(
      LeaderContext leader,
      ActionDispatcher dispatcher,
      Replication replication,
      MemberChanges memberChanges,
      Acknowledgements acknowledgements) {
    this.out = leader.member().out();
    this.term = leader.term();
    this.control = leader.control();
    this.pause = new ReconnectPause(leader);
    this.dispatcher = dispatcher;
    this.replication = replication;
    this.fencings = leader.fencings();
    this.registry = leader.registry();
    this.promises = leader.promises();
    this.membership = new MembershipUpdater(leader, dispatcher, replication, memberChanges);
    this.acknowledgements = acknowledgements;
    this.holders = new HolderResolver(leader, dispatcher, pause);
  }

  /** Runs the controller once the leader's lease is known to be valid. */
  void submit(Event event) {
    submit(List.of(event));
  }

  void submit(List<Event> events) {
    term.whenLeaseValid(new LeaderWork.RunController(events));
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
    if (event instanceof Event.MembershipChanged change && !change.joined().isEmpty()) {
      reservations().recordJoin(change.joined());
    }
    // A node that is admitted again has rebooted since it was fenced.
    if (event instanceof Event.FencingFinished fencing
        && fencing.confirmsTargetDown()
        && !term.followers().has(fencing.request().target())) {
      registry.recordDown(fencing.request().target(), fencing.result());
    }
    return event instanceof Event.MembershipChanged change
        ? registry.awaited().complete(registry.withDownNodes(change))
        : event;
  }

  /** Runs the work that was deferred, if the lease is valid. */
  void catchUp() {
    if (!term.guard().isLeaseInDoubt()) {
      out.cancel(Timers.CONFIRM_LEASE);
      if (term.guard().catchUp()) {
        publish();
      }
    }
  }

  void handleDecision(MemberInput.Decided result) {
    if (control.isAwaitingDecision(result.requestId())
        && control.acceptDecision(result.decision())) {
      term.guard().endDecision(result.decision());
      catchUp();
    }
  }

  void handleFailedDecision(MemberInput.DecisionFailed result) {
    if (!control.isAwaitingDecision(result.requestId())) {
      return;
    }
    if (control.retryFailedDecision(result)) {
      membership.updateRegistry();
    } else {
      term.guard().endDecision(null);
      catchUp();
    }
  }

  void applyDecision(@Nullable TransitionPlan plan) {
    publishAndExecute(plan == null ? control.resumeWithoutDecision() : control.resumeWith(plan));
  }

  void handleTimer(String name) {
    acknowledgements.handleTimer(name);
    if (holders.handleTimer(name)) {
      submit(List.of());
    }
    control.handleTimer(name).map(dispatcher::handleTimer).ifPresent(this::submit);
    pause.handleTimer(name).ifPresent(this::submit);
  }

  MembershipUpdater membership() {
    return membership;
  }

  HolderResolver holders() {
    return holders;
  }

  /** Sends status changes to the followers. */
  void publish() {
    control.publish(isSettled());
  }

  /**
   * Returns whether the controller is idle, no node is being fenced, the status is complete, and
   * every pending configuration change, if any, is blocked.
   */
  public boolean isSettled() {
    return control.isIdle() && fencings.isIdle() && replication.isSettled() && holders.isReported();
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
    dispatcher.renewReservations();
    effects.all().forEach(this::executeEffect);
    dispatcher.resumeFencings();
    promises.applySettings();
    registry.forgetDeletedNodes();
    publish();
    advanceReplication();
    membership.updateRegistry();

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
      holders.probeGuestsFor(action);
    } else if (effect instanceof PerformOperation action) {
      dispatcher.submit(action);
    } else if (effect instanceof FenceNode action) {
      dispatcher.fence(action);
    } else if (effect instanceof Effect.LetLeave permission) {
      if (!holders.awaitsProbe(permission.node())) {
        registry.leaveRequests().permit(permission);
        membership.advance();
      }
    } else if (effect instanceof Effect.SetTimer timer) {
      control.setTimer(timer);
    } else if (effect instanceof Effect.Note note) {
      control.note(note.text());
    } else if (effect instanceof Effect.Decided decided) {
      dispatcher.beginTransition();
      registry.leaveRequests().forgetPermissions();
      out.add(new MemberOutput.Publish(decided));
      control.inputs().save(decided.transition());
    } else if (effect instanceof Effect.TransitionEnded ended) {
      registry.guard().forgetDeleted(control.controller()::isConfigured);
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
    List<LeaderWork> work = replication.commitIfStored();
    if (work == null) {
      return;
    }
    work.forEach(term::whenLeaseValid);
    replication.startNext();
    promises.applySettings();
    term.whenLeaseValid(LeaderWork.Update.LOSS_DETECTION);
    membership.advance();
    membership.updateRegistry();
    publish();
  }

  /** Updates the watchdog promises, their copies in the status, and {@code have-watchdog}. */
  void updatePromises() {
    List<Event> changes = promises.refresh();
    if (changes.isEmpty()) {
      membership.updateRegistry();
    } else {
      run(changes);
      replication.requestHousekeeping();
    }
  }

  Reservations reservations() {
    return dispatcher.reservations();
  }
}
