package io.rulemaker.membership.core;

import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.membership.MemberOutput;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Withdraws the scheduled fencings of this member when the reason for them, or the right to perform
 * them, has ended. A fencing can wait for a delay or a busy device for longer than its leader is in
 * contact, so the fencer decides this itself. A new term alone withdraws nothing, because frequent
 * elections could then prevent a fencing.
 */
public final class ObsoleteFencings {
  private final Outbox out;
  private final Map<TransitionKey, Premises> watched = new LinkedHashMap<>();

  /** What this member has seen since a fencing began. */
  private static final class Premises {
    private final String target;
    private boolean targetWasLost;
    private boolean hadQuorum;

    Premises(String target) {
      this.target = target;
    }

    /** Records the current state, and returns whether it makes the fencing obsolete. */
    boolean update(boolean targetFollows, boolean quorate) {
      targetWasLost |= !targetFollows;
      hadQuorum |= quorate;
      return (targetWasLost && targetFollows) || (hadQuorum && !quorate);
    }
  }

  ObsoleteFencings(Outbox out) {
    this.out = out;
  }

  /** Watches a fencing, unless a client has requested it: no decision would repeat that. */
  void watch(FenceNode action) {
    TransitionKey key = action.key();
    if (key != null && key.transition() >= 0 && !action.request().unfences()) {
      watched.put(key, new Premises(action.request().target()));
    }
  }

  void forget(FenceNode action) {
    watched.remove(action.key());
  }

  /** Records which nodes follow this member's leader, and whether they have quorum. */
  public void recordPartition(Predicate<String> follows, boolean quorate) {
    withdrawIf(premises -> premises.update(follows.test(premises.target), quorate));
  }

  /** Records that this member neither leads nor follows. */
  public void recordNoLeader() {
    withdrawIf(premises -> true);
  }

  /** Records that the operator has confirmed that a node is down. */
  public void recordConfirmedDown(String node) {
    withdrawIf(premises -> premises.target.equals(node));
  }

  private void withdrawIf(Predicate<Premises> obsolete) {
    for (var each = watched.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<TransitionKey, Premises> fencing = each.next();
      if (obsolete.test(fencing.getValue())) {
        out.add(new MemberOutput.WithdrawFencing(fencing.getKey()));
        each.remove();
      }
    }
  }
}
