package io.rulemaker.admin;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.common.ActiveNodes;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.admin.status.LinkStatus;
import io.rulemaker.admin.status.QuorumStatus;
import io.rulemaker.admin.status.StatusJson;
import io.rulemaker.admin.status.TicketState;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Queries for the current state of resources, nodes, tickets and votes. */
public final class ClusterQueries {
  private final LiveConnection connection;

  ClusterQueries(LiveConnection connection) {
    this.connection = connection;
  }

  /** The state of a list of resources, serialized in the same format as in the cluster status. */
  public record ResourceList(Cluster cluster, List<? extends Resource> resources) {
    /** Keeps only fence devices if {@code fenceDevices} is true; otherwise excludes them. */
    public ResourceList only(boolean fenceDevices) {
      return new ResourceList(
          cluster, resources.stream().filter(each -> isDevice(each) == fenceDevices).toList());
    }

    private static boolean isDevice(Resource resource) {
      return resource.primitives().stream().allMatch(each -> each.config.agent().isFenceDevice());
    }

    @JsonValue
    List<ObjectNode> document() {
      return resources.stream().map(StatusJson::resource).toList();
    }
  }

  /** The state of all nodes, serialized in the same format as in the cluster status. */
  public record NodeList(Cluster cluster) {
    @JsonValue
    JsonNode document() {
      return StatusJson.of(cluster).get("nodes");
    }
  }

  /** The role of a resource on each node where it is active. */
  public record ResourceLocation(String resource, Map<String, String> nodes) {}

  /** Whether a resource is fully active on a node and has not failed. */
  public record ResourcePresence(String resource, String node, boolean running) {}

  public ResourceList resources() {
    Cluster cluster = observe();
    return new ResourceList(cluster, cluster.resources);
  }

  public NodeList nodes() {
    return new NodeList(observe());
  }

  public List<TicketState> tickets() {
    return TicketState.of(observe());
  }

  public QuorumStatus quorum() {
    return QuorumStatus.of(connection.state());
  }

  public LinkStatus links() {
    return LinkStatus.of(connection.state());
  }

  /**
   * Returns the nodes where a resource is active or, if {@code promoted} is true, where it is
   * promoted.
   */
  public ResourceLocation locate(String id, boolean promoted) {
    Map<String, String> nodes = new LinkedHashMap<>();
    ActiveNodes.of(ActiveNodes.require(observe(), id))
        .forEach(
            (node, role) -> {
              if (!promoted || role == Role.PROMOTED) {
                nodes.put(node, role.text());
              }
            });
    return new ResourceLocation(id, nodes);
  }

  /**
   * Tests whether a resource runs on a node or, if {@code promoted} is true, is promoted there. A
   * null node means the contacted member.
   */
  public ResourcePresence runsOn(String id, String node, boolean promoted) {
    Reply.State state = connection.state();
    String name = Objects.requireNonNullElse(node, state.node());
    Resource resource = ActiveNodes.require(Cibs.observe(state.cib()), id);
    return new ResourcePresence(id, name, ActiveNodes.runsOn(resource, name, promoted));
  }

  /**
   * Returns the recent fencing operations that targeted a node, or all recent operations if the
   * node is null.
   */
  public List<Reply.Fencing> fencings(String node) {
    return connection.state().fencings().stream()
        .filter(fencing -> node == null || node.equals(fencing.target()))
        .toList();
  }

  private Cluster observe() {
    return Cibs.observe(connection.state().cib());
  }
}
