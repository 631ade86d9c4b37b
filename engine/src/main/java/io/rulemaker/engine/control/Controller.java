package io.rulemaker.engine.control;

import io.rulemaker.engine.ClusterSnapshot;
import io.rulemaker.engine.Decision;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Effect.Decided;
import io.rulemaker.engine.control.Effect.LetLeave;
import io.rulemaker.engine.control.Effect.Note;
import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Effect.TransitionEnded;
import io.rulemaker.engine.model.Options;
import io.rulemaker.engine.port.Require;
import io.rulemaker.engine.port.TransitionKey;
import io.rulemaker.engine.simulate.ActionNames;
import io.rulemaker.engine.transition.GraphAction;
import io.rulemaker.engine.transition.TransitionRun;
import io.rulemaker.engine.value.Score;
import io.rulemaker.rules.PolicySet;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The controller of a leader, as a pure state machine (L-12 to L-18): an event and the time in,
 * effects out. It holds the working CIB, decides when facts changed, and carries a decision out
 * step by step, giving it up when the facts change again. No clock, no threads, no I/O: replay,
 * simulation and the live service run the very same steps.
 *
 * <p>Not thread-safe: one step at a time.
 */
public final class Controller {
  private static final String LEFT_OVER = "actions were left that waited for each other";

  private final Decider decider;
  private final WorkingCib cib;
  private final Identity identity;
  private final ActionStarter starter;
  private final ResultKeeper results;
  private final EventHandler events;
  private final DecisionTimer timer;
  private final List<String> causes = new ArrayList<>();

  private Settings settings = new Settings(Options.DEFAULT);
  private Decision decision;
  private Question question;
  private TransitionRun transition;
  private Records records;
  private final Set<String> leaving = new LinkedHashSet<>();
  private long transitions;
  private boolean wanted;

  /** Whether the present transition was decided only because the one before left actions. */
  private boolean isForLeftOvers;

  /**
   * The identity of a controller.
   *
   * @param id in transition keys, a UUID in a live cluster
   * @param node its node, the designated controller
   * @param epoch of its leadership: higher than that of any earlier leader
   */
  public record Identity(String id, String node, long epoch) {
    public Identity {
      Require.name(id, "id");
      Require.name(node, "node");
    }
  }

  /** Decides for a snapshot, which it does not change. */
  @FunctionalInterface
  public interface Decider {
    /**
     * Decides, or begins to.
     *
     * @return null if the decision comes later, by {@link Controller#decided}; until then the
     *     snapshot must not change, so that no step may be taken
     */
    Decision decide(ClusterSnapshot snapshot);
  }

  /** A decision that is being made: the time of its step, and its causes. */
  private record Question(long atMs, List<String> causes) {}

  /**
   * Creates the controller of a new leader. It decides nothing before the first event, which is
   * normally {@link Event.MembershipChanged}.
   *
   * @param decider decides for a snapshot, normally {@code SchedulerSession::decide}
   * @param cib upgraded to the newest schema; changed in place from now on
   */
  public Controller(Decider decider, PolicySet policies, Identity identity, Element cib) {
    this.decider = decider;
    this.identity = identity;
    this.cib = new WorkingCib(cib);
    this.starter = new ActionStarter(this);
    this.results = new ResultKeeper(this, policies);
    this.events = new EventHandler(this, results);
    this.timer = new DecisionTimer(identity.epoch());
  }

  /**
   * Creates a controller that goes on from a recorded one.
   *
   * @param before the previous decision, made for the same document; null if the next step decides
   */
  public static Controller resume(
      Decider decider, PolicySet policies, Recording.SegmentBegun from, Decision before) {
    Controller controller = new Controller(decider, policies, from.controller(), from.cib());
    controller.transitions = from.transitions();
    controller.timer.restore(from.timers());
    controller.results.restore(from.failedFencings());
    from.causes().forEach(controller::decideBecause);
    if (before != null) {
      controller.decision = before;
      controller.settings = new Settings(before.cluster().options());
    }
    return controller;
  }

  /**
   * Returns the state of this controller, for {@link #resume}; only while no transition is under
   * way, or from within {@link Decider#decide}.
   *
   * @param nowMs the time, ms since the epoch
   */
  public Recording.SegmentBegun checkpoint(long nowMs) {
    return new Recording.SegmentBegun(
        nowMs,
        identity,
        cib.element().copy(),
        transitions,
        timer.timers(),
        results.failedFencings(),
        List.of(),
        0);
  }

  /** The working CIB; the caller must not change it. */
  public Element cib() {
    return cib.element();
  }

  /** Returns a node's promise to fence itself, if it has made one. */
  public Optional<WatchdogPromise> watchdogPromise(String node) {
    return WatchdogPromise.of(cib.status().find(node));
  }

  /**
   * After which time a node is sure to have been reset by its own watchdog.
   *
   * @return in ms; 0 if that cannot be relied on
   */
  public long watchdogMs(String node) {
    return watchdogPromise(node).map(settings::watchdogWaitMs).orElse(0L);
  }

  /**
   * Returns whether the last decision was made without watchdog fencing; false before the first.
   */
  public boolean ignoresWatchdogs() {
    return decision != null && !settings.watchdog().isActive();
  }

  /** The last decision; null before the first. */
  public Decision decision() {
    return decision;
  }

  /** Whether no transition is under way, and no decision is due. */
  public boolean idle() {
    return transition == null && !wanted && question == null;
  }

  /** Whether a decision is being made. */
  public boolean decides() {
    return question != null;
  }

  /** Whether a new decision is due, and waits only for actions that are under way. */
  public boolean waits() {
    return transition != null && wanted;
  }

  /**
   * Takes an event.
   *
   * @param nowMs the time, ms since the epoch
   * @return the effects, to be carried out in this order
   */
  public Effects step(Event event, long nowMs) {
    return step(List.of(event), nowMs);
  }

  /**
   * Takes events that belong together: it begins and decides nothing before it has taken all. If a
   * decision is being made, it is void; another one is made for its causes and these events.
   *
   * @param nowMs the time, ms since the epoch
   * @return the effects, to be carried out in this order
   */
  public Effects step(List<Event> news, long nowMs) {
    if (question != null) {
      question.causes().forEach(this::decideBecause);
      question = null;
    }
    Step step = new Step(nowMs);
    news.forEach(event -> take(event, step));
    advance(step);
    return step.effects();
  }

  /**
   * Takes a decision, and goes on with the step that asked for it, at the time of that step.
   *
   * @return the effects, to be carried out in this order
   */
  public Effects decided(Decision made) {
    Step step = new Step(question.atMs());
    carryOut(made, step);
    advance(step);
    return step.effects();
  }

  /**
   * Goes on without a decision, because none could be made. The results of the last transition
   * stay. The next event that needs a decision leads to a new attempt, and so does a timer.
   *
   * @return the effects, to be carried out in this order
   */
  public Effects undecided() {
    Step step = new Step(question.atMs());
    question = null;
    timer.retryLater(settings, decision, step);
    return step.effects();
  }

  /** Whether a decision is needed that could not be made so far. */
  public boolean owesDecision() {
    return timer.owesDecision();
  }

  /** Returns the node states that may have changed since the last call. */
  public Set<Element> takeTouchedStates() {
    return cib.status().takeTouched();
  }

  /** Returns the nodes whose states were removed since the last call. */
  public List<String> takeGoneStates() {
    return cib.status().takeGone();
  }

  private void take(Event event, Step step) {
    if (event instanceof Event.TimerFired fired) {
      fired(fired.timer(), step);
    } else {
      events.take(event, step);
    }
  }

  private void fired(ControllerTimer fired, Step step) {
    if (fired.epoch() != identity.epoch()) {
      return; // set by an earlier leader
    }
    switch (fired.kind()) {
      case ACTION -> results.overdue(fired, step);
      case DECIDE -> timer.gathered();
      case RECHECK -> {
        if (timer.isNewest(fired) && transition == null) {
          happened("time passed");
        }
      }
    }
  }

  /**
   * Gives up the transition for a new decision, because something happened outside of it: actions
   * that have not begun may be wrong by now, or even harmful (L-16).
   */
  void happened(String cause) {
    if (transition != null) {
      transition.abort(Score.INFINITY);
    }
    decideBecause(cause);
  }

  /** Decides anew as soon as no action is under way any more. */
  void decideBecause(String cause) {
    wanted = true;
    if (!causes.contains(cause)) {
      causes.add(cause);
    }
  }

  /** Goes on as far as possible: begins actions, ends the transition, makes the next decision. */
  private void advance(Step step) {
    while (true) {
      if (transition != null) {
        List<GraphAction> begun = transition.begin();
        begun.forEach(action -> starter.start(action, step));
        if (!begun.isEmpty()) {
          continue;
        }
        letLeave(false, step);
        if (!transition.over()) {
          return;
        }
        if (transition.freeProbes()) {
          continue;
        }
        end(step);
      }
      if (question != null || !wanted || !timer.mayDecide(settings, step)) {
        return;
      }
      decide(step);
    }
  }

  private void decide(Step step) {
    wanted = false;
    question = new Question(step.nowMs(), List.copyOf(causes));
    causes.clear();
    Decision made = decider.decide(new ClusterSnapshot(cib.element(), step.nowSeconds()));
    if (made != null) {
      carryOut(made, step);
    }
  }

  private void carryOut(Decision made, Step step) {
    List<String> why = question.causes();
    isForLeftOvers = why.equals(List.of(LEFT_OVER));
    question = null;
    timer.decided();
    decision = made;
    settings = new Settings(decision.cluster().options());
    transitions++;
    transition = new TransitionRun(decision.graph(), settings.limits());
    records =
        new Records(
            cib, new ActionNames(decision.cluster()), problem -> step.wants(new Note(problem)));
    step.wants(new Decided(transitions, why, decision.summary().lines(), transition.actions()));
  }

  private void end(Step step) {
    TransitionEnded ended = new TransitionEnded(transitions, transition.outcome());
    if (ended.outcome() == TransitionRun.Outcome.TERMINATED) {
      leaveOver(transition.circular(), step);
    }
    letLeave(true, step);
    leaving.clear();
    transition = null;
    step.wants(ended);
    if (!wanted) {
      timer.recheckLater(settings, decision, step);
    }
  }

  /**
   * Deals with actions that wait for each other, or for one that the decision left out. The others
   * changed the facts, so that another decision may find a way. If that leaves actions, too, a note
   * names them. Pseudo-actions delay nothing else.
   */
  private void leaveOver(List<GraphAction> actions, Step step) {
    if (actions.isEmpty()) {
      return;
    }
    if (!isForLeftOvers) {
      decideBecause(LEFT_OVER);
      return;
    }
    String names = actions.stream().map(GraphAction::toString).collect(Collectors.joining(", "));
    step.wants(new Note("actions that wait for each other are not carried out: " + names));
  }

  /** The key of an action of the present transition. */
  TransitionKey key(int action, int targetRc) {
    return new TransitionKey(action, transitions, targetRc, identity.id());
  }

  /** Whether a key belongs to the present transition. */
  boolean isCurrent(TransitionKey key) {
    return transition != null
        && key != null
        && key.transition() == transitions
        && key.controller().equals(identity.id());
  }

  /** Whether the result of an order that was held back is still awaited. */
  public boolean awaits(PerformOperation order) {
    return isCurrent(order.key()) && transition.underWay(order.key().action()) != null;
  }

  /** Lets a node leave as soon as no action is under way there. */
  void mayLeave(String node) {
    leaving.add(node);
  }

  /**
   * Lets nodes leave whose actions are done. A node where a probe is under way, or found something,
   * has to stay: else its resources would be started elsewhere while they still run there. The
   * leader's own node leaves last, because it has to carry out the rest.
   */
  private void letLeave(boolean atEnd, Step step) {
    for (String node : List.copyOf(leaving)) {
      if (transition.isDoneWith(node) && (atEnd || !node.equals(identity.node()))) {
        leaving.remove(node);
        cib.nodeState(node).set("expected", "down");
        cib.statusChanged();
        step.wants(new LetLeave(key(0, 0), identity.epoch(), node));
      }
    }
  }

  Identity identity() {
    return identity;
  }

  WorkingCib working() {
    return cib;
  }

  Settings settings() {
    return settings;
  }

  /** The number of transitions so far, the present one included. */
  long transitions() {
    return transitions;
  }

  /** The present transition; null if there is none. */
  TransitionRun transition() {
    return transition;
  }

  /** The records of the present transition; null before the first decision. */
  Records records() {
    return records;
  }
}
