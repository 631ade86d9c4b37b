package io.rulemaker.membership.fencing;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import io.rulemaker.membership.Reply.Fencing;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.scheduler.fence.FencingDigest;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A fencing in progress. */
public final class PendingFencing {
  final FenceNode action;
  final TransitionKey key;
  final @Nullable String targetInstance;
  final String origin;
  final @Nullable Consumer<FencingResult> client;
  final Set<String> tried = new HashSet<>();
  final long startedMs;
  final long startWallMs;

  /** The stored CIB at the time at which the fencing began. */
  private final Element stored;

  private final boolean hasDevices;

  /** The node that performs the fencing; null while it waits for an earlier call. */
  @Nullable String fencer;

  /** When the request was last sent to that node or recalled from it, in ms. */
  long sentMs;

  /** When that node was first asked, in ms. */
  long calledMs;

  /** The time by which the target's watchdog has reset it, if that is known; in ms. */
  long resetByMs = Long.MAX_VALUE;

  @Nullable FencingResult worst;
  boolean noRetry;

  /** Whether the target's service has restarted since the fencing began. */
  boolean targetRestarted;

  /** The later instance of the target that has last asked to join; null if none has. */
  @Nullable String returnedInstance;

  /**
   * The result of a failed fencing that stays pending until its rebooted target has joined, so that
   * no retry hits that host first; null while a fencer works on it.
   */
  @Nullable FencingResult failure;

  /** When that failure is reported even if the target has not joined, in ms. */
  long reportAtMs;

  /** The CIB whose fence devices are used; null to use the stored CIB. */
  @Nullable Element proposed;

  /** The request as sent to the current fencer. */
  FencingRequest sent;

  /** The devices that previous fencers could not run and that another node must run. */
  List<String> remaining = List.of();

  /**
   * The controller's action that receives the result; null if only a client is waiting. The
   * controller replaces an action that has timed out.
   */
  @Nullable FenceNode awaited;

  /** Whether the target has connected or has been unfenced since this fencing began. */
  boolean outdated;

  /** Returns whether this result proves that the target is running nothing. */
  public boolean confirmsTargetDown(FencingResult result) {
    return action.finished(result).confirmsTargetDown();
  }

  PendingFencing(
      LocalNode self,
      Element stored,
      FenceNode action,
      TransitionKey key,
      String origin,
      @Nullable String targetInstance,
      @Nullable Consumer<FencingResult> client) {
    this.stored = stored;
    this.hasDevices = FencingDigest.hasDevices(stored);
    this.action = action;
    this.key = key;
    this.sent = action.request();
    this.origin = origin;
    this.targetInstance = targetInstance;
    this.client = client;
    this.awaited = client == null ? action : null;
    this.startedMs = self.nowMs();
    this.startWallMs = self.wallMs();
  }

  /** Records a fencer's failure, preferring an agent error over a missing device as the reason. */
  void failed(FencingResult result) {
    if (worst == null || worst.outcome() == Outcome.NO_DEVICE) {
      worst = result;
    }
    if (!result.remaining().isEmpty()) {
      remaining = result.remaining();
    }
  }

  /** Passes the result to the client, if a client requested this fencing. */
  public void notifyClient(FencingResult result) {
    if (client != null) {
      client.accept(result);
    }
  }

  public boolean hasTargetRestarted() {
    return targetRestarted;
  }

  /** Returns the events that report the result to the controller. */
  public List<Event> resultEvents(FencingResult result) {
    return List.of(Objects.requireNonNullElse(awaited, action).finished(result));
  }

  /**
   * Returns the result events that the controller is waiting for; empty if only a client requested
   * this fencing.
   */
  public List<Event> awaitedEvents(FencingResult result) {
    return awaited == null ? List.of() : List.of(awaited.finished(result));
  }

  /**
   * Returns whether this fencing has the effect that another request asks for.
   *
   * @param instance the service instance that {@code other} targets; null if unknown
   */
  boolean covers(FencingRequest other, @Nullable String instance) {
    String kind = request().action();
    return target().equals(other.target())
        && (kind.equals(other.action()) || (kind.equals("off") && other.action().equals("reboot")))
        && (Objects.equals(instance, targetInstance)
            || (!targetRestarted && instance != null && instance.equals(returnedInstance)));
  }

  /** Returns whether this fencing has failed, and keeps another request from hitting its target. */
  boolean holdsBack(FencingRequest other) {
    return failure != null && !outdated && !other.unfences() && target().equals(other.target());
  }

  /** Returns whether this fencing is directed at an earlier instance than the given one. */
  boolean precedes(String node, String instance) {
    return !request().unfences() && target().equals(node) && !instance.equals(targetInstance);
  }

  /** Returns whether a fence device may be acting on the target. */
  boolean callsDevices() {
    return failure == null && (proposed != null || hasDevices);
  }

  /** Returns whether the target is still to be taken down. */
  boolean isUnderWay() {
    return !targetRestarted && failure == null && !request().unfences();
  }

  /** Returns whether a client requested this fencing of a known instance within its timeout. */
  boolean isRecentClientRequest(long nowMs) {
    return client != null && targetInstance != null && isWithinTimeout(nowMs);
  }

  /** Returns whether the current fencer has been given more than the timeout, and has needed it. */
  boolean hasUsedExtension(long nowMs) {
    return sent.timeoutMs() > request().timeoutMs() && nowMs - calledMs > request().timeoutMs();
  }

  boolean isWithinTimeout(long nowMs) {
    return nowMs - startedMs < request().timeoutMs();
  }

  /**
   * Returns whether a new request would only repeat this fencing. If the same instance has
   * connected since, the success of a device still proves that it is down, but a watchdog wait does
   * not.
   */
  boolean isRepeatedBy(FencingRequest other, Element storedNow) {
    return (!outdated || (isUnderWay() && !waitsForWatchdog()))
        && !(other.unfences() && noRetry)
        && other.watchdogMs() == request().watchdogMs()
        && FencingDigest.of(stored).equals(FencingDigest.of(storedNow));
  }

  /** Returns the action for the current fencer. */
  FenceNode dispatched() {
    return new FenceNode(key, action.term(), sent);
  }

  FencingRequest request() {
    return action.request();
  }

  public String target() {
    return request().target();
  }

  /** Returns the entry that shows this fencing as pending in the history. */
  Fencing toEntry() {
    String detail = fencer == null ? "waits for an earlier call" : "by " + fencer;
    if (failure != null) {
      detail = "has failed, and is not retried while the rebooted node waits to join";
    } else if (request().precedence() != null) {
      detail +=
          "; without a configured delay, a target that has power gets the time to fence first";
    } else if (waitsForWatchdog()) {
      detail +=
          "; includes a watchdog wait of %s s unless a fence device succeeds"
              .formatted(sent.watchdogMs() / 1000.0);
    }
    return new Fencing(target(), request().action(), origin, startWallMs, "pending", detail, 0);
  }

  /** Returns how much longer to wait for the target's watchdog, in ms; 0 if it is not used. */
  long remainingWaitMs(long nowMs) {
    return Math.min(request().watchdogMs(), Math.max(resetByMs, nowMs + 1) - nowMs);
  }

  boolean waitsForWatchdog() {
    return action.request().watchdogMs() > 0 && !action.request().unfences();
  }
}
