package io.rulemaker.membership.leader.registry;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.controller.Event.MembershipChanged;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.core.Contacts;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder.Contact;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The grace period in which executors can register. Members join during the election, but an
 * executor follows a leader only once that leader has quorum. Until then it counts as lost, like a
 * member in another partition.
 */
public final class AwaitedExecutors {

  /** How much longer a leader waits for an executor that is connected, in lease periods. */
  private static final int REGISTRATION_TIMEOUT_LEASES = 5;

  private final LocalNode self;
  private final MemberView view;
  private final Contacts contacts;
  private final Term term;
  private final LeaderController control;
  private final ExclusionGuard guard;

  /** The awaited executors that have been connected during the grace period. */
  private final Set<String> seen = new HashSet<>();

  private long untilMs;
  private boolean quorate;

  AwaitedExecutors(
      MemberContext member,
      Term term,
      LeaderController control,
      ExclusionGuard guard,
      Takeover start) {
    this.self = member.self();
    this.view = member.view();
    this.contacts = member.contacts();
    this.term = term;
    this.control = control;
    this.guard = guard;
    this.untilMs = self.nowMs() + start.timeoutMs();
  }

  /**
   * Completes a membership event just before the controller receives it. Adds the executors and
   * holders, and begins the grace period if the event reports that quorum was acquired. A deferred
   * event must not report quorum that has since been lost.
   */
  public MembershipChanged complete(MembershipChanged change) {
    boolean before = quorate;
    quorate = change.quorate() && term.quorate();
    List<String> awaited = quorate && !before ? begin() : List.of();
    List<String> lost = new ArrayList<>(change.lost());
    lost.removeAll(awaited);
    List<String> nodes =
        Stream.of(change.joined(), lost, change.left(), awaited).flatMap(List::stream).toList();
    return new MembershipChanged(
        change.leader(),
        change.joined(),
        lost,
        change.left(),
        quorate,
        change.histories(),
        awaited,
        nodes.stream()
            .filter(node -> !view.isMember(node))
            .filter(
                node ->
                    change.joined().contains(node) || awaited.contains(node) || !wasMember(node))
            .toList(),
        nodes.stream().flatMap(node -> guard.holdersOn(node).stream()).toList(),
        contacts.earlyLossesMs(lost));
  }

  /**
   * Returns whether the status shows a node as a member. A leader can learn of a removal before it
   * loses that member. If it recorded a lost executor, the next leader would have to fence it.
   */
  private boolean wasMember(String node) {
    NodeState state = NodeState.of(control.cib(), node);
    return state.join() != NodeState.Phase.UNSEEN && !state.isExecutor();
  }

  private List<String> begin() {
    untilMs = Math.max(untilMs, self.nowMs() + self.lossDetectionMs());
    seen.clear();
    seen.addAll(view.executors());
    List<String> awaited =
        guard.nodes(Contact.LOST).stream()
            .filter(node -> !view.isMember(node) && (seen.contains(node) || !wasLostByQuorum(node)))
            .toList();
    awaited.forEach(guard::recordAwaited);
    return awaited;
  }

  /** Returns whether the previous leader had quorum, and had already lost an executor. */
  private boolean wasLostByQuorum(String node) {
    return Booleans.isTrue(control.cib().get("have-quorum"))
        && NodeState.of(control.cib(), node).isLost();
  }

  /** Returns the awaited executors that now count as lost. */
  public List<String> overdue() {
    List<String> overdue = new ArrayList<>();
    for (String node : guard.nodes(Contact.AWAITED)) {
      if (!term.quorate() || isOverdue(node)) {
        overdue.add(node);
      }
    }
    return overdue;
  }

  private boolean isOverdue(String node) {
    // Executors do not register while the lease is in doubt.
    long lateMs = term.guard().isLeaseInDoubt() ? -1 : self.nowMs() - untilMs;
    if (!view.executors().contains(node)) {
      return seen.contains(node) || lateMs >= 0;
    }
    seen.add(node);
    return lateMs >= REGISTRATION_TIMEOUT_LEASES * self.leaseMs();
  }
}
