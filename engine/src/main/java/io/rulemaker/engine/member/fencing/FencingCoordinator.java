package io.rulemaker.engine.member.fencing;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Effect.FenceNode;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.FencingFinished;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.Reply.Fencing;
import io.rulemaker.engine.member.core.Core;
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
  /** A second restart within this time, in ms, indicates a crash loop. */
  private static final long CRASH_LOOP_MS = 30 * 60_000L;

  private final Core core;
  private final List<Running> running = new ArrayList<>();
  private final FencingHistory history;

  /** The last fenced instance of each executor. */
  private final Map<String, String> fenced = new HashMap<>();

  /** The executors that were fenced and have not registered since. */
  private final Set<String> down = new HashSet<>();

  /** When each node last invalidated a wait for its watchdog by restarting its service, in ms. */
  private final Map<String, Long> restartedMs = new HashMap<>();

  /** The last failed fencing of each node that has neither been fenced nor come up since. */
  private final Map<String, FencingRequest> lastFailed = new HashMap<>();

  /** A fencing in progress. */
  public final class Running {
    public final FenceNode order;
    final String targetInstance;
    private final String origin;
    private final Consumer<FencingResult> client;
    private final Set<String> tried = new HashSet<>();
    private final long beganMs = core.nowMs();
    private final long startWallMs = core.wallMs();
    private String fencer;
    private FencingResult worst;
    private boolean forOneOnly;
    private boolean outlived;

    /** The CIB whose devices are used; null for the stored one. */
    private Element proposed;

    /** The request as sent to the current fencer. */
    private FencingRequest sent;

    /** The devices that the previous fencers left to other nodes. */
    private List<String> remaining = List.of();

    /** Later fencing actions that this fencing also satisfies. */
    private final List<FenceNode> joined = new ArrayList<>();

    /** Returns whether this result proves that the target is running nothing. */
    public boolean confirmsTargetDown(FencingResult result) {
      return new FencingFinished(order.key(), order.request(), result).confirmsTargetDown();
    }

    private Running(
        FenceNode order, String origin, String targetInstance, Consumer<FencingResult> client) {
      this.order = order;
      this.origin = origin;
      this.targetInstance = targetInstance;
      this.client = client;
    }

    /**
     * Records a fencer's failure, preferring an agent error over a missing device as the reason.
     */
    private void failed(FencingResult result) {
      if (worst == null || worst.outcome() == Outcome.NO_DEVICE) {
        worst = result;
      }
      if (!result.remaining().isEmpty()) {
        remaining = result.remaining();
      }
    }

    /**
     * Returns the callback of the client that requested this fencing, or null if the controller
     * did.
     */
    public Consumer<FencingResult> client() {
      return client;
    }

    /** Returns whether a different instance than the targeted one has started on the node. */
    public boolean isOutlived() {
      return outlived;
    }

    /** Returns the events that report the result to the controller. */
    public List<Event> answers(FencingResult result) {
      List<Event> answers = awaitedEvents(result);
      return answers.isEmpty()
          ? List.of(new FencingFinished(order.key(), order.request(), result))
          : answers;
    }

    /**
     * Returns the events that the controller is waiting for; empty if only a client requested this
     * fencing.
     */
    public List<Event> awaitedEvents(FencingResult result) {
      List<Event> answers = new ArrayList<>();
      if (client == null) {
        answers.add(new FencingFinished(order.key(), order.request(), result));
      }
      joined.forEach(each -> answers.add(new FencingFinished(each.key(), each.request(), result)));
      return answers;
    }

    /** Returns whether this is a client-requested fencing that also satisfies the given action. */
    private boolean fulfils(FenceNode other, String instance) {
      String action = order.request().action();
      return client != null
          && core.nowMs() - beganMs < order.request().timeoutMs()
          && order.request().target().equals(other.request().target())
          && (action.equals(other.request().action())
              || (action.equals("off") && other.request().action().equals("reboot")))
          && instance != null
          && instance.equals(targetInstance);
    }
  }

  public FencingCoordinator(Core core, List<Fencing> before) {
    this.core = core;
    this.history = new FencingHistory(core, before);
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
      for (Running asked : running) {
        if (asked.fulfils(order, targetInstance)) {
          asked.joined.add(order);
          return;
        }
      }
    }
    if (!order.request().unfences()) {
      stopUnfencing(order.request().target());
    }
    Running one = new Running(order, origin, targetInstance, client);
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
    Running one = new Running(order, "a configuration change", targetInstance, client);
    one.proposed = proposed;
    running.add(one);
    history.changed();
    next(one, List.of(core.node()));
    one.forOneOnly = true;
  }

  /**
   * Prevents pending unfencings of a node from being retried on another fencer, which could undo a
   * later fencing.
   */
  private void stopUnfencing(String target) {
    for (Running one : running) {
      FencingRequest request = one.order.request();
      one.forOneOnly |= request.unfences() && request.target().equals(target);
    }
  }

  /**
   * Dispatches the fencing to the next candidate: this node first, the target itself last. Returns
   * false if no candidate remains.
   */
  private boolean next(Running one, Collection<String> able) {
    if (one.forOneOnly) {
      return false;
    }
    String target = one.order.request().target();
    List<String> candidates = new ArrayList<>();
    if (able.contains(core.node())) {
      candidates.add(core.node());
    }
    able.stream().filter(name -> !name.equals(core.node())).forEach(candidates::add);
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
    if (one.fencer.equals(core.node())) {
      core.fence(order, one.proposed);
    } else {
      core.out.send(one.fencer, order);
    }
    return true;
  }

  /**
   * Validates a fencing result, turning an unproven watchdog success into a failure. A watchdog
   * timeout proves nothing if another instance has started since, or if the target itself reported
   * it.
   */
  public FencingFinished proven(String fencer, FencingFinished event) {
    Running one = find(fencer, event);
    String target = event.request().target();
    boolean alive = fencer.equals(target) || (one != null && one.outlived);
    if (!alive || !event.result().byWatchdog() || !event.confirmsTargetDown()) {
      return event;
    }
    if (one != null) {
      one.forOneOnly = true; // waiting on another fencer would be futile too
      restartedMs.put(target, core.nowMs());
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
  public Running finished(String fencer, FencingFinished event, Collection<String> able) {
    Running one = find(fencer, event);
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
        core.nowMs() - one.beganMs,
        one.proposed,
        one.targetInstance);
    FencingRequest request = one.order.request();
    if (one.confirmsTargetDown(result)) {
      lastFailed.remove(request.target());
    } else if (!request.unfences() && !one.outlived) {
      lastFailed.put(request.target(), request);
    }
    if (one.confirmsTargetDown(result) && !core.votes(one.order.request().target())) {
      isDown(one);
    }
    return one;
  }

  private void isDown(Running one) {
    String executor = one.order.request().target();
    fenced.put(executor, one.targetInstance);
    if (!one.outlived) {
      down.add(executor);
    }
  }

  /** Returns the nodes being fenced, except those on which another instance has started. */
  public List<String> targets() {
    return running.stream()
        .filter(one -> !one.outlived)
        .map(one -> one.order.request())
        .filter(request -> !request.unfences())
        .map(FencingRequest::target)
        .distinct()
        .toList();
  }

  /** Returns the nodes being fenced that may be reset by their watchdogs. */
  public List<String> watchdogTargets() {
    return running.stream()
        .filter(one -> !one.outlived)
        .map(one -> one.order.request())
        .filter(request -> request.watchdogMs() > 0 && !request.unfences())
        .map(FencingRequest::target)
        .toList();
  }

  /**
   * Returns whether a node must not join until its watchdog has reset it. A service that restarts
   * once may rejoin and keep its resources, unless an operator requested the fencing. One that
   * keeps crashing would void every wait in this way, and block all recovery.
   */
  public boolean isQuarantined(String node) {
    Long lastMs = restartedMs.get(node);
    boolean crashLoop = lastMs != null && core.nowMs() - lastMs < CRASH_LOOP_MS;
    // Two crashing nodes would otherwise take turns, so a crash loop sits out all waits.
    return running.stream()
        .filter(one -> !one.outlived)
        .anyMatch(
            one ->
                crashLoop
                    ? waitsForWatchdog(one, one.order.request().target())
                    : waitsForWatchdog(one, node) && one.client != null);
  }

  /** Records the instance running on a node; fencings of earlier instances do not apply to it. */
  public void recordInstanceUp(String node, String instance) {
    down.remove(node);
    lastFailed.remove(node);
    for (Running one : running) {
      boolean other = !instance.equals(one.targetInstance);
      one.outlived |= other && one.order.request().target().equals(node);
      if (other && waitsForWatchdog(one, node)) {
        one.forOneOnly = true;
        restartedMs.put(node, core.nowMs());
        core.out.add(new MemberOutput.EndWatchdogWait(node));
      }
    }
  }

  private static boolean waitsForWatchdog(Running one, String node) {
    FencingRequest request = one.order.request();
    return request.target().equals(node) && request.watchdogMs() > 0 && !request.unfences();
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
  public static FencingResult resultOf(Running one, FencingFinished event) {
    return event.result().succeeded() ? event.result() : one.worst;
  }

  private Running find(String fencer, FencingFinished event) {
    for (Running one : running) {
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
    for (Running one : List.copyOf(running)) {
      if (fencer.equals(one.fencer) && !next(one, able)) {
        FencingResult lost =
            new FencingResult(Outcome.FAILED, fencer + " was lost while it fenced", null);
        running.remove(one);
        history.ended(one.order.request(), one.origin, lost, core.nowMs() - one.beganMs);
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
  public List<Running> confirmed(String target) {
    List<Running> over = new ArrayList<>();
    for (Running one : List.copyOf(running)) {
      if (one.order.request().target().equals(target)) {
        running.remove(one);
        over.add(one);
      }
    }
    if (!core.votes(target)) {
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
    for (Running one : running) {
      all.add(
          new Fencing(
              one.order.request().target(),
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
