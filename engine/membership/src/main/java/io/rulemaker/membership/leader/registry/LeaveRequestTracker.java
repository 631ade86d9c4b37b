package io.rulemaker.membership.leader.registry;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.config.DiskHealth;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The followers, including the leader's own node, that have sent a {@code LeaveRequest}: they run
 * no managed resources and accept no further actions. Such a node may exit once the CIB no longer
 * lists it as up, so that no leader fences it. Members that leave together keep their quorum until
 * all of them can exit.
 */
public final class LeaveRequestTracker {
  private final LocalNode self;
  private final Outbox out;
  private final Quorum quorum;
  private final Term term;
  private final LeaderController control;
  private final CommittedCib committed;
  private final Set<String> nodes = new HashSet<>();
  private boolean canExit;

  /** The permissions to leave that have not been sent yet, by node name. */
  private final Map<String, Effect.LetLeave> permissions = new LinkedHashMap<>();

  /** The followers that were sent their permission. */
  private final Set<String> permitted = new HashSet<>();

  LeaveRequestTracker(
      MemberContext member, Term term, CommittedCib committed, LeaderController control) {
    this.self = member.self();
    this.out = member.out();
    this.quorum = member.quorum();
    this.term = term;
    this.committed = committed;
    this.control = control;
    self.tables().addForTerm(permitted);
  }

  public void permit(Effect.LetLeave permission) {
    if (term.followers().has(permission.node())) {
      permissions.put(permission.node(), permission);
    }
  }

  /** Drops the unsent permissions that a new decision either repeats or postpones. */
  public void forgetPermissions() {
    permissions.keySet().removeAll(control.nodesShuttingDown());
  }

  /** Returns the permissions to send, unless a node that is still stopping needs those votes. */
  public List<Effect.LetLeave> drainPermissions() {
    Set<String> ready = new HashSet<>(permitted);
    ready.addAll(permissions.keySet());
    Set<String> leaving = permissions.isEmpty() ? Set.of() : control.nodesShuttingDown();
    if (term.quorate()
        && leaving.stream().anyMatch(node -> term.followers().has(node) && !ready.contains(node))
        && (leaving.containsAll(term.followers().names()) || !hasQuorumWithout(ready))) {
      return List.of();
    }
    List<Effect.LetLeave> due = List.copyOf(permissions.values());
    permitted.addAll(ready);
    permissions.clear();
    return due;
  }

  private boolean hasQuorumWithout(Set<String> leaving) {
    Set<String> votes = term.votesOf(term.followers().names());
    votes.removeAll(leaving);
    return quorum.isQuorum(votes);
  }

  /** Returns the members and executors that follow and were not asked to shut down. */
  public Set<String> stayingNodes() {
    Set<String> staying = new TreeSet<>(term.followers().names());
    staying.addAll(term.followers().executors());
    staying.removeAll(control.nodesShuttingDown());
    return staying;
  }

  /** Returns why the nodes that stay need a member for their quorum; null if they do not. */
  public @Nullable String whyNeededForQuorum(String node) {
    Set<String> staying = stayingNodes();
    if (!term.quorate() || !staying.remove(node) || staying.isEmpty()) {
      return null;
    }
    Set<String> leaving = control.nodesShuttingDown();
    leaving.add(node);
    List<String> members = term.followers().names();
    // With allow_downscale, its vote is no longer expected when it leaves.
    if (quorum.counter().wanted(members, leaving, 0).contains(node) && !hasQuorumWithout(leaving)) {
      return "too few voters are connected; start the missing members or the witness first";
    }
    List<String> bad = NodeState.unwritable(control.cib(), members);
    // An unwritable follower has no vote to take away, and its leave causes no election.
    boolean counts = node.equals(self.name()) || (members.contains(node) && !bad.contains(node));
    boolean needed = counts && leaving.addAll(bad) && !hasQuorumWithout(leaving);
    return needed ? DiskHealth.refusal(bad) : null;
  }

  /** Records the first request of a node. */
  public void add(String node) {
    nodes.add(node);
    if (node.equals(self.name())) {
      // The timer lets this node exit even if the updated node list cannot be persisted.
      out.timer(Timers.LEAVE_REQUEST, 2 * self.lossDetectionMs());
    }
  }

  /**
   * Returns whether a node has sent a {@code LeaveRequest}. Such a node never counts as lost and
   * need not be listed as possibly active.
   */
  public boolean has(String node) {
    return nodes.contains(node);
  }

  /** Forgets a node that has exited or restarted. */
  public void forget(String node) {
    nodes.remove(node);
    permissions.remove(node);
    permitted.remove(node);
  }

  /** Returns whether the leader's own node may exit. */
  public boolean canExit() {
    return canExit;
  }

  /**
   * Allows the leaving nodes to exit once the CIB no longer lists them, or immediately if the CIB
   * cannot be changed.
   *
   * @param isCommitted returns {@link MemberMessage.LeaveResponse#committed} for a node
   */
  public void releaseUnlisted(
      boolean soleWriter, boolean replicationIdle, Predicate<String> isCommitted) {
    boolean canWrite = term.quorate() && soleWriter;
    boolean uncommitted =
        permitted.stream().map(committed.nodes()::get).anyMatch(NodeRecord::mayRun);
    if (canWrite && uncommitted && !hasQuorumWithout(permitted)) {
      return; // The first to exit could prevent the commit for the others.
    }
    for (String node : List.copyOf(nodes)) {
      if (canWrite && (!replicationIdle || committed.nodes().get(node).mayRun())) {
        continue;
      }
      if (node.equals(self.name())) {
        canExit = true;
      } else {
        String instance = term.followers().requireInstance(node);
        out.send(
            node, new MemberMessage.LeaveResponse(term.number(), instance, isCommitted.test(node)));
      }
    }
  }
}
