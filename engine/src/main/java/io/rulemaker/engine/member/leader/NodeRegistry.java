package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.PossiblyActiveNodes;
import io.rulemaker.engine.member.configuration.Replication;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.election.Takeover;
import io.rulemaker.engine.member.lease.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the nodes that may be running resources. The persisted CIB lists each of them ({@link
 * PossiblyActiveNodes}) from before its first action until it is known to be down. The next leader
 * obtains that CIB from a member of the quorum, so it learns of these nodes even if all members
 * with a status for them have failed.
 */
final class NodeRegistry {
  private final Core core;
  private final Term term;
  private final ControlLoop control;
  private final Replication documents;
  private final RegisteredExecutors executors;
  private final RegistrationBarrier barrier;
  private final LeaveRequestTracker leaveRequests;
  private final Set<String> executorsDown = new HashSet<>();
  private List<String> previouslyLostNodes;

  /**
   * Starts with the nodes known to an earlier leader.
   *
   * @param start provides the lost nodes, which are tracked here until the controller has been
   *     informed
   * @param late dispatches the actions that waited for their nodes to be registered
   */
  NodeRegistry(
      Core core,
      Term term,
      ControlLoop control,
      Replication documents,
      RegisteredExecutors executors,
      UnsentActions unsent,
      Takeover start,
      DeferredActionDispatcher late) {
    this.core = core;
    this.term = term;
    this.control = control;
    this.documents = documents;
    this.executors = executors;
    this.barrier = new RegistrationBarrier(core, term, control, documents, executors, unsent, late);
    this.leaveRequests = new LeaveRequestTracker(core, term, documents);
    this.previouslyLostNodes = start.lost();
  }

  /** Returns the barrier that defers actions for nodes that the CIB does not list yet. */
  RegistrationBarrier barrier() {
    return barrier;
  }

  /** Returns the tracker of departing nodes, which no longer have to be listed. */
  LeaveRequestTracker leaveRequests() {
    return leaveRequests;
  }

  /** Records that the controller has been informed of all lost nodes. */
  void begun() {
    previouslyLostNodes = List.of();
  }

  /** Returns the nodes that the CIB must currently list. */
  Set<String> wanted() {
    Set<String> names = new TreeSet<>(term.followers().names());
    for (Element state : control.cib().child("status").children("node_state")) {
      String name = state.get("uname");
      if (core.votes(name) && "member".equals(state.get("expected"))) {
        names.add(name);
      }
    }
    names.addAll(previouslyLostNodes);
    names.removeIf(leaveRequests::has);
    names.addAll(executors.names());
    for (String name : documents.named()) {
      boolean clear = core.votes(name) || names.contains(name) || executorsDown.contains(name);
      if (!clear && isConfigured(name)) {
        names.add(name);
      }
    }
    return names;
  }

  private boolean isConfigured(String executor) {
    Element nodes = control.cib().getOrCreateChild("configuration").getOrCreateChild("nodes");
    return nodes.children("node").stream().anyMatch(node -> executor.equals(node.get("uname")));
  }

  /** Returns whether all members that are not followers are known to be down. */
  boolean othersAreDown() {
    Set<String> others = new HashSet<>(core.votes.established());
    others.removeAll(term.followers().names());
    for (Element state : control.cib().child("status").children("node_state")) {
      if ("down".equals(state.get("expected"))) {
        others.remove(state.get("uname"));
      }
    }
    return others.isEmpty();
  }

  /**
   * Returns whether a node may be running resources: it is a member, or an executor that has been
   * connected and is not known to be down. A configured connection is not sufficient, because that
   * machine may belong to another cluster.
   */
  boolean mayRunResources(String name) {
    return core.votes(name) || executors.has(name) || documents.named().contains(name);
  }

  /**
   * Discards the deferred actions and the {@code Farewell} of an instance that is no longer
   * running.
   */
  void forget(String node) {
    barrier.forget(node);
    leaveRequests.forget(node);
  }

  /** Records that an executor is known to be running nothing. */
  void recordExecutorDown(String node) {
    executorsDown.add(node);
    barrier.forget(node);
  }

  /** Records that an executor has registered. */
  void recordExecutorRegistered(String node) {
    executorsDown.remove(node);
  }

  /** Handles a follower's {@code Farewell}, which the follower repeats until it is dismissed. */
  void handleLeaveRequest(String node, String instance) {
    if (instance.equals(term.followers().instance(node))) {
      leaveRequests.add(node);
      reevaluate();
    }
  }

  /**
   * Updates the node list in the CIB and releases whatever was waiting for it; call after each
   * change.
   */
  void reevaluate() {
    if (term.hasConfirmedQuorum()) {
      documents.writeNodes();
    }
    barrier.release();
    leaveRequests.dismiss();
  }
}
