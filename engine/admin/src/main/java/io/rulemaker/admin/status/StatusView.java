package io.rulemaker.admin.status;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.analysis.report.HiddenFailure;
import io.rulemaker.analysis.report.InstanceCounts;
import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Node;
import java.util.Set;
import java.util.TreeSet;

/**
 * The cluster status: the state that a member reports, and the cluster model built from it. No
 * output format includes resource parameters, because they may contain passwords.
 */
public record StatusView(Reply.State state, Cluster cluster) {

  /**
   * Creates a view of a member's reported state at the current time. Custom policies are not
   * evaluated, so that the status is available even if they fail.
   *
   * @throws AdminException if there is no configuration yet, or its schema is unknown
   */
  public static StatusView of(Reply.State state) {
    return of(state, Cibs.nowSeconds());
  }

  /** Like {@link #of(Reply.State)}, but at a given time, in seconds since the epoch. */
  public static StatusView of(Reply.State state, long nowSeconds) {
    LiveConnection.requireConfiguration(state);
    Cluster cluster = Cibs.observe(state.cib(), PolicySet.builtIn(), nowSeconds);
    if (!state.members().isEmpty()) {
      cluster.nodes.forEach(node -> adjust(node, state));
    }
    return new StatusView(state, cluster);
  }

  /**
   * Adjusts how an offline node is displayed. A connected member that the leader has not admitted
   * yet is shown as pending, regardless of the CIB. Without a leader, no member is shown as
   * unclean.
   */
  private static void adjust(Node node, Reply.State state) {
    boolean connected = state.members().contains(node.name);
    if (!node.online() && !node.isRemoteNode() && (connected || state.leader() == null)) {
      node.unclean(false);
      node.pending(connected);
    }
  }

  /** Returns the parts of the status that may no longer be true. */
  public Uncertainty uncertainty() {
    Uncertainty recorded = uncertainty(state);
    Set<String> nodes = new TreeSet<>(recorded.nodes());
    boolean live = !state.members().isEmpty();
    cluster.nodes.stream()
        .filter(node -> !node.online())
        .filter(node -> node.unclean() || node.pending() || (live && isOnlyAssumedDown(node)))
        .forEach(node -> nodes.add(node.name));
    return new Uncertainty(
        recorded.stale(), nodes, live ? HiddenFailure.in(cluster) : Set.of(), recorded.holders());
  }

  private boolean isOnlyAssumedDown(Node node) {
    return !ClusterProperties.of(state.cib(), Cibs.nowSeconds()).flag("startup-fencing", true)
        && !node.isRemoteNode()
        && NodeRecords.of(state.cib()).get(node.name).state() != NodeRecord.State.DOWN;
  }

  /** Like {@link #uncertainty()}, but cheap, because it does not read the configuration. */
  public static Uncertainty uncertainty(Reply.State state) {
    if (state.members().isEmpty() || state.cib() == null) {
      // The status comes from a file.
      return state.cib() == null ? Uncertainty.NONE : Uncertainty.recordedIn(state.cib());
    }
    Set<String> nodes = new TreeSet<>();
    for (NodeState node : NodeState.all(state.cib())) {
      String name = node.name();
      // Executors report only to a leader that has quorum.
      boolean reachable = node.isExecutor() ? state.quorate() : state.members().contains(name);
      if (node.hasJoined() ? !reachable : node.isExpectedUp()) {
        nodes.add(name);
      }
    }
    return new Uncertainty(
        state.leader() == null, nodes, Set.of(), Holder.read(state.cib(), Holder.REPORTED));
  }

  /** Returns the status as a JSON tree that callers may extend. */
  @JsonValue
  public ObjectNode document() {
    return StatusDocuments.json(state, cluster, uncertainty());
  }

  /** The one-line status that monitoring systems expect from {@code crm_mon --simple-status}. */
  public record Summary(boolean healthy, String text) {}

  public Summary summary() {
    HealthVerdict health = health();
    String text =
        health.healthy()
            ? "CLUSTER OK: %s nodes online, %s resource instances configured"
                .formatted(cluster.nodes.size(), InstanceCounts.of(cluster).total())
            : "CLUSTER WARN: " + health.labels();
    return new Summary(
        health.healthy(), text + (cluster.options().fencingEnabled ? "" : ", FENCING DISABLED"));
  }

  public HealthVerdict health() {
    return new HealthVerdict(this);
  }
}
