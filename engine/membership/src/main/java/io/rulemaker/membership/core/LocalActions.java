package io.rulemaker.membership.core;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.membership.FenceCall;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.scheduler.fence.FencingDigest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The actions that this member has not finished yet. */
public final class LocalActions {
  private final Outbox out;
  private final MemberView view;
  private final StatusReplica replica;
  private final ActivationRule rule;
  private final DuplicateFilter received = new DuplicateFilter();
  private final Set<String> pendingKeys = new HashSet<>();
  private final Holdings holdings = new Holdings();
  private final ObsoleteFencings obsoleteFencings;

  private final Map<TransitionKey, FenceCall> fencings = new LinkedHashMap<>();

  /** The last fencing that this node has completed, by target. */
  private final Map<String, FenceNode> completed = new HashMap<>();

  public LocalActions(Outbox out, MemberView view, StatusReplica replica, ActivationRule rule) {
    this.rule = rule;
    this.out = out;
    this.view = view;
    this.replica = replica;
    this.obsoleteFencings = new ObsoleteFencings(out);
  }

  /** Returns whether an action is new. Each is either performed or rejected, and only once. */
  public boolean receive(PerformOperation action) {
    return received.isNew(action);
  }

  /** Returns whether a fencing is new. Each is either performed or recalled, and only once. */
  public boolean receive(FenceNode action) {
    return received.isNew(action);
  }

  /**
   * Passes an action to the resource agents, unless it is a duplicate. Returns false if the {@link
   * ActivationRule} forbids it.
   */
  public boolean perform(PerformOperation action) {
    if (action.request().activates() && !rule.permitsActivation()) {
      return false;
    }
    if (receive(action)) {
      pendingKeys.add(action.key().toString());
      holdings.begin(action);
      out.add(new MemberOutput.Perform(action));
    }
    return true;
  }

  public ActivationRule rule() {
    return rule;
  }

  /** Returns what this node leaves running, for its request to leave. */
  public List<Hold> announceLeave() {
    if (holdings.all().isEmpty()) {
      rule.recordStop();
    }
    return holdings.all();
  }

  /**
   * Passes an action to the fencer, which uses the devices of the proposed CIB, or of the stored
   * CIB if {@code proposed} is null. Ignores a duplicate.
   */
  public void fence(FenceNode action, @Nullable Element proposed) {
    if (receive(action)) {
      fencings.put(
          action.key(), new FenceCall(action, view.recordedInstanceOf(action.request().target())));
      obsoleteFencings.watch(action);
      out.add(new MemberOutput.Fence(action, proposed));
    }
  }

  public ObsoleteFencings obsoleteFencings() {
    return obsoleteFencings;
  }

  /**
   * Records the result of an action. Every action gets a result, even a recurring operation that is
   * cancelled before its first run.
   *
   * @return the service instance that a fencing targeted; null if it is unknown or the action is
   *     not a fencing
   */
  public @Nullable String finish(Event event) {
    if (event instanceof Event.OperationFinished result) {
      pendingKeys.remove(result.key().toString());
      holdings.finish(result);
    }
    FenceCall call = event instanceof Event.FencingFinished end ? fencings.remove(end.key()) : null;
    if (call == null) {
      return null;
    }
    obsoleteFencings.forget(call.action());
    completed.put(call.action().request().target(), call.action());
    return call.targetInstance();
  }

  Set<String> fencedTargets() {
    return completed.keySet();
  }

  /** Returns the term in which this node was asked for the last fencing, if that had the result. */
  public Optional<Long> termOf(Event.FencingFinished result) {
    return Optional.ofNullable(completed.get(result.request().target()))
        .filter(last -> Objects.equals(last.key(), result.key()))
        .map(FenceNode::term);
  }

  /** Returns the fencings and unfencings that this node is performing. */
  public List<FenceCall> fenceCalls() {
    return List.copyOf(fencings.values());
  }

  /** Returns whether this node is calling a device for an earlier instance than the given one. */
  public boolean isFencingPredecessorOf(String node, String instance, Element cib) {
    return fencings.values().stream().anyMatch(call -> call.precedes(node, instance))
        && FencingDigest.hasDevices(cib);
  }

  /** Returns the resources that may be active on this node. */
  public Holdings holdings() {
    return holdings;
  }

  public List<String> pendingKeys() {
    return List.copyOf(pendingKeys);
  }

  /**
   * Returns whether no leader can have started a resource on this node: the node has never received
   * the cluster status, has no pending actions, and has inherited no resources.
   */
  public boolean runsNothing() {
    return replica.term() == 0 && pendingKeys.isEmpty() && holdings.all().isEmpty();
  }
}
