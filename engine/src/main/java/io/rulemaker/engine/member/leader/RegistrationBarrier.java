package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.member.configuration.Replication;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.lease.Term;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Defers each action until the persisted CIB lists its node ({@link NodeRegistry}). Otherwise the
 * next leader could be unaware that the node may be running resources, and fail to fence it.
 */
final class RegistrationBarrier {
  private static final String NOT_REGISTERED = "no quorum has stored that this node is up";

  private final Core core;
  private final Term term;
  private final ControlLoop control;
  private final Replication documents;
  private final RegisteredExecutors executors;
  private final UnsentActions unsent;
  private final DeferredActionDispatcher late;
  private final Map<String, List<PerformOperation>> held = new LinkedHashMap<>();

  /**
   * Creates a barrier with no deferred actions.
   *
   * @param late dispatches the deferred actions
   */
  RegistrationBarrier(
      Core core,
      Term term,
      ControlLoop control,
      Replication documents,
      RegisteredExecutors executors,
      UnsentActions unsent,
      DeferredActionDispatcher late) {
    this.core = core;
    this.term = term;
    this.control = control;
    this.documents = documents;
    this.executors = executors;
    this.unsent = unsent;
    this.late = late;
  }

  /**
   * Returns whether an action may be dispatched now. If not, it is dispatched once the CIB lists
   * its node. Without a quorum to record the node, an action that starts something is rejected,
   * unless {@code no-quorum-policy=ignore}.
   *
   * @param where the node or executor that executes the action
   */
  boolean admits(PerformOperation order, String where) {
    if (!control.fences() || documents.isNamed(where)) {
      return true;
    }
    if (term.quorate()) {
      if (!core.votes(where) && executors.isAway(where)) {
        return true; // it is listed, and gets the action, when it registers
      }
      held.computeIfAbsent(where, node -> new ArrayList<>()).add(order);
      return false;
    }
    boolean begins = order.request().type().isActivating();
    if (begins && !"ignore".equals(control.noQuorumPolicy())) {
      unsent.refuse(order, NOT_REGISTERED);
      return false;
    }
    return true;
  }

  /** Dispatches the actions whose nodes are now listed. */
  void release() {
    for (String node : List.copyOf(held.keySet())) {
      if (documents.isNamed(node) && !term.guard().waits()) {
        held.remove(node).forEach(late::dispatchDeferred);
      }
    }
  }

  /** Removes and returns all deferred actions. */
  List<PerformOperation> takeBack() {
    List<PerformOperation> orders = held.values().stream().flatMap(List::stream).toList();
    held.clear();
    return orders;
  }

  /**
   * Rejects all deferred actions because quorum was lost. Otherwise their nodes could become listed
   * before the controller withdraws the actions.
   */
  void quorumLost() {
    takeBack().forEach(order -> unsent.refuse(order, NOT_REGISTERED));
  }

  /** Returns the executors that have deferred actions. */
  Set<String> executorsWithDeferredActions() {
    Set<String> names = new TreeSet<>(held.keySet());
    names.removeIf(core::votes);
    return names;
  }

  /** Drops the deferred actions for a node, which are no longer awaited. */
  void forget(String node) {
    held.remove(node);
  }
}
