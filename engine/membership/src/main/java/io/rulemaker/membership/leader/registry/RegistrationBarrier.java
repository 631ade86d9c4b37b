package io.rulemaker.membership.leader.registry;

import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Holder;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.lease.Term;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Defers each action until the persisted CIB lists its node ({@link NodeRegistry}). Otherwise the
 * next leader could be unaware that the node may be running resources, and fail to fence it. A live
 * migration also waits until the CIB lists its target as a holder, because only its source would
 * know of it.
 */
public final class RegistrationBarrier {
  private final MemberView view;
  private final Term term;
  private final LeaderController control;
  private final RegisteredExecutors registered;
  private final Map<String, List<PerformOperation>> deferred = new LinkedHashMap<>();

  /** What happens to an action for a node that the CIB does not list. */
  public enum Verdict {
    DISPATCH,
    DEFERRED,
    REJECT
  }

  public RegistrationBarrier(
      MemberView view, Term term, LeaderController control, RegisteredExecutors registered) {
    this.view = view;
    this.term = term;
    this.control = control;
    this.registered = registered;
  }

  /**
   * Checks an action for a node that the CIB does not list. Without quorum the node cannot be added
   * to the list, so an action that activates a resource is rejected, unless {@code
   * no-quorum-policy=ignore}.
   */
  public Verdict checkUnlisted(PerformOperation action, String node) {
    if (!term.quorate()) {
      boolean starts = action.request().type().isActivating();
      return starts && !"ignore".equals(control.noQuorumPolicy())
          ? Verdict.REJECT
          : Verdict.DISPATCH;
    }
    if (!view.isMember(node) && registered.isAbsent(node)) {
      return Verdict.DISPATCH; // The router queues the action until the executor registers.
    }
    deferred.computeIfAbsent(node, name -> new ArrayList<>()).add(action);
    return Verdict.DEFERRED;
  }

  /** Removes and returns the deferred actions of the nodes whose actions may all be dispatched. */
  public List<PerformOperation> release(BiPredicate<PerformOperation, String> isCommitted) {
    List<PerformOperation> actions = new ArrayList<>();
    for (String node : List.copyOf(deferred.keySet())) {
      if (deferred.get(node).stream().allMatch(action -> isCommitted.test(action, node))
          && !term.guard().isLeaseInDoubt()) {
        actions.addAll(deferred.remove(node));
      }
    }
    return actions;
  }

  /** Returns the targets of the deferred live migrations. */
  List<Holder> migrationTargets() {
    return deferred.values().stream()
        .flatMap(List::stream)
        .flatMap(action -> ExclusionGuard.arrivalOf(action.request()).stream())
        .toList();
  }

  public List<PerformOperation> drainAll() {
    List<PerformOperation> actions = deferred.values().stream().flatMap(List::stream).toList();
    deferred.clear();
    return actions;
  }

  public Set<String> executorsWithDeferredActions() {
    Set<String> names = new TreeSet<>(deferred.keySet());
    names.removeIf(view::isMember);
    return names;
  }

  /** Drops the deferred actions for a node, because the controller no longer waits for them. */
  public void forget(String node) {
    deferred.remove(node);
  }
}
