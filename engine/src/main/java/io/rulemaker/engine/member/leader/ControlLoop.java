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
import io.rulemaker.engine.member.fencing.Fencings;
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
 * Passes events to the leader's controller, asks for the decisions that it needs, and has its
 * effects carried out. Followers get a change of the status before any order that follows from it.
 */
public final class ControlLoop {
  private final Core core;
  private final Term term;
  private final Replication replication;
  private final Fencings fencings;
  private final StatusPublisher publisher;
  private final UnaryOperator<List<Event>> complete;
  private final Consumer<Effects> carryOut;
  private final Controller controller;
  private final StreamRecorder recorder;
  private final DecisionMaker decisions;
  private final DecisionInputs inputs;
  private boolean begun;

  /**
   * Creates the controller.
   *
   * @param cib the configuration and the status to begin with
   * @param complete adds to events what follows from them for awaited executors
   * @param carryOut carries out the controller's effects
   */
  ControlLoop(
      Core core,
      Term term,
      Replication replication,
      Fencings fencings,
      StatusPublisher publisher,
      PolicyChoice policies,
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

  /** Keeps what decisions are made from. */
  DecisionInputs inputs() {
    return inputs;
  }

  /** The configuration and the status. */
  Element cib() {
    return controller.cib();
  }

  /** Whether the controller knows the status of each follower. */
  boolean hasBegun() {
    return begun;
  }

  /**
   * Begins to send changes of the status to the followers, now that it is complete.
   *
   * @param before the status that this member had as a follower
   * @return the whole status, for the followers to begin with
   */
  StatusCopy beginToPublish(StatusCopy before) {
    begun = true;
    controller.takeTouchedStates();
    return publisher.begin(cib(), before, settled());
  }

  /** Whether nothing is in progress. A write that lacks a quorum can make no progress. */
  boolean settled() {
    return controller.idle()
        && !controller.owesDecision()
        && (replication.idle() || !term.quorate())
        && term.guard().nothingWaits();
  }

  /** Whether lost nodes are fenced, as of the last decision. */
  boolean fences() {
    return controller.decision() == null
        || controller.decision().cluster().options().fencingEnabled;
  }

  /** What executors do when they have no leader; null before the first decision. */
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

  /** Whether a resource brings this node up, as of the last decision. */
  boolean isBroughtUp(String name) {
    Decision last = controller.decision();
    Node node = last == null ? null : last.cluster().nodes.named(name);
    return node != null && node.connection() != null;
  }

  /** Passes events to the controller, and carries out the effects. */
  void run(List<Event> events) {
    run(events, () -> {});
  }

  /**
   * Passes events to the controller, and carries out the effects.
   *
   * @param whenKnown runs as soon as the followers have the changed status
   */
  void run(List<Event> events, Runnable whenKnown) {
    carryOut(step(events), whenKnown);
  }

  /** Passes events to the controller; the caller carries out the effects. */
  Effects step(List<Event> news) {
    List<Event> events = complete.apply(news);
    recorder.stepping(events);
    Effects effects = controller.step(events, core.wallMs());
    recorder.stepped();
    return effects;
  }

  /** Asks for a decision; until it comes, nothing changes the status. */
  private Decision decide(ClusterSnapshot snapshot) {
    inputs.deciding(snapshot);
    recorder.deciding();
    term.guard().deciding();
    decisions.ask(snapshot);
    return null;
  }

  /** Checks how long the present decision has taken, if one is being made. */
  void beat() {
    if (controller.decides()) {
      decisions.lasts();
    }
  }

  /** Checks whether other policies are to be used from now on. */
  public void policiesChanged() {
    decisions.policiesChanged().ifPresent(this::take);
  }

  /** Schedules again, because date rules may apply differently after the clock was set. */
  public void clockStepped() {
    take(new Event.ClockStepped());
  }

  /** Takes a decision. */
  public void decided(MemberInput.Decided answer) {
    if (decisions.awaits(answer.question())) {
      decisions.decided();
      term.guard().decided(() -> goOn(answer.decision()));
    }
  }

  /** Takes a failed decision; returns whether it is tried again with earlier policies. */
  boolean undecided(MemberInput.Undecided answer) {
    if (!decisions.awaits(answer.question())) {
      return false;
    }
    boolean again = decisions.undecided(answer.why());
    if (!again) {
      term.guard().decided(this::goOnUndecided);
    }
    return again;
  }

  private void goOn(Decision decision) {
    inputs.decided(decision);
    Effects effects = controller.decided(decision);
    recorder.decided(decision, effects);
    carryOut(effects, () -> {});
  }

  /** Goes on without a decision: the results of the last one stay. */
  private void goOnUndecided() {
    recorder.undecided();
    carryOut(controller.undecided(), () -> {});
  }

  private void carryOut(Effects effects, Runnable whenKnown) {
    publish();
    whenKnown.run();
    carryOut.accept(effects);
  }

  /** Passes an event to the controller as soon as the leader is sure to lead. */
  void take(Event event) {
    take(List.of(event));
  }

  /** Passes events to the controller, in one step, as soon as the leader is sure to lead. */
  void take(List<Event> events) {
    term.whenSure(() -> run(events));
  }

  /** Updates what the leader itself writes into the configuration. */
  void complete() {
    term.whenSure(replication::settle);
  }

  /** Shows a text to the operator, in the status and in the log. */
  void note(String text) {
    publisher.note(text);
    core.out.add(new MemberOutput.Tell(new Effect.Note(text)));
  }

  /** Sends the changes of the status to the followers. */
  void publish() {
    if (!begun) {
      return; // beginToPublish returns the whole status
    }
    publisher.fencings(fencings.news());
    StatusUpdate update =
        publisher.changes(
            cib(), controller.takeTouchedStates(), controller.takeGoneStates(), settled());
    if (update != null) {
      core.out.sendAll(core.others(), update);
      core.reports.taken(update.taken());
    }
  }
}
