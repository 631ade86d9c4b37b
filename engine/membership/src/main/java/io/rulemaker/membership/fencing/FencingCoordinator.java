package io.rulemaker.membership.fencing;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.RecallFencing;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply.Fencing;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Outbox;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the fencings that a leader initiated, including the node that executes each fencing and
 * its result (L-18).
 */
public final class FencingCoordinator {

  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final QuorumCounter counter;
  private final LocalActions localActions;
  private final List<PendingFencing> running = new ArrayList<>();
  private final FencingHistory history;
  private final Quarantine quarantine;
  private final UnansweredCalls unanswered;
  private final InheritedCalls inherited;
  private final RebootedTargets rebooted;

  /** The last failed fencing request, by target. Removed when the target is fenced or restarts. */
  private final Map<String, FencingRequest> lastFailed = new HashMap<>();

  private int unscheduled;

  public FencingCoordinator(MemberContext member, List<Fencing> before) {
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.counter = member.quorum().counter();
    this.localActions = member.localActions();
    this.history = new FencingHistory(self, disk, before);
    this.quarantine = new Quarantine(self.tables());
    this.unanswered = new UnansweredCalls(self.tables());
    this.inherited = new InheritedCalls(self, disk, before);
    self.tables().addForTerm(lastFailed.keySet());
    inherited.replace(self.name(), localActions.fenceCalls());
    this.rebooted =
        new RebootedTargets(member, running, unanswered, inherited, this::isQuarantined);
  }

  /**
   * Starts a fencing. The result goes to {@code client}, which is null if the controller requested
   * the fencing. A fencing waits for the pending unfencings of its target, which could undo it.
   *
   * @param resetByMs when a watchdog wait may end, if that is before its full length; monotonic
   */
  public void begin(
      FenceNode action,
      String origin,
      @Nullable String targetInstance,
      long resetByMs,
      Collection<String> fencers,
      @Nullable Consumer<FencingResult> client) {
    if (client == null && shareEarlier(action, targetInstance)) {
      return;
    }
    if (action.request().unfences()) {
      markOutdated(action.request().target());
    } else {
      stopUnfencing(action.request().target());
    }
    PendingFencing fencing = add(action, origin, targetInstance, client);
    fencing.resetByMs = resetByMs;
    if (client == null
        && !action.request().unfences()
        && !fencers.contains(fencing.target())
        && unanswered.isWaiting(fencing.target(), self.nowMs())) {
      String reason = "the node has rebooted, and an earlier call of its device may still act";
      awaitJoin(fencing, new FencingResult(Outcome.FAILED, reason, null));
    } else if (!isBlocked(fencing)) {
      dispatchToNext(fencing, fencers);
    }
  }

  private void awaitJoin(PendingFencing fencing, FencingResult failure) {
    fencing.failure = failure;
    fencing.outdated = false;
    fencing.fencer = null;
    fencing.noRetry = true;
    fencing.reportAtMs =
        unanswered.excludedUntilMs(fencing.target(), self.nowMs()) + self.responseTimeoutMs();
    history.changed();
  }

  /**
   * Returns whether a fencing waits for an unfencing, or for a call from an earlier term. Frequent
   * elections would otherwise queue calls faster than a slow device completes them.
   */
  private boolean isBlocked(PendingFencing fencing) {
    return !fencing.request().unfences()
        && ((fencing.callsDevices() && inherited.fences(fencing.target()))
            || running.stream()
                .anyMatch(it -> it.request().unfences() && it.target().equals(fencing.target())));
  }

  /** Ends the controller's undispatched fencings of a node that an earlier call has fenced. */
  public List<PendingFencing> takeWaiting(String target) {
    List<PendingFencing> waiting =
        running.stream()
            .filter(it -> it.target().equals(target) && it.isUnderWay())
            .filter(it -> it.fencer == null && it.client == null)
            .toList();
    running.removeAll(waiting);
    return waiting;
  }

  /** Recalls the requests that a remote fencer has not answered for the given time, in ms. */
  public void recallLost(long afterMs) {
    for (PendingFencing fencing : running) {
      String fencer = fencing.fencer;
      if (fencer != null
          && !fencer.equals(self.name())
          && self.nowMs() - fencing.sentMs > afterMs) {
        fencing.sentMs = self.nowMs();
        out.send(fencer, new RecallFencing(fencing.dispatched()));
      }
    }
  }

  private PendingFencing add(
      FenceNode action,
      String origin,
      @Nullable String instance,
      @Nullable Consumer<FencingResult> client) {
    var fencing =
        new PendingFencing(self, disk.cib(), action, keyOf(action), origin, instance, client);
    running.add(fencing);
    history.changed();
    return fencing;
  }

  /**
   * Lets the controller's action wait for a pending fencing, if one is sufficient. The controller
   * repeats its action if the devices are slower than its timeout, which must not fence the node
   * twice.
   */
  private boolean shareEarlier(FenceNode action, @Nullable String targetInstance) {
    for (PendingFencing earlier : running) {
      if (earlier.holdsBack(action.request())
          || (earlier.covers(action.request(), targetInstance)
              && (earlier.isRecentClientRequest(self.nowMs())
                  || earlier.isRepeatedBy(action.request(), disk.cib())))) {
        earlier.awaited = action;
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the key that identifies a fencing in its result. One that no transition requested needs
   * a key too, or the result of an equal request of an earlier term could complete it.
   */
  private TransitionKey keyOf(FenceNode action) {
    return action.key() != null
        ? action.key()
        : new TransitionKey(++unscheduled, -1, 0, self.controllerId(action.term()));
  }

  /**
   * Returns the last failed fencing request for a node, or null if there is none or the node has
   * since been fenced or restarted.
   */
  public @Nullable FencingRequest lastFailed(String node) {
    return lastFailed.get(node);
  }

  /** Retries a failed fencing from this node, using the devices of an uncommitted CIB. */
  public void retry(
      FenceNode action,
      Element proposed,
      @Nullable String targetInstance,
      Consumer<FencingResult> client) {
    PendingFencing fencing = add(action, "a configuration change", targetInstance, client);
    fencing.proposed = proposed;
    dispatchToNext(fencing, List.of(self.name()));
    fencing.noRetry = true;
  }

  /** Prevents later requests from sharing the result of the pending fencings of a node. */
  private void markOutdated(String target) {
    running.forEach(fencing -> fencing.outdated |= fencing.target().equals(target));
  }

  /**
   * Prevents pending unfencings of a node from being retried on another fencer, which could undo a
   * later fencing.
   */
  private void stopUnfencing(String target) {
    for (PendingFencing fencing : running) {
      FencingRequest request = fencing.request();
      fencing.noRetry |= request.unfences() && request.target().equals(target);
    }
  }

  /**
   * Dispatches the fencing to the next candidate fencer, trying this node first and the target
   * itself last. Returns false if no candidate remains.
   */
  private boolean dispatchToNext(PendingFencing fencing, Collection<String> fencers) {
    if (fencing.noRetry) {
      return false;
    }
    String target = fencing.target();
    List<String> candidates = new ArrayList<>(fencers);
    if (candidates.remove(self.name())) {
      candidates.add(0, self.name());
    }
    boolean unfences = fencing.request().unfences();
    if (!unfences
        && counter.canAttest(target)
        && candidates.stream().anyMatch(name -> counter.canAttest(name) && !name.equals(target))) {
      // With two_node, a third member would fence for a voter that has already lost the race.
      candidates.removeIf(name -> !counter.canAttest(name));
    }
    // A node fences itself only if it is the sole member or the agent requires it.
    if (candidates.remove(target)
        && (candidates.isEmpty() || unfences || !fencing.remaining.isEmpty())) {
      candidates.add(target);
    }
    candidates.removeAll(fencing.tried);
    if (candidates.isEmpty()) {
      return false;
    }
    Invariant.check(
        unfences || !fencing.targetRestarted,
        "a fencing is not retried against a later instance of its target",
        target);
    fencing.fencer = candidates.get(0);
    fencing.tried.add(fencing.fencer);
    fencing.sentMs = self.nowMs();
    fencing.calledMs = self.nowMs();
    fencing.sent = nextRequest(fencing);
    FenceNode action = fencing.dispatched();
    if (fencing.fencer.equals(self.name())) {
      localActions.fence(action, fencing.proposed);
    } else {
      out.send(fencing.fencer, action);
    }
    return true;
  }

  /** Returns the request for the next fencer. A timeout that the user has set is never extended. */
  private FencingRequest nextRequest(PendingFencing fencing) {
    FencingRequest request =
        fencing.request().unfences()
            ? fencing.request().limitedTo(fencing.remaining)
            : fencing.request().withWatchdogWait(fencing.remainingWaitMs(self.nowMs()));
    return self.options(disk.cib()).text("stonith-timeout").isEmpty()
        ? request.withTimeout(timeoutFactor(request) * request.timeoutMs())
        : request;
  }

  /** The history outlasts the term, so a new leader knows what earlier ones have learned. */
  private int timeoutFactor(FencingRequest request) {
    boolean slow =
        history.hasSlowDevices()
            || (!unanswered.hasCounted(request) && history.wasOverdue(request.target()));
    return Math.max(slow ? 2 : 1, unanswered.timeoutFactor(request));
  }

  /**
   * Returns a fencing result, replacing it with a failure if it reports a watchdog reset that is
   * not certain. That is the case if the Rulemaker service on the target has restarted during the
   * wait, if the target itself reported the result, or if this leader lacked quorum during the
   * wait, because the target keeps feeding its watchdog as a member of another quorum.
   *
   * @param quorateSinceMs the monotonic time since which this leader has had quorum
   */
  public FencingFinished validate(String fencer, FencingFinished event, long quorateSinceMs) {
    if (!event.result().byWatchdog() || !event.confirmsTargetDown()) {
      return event;
    }
    PendingFencing fencing = find(fencer, event);
    String target = event.request().target();
    boolean alive = fencer.equals(target) || (fencing != null && fencing.targetRestarted);
    if (!alive && (fencing == null || quorateSinceMs <= fencing.startedMs)) {
      return event;
    }
    if (fencing != null) {
      fencing.noRetry = true; // The watchdog wait would also fail on any other fencer.
      if (alive) {
        quarantine.recordRestart(target, self.nowMs());
      }
    }
    String reason =
        alive
            ? "'%s' was not reset by its watchdog: it rejoined, or was never down"
            : "'%s' may not have been reset: watchdog fencing requires quorum for the whole wait";
    FencingResult failure =
        new FencingResult(Outcome.FAILED, reason.formatted(target), FencingResult.WATCHDOG)
            .orUnanswered(event.result().unanswered());
    return new FencingFinished(event.key(), event.request(), failure);
  }

  /**
   * Handles a fencer's result. Returns the completed fencing, or null if it is unknown or is still
   * pending.
   */
  public @Nullable PendingFencing finished(
      String fencer, FencingFinished event, Collection<String> fencers) {
    PendingFencing fencing = find(fencer, event);
    if (fencing == null) {
      return null;
    }
    Invariant.check(
        !(event.result().byWatchdog() && event.confirmsTargetDown() && fencing.targetRestarted),
        "a watchdog wait does not succeed after its target has rejoined",
        fencing.target());
    if (event.result().unanswered()) {
      recordUnanswered(fencing);
    }
    if (!event.result().succeeded()) {
      fencing.failed(event.result());
      fencing.noRetry |= event.result().wasCanceled(); // A new decision is due.
      if (dispatchToNext(fencing, fencers)) {
        return null;
      } else if (fencing.returnedInstance != null && !fencing.targetRestarted) {
        awaitJoin(fencing, resultOf(fencing, event));
        return null;
      }
    }
    running.remove(fencing);
    FencingResult result = resultOf(fencing, event);
    history.record(fencing, result);
    FencingRequest request = fencing.request();
    if (fencing.confirmsTargetDown(result)) {
      lastFailed.remove(request.target());
      unanswered.recordSuccess(request.target());
      if (!fencing.targetRestarted) {
        rebooted.recordFenced(request.target());
      }
      cancelHeadStart(request.target());

    } else if (request.unfences() && result.succeeded()) {
      unanswered.recordUnfenced(request.target());
    } else if (!request.unfences() && !fencing.targetRestarted) {
      lastFailed.put(request.target(), request.withPrecedence(null));
    }
    return fencing;
  }

  private void recordUnanswered(PendingFencing fencing) {
    if (fencing.request().unfences()) {
      unanswered.addUnfencing(fencing.target());
    } else if (fencing.callsDevices()) {
      unanswered.add(fencing, self.nowMs());
    }
  }

  /** Ends the wait of the fencings that give a node the time to fence first. */
  private void cancelHeadStart(String target) {
    if (running.stream()
        .anyMatch(each -> each.target().equals(target) && each.request().precedence() != null)) {
      out.add(new MemberOutput.CancelFencingWait(target));
    }
  }

  /** Ends this leader's term. Its precedence ends with it, and so do its head starts. */
  public void end() {
    running.forEach(fencing -> cancelHeadStart(fencing.target()));
  }

  /**
   * Returns the nodes being fenced, except those whose service has restarted since the fencing
   * began.
   */
  public List<String> targets() {
    return running.stream()
        .filter(PendingFencing::isUnderWay)
        .map(PendingFencing::target)
        .distinct()
        .toList();
  }

  /** Returns whether a device or the watchdog is about to take a node down. */
  public boolean isBeingFenced(String node) {
    return inherited.fences(node)
        || running.stream().anyMatch(each -> each.target().equals(node) && each.isUnderWay());
  }

  /** Returns whether this leader has called a device for a node, without giving it a head start. */
  public boolean hasCalledDeviceFor(String node) {
    return running.stream()
        .filter(each -> each.target().equals(node) && each.isUnderWay() && each.fencer != null)
        .anyMatch(each -> each.callsDevices() && each.request().precedence() == null);
  }

  /** Returns whether no node is about to be taken down. */
  public boolean isIdle() {
    return inherited.isIdle() && running.stream().noneMatch(PendingFencing::isUnderWay);
  }

  /** Returns whether a device may still cut a node off, even if that has since been rebooted. */
  public boolean mayTakeEffect(String node) {
    return inherited.fences(node)
        || inherited.isAbandoned(node)
        || unanswered.mayAct(node, self.nowMs())
        || running.stream()
            .filter(each -> each.target().equals(node) && !each.request().unfences())
            .filter(each -> each.failure == null)
            .anyMatch(each -> !each.targetRestarted || each.isWithinTimeout(self.nowMs()));
  }

  /** Returns the nodes being fenced that may be reset by their watchdogs. */
  public List<String> watchdogTargets() {
    return watchdogWaits().stream().map(PendingFencing::target).toList();
  }

  private List<PendingFencing> watchdogWaits() {
    return running.stream()
        .filter(fencing -> fencing.isUnderWay() && fencing.waitsForWatchdog())
        .toList();
  }

  /** Returns whether a node must not join until its watchdog has reset it. */
  public boolean isQuarantined(String node) {
    return quarantine.excludes(node, watchdogWaits(), self.nowMs());
  }

  public InheritedCalls inheritedCalls() {
    return inherited;
  }

  public RebootedTargets rebootedTargets() {
    return rebooted;
  }

  /**
   * Records the service instance that is running on a node. Fencings that targeted earlier
   * instances do not apply to the new instance.
   */
  public void recordInstanceUp(String node, String instance) {
    rebooted.recordJoined(node);
    lastFailed.remove(node);
    markOutdated(node);
    cancelHeadStart(node);
    for (PendingFencing fencing : running) {
      if (instance.equals(fencing.targetInstance) || !fencing.target().equals(node)) {
        continue;
      }
      fencing.targetRestarted = true;
      fencing.noRetry |= !fencing.request().unfences(); // A retry would hit the new instance.
      if (fencing.waitsForWatchdog()) {
        quarantine.recordRestart(node, self.nowMs());
        out.add(new MemberOutput.CancelFencingWait(node));
      }
    }
  }

  /** Returns whether a report belongs to a fencing in progress. */
  public boolean isPending(String fencer, FencingFinished event) {
    return find(fencer, event) != null;
  }

  /** Returns the overall result of a fencing that several nodes may have attempted. */
  public static FencingResult resultOf(PendingFencing fencing, FencingFinished event) {
    if (event.result().succeeded()) {
      return event.result().after(fencing.worst);
    }
    return requireNonNull(fencing.worst);
  }

  private @Nullable PendingFencing find(String fencer, FencingFinished event) {
    for (PendingFencing fencing : running) {
      if (fencing.key.equals(event.key()) && fencer.equals(fencing.fencer)) {
        return fencing;
      }
    }
    return null;
  }

  /**
   * Reassigns the fencings that a lost follower was executing to other nodes. Its unfencings fail
   * instead, because the loss may have made them unsafe; the next decision checks that.
   *
   * @return the failure events for the fencings that no remaining node can execute
   */
  public List<Event> abandon(String fencer, Collection<String> fencers) {
    inherited.forget(fencer);
    running.forEach(
        each -> each.noRetry |= each.request().unfences() && fencer.equals(each.fencer));
    running.stream().filter(each -> fencer.equals(each.fencer)).forEach(this::recordUnanswered);
    String reason = fencer + " was lost while it performed the fencing";
    return dispatchOrFail(each -> fencer.equals(each.fencer), fencers, reason);
  }

  /**
   * Dispatches the fencings that no longer wait for an earlier call. The lease must be valid.
   *
   * @return the failure events for those that became obsolete while they waited, and for those that
   *     no longer wait for their target to join
   */
  public List<Event> dispatchWaiting(Collection<String> fencers) {
    return dispatchOrFail(
        each -> each.failure == null ? each.fencer == null && !isBlocked(each) : isDue(each),
        fencers,
        "its target rejoined, or quorum was lost, while it waited for an earlier call");
  }

  /** Returns whether {@link #dispatchWaiting} has a failure to report. */
  public boolean hasFailureDue() {
    return running.stream().anyMatch(each -> each.failure != null && isDue(each));
  }

  private boolean isDue(PendingFencing failed) {
    return failed.outdated || self.nowMs() >= failed.reportAtMs;
  }

  private List<Event> dispatchOrFail(
      Predicate<PendingFencing> selected, Collection<String> fencers, String reason) {
    List<Event> failed = new ArrayList<>();
    for (PendingFencing fencing : List.copyOf(running)) {
      if (selected.test(fencing) && !dispatchToNext(fencing, fencers)) {
        FencingResult result =
            requireNonNullElse(fencing.failure, new FencingResult(Outcome.FAILED, reason, null));
        running.remove(fencing);
        history.record(fencing, result);
        failed.addAll(fencing.resultEvents(result));
        fencing.notifyClient(result);
      }
    }
    return failed;
  }

  /**
   * Stops the controller's pending fencings from being retried on other nodes, because quorum was
   * lost. The next decision determines whether their targets still need fencing.
   */
  public void quorumLost() {
    running.stream()
        .filter(fencing -> fencing.client == null)
        .forEach(fencing -> fencing.noRetry = true);
  }

  /** Ends all fencings of a node because the operator has confirmed that it is down. */
  public List<PendingFencing> confirmed(String target) {
    cancelHeadStart(target);
    localActions.obsoleteFencings().recordConfirmedDown(target);
    List<PendingFencing> ended =
        running.stream().filter(fencing -> fencing.target().equals(target)).toList();
    running.removeAll(ended);
    lastFailed.remove(target);
    history.confirmed(target);
    return ended;
  }

  public FencingHistory history() {
    return history;
  }

  /** Returns the recent and pending fencings, or null if none changed since the last call. */
  public @Nullable List<Fencing> drainChanges() {
    return history.drainChanges(running);
  }
}
