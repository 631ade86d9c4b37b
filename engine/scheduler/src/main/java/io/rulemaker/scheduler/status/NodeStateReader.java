package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.observe.ClusterNodeState;
import io.rulemaker.rules.observe.FenceReason;
import io.rulemaker.rules.observe.NodeJoining;
import io.rulemaker.rules.observe.QuorumLoss;
import io.rulemaker.rules.observe.UnfencedNodeState;
import io.rulemaker.scheduler.config.NodeReader;
import io.rulemaker.scheduler.config.NvSets;
import io.rulemaker.scheduler.config.RuleInput;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Subjects;
import io.rulemaker.scheduler.request.FenceRequests;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Reads the attributes and state of cluster nodes from {@code <node_state>} (ST-1 to ST-9). */
record NodeStateReader(Cluster cluster) {

  /** Returns the node that a state element belongs to, or null if there is none (ST-1). */
  static Node nodeOf(Cluster cluster, Element state) {
    if (state.id() == null) {
      return null;
    }
    Node node = cluster.nodes.withId(state.id());
    return node != null ? node : cluster.nodes.named(state.get("uname"));
  }

  /**
   * Reads the state of a member or an executor. For a remote or guest node, reads only whether it
   * was fenced (ST-12).
   */
  void read(Element state) {
    Node node = nodeOf(cluster, state);
    if (node == null) {
      return;
    }
    if (node.dependsOnConnection()) {
      node.wasFenced(Integers.parse(state.get("node_fenced"), 0) != 0);
      return;
    }
    node.unclean(false);
    node.unseen(false);
    readTransientAttributes(cluster, node, state);
    applyNodeAttributes(node);
    MembershipTimes times = new MembershipTimes(state, cluster.now);
    node.setMembership(times.memberSince(), "member".equalsIgnoreCase(state.get("expected")));
    deriveState(node, times, state);
    if (!node.online() || node.shuttingDown()) {
      node.baseScore(-Score.INFINITY);
    }
    if (!node.isExecutor()) { // An executor applies no-quorum-policy=fence to itself.
      String policy = cluster.noQuorumPolicy().name().toLowerCase(Locale.ROOT);
      fenceFor(node, new QuorumLoss(policy, cluster.quorate, node.online()));
    }
  }

  /** Reads transient attributes, which override permanent attributes of the same name (ST-2). */
  static void readTransientAttributes(Cluster cluster, Node node, Element state) {
    Element attributes = state.child("transient_attributes");
    if (attributes == null) {
      return;
    }
    Map<String, String> merged = new HashMap<>();
    NvSets.merge(cluster, attributes, "instance_attributes", RuleInput.none(), merged, null);
    if (node.isExecutor()) {
      // An executor sets its own attributes, and must not evade a ban by posing as another node.
      merged.keySet().removeAll(Node.FIXED_ATTRIBUTES);
    }
    node.override(merged);
    NodeReader.addTransientUtilization(cluster, node, attributes);
  }

  /** Applies the node's standby, maintenance and shutdown attributes (ST-3). */
  static void applyNodeAttributes(Node node) {
    if (Booleans.isTrue(node.attribute("standby"))) {
      node.standBy(false);
    }
    if (Booleans.isTrue(node.attribute("maintenance"))) {
      node.enterMaintenance();
    }
    if (node.isShutdownRequested()) {
      node.shutDown();
    }
  }

  private void deriveState(Node node, MembershipTimes times, Element state) {
    if (cluster.options().fencingEnabled) {
      node.online(node.shuttingDown() ? times.controllerUp() : times.member());
    } else {
      node.online(
          times.member()
              && times.controllerUp()
              && "member".equalsIgnoreCase(joinPhase(node, state)));
    }
    if (node.shuttingDown()) {
      return;
    }
    Record situation =
        cluster.options().fencingEnabled
            ? describe(node, times, state)
            : new UnfencedNodeState(times.member(), times.controllerUp(), node.expectedUp());
    if (!Subjects.about(cluster, node).ask(Phase.OBSERVE, situation, NodeJoining.class).isEmpty()) {
      node.standBy(false);
      node.pending(true);
      cluster.requestRecheckAt(pendingDeadline(times));
    }
    fenceFor(node, situation);
  }

  /**
   * Returns the join phase of a node. An executor that a new leader is still waiting for counts as
   * joined, so that a leader change stops nothing. The leader defers its actions.
   */
  private static String joinPhase(Node node, Element state) {
    String phase = state.get("join");
    return node.isExecutor() && "pending".equals(phase) ? "member" : phase;
  }

  private ClusterNodeState describe(Node node, MembershipTimes times, Element state) {
    String expected = state.get("expected");
    return new ClusterNodeState(
        times.known(),
        times.member(),
        times.controllerUp(),
        joinPhase(node, state),
        expected != null && !expected.equals("down"),
        terminationRequested(node),
        cluster.now >= pendingDeadline(times));
  }

  private void fenceFor(Node node, Record situation) {
    FenceReason reason =
        Subjects.about(cluster, node).askOne(Phase.OBSERVE, situation, FenceReason.class);
    if (reason != null && !(node.isKnownDown() && isOnlyPolicy(situation, reason))) {
      FenceRequests.request(cluster, node, reason.text(), reason.priorityDelay());
    }
  }

  /** Returns whether an override gives the reason, and the node's state gives none. */
  private boolean isOnlyPolicy(Record situation, FenceReason reason) {
    return cluster.changedRules.derivationOf(reason) != null
        && PolicySet.builtIn().ask(Phase.OBSERVE, situation, FenceReason.class).isEmpty();
  }

  private static boolean terminationRequested(Node node) {
    String terminate = node.attribute("terminate");
    return Booleans.isTrue(terminate) || Integers.parse(terminate, 0) > 0;
  }

  /**
   * Returns when a joining node exceeds the pending timeout, in epoch seconds, or {@code
   * Long.MAX_VALUE} if no timeout applies (ST-7).
   */
  private long pendingDeadline(MembershipTimes times) {
    long timeoutSeconds = Durations.toSeconds(cluster.options().nodePendingTimeoutMs);
    boolean joining = times.member() && !times.controllerUp();
    return timeoutSeconds > 0 && joining ? times.memberSince() + timeoutSeconds : Long.MAX_VALUE;
  }
}
