package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Formats a cluster's status as XML, using the element and attribute names of {@code crm_mon}. */
public final class StatusXml {
  private StatusXml() {}

  public static Element nodes(Cluster cluster) {
    Element list = new Element("nodes");
    for (Node node : cluster.nodes) {
      HealthStatus health = HealthStatus.of(cluster, node);
      list.add(new Element("node"))
          .set("name", node.name)
          .set("id", node.id)
          .set("online", bool(node.online()))
          .set("standby", bool(node.standby()))
          .set("standby_onfail", bool(node.standbyOnFail()))
          .set("maintenance", bool(node.maintenance()))
          .set("pending", bool(node.pending()))
          .set("unclean", bool(node.unclean()))
          .set("health", health.name().toLowerCase(Locale.ROOT))
          .set("shutdown", bool(node.shuttingDown()))
          .set("expected_up", bool(node.expectedUp()))
          .set("is_dc", bool(node == cluster.dc()))
          .set("resources_running", Integer.toString(node.active.size()))
          .set("type", node.isGuest() ? "guest" : node.remote ? "remote" : "member");
    }
    return list;
  }

  /** Builds the {@code node_attributes} element, without the cluster's internal attributes. */
  public static Element attributes(Cluster cluster) {
    return NodeAttributeFormatter.xml(cluster);
  }

  public static Element resources(Cluster cluster) {
    Uncertainty unknown = Uncertainty.recordedIn(cluster.cib);
    Element list = new Element("resources");
    for (Resource resource : cluster.resources) {
      if (!resource.config.internal() && !Activity.isGone(resource)) {
        list.add(resource(resource, unknown));
      }
    }
    return list;
  }

  private static Element resource(Resource resource, Uncertainty unknown) {
    if (resource instanceof Primitive primitive) {
      return primitive(primitive, unknown.covers(primitive));
    }
    if (resource instanceof Bundle bundle) {
      return bundle(bundle, unknown);
    }
    Element element = new Element(resource instanceof Group ? "group" : "clone");
    element.set("id", resource.id);
    if (resource instanceof Clone) {
      element
          .set("multi_state", bool(resource.config.promotable()))
          .set("unique", bool(resource.isUnique()));
    } else {
      element.set("number_resources", Integer.toString(resource.children().size()));
    }
    element
        .set("maintenance", bool(resource.seen.maintenance()))
        .set("managed", bool(resource.isManaged()))
        .set("disabled", bool(resource.config.disabled()));
    if (resource instanceof Clone) {
      element
          .set("failed", bool(resource.hasFailed()))
          .set("failure_ignored", bool(resource.seen.failureIgnored()))
          .set("target_role", resource.config.meta("target-role"));
    }
    for (Resource child : resource.children()) {
      if (!Activity.isGone(child)) {
        element.add(resource(child, unknown));
      }
    }
    return element;
  }

  private static Element bundle(Bundle bundle, Uncertainty unknown) {
    Element element =
        new Element("bundle")
            .set("id", bundle.id)
            .set("image", bundle.settings().image())
            .set("unique", bool(bundle.isUnique()))
            .set("maintenance", bool(bundle.seen.maintenance()))
            .set("managed", bool(bundle.isManaged()))
            .set("failed", bool(bundle.hasFailed()));
    int number = 0;
    for (Bundle.Replica replica : bundle.replicas) {
      Element xml = element.add(new Element("replica").set("id", Integer.toString(number++)));
      Stream.of(replica.address(), replica.instance(), replica.container(), replica.connection())
          .filter(Objects::nonNull)
          .forEach(part -> xml.add(resource(part, unknown)));
    }
    return element;
  }

  private static Element primitive(Primitive resource, boolean unknown) {
    boolean active = Activity.isActive(resource);
    Role role = unknown ? Role.UNKNOWN : PrimitiveStatusFormatter.displayedRole(resource);
    Element element =
        new Element("resource")
            .set("id", DisplayNames.shown(resource))
            .set("resource_agent", resource.config.agent().toString())
            .set("role", role.text())
            .set("target_role", resource.config.meta("target-role"))
            .set("active", bool(active))
            .set("orphaned", bool(resource.seen.removed()))
            .set("blocked", bool(unknown || resource.isBlocked()))
            .set("maintenance", bool(resource.seen.maintenance()))
            .set("managed", bool(resource.isManaged()))
            .set("failed", bool(resource.hasFailed()))
            .set("failure_ignored", bool(resource.seen.failureIgnored()))
            .set("nodes_running_on", Integer.toString(resource.seen.activeOn.size()))
            .set("pending", Objects.toString(resource.seen.pendingTask(), null));
    for (Node node : resource.seen.activeOn) {
      element
          .add(new Element("node"))
          .set("name", node.name)
          .set("id", node.id)
          .set("cached", bool(node.online()));
    }
    return element;
  }

  public static Element failures(Cluster cluster) {
    Element list = new Element("failures");
    for (FailedOperationEntry failed : FailureFormatter.failures(cluster)) {
      Element entry = failed.xml();
      int exitCode = Integers.parse(entry.get("rc-code"), -1);
      list.add(new Element("failure"))
          .set("op_key", failed.key())
          .set("node", failed.node())
          .set("exitstatus", ExitText.of(exitCode))
          .set("exitreason", entry.get("exit-reason", ""))
          .set("exitcode", Integer.toString(exitCode))
          .set("call", entry.get("call-id", "-1"))
          .set("status", ExitText.ofState(Integers.parse(entry.get("op-status"), -1)))
          .set("last-rc-change", FailureFormatter.changed(entry))
          .set("queued", entry.get("queue-time"))
          .set("exec", entry.get("exec-time"))
          .set("interval", entry.get("interval"))
          .set("task", entry.get("operation"));
    }
    return list;
  }

  private static String bool(boolean value) {
    return Boolean.toString(value);
  }
}
