package io.rulemaker.engine.member.fencing;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Effect.FenceNode;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.FencingFinished;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.Reply.Fencing;
import io.rulemaker.engine.member.core.Disk;
import io.rulemaker.engine.member.core.LocalActions;
import io.rulemaker.engine.member.core.LocalNode;
import io.rulemaker.engine.member.core.MemberView;
import io.rulemaker.engine.member.core.Outbox;
import io.rulemaker.engine.port.FencingRequest;
import io.rulemaker.engine.port.FencingResult;
import io.rulemaker.engine.port.FencingResult.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Tracks the fencings that a leader initiated: which node executes each, and its result (L-18). */
public final class FencingCoordinator {

  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final LocalActions localActions;
  private final List<PendingFencing> running = new ArrayList<>();
  private final FencingHistory history;
  private final Quarantine quarantine = new Quarantine();

  /** The last fenced instance of each executor. */
  private final Map<String, String> fenced = new HashMap<>();

  /** The executors that were fenced and have not registered since. */
  private final Set<String> down = new HashSet<>();

  /** The last failed fencing of each node that has neither been fenced nor come up since. */
  private final Map<String, FencingRequest> lastFailed = new HashMap<>();

  public FencingCoordinator(
      LocalNode self,
      Outbox out,
      Disk disk,
      MemberView view,
      LocalActions localActions,
      List<Fencing> before) {
    this.self = self;
    this.out = out;
    this.view = view;
    this.localActions = localActions;
    this.history = new FencingHistory(self, disk, before);
  }

  /**
   * Starts a fencing.
   *
   * @param client receives the result if a client requested the fencing; otherwise null
   */
  public void begin(
      FenceNode order,
      String origin,
      String targetInstance,
      Collection<String> able,
      Consumer<FencingResult> client) {
    if (client == null) {
      for (PendingFencing asked : running) {
        if (asked.fulfils(order, targetInstance, self.nowMs())) {
          asked.joined.add(order);
          return;
        }
      }
    }
    if (!order.request().unfences()) {
      stopUnfencing(order.request().target());
    }
    PendingFencing one = new PendingFencing(self, order, origin, targetInstance, client);
    running.add(one);
    history.changed();
    next(one, able);
  }

  /** Returns the last failed fencing of a node; null if it was fenced or came up since. */
  public FencingRequest lastFailed(String node) {
    return lastFailed.get(node);
  }

  /** Retries a failed fencing from this node, using the devices of an uncommitted CIB. */
  public void retry(
      FenceNode order, Element proposed, String targetInstance, Consumer<FencingResult> client) {
    PendingFencing one =
        new PendingFencing(self, order, "a configuration change", targetInstance, client);
    one.proposed = proposed;
    running.add(one);
    history.changed();
    next(one, List.of(self.name()));
    one.forOneOnly = true;
  }

  /**
   * Prevents pending unfencings of a node from being retried on another fencer, which could undo a
   * later fencing.
   */
  private void stopUnfencing(String target) {
    for (PendingFencing one : running) {
      FencingRequest request = one.order.request();
      one.forOneOnly |= request.unfences() && request.target().equals(target);
    }
  }

  /**
   * Dispatches the fencing to the next candidate: this node first, the target itself last. Returns
   * false if no candidate remains.
   */
  private boolean next(PendingFencing one, Collection<String> able) {
    if (one.forOneOnly) {
      return false;
    }
    String target = one.target();
    List<String> candidates = new ArrayList<>();
    if (able.contains(self.name())) {
      candidates.add(self.name());
    }
    able.stream().filter(name -> !name.equals(self.name())).forEach(candidates::add);
    boolean unfences = one.order.request().unfences();
    // A node fences itself only as the sole member, or if the agent requires it.
    if (candidates.remove(target)
        && (candidates.isEmpty() || unfences || !one.remaining.isEmpty())) {
      candidates.add(target);
    }
    candidates.removeAll(one.tried);
    if (candidates.isEmpty()) {
      return false;
    }
    one.fencer = candidates.get(0);
    one.tried.add(one.fencer);
    one.sent = unfences ? one.order.request().limitedTo(one.remaining) : one.order.request();
    FenceNode order = new FenceNode(one.order.key(), one.order.epoch(), one.sent);
    if (one.fencer.equals(self.name())) {
      localActions.fence(order, one.proposed);
    } else {
      out.send(one.fencer, order);
    }
    return true;
  }

  /**
   * Validates a fencing result, turning an unproven watchdog success into a failure. A watchdog
   * timeout proves nothing if another instance has started since, or if the target itself reported
   * it.
   */
  public FencingFinished proven(String fencer, FencingFinished event) {
    PendingFencing one = find(fencer, event);
    String target = event.request().target();
    boolean alive = fencer.equals(target) || (one != null && one.outlived);
    if (!alive || !event.result().byWatchdog() || !event.confirmsTargetDown()) {
      return event;
    }
    if (one != null) {
      one.forOneOnly = true; // waiting on another fencer would be futile too
      quarantine.recordRestart(target, self.nowMs());
    }
    String why =
        "[" + target + "] came back, or was up all the time: its watchdog did not reset it";
    return new FencingFinished(
        event.key(),
        event.request(),
        new FencingResult(Outcome.FAILED, why, FencingResult.WATCHDOG));
  }

  /**
   * Handles a fencer's result.
   *
   * @return the completed fencing; null if it is being retried on another fencer or is unknown
   */
  public PendingFencing finished(String fencer, FencingFinished event, Collection<String> able) {
    PendingFencing one = find(fencer, event);
    if (one == null) {
      return null;
    }
    if (!event.result().succeeded()) {
      one.failed(event.result());
      if (next(one, able)) {
        return null;
      }
    }
    running.remove(one);
    FencingResult result = resultOf(one, event);
    history.ended(
        one.order.request(),
        one.origin,
        result,
        self.nowMs() - one.beganMs,
        one.proposed,
        one.targetInstance);
    FencingRequest request = one.order.request();
    if (one.confirmsTargetDown(result)) {
      lastFailed.remove(request.target());
    } else if (!request.unfences() && !one.outlived) {
      lastFailed.put(request.target(), request);
    }
    if (one.confirmsTargetDown(result) && !view.isMember(one.target())) {
      isDown(one);
    }
    return one;
  }

  private void isDown(PendingFencing one) {
    String executor = one.target();
    fenced.put(executor, one.targetInstance);
    if (!one.outlived) {
      down.add(executor);
    }
  }

  /** Returns the nodes being fenced, except those on which another instance has started. */
  public List<String> targets() {
    return running.stream()
        .filter(one -> !one.outlived && !one.order.request().unfences())
        .map(PendingFencing::target)
        .distinct()
        .toList();
  }

  /** Returns the nodes being fenced that may be reset by their watchdogs. */
  public List<String> watchdogTargets() {
    return watchdogWaits().stream().map(PendingFencing::target).toList();
  }

  private List<PendingFencing> watchdogWaits() {
    return running.stream().filter(one -> !one.outlived && one.waitsForWatchdog()).toList();
  }

  /** Returns whether a node must not join until its watchdog has reset it. */
  public boolean isQuarantined(String node) {
    return quarantine.excludes(node, watchdogWaits(), self.nowMs());
  }

  /** Records the instance running on a node; fencings of earlier instances do not apply to it. */
  public void recordInstanceUp(String node, String instance) {
    down.remove(node);
    lastFailed.remove(node);
    for (PendingFencing one : running) {
      boolean other = !instance.equals(one.targetInstance);
      one.outlived |= other && one.target().equals(node);
      if (other && one.target().equals(node) && one.waitsForWatchdog()) {
        one.forOneOnly = true;
        quarantine.recordRestart(node, self.nowMs());
        out.add(new MemberOutput.EndWatchdogWait(node));
      }
    }
  }

  /**
   * Returns whether this executor instance was fenced, in which case its messages predate the
   * fencing.
   */
  public boolean wasFenced(String executor, String instance) {
    return instance.equals(fenced.get(executor));
  }

  /**
   * Returns whether an executor was fenced and has not registered since. Its connection resource
   * fails as a result, which must not cause a second fencing. Members have no connection resource.
   */
  public boolean isDown(String executor) {
    return down.contains(executor);
  }

  /** Returns whether a report belongs to a fencing in progress. */
  public boolean knows(String fencer, FencingFinished event) {
    return find(fencer, event) != null;
  }

  /** Returns the overall result of a fencing that several nodes may have attempted. */
  public static FencingResult resultOf(PendingFencing one, FencingFinished event) {
    return event.result().succeeded() ? event.result() : one.worst;
  }

  private PendingFencing find(String fencer, FencingFinished event) {
    for (PendingFencing one : running) {
      boolean same =
          one.order.key() == null
              ? event.key() == null && event.request().equals(one.sent)
              : one.order.key().equals(event.key());
      if (same && fencer.equals(one.fencer)) {
        return one;
      }
    }
    return null;
  }

  /**
   * Reassigns the fencings that a lost follower was executing to other nodes.
   *
   * @return the failure events for fencings that no remaining node can execute
   */
  public List<Event> abandon(String fencer, Collection<String> able) {
    List<Event> failed = new ArrayList<>();
    for (PendingFencing one : List.copyOf(running)) {
      if (fencer.equals(one.fencer) && !next(one, able)) {
        FencingResult lost =
            new FencingResult(Outcome.FAILED, fencer + " was lost while it fenced", null);
        running.remove(one);
        history.ended(one.order.request(), one.origin, lost, self.nowMs() - one.beganMs);
        failed.addAll(one.answers(lost));
        if (one.client != null) {
          one.client.accept(lost);
        }
      }
    }
    return failed;
  }

  /**
   * Stops the controller's pending fencings from being retried on other nodes, because quorum was
   * lost. The next decision determines whether their targets are still fenced.
   */
  public void quorumLost() {
    running.stream().filter(one -> one.client == null).forEach(one -> one.forOneOnly = true);
  }

  /** Ends all fencings of a node because the operator has confirmed that it is down. */
  public List<PendingFencing> confirmed(String target) {
    List<PendingFencing> over = new ArrayList<>();
    for (PendingFencing one : List.copyOf(running)) {
      if (one.target().equals(target)) {
        running.remove(one);
        over.add(one);
      }
    }
    if (!view.isMember(target)) {
      down.add(target);
    }
    lastFailed.remove(target);
    history.confirmed(target);
    return over;
  }

  public FencingHistory history() {
    return history;
  }

  /** Returns the recent and pending fencings if any changed since the last call; otherwise null. */
  public List<Fencing> news() {
    if (!history.checkAndClearChanged()) {
      return null;
    }
    List<Fencing> all = history.all();
    for (PendingFencing one : running) {
      all.add(
          new Fencing(
              one.target(),
              one.order.request().action(),
              one.origin,
              one.startWallMs,
              "pending",
              "by " + one.fencer,
              0));
    }
    return all;
  }
}
