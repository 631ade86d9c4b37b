package io.rulemaker.membership.leader.registry;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.TransitionPlan.ObservedNode;
import io.rulemaker.controller.port.FencingRequest.Precedence;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.PreferredSurvivor;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.Term;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets the member with more to lose win the fence race between two members that both act without
 * the other. That is the one without a blocked resource, or else with more promoted instances, or
 * else with more active resources.
 */
public record FencingPrecedence(
    MemberContext member,
    Term term,
    ExclusionGuard guard,
    FencingCoordinator fencings,
    LeaderController control) {
  /** Puts an unclean member after every turn that a clean one can have. */
  private static final int UNCLEAN_TURNS = 3;

  /** Chooses the {@link PreferredSurvivor}, while the peer can still learn of the choice. */
  public void update() {
    LocalNode self = member.self();
    PreferredSurvivor survivor = member.survivor();
    String peer = peer();
    if (peer == null) {
      return;
    }
    if (term.followers().respondedSince(survivor.announcedMs()).contains(peer)) {
      survivor.recordAgreement();
    }
    if (term.followers().respondedSince(self.nowMs() - self.leaseMs()).contains(peer)) {
      Comparator<String> stakes =
          Comparator.<String, Boolean>comparing(node -> !isBlocked(node))
              .thenComparingLong(node -> guard.holds(node).stream().filter(Hold::promoted).count())
              .thenComparingInt(node -> guard.holds(node).size())
              .thenComparing(Comparator.reverseOrder());
      survivor.choose(Collections.max(List.of(self.name(), peer), stakes), self.nowMs());
    }
  }

  /** Returns whether a resource is down until a node is fenced or repaired. */
  private boolean isBlocked(String node) {
    TransitionPlan plan = control.controller().decision();
    ObservedNode observed = plan == null ? null : plan.node(node);
    return observed != null && observed.blocked();
  }

  /** Returns the head start that a target gets; null if this leader fences it at once. */
  public @Nullable Precedence of(String target) {
    if (!target.equals(peer()) || term.followers().has(target)) {
      return null;
    }
    LocalNode self = member.self();
    Element cib = member.disk().cib();
    boolean races =
        member.quorum().counter().usesTwoNodeQuorum() || member.quorum().isIgnoredBy(cib);
    // The peer may have called its device before the contact was lost.
    ObservedNode own = control.controller().plan().node(self.name());
    int turns =
        member.survivor().turnOf(self.name(), target)
            + (own != null && own.unclean() ? UNCLEAN_TURNS : 0);
    ObservedNode other = control.controller().plan().node(target);
    boolean decidedByPriority =
        self.options(cib).options().priorityFencingDelayMs > 0
            && own != null
            && other != null
            && own.priority() != other.priority();
    return races && turns > 0 && !decidedByPriority
        ? new Precedence(turns, self.responseTimeoutMs(), fencings.history().slowestTestMs())
        : null;
  }

  /** Returns the only other voter; null if there is none, or a witness or the brokers decide. */
  private @Nullable String peer() {
    Set<String> others = member.quorum().voters().memberNames();
    boolean pair = others.remove(member.self().name()) && others.size() == 1;
    return pair && !member.quorum().voters().includesWitness() && !member.view().isBrokered()
        ? others.iterator().next()
        : null;
  }
}
