package io.rulemaker.membership.leader.registry;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.PossiblyActiveNodes;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks the nodes that may be running resources. The persisted CIB lists each such node ({@link
 * PossiblyActiveNodes}) from before its first action until the node is known to be down. The next
 * leader obtains that CIB from a member of the quorum, so it knows which nodes to fence even if
 * every copy of the status was lost.
 */
public final class NodeRegistry {
  private final MemberView view;
  private final Quorum quorum;
  private final Term term;
  private final CommittedCib committed;
  private final LeaderController control;
  private final RegisteredExecutors registered;
  private final RegistrationBarrier barrier;
  private final LeaveRequestTracker leaveRequests;
  private final Set<String> executorsDown = new HashSet<>();

  /** The nodes that were lost before this term and are not yet known to the controller. */
  private List<String> previouslyLostNodes;

  public NodeRegistry(
      MemberContext member,
      Term term,
      CommittedCib committed,
      LeaderController control,
      RegisteredExecutors registered,
      List<String> previouslyLostNodes) {
    this.view = member.view();
    this.quorum = member.quorum();
    this.term = term;
    this.committed = committed;
    this.control = control;
    this.registered = registered;
    this.barrier = new RegistrationBarrier(view, term, control, registered);
    this.leaveRequests = new LeaveRequestTracker(member.self(), member.out(), term, committed);
    this.previouslyLostNodes = previouslyLostNodes;
  }

  public RegistrationBarrier barrier() {
    return barrier;
  }

  public LeaveRequestTracker leaveRequests() {
    return leaveRequests;
  }

  /** Records that the controller has been informed of all lost nodes. */
  public void recordStarted() {
    previouslyLostNodes = List.of();
  }

  /** Returns the nodes that the CIB must currently list as possibly active. */
  public Set<String> nodesToRegister() {
    Set<String> names = new HashSet<>(term.followers().names());
    for (Element state : StatusDocument.statesOf(control.cib())) {
      if ("member".equals(state.get("expected")) && view.isMember(state.get("uname"))) {
        names.add(state.get("uname"));
      }
    }
    names.addAll(previouslyLostNodes);
    names.removeIf(leaveRequests::has);
    names.addAll(registered.names());
    Set<String> active = committed.activeNodes();
    if (names.containsAll(active)) {
      return names;
    }
    for (Element node :
        control.cib().getOrCreateChild("configuration").childrenOf("nodes", "node")) {
      String name = node.get("uname", "");
      if (active.contains(name) && !view.isMember(name) && !executorsDown.contains(name)) {
        names.add(name);
      }
    }
    return names;
  }

  /** Returns whether all members that are not followers are known to be down. */
  public boolean othersAreDown() {
    Set<String> others = new HashSet<>(quorum.counter().established());
    others.removeAll(term.followers().names());
    for (Element state : StatusDocument.statesOf(control.cib())) {
      if ("down".equals(state.get("expected"))) {
        others.remove(state.get("uname"));
      }
    }
    return others.isEmpty();
  }

  /**
   * Returns whether a node may be running resources: it is a member, or an executor that has been
   * connected and is not known to be down. A connection resource in the configuration is not
   * sufficient, because the machine that it names may belong to another cluster.
   */
  public boolean mayRunResources(String name) {
    return view.isMember(name) || registered.has(name) || committed.activeNodes().contains(name);
  }

  /** Discards the deferred actions and the leave request of a node that has exited or restarted. */
  public void forget(String node) {
    barrier.forget(node);
    leaveRequests.forget(node);
  }

  /** Records that an executor is known to be running nothing. */
  public void recordExecutorDown(String node) {
    executorsDown.add(node);
    barrier.forget(node);
  }

  public void recordExecutorRegistered(String node) {
    executorsDown.remove(node);
  }
}
