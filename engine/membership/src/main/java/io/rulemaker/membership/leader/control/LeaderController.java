package io.rulemaker.membership.leader.control;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.ControllerTimer;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.TransitionPlan.ObservedNode;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.MemberMessage.StatusUpdate;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Reports;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.config.OptionsReader;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A leader's {@link Controller}, with its decisions, its timers and the publication of its status.
 * This class returns effects but never executes them. Decisions are computed by the node service;
 * the status is frozen until the response arrives.
 */
public final class LeaderController {
  private static final String TIMER = "control ";

  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final Reports localReports;
  private final Term term;
  private final FencingCoordinator fencings;
  private final StatusPublisher publisher;
  private final PolicySelector policies;
  private final Controller controller;
  private final StreamRecorder recorder;
  private final DecisionInputs inputs;
  private final Map<String, Effect.SetTimer> timers = new LinkedHashMap<>();
  private final LoopBackoff backoff = new LoopBackoff();
  private final Set<Event> caused = new HashSet<>();
  private long backoffMs;
  private boolean started;
  private long lastDecided;
  private long lastCompleted;

  /** The most recent decision request, whether or not it has been answered. */
  private MemberOutput.@Nullable Decide request;

  public LeaderController(
      MemberContext member,
      Term term,
      FencingCoordinator fencings,
      StatusPublisher publisher,
      PolicySelector policies,
      Element cib) {
    this.self = member.self();
    this.out = member.out();
    this.view = member.view();
    this.localReports = member.localReports();
    this.term = term;
    this.fencings = fencings;
    this.publisher = publisher;
    this.policies = policies;
    String id = self.controllerId(term.number());
    Controller.Identity identity = new Controller.Identity(id, self.name(), term.number());
    this.controller = new Controller(this::beginDecision, member.rules(), identity, cib);
    this.recorder = new StreamRecorder(member, controller, term.number());
    this.inputs = new DecisionInputs(out);
  }

  public Controller controller() {
    return controller;
  }

  public StreamRecorder recorder() {
    return recorder;
  }

  public DecisionInputs inputs() {
    return inputs;
  }

  public Element cib() {
    return controller.cib();
  }

  /** Returns whether {@link #startPublishing} has been called, so that the status is complete. */
  public boolean hasStarted() {
    return started;
  }

  /** Returns whether fencing is enabled, as of the last decision. */
  public boolean fences() {
    return controller.decision() == null || controller.decision().fencingEnabled();
  }

  /** Returns whether the last decision has this no-quorum-policy; false before the first. */
  public boolean hasNoQuorumPolicy(QuorumPolicy policy) {
    return controller.decision() != null && controller.decision().noQuorumPolicy() == policy;
  }

  /**
   * Returns the no-quorum-policy that executors apply when they lose the leader, or null before the
   * first decision.
   */
  public @Nullable String noQuorumPolicy() {
    return controller.decision() == null
        ? null
        : controller.decision().noQuorumPolicy().name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether nodes are unfenced when they join; null before the first decision. */
  public @Nullable Boolean usesStorageFencing() {
    TransitionPlan last = controller.decision();
    return last == null ? null : fences() && last.unfencingInUse();
  }

  /** Returns whether a fenced node can return without a reboot, also before the first decision. */
  public boolean mayUnfence() {
    Boolean known = usesStorageFencing();
    return known != null ? known : OptionsReader.isUnfencingInUse(new CibDocument(cib()));
  }

  /** Returns whether the last decision knew the named node as an executor or a guest node. */
  public boolean isRemote(String name) {
    ObservedNode node = nodeNamed(name);
    return node != null && node.remote();
  }

  /** Returns a node as of the last decision; null if it is unknown or there was no decision. */
  public @Nullable ObservedNode nodeNamed(String name) {
    TransitionPlan last = controller.decision();
    return last == null ? null : last.node(name);
  }

  /** Returns the nodes whose shutdown has been requested since they last started or were fenced. */
  public Set<String> nodesShuttingDown() {
    Set<String> nodes = new HashSet<>();
    for (NodeState state : NodeState.all(cib())) {
      String requested = state.attribute("shutdown");
      if (requested != null && !requested.equals("0")) {
        nodes.add(state.name());
      }
    }
    return nodes;
  }

  public Effects step(List<Event> events) {
    Invariant.check(term.isActive(), "the controller does not run after its term", term.number());
    Invariant.check(!term.guard().isDeciding(), "the status does not change during a decision");
    List<Event> all = withBackoff(events).stream().map(controller::classify).toList();
    recorder.recordStepStart(all);
    Effects effects = controller.step(all, self.wallMs());
    recorder.stepped();
    return effects;
  }

  /** Marks an event of the next step as the delayed effect of an action, not an outside cause. */
  public void attributeToActions(Event event) {
    caused.add(event);
  }

  /** Adds the event that begins or ends the pause in a decision loop. */
  private List<Event> withBackoff(List<Event> events) {
    if (events.isEmpty() && controller.idle()) {
      backoff.reset(); // Holders are probed again after a delay of their own.
    }
    events.forEach(
        event -> backoff.observe(event, caused.remove(event) || controller.isInTransition()));
    long delayMs = backoff.delayMs();
    List<Event> all = new ArrayList<>(events);
    if ((backoffMs > 0) != (delayMs > 0)) {
      all.add(new Event.DecisionsPaused(delayMs > 0));
    }
    boolean changed = delayMs != backoffMs;
    backoffMs = delayMs;
    if (changed && delayMs > 0) {
      for (long at : List.of(controller.plan().recheckAt(), controller.plan().wakeUpAt())) {
        delayMs = at > 0 ? Math.min(delayMs, Math.max(1, at * 1000 - self.wallMs())) : delayMs;
      }
      var timer = new ControllerTimer(ControllerTimer.Kind.BACKOFF, term.number(), 0, 0);
      setTimer(new Effect.SetTimer(timer, delayMs));
      String text = backoff.describe();
      note(text, () -> !controller.idle() && text.equals(backoff.describe()));
    }
    return all;
  }

  private @Nullable Decision beginDecision(ClusterSnapshot snapshot) {
    policies.begin(snapshot.cib());
    backoff.beginRound();
    recorder.deciding();
    term.guard().beginDecision();
    requestDecision(snapshot);
    return null;
  }

  private void requestDecision(ClusterSnapshot snapshot) {
    policies.known().schedulerInput().writeTo(snapshot.cib());
    inputs.deciding(snapshot);
    request = new MemberOutput.Decide(out.nextRequestId(), snapshot, policies.attempt());
    out.add(request);
  }

  /** Returns whether a request id belongs to the latest decision request of this term. */
  public boolean isAwaitingDecision(long requestId) {
    return request != null && requestId == request.requestId();
  }

  /**
   * Returns whether a decision may be executed. While {@link PolicySelector} searches for a failing
   * policy file, decisions omit some files and must not be executed. In that case, this method
   * requests the next attempt and returns false.
   */
  public boolean acceptDecision(TransitionPlan decision) {
    boolean complete = policies.succeeded(decision.policies());
    if (!complete) {
      requestDecision(requireNonNull(request).snapshot());
    }
    return complete;
  }

  /**
   * Handles a failed decision. A decision that used custom policies is retried immediately with
   * fewer files. A decision without custom policies is retried immediately once. After further
   * failures, the controller retries with a delay.
   *
   * @return whether the decision is retried immediately
   */
  public boolean retryFailedDecision(MemberInput.DecisionFailed failure) {
    boolean retry = policies.failed(failure);
    if (retry) {
      requestDecision(requireNonNull(request).snapshot());
    }
    return retry;
  }

  public Effects resumeWith(TransitionPlan decision) {
    inputs.decided(decision).forEach(text -> note(text, () -> inputs.reports(text)));
    Effects effects = controller.decided(decision);
    recorder.decided(decision, effects);
    return effects;
  }

  /** Continues without a new decision; the results of the previous one remain in effect. */
  public Effects resumeWithoutDecision() {
    recorder.undecided();
    return controller.undecided();
  }

  public void setTimer(Effect.SetTimer request) {
    String name = nameOf(request.timer());
    timers.put(name, request);
    out.timer(name, request.delayMs());
  }

  private static String nameOf(ControllerTimer timer) {
    return TIMER + timer.kind() + " " + timer.number() + " " + timer.action();
  }

  /** Restarts the timeout of an action that is dispatched later than the controller assumes. */
  public void restartTimeout(Effect.PerformOperation action) {
    Optional.ofNullable(timers.get(nameOf(ControllerTimer.of(action)))).ifPresent(this::setTimer);
  }

  /** Returns the timer that has expired, or empty if the controller does not wait for it. */
  public Optional<ControllerTimer> handleTimer(String name) {
    return Optional.ofNullable(timers.remove(name))
        .map(Effect.SetTimer::timer)
        .filter(timer -> !controller.isObsolete(timer));
  }

  public void cancelTimers() {
    timers.keySet().forEach(out::cancel);
    timers.clear();
  }

  /** Logs a condition, and shows it in the status for as long as it lasts. */
  public void note(String text, BooleanSupplier lasts) {
    publisher.notes().add(text, self.wallMs(), lasts);
    out.note(text);
  }

  /**
   * Reports a problem with the current transition. It stays in the status until a later transition
   * completes.
   */
  public void note(String text) {
    long transition = lastDecided;
    note(text, () -> lastCompleted <= transition);
  }

  /** Records the progress of transitions, and clears the problems reported for earlier ones. */
  public void observe(Effect effect) {
    if (effect instanceof Effect.Decided decided) {
      lastDecided = decided.transition();
    } else if (effect instanceof Effect.TransitionEnded ended
        && ended.outcome() == TransitionRun.Outcome.COMPLETE) {
      lastCompleted = ended.transition();
    }
  }

  /** Returns whether the controller has no pending actions, decisions or deferred work. */
  public boolean isIdle() {
    return controller.idle()
        && !controller.needsDecisionRetry()
        && term.guard().hasNoDeferredWork();
  }

  /**
   * Starts publishing status changes, now that the status is complete.
   *
   * @param before the status that this member had as a follower
   * @return the full status, as the followers' initial copy
   */
  public StatusSnapshot startPublishing(StatusSnapshot before, boolean replicationSettled) {
    started = true;
    controller.drainModifiedStates();
    return publisher.begin(cib(), before, isIdle() && replicationSettled);
  }

  /** Sends status changes to the followers. */
  public void publish(boolean settled) {
    if (!started) {
      return;
    }
    publisher.fencings(fencings.drainChanges());
    StatusUpdate update =
        publisher.changes(
            cib(), controller.drainModifiedStates(), controller.drainRemovedStates(), settled);
    if (update != null) {
      out.sendAll(view.others(), update);
      localReports.acknowledged(update.acknowledgements());
    }
  }
}
