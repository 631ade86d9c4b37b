package io.rulemaker.admin.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.analysis.report.HealthStatus;
import io.rulemaker.analysis.report.InstanceCounts;
import io.rulemaker.analysis.report.NodeListFormatter;
import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Observation;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.Locale;
import java.util.Objects;

/** Renders the cluster status as JSON. */
public final class StatusJson {
  private StatusJson() {}

  /** Returns the status of an observed cluster. */
  public static ObjectNode of(Cluster cluster) {
    return of(cluster, Uncertainty.recordedIn(cluster.cib));
  }

  /** Returns the status of a running cluster, in which some states may be unknown. */
  static ObjectNode of(Cluster cluster, Uncertainty unknown) {
    ObjectNode status = JsonNodeFactory.instance.objectNode();
    status.put("quorate", cluster.quorate);
    status.put("maintenanceMode", cluster.options().maintenanceMode);
    InstanceCounts counts = InstanceCounts.of(cluster);
    status
        .putObject("instances")
        .put("total", counts.total())
        .put("disabled", counts.disabled())
        .put("blocked", counts.blocked());
    ArrayNode nodes = status.putArray("nodes");
    cluster.nodes.forEach(node -> nodes.add(node(cluster, node, unknown)));
    ArrayNode resources = status.putArray("resources");
    cluster.resources.forEach(resource -> resources.add(resource(resource, unknown)));
    return status;
  }

  private static ObjectNode node(Cluster cluster, Node node, Uncertainty unknown) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("name", node.name)
        .put("id", node.id)
        .put("kind", NodeListFormatter.kind(node))
        .put("state", NodeListFormatter.state(node, unknown))
        .put("online", node.online() && !unknown.covers(node))
        .put("unknown", unknown.covers(node))
        .put("unclean", node.unclean())
        .put("standby", node.standby())
        .put("maintenance", node.maintenance())
        .put("pending", node.pending())
        .put("shuttingDown", node.shuttingDown())
        .put("health", HealthStatus.of(cluster, node).name().toLowerCase(Locale.ROOT));
    ArrayNode active = json.putArray("active");
    node.active.forEach(primitive -> active.add(primitive.id));
    return json;
  }

  /** Returns the status of a resource and its children. */
  public static ObjectNode resource(Resource resource) {
    return resource(resource, Uncertainty.NONE);
  }

  private static ObjectNode resource(Resource resource, Uncertainty unknown) {
    Observation seen = resource.seen;
    boolean promotable = resource instanceof Clone && resource.config.promotable();
    String kind = promotable ? "promotable clone" : resource.kind().name().toLowerCase(Locale.ROOT);
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("id", resource.id).put("kind", kind);
    if (resource instanceof Primitive primitive) {
      json.put("class", resource.config.agent().agentClass())
          .put("provider", resource.config.agent().provider())
          .put("type", resource.config.agent().type())
          .put("role", unknown.covers(primitive) ? "Unknown" : resource.role().text())
          .put("failed", resource.hasFailed())
          .put("failureIgnored", seen.failureIgnored())
          .put("removed", seen.removed())
          .put("pending", Objects.toString(seen.pendingTask(), null));
      ArrayNode nodes = json.putArray("nodes");
      seen.activeOn.forEach(node -> nodes.add(node.name));
    }
    json.put("managed", resource.isManaged())
        .put("maintenance", seen.maintenance())
        .put("blocked", resource.isBlocked())
        .put("disabled", resource.config.disabled());
    if (!(resource instanceof Primitive)) {
      ArrayNode children = json.putArray("children");
      resource.children().forEach(child -> children.add(resource(child, unknown)));
    }
    return json;
  }
}
