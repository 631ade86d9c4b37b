package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.ClusterSnapshot;
import io.rulemaker.engine.Decision;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Controller;
import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.control.Effects;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.MemberInput;
import io.rulemaker.engine.member.MemberMessage.StatusCopy;
import io.rulemaker.engine.member.MemberMessage.StatusUpdate;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.configuration.Replication;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.fencing.FencingCoordinator;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.member.status.StatusPublisher;
import io.rulemaker.engine.model.Node;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Passes events to the leader's controller, requests the decisions it needs, and executes its
 * effects. Followers receive a status change before any action that results from it.
 */
public final class ControlLoop {
  private final Core core;
  private final Term term;
  private final Replication replication;
  private final FencingCoordinator fencings;
  private final StatusPublisher publisher;
  private final UnaryOperator<List<Event>> complete;
  private final Consumer<Effects> carryOut;
  private final Controller controller;
  private final StreamRecorder recorder;
  private final DecisionMaker decisions;
  private final DecisionInputs inputs;
  private boolean begun;

  /**
   * Creates the control loop and its controller.
   *
   * @param cib the initial configuration and status
   * @param complete adds the derived events for awaited executors to a list of events
   * @param carryOut executes the controller's effects
   */
  ControlLoop(
      Core core,
      Term term,
      Replication replication,
      FencingCoordinator fencings,
      StatusPublisher publisher,
      PolicySetSelector policies,
      Element cib,
      UnaryOperator<List<Event>> complete,
      Consumer<Effects> carryOut) {
    this.core = core;
    this.term = term;
    this.replication = replication;
    this.fencings = fencings;
    this.publisher = publisher;
    this.complete = complete;
    this.carryOut = carryOut;
    String instance = core.settings.instance() + " " + term.epoch();
    Controller.Identity identity =
        new Controller.Identity(
            UUID.nameUUIDFromBytes(instance.getBytes(StandardCharsets.UTF_8)).toString(),
            core.node(),
            term.epoch());
    this.controller = new Controller(this::decide, core.policies, identity, cib);
    this.recorder = new StreamRecorder(core, controller, policies, term.epoch());
    this.decisions = new DecisionMaker(core, policies, this::note);
    this.inputs = new DecisionInputs(core.out, this::note);
  }

  Controller controller() {
    return controller;
  }

  StreamRecorder recorder() {
    return recorder;
  }

  /** Returns the component that stores decision inputs. */
  DecisionInputs inputs() {
    return inputs;
  }

  /** Returns the CIB, with configuration and status. */
  Element cib() {
    return controller.cib();
  }

  /** Returns whether the controller has the status of every follower. */
  boolean hasStarted() {
    return begun;
  }

  /**
   * Starts publishing status changes to the followers, now that the status is complete.
   *
   * @param before the status that this member had as a follower
   * @return the full status, as the followers' initial copy
   */
  StatusCopy startPublishing(StatusCopy before) {
    begun = true;
    controller.drainModifiedStates();
    return publisher.begin(cib(), before, settled());
  }

  /** Returns whether nothing is in progress. A write that cannot reach a quorum is ignored. */
  boolean settled() {
    return controller.idle()
        && !controller.needsDecisionRetry()
        && (replication.idle() || !term.quorate() || replication.isBlockedByDisks())
        && term.guard().hasNoDeferredWork();
  }

  /** Returns whether fencing is enabled, as of the last decision. */
  boolean fences() {
    return controller.decision() == null
        || controller.decision().cluster().options().fencingEnabled;
  }

  /** Returns the policy that executors apply without a leader; null before the first decision. */
  String noQuorumPolicy() {
    return controller.decision() == null
        ? null
        : controller.decision().cluster().noQuorumPolicy().name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether nodes are unfenced when they join; null before the first decision. */
  Boolean usesStorageFencing() {
    Decision last = controller.decision();
    return last == null ? null : fences() && last.cluster().unfencingInUse();
  }

  /** Returns whether a resource brings up the named node, as of the last decision. */
  boolean isLaunchedByResource(String name) {
    Decision last = controller.decision();
    Node node = last == null ? null : last.cluster().nodes.named(name);
    return node != null && node.connection() != null;
  }

  /** Passes events to the controller and executes the effects. */
  void run(List<Event> events) {
    run(events, () -> {});
  }

  /**
   * Passes events to the controller and executes the effects.
   *
   * @param whenKnown runs after the status change is published and before the effects are executed
   */
  void run(List<Event> events, Runnable whenKnown) {
    carryOut(step(events), whenKnown);
  }

  /** Passes events to the controller; the caller executes the effects. */
  Effects step(List<Event> news) {
    List<Event> events = complete.apply(news);
    recorder.recordStepStart(events);
    Effects effects = controller.step(events, core.wallMs());
    recorder.stepped();
    return effects;
  }

  /** Requests a decision. The status is frozen until the decision arrives. */
  private Decision decide(ClusterSnapshot snapshot) {
    inputs.deciding(snapshot);
    recorder.deciding();
    term.guard().deciding();
    decisions.ask(snapshot);
    return null;
  }

  /** Checks the duration of the decision in progress, if there is one. */
  void beat() {
    if (controller.decides()) {
      decisions.lasts();
    }
  }

  /** Checks whether a different policy set should be used from now on. */
  public void policiesChanged() {
    decisions.policiesChanged().ifPresent(this::take);
  }

  /** Schedules again, because date rules may apply differently after the clock was set. */
  public void clockStepped() {
    take(new Event.ClockStepped());
  }

  /** Handles a completed decision. */
  public void decided(MemberInput.Decided answer) {
    if (decisions.isAwaitingResult(answer.question())) {
      decisions.decided();
      term.guard().decided(() -> resumeControl(answer.decision()));
    }
  }

  /** Handles a failed decision; returns whether it is retried with an earlier policy set. */
  boolean undecided(MemberInput.Undecided answer) {
    if (!decisions.isAwaitingResult(answer.question())) {
      return false;
    }
    boolean again = decisions.undecided(answer.why());
    if (!again) {
      term.guard().decided(this::continueWithoutDecision);
    }
    return again;
  }

  private void resumeControl(Decision decision) {
    inputs.decided(decision);
    Effects effects = controller.decided(decision);
    recorder.decided(decision, effects);
    carryOut(effects, () -> {});
  }

  /** Continues without a new decision; the results of the previous one remain in effect. */
  private void continueWithoutDecision() {
    recorder.undecided();
    carryOut(controller.undecided(), () -> {});
  }

  private void carryOut(Effects effects, Runnable whenKnown) {
    publish();
    whenKnown.run();
    carryOut.accept(effects);
  }

  /** Passes an event to the controller once the leader's lease is known to be valid. */
  void take(Event event) {
    take(List.of(event));
  }

  /** Passes events to the controller in one step, once the leader's lease is known to be valid. */
  void take(List<Event> events) {
    term.whenSure(() -> run(events));
  }

  /** Updates the configuration entries that the leader itself maintains. */
  void complete() {
    term.whenSure(replication::settle);
  }

  /** Shows a message to the operator, in the status and in the log. */
  void note(String text) {
    publisher.note(text);
    core.out.add(new MemberOutput.Tell(new Effect.Note(text)));
  }

  /** Sends status changes to the followers. */
  void publish() {
    if (!begun) {
      return; // startPublishing will return the full status
    }
    publisher.fencings(fencings.news());
    StatusUpdate update =
        publisher.changes(
            cib(), controller.drainModifiedStates(), controller.drainRemovedStates(), settled());
    if (update != null) {
      core.out.sendAll(core.others(), update);
      core.reports.taken(update.taken());
    }
  }
}
