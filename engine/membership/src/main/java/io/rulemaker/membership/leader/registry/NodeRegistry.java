package io.rulemaker.membership.leader.registry;

import io.rulemaker.controller.Event.MembershipChanged;
import io.rulemaker.controller.PossiblyActiveNodes;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Holder.Contact;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks the nodes that may be running resources. The persisted CIB lists each such node ({@link
 * PossiblyActiveNodes}) from before its first action until the node is known to be down. The next
 * leader obtains that CIB from a member of the quorum, so it knows which nodes to fence even if
 * every copy of the status was lost.
 */
public final class NodeRegistry {
  private final LocalNode self;
  private final MemberView view;
  private final Quorum quorum;
  private final Term term;
  private final CommittedCib committed;
  private final LeaderController control;
  private final RegistrationBarrier barrier;
  private final LeaveRequestTracker leaveRequests;
  private final ExclusionGuard guard;
  private final AwaitedExecutors awaited;
  private final StoppedMembers stopped;

  /** The monotonic time at which a member was last confirmed down in this term, in ms. */
  private long memberDownMs = Long.MIN_VALUE;

  public NodeRegistry(
      MemberContext member,
      Term term,
      CommittedCib committed,
      LeaderController control,
      Takeover start) {
    this.self = member.self();
    this.view = member.view();
    this.quorum = member.quorum();
    this.term = term;
    this.committed = committed;
    this.control = control;
    this.barrier = new RegistrationBarrier(view, term, control);
    this.leaveRequests = new LeaveRequestTracker(member, term, committed, control);
    this.stopped = new StoppedMembers(member, committed, start);
    this.guard = new ExclusionGuard(Holder.read(committed.cib(), Holder.COMMITTED));
    start.unconfirmedNodes().forEach(guard::recordUnknown);
    this.awaited = new AwaitedExecutors(member, term, control, guard, start);
    List<Hold> own = member.localActions().holdings().all();
    guard.admit(self.name(), self.instance(), member.localReports().last(), own);
    start.votes().forEach(this::admit);
    announceMigrationTargets();
  }

  public ExclusionGuard guard() {
    return guard;
  }

  public AwaitedExecutors awaited() {
    return awaited;
  }

  /** Records what a member that has become a follower may be running. */
  public void admit(String node, FetchResponse state) {
    guard.admit(node, state.vote().instance(), state.lastReport(), state.holds());
    stopped.recordJoin(node, state.vote().recovering());
  }

  public StoppedMembers stopped() {
    return stopped;
  }

  /** Records that a node accepts no more actions, and leaves the given resources running. */
  public void recordLeft(String node, List<Hold> holds) {
    guard.recordLeft(node, holds);
    leaveRequests.add(node);
    if (view.isMember(node) && guard.contact(node) == null) {
      stopped.recordStop(node);
    }
  }

  /** Makes the first event with quorum report the members that had stopped before this term. */
  public MembershipChanged withStoppedMembers(MembershipChanged change) {
    if (!change.quorate() || !term.quorate()) {
      return change;
    }
    List<String> lost = new ArrayList<>(change.lost());
    Set<String> left = new LinkedHashSet<>(change.left());
    for (String node : stopped.drainInherited()) {
      recordDown(node);
      if (lost.remove(node) || !isExpectedDown(node)) {
        left.add(node);
      }
    }
    return new MembershipChanged(
        change.leader(), change.joined(), lost, List.copyOf(left), true, change.histories());
  }

  private boolean isExpectedDown(String node) {
    return NodeState.of(control.cib(), node).isExpectedDown();
  }

  public RegistrationBarrier barrier() {
    return barrier;
  }

  public LeaveRequestTracker leaveRequests() {
    return leaveRequests;
  }

  /** Returns the nodes that the CIB must currently list as possibly active. */
  public Set<String> nodesToRegister() {
    Set<String> names = new HashSet<>(term.followers().names());
    names.addAll(term.followers().executors());
    names.addAll(guard.nodes(Contact.LOST));
    names.addAll(guard.nodes(Contact.AWAITED));
    names.removeIf(leaveRequests::has);
    names.removeAll(stopped.names());
    return names;
  }

  /** Updates the targets of deferred and unfinished live migrations in the heartbeats. */
  public void announceMigrationTargets() {
    List<Holder> targets = new ArrayList<>(guard.arrivals());
    targets.addAll(barrier.migrationTargets());
    term.heartbeats().announceMigrationTargets(targets.stream().map(Holder::node).toList());
  }

  /** Returns the holders that the CIB must currently list in {@link Holder#COMMITTED}. */
  public Set<Holder> holdersToCommit() {
    Set<Holder> holders = guard.holdersToCommit();
    barrier.migrationTargets().stream()
        .filter(target -> target.isConfiguredIn(committed.cib()))
        .forEach(holders::add);
    return holders;
  }

  /**
   * Without fencing, forgets the lost nodes that were deleted, which nothing else would release.
   */
  public void forgetDeletedNodes() {
    for (String node : control.fences() ? List.<String>of() : guard.nodes(Contact.LOST)) {
      if (!view.isMember(node) && control.nodeNamed(node) == null) {
        guard.release(node);
      }
    }
  }

  /** Returns whether all members that are not followers are known to be down. */
  public boolean othersAreDown() {
    Set<String> others = new HashSet<>(quorum.counter().established());
    others.removeAll(term.followers().names());
    return others.stream()
        .allMatch(node -> isExpectedDown(node) && guard.contact(node) != Contact.LOST);
  }

  /**
   * Returns whether the voters that follow this leader have outlived the members that it has
   * fenced. With {@code two_node}, the voters may fence each other. A voter that leads has survived
   * that race. A leader without a vote needs a response from its voter: the peer may have fenced
   * that voter first, and committed a change.
   */
  public boolean votersSurvivedFencing() {
    List<String> silent = new ArrayList<>(term.followers().names());
    silent.removeAll(term.followers().respondedSince(memberDownMs));
    return quorum.counter().canAttest(self.name())
        || silent.stream().noneMatch(quorum.counter()::canAttest);
  }

  /**
   * Returns whether a node may be running resources: it is a member, or an executor that has been
   * connected and is not known to be down. An entry in the configuration is not sufficient, because
   * the machine that it names may belong to another cluster.
   */
  public boolean mayRunResources(String name) {
    return view.isMember(name)
        || guard.contact(name) != null
        || committed.activeNodes().contains(name);
  }

  /** Discards the deferred actions and the leave request of a node that has exited or restarted. */
  public void forget(String node) {
    barrier.forget(node);
    leaveRequests.forget(node);
  }

  /** Records that a node is known to be running nothing. */
  public void recordDown(String node) {
    guard.release(node);
    if (view.isMember(node)) {
      memberDownMs = self.nowMs();
    }
    barrier.forget(node);
  }
}
