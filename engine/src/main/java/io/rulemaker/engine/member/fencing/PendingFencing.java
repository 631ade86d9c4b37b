package io.rulemaker.engine.member.fencing;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Effect.FenceNode;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.FencingFinished;
import io.rulemaker.engine.member.core.LocalNode;
import io.rulemaker.engine.port.FencingRequest;
import io.rulemaker.engine.port.FencingResult;
import io.rulemaker.engine.port.FencingResult.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A fencing in progress. */
public final class PendingFencing {
  public final FenceNode order;
  final String targetInstance;
  final String origin;
  final Consumer<FencingResult> client;
  final Set<String> tried = new HashSet<>();
  final long beganMs;
  final long startWallMs;
  String fencer;
  FencingResult worst;
  boolean forOneOnly;
  boolean outlived;

  /** The CIB whose devices are used; null for the stored one. */
  Element proposed;

  /** The request as sent to the current fencer. */
  FencingRequest sent;

  /** The devices that the previous fencers left to other nodes. */
  List<String> remaining = List.of();

  /** Later fencing actions that this fencing also satisfies. */
  final List<FenceNode> joined = new ArrayList<>();

  /** Returns whether this result proves that the target is running nothing. */
  public boolean confirmsTargetDown(FencingResult result) {
    return new FencingFinished(order.key(), order.request(), result).confirmsTargetDown();
  }

  PendingFencing(
      LocalNode self,
      FenceNode order,
      String origin,
      String targetInstance,
      Consumer<FencingResult> client) {
    this.order = order;
    this.origin = origin;
    this.targetInstance = targetInstance;
    this.client = client;
    this.beganMs = self.nowMs();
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

  /**
   * Returns the callback of the client that requested this fencing, or null if the controller did.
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
  boolean fulfils(FenceNode other, String instance, long nowMs) {
    String action = order.request().action();
    return client != null
        && nowMs - beganMs < order.request().timeoutMs()
        && order.request().target().equals(other.request().target())
        && (action.equals(other.request().action())
            || (action.equals("off") && other.request().action().equals("reboot")))
        && instance != null
        && instance.equals(targetInstance);
  }

  public String target() {
    return order.request().target();
  }

  boolean waitsForWatchdog() {
    return order.request().watchdogMs() > 0 && !order.request().unfences();
  }
}
