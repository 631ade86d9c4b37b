package io.rulemaker.membership.leader.registry;

import static java.util.Objects.requireNonNull;

import io.rulemaker.controller.ControllerTimer;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Defers each action until the persisted CIB lists its node ({@link NodeRegistry}). Otherwise the
 * next leader could be unaware that the node may be running resources, and fail to fence it. A live
 * migration also waits until the CIB lists its target as a holder, because only its source would
 * know of it. An action for an executor waits until that executor has registered.
 */
public final class RegistrationBarrier {
  private final MemberView view;
  private final Term term;
  private final LeaderController control;
  private final Map<String, List<PerformOperation>> deferred = new LinkedHashMap<>();

  /** The actions of the last decision that were deferred for too long. They are never sent. */
  private final List<PerformOperation> expired = new ArrayList<>();

  /** What happens to an action. */
  public enum Verdict {
    DISPATCH,
    DEFERRED,
    REJECT
  }

  public RegistrationBarrier(MemberView view, Term term, LeaderController control) {
    this.view = view;
    this.term = term;
    this.control = control;
  }

  /**
   * Checks an action, and keeps it if it is deferred. Without quorum, a node cannot be added to the
   * list, so an action that activates a resource is rejected, unless {@code
   * no-quorum-policy=ignore}.
   *
   * @param listed whether the CIB lists the action's node, or need not list it
   */
  public Verdict check(PerformOperation action, boolean listed) {
    if (isAwaited(action.node()) || (!listed && term.quorate())) {
      deferred.computeIfAbsent(action.node(), name -> new ArrayList<>()).add(action);
      return Verdict.DEFERRED;
    }
    boolean starts = action.request().type().isActivating();
    return !listed && starts && !"ignore".equals(control.noQuorumPolicy())
        ? Verdict.REJECT
        : Verdict.DISPATCH;
  }

  private boolean isAwaited(String node) {
    return !view.isMember(node) && !term.followers().isIntroduced(node);
  }

  /** Removes and returns the deferred actions of the nodes whose actions may all be dispatched. */
  public List<PerformOperation> release(Predicate<PerformOperation> isCommitted) {
    List<PerformOperation> actions = new ArrayList<>();
    for (String node : List.copyOf(deferred.keySet())) {
      if (!isAwaited(node)
          && requireNonNull(deferred.get(node)).stream().allMatch(isCommitted)
          && !term.guard().isLeaseInDoubt()) {
        actions.addAll(deferred.remove(node));
      }
    }
    return actions;
  }

  /** Ends the wait of the deferred action that a timer belongs to, and returns that action. */
  public Optional<PerformOperation> expire(ControllerTimer timer) {
    Optional<PerformOperation> found =
        deferredActions().filter(action -> ControllerTimer.of(action).equals(timer)).findFirst();
    found.ifPresent(
        action -> {
          requireNonNull(deferred.get(action.node())).remove(action);
          expired.add(action);
        });
    return found;
  }

  /** Removes the expired actions that would pass now, and returns whether there were any. */
  public boolean releaseExpired(Predicate<PerformOperation> isCommitted) {
    return expired.removeIf(action -> !isAwaited(action.node()) && isCommitted.test(action));
  }

  /** Drops the expired actions, because a new decision replaces them. */
  public void forgetExpired() {
    expired.clear();
  }

  private Stream<PerformOperation> deferredActions() {
    return deferred.values().stream().flatMap(List::stream);
  }

  /** Returns the targets of the deferred and expired live migrations. */
  List<Holder> migrationTargets() {
    return Stream.concat(deferredActions(), expired.stream())
        .flatMap(action -> ExclusionGuard.arrivalOf(action.request()).stream())
        .toList();
  }

  public List<PerformOperation> drainAll() {
    List<PerformOperation> actions = deferredActions().toList();
    deferred.clear();
    return actions;
  }

  /** Drops the deferred actions for a node, because the controller no longer waits for them. */
  public void forget(String node) {
    deferred.remove(node);
  }
}
