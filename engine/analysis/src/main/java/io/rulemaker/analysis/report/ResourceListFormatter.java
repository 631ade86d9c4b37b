package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Formats the resource list of the status (SO-10 to SO-20). */
public final class ResourceListFormatter {
  private final Cluster cluster;
  private final PrimitiveStatusFormatter primitiveFormatter;
  private final CloneStatusFormatter cloneFormatter;

  /**
   * Creates a formatter. If {@code showPending} is set, pending operations are shown instead of
   * roles.
   */
  ResourceListFormatter(Cluster cluster, boolean showPending, Uncertainty unknown) {
    this.cluster = cluster;
    MaskedProbes maskedProbes = new MaskedProbes(cluster);
    this.primitiveFormatter = new PrimitiveStatusFormatter(maskedProbes, showPending, unknown);
    this.cloneFormatter = new CloneStatusFormatter(maskedProbes, showPending, unknown, this::write);
  }

  /** Writes the top-level resources that match the filter as items of the current list. */
  void write(OutlineWriter out, Predicate<Resource> wanted) {
    List<Resource> shown =
        cluster.resources.stream()
            .filter(each -> wanted.test(each) && !each.config.internal() && !Activity.isGone(each))
            .toList();
    shown.forEach(resource -> write(resource, out));
    if (shown.isEmpty()) {
      out.item("No resources");
    }
  }

  private void write(Resource resource, OutlineWriter out) {
    if (resource instanceof Primitive primitive) {
      out.item(primitiveFormatter.of(primitive));
    } else if (resource instanceof Group group) {
      writeGroup(group, out);
    } else if (resource instanceof Clone clone) {
      cloneFormatter.write(clone, out);
    } else if (resource instanceof Bundle bundle) {
      writeBundle(bundle, out);
    }
  }

  private void writeGroup(Group group, OutlineWriter out) {
    out.begin("Resource Group: " + group.id + suffix(collectiveFlags(group)));
    group.members.forEach(member -> write(member, out));
    out.end();
  }

  private void writeBundle(Bundle bundle, OutlineWriter out) {
    StringBuilder title = new StringBuilder("Container bundle");
    title.append(bundle.replicas.size() > 1 ? " set: " : ": ").append(bundle.id);
    title.append(" [").append(bundle.settings().image()).append(']');
    if (bundle.isUnique()) {
      title.append(" (unique)");
    }
    String description = bundle.config.definition().get("description");
    if (description != null) {
      title.append(" (").append(description).append(')');
    }
    if (bundle.seen.maintenance()) {
      title.append(" (maintenance)");
    } else if (!bundle.isManaged()) {
      title.append(" (unmanaged)");
    }
    out.begin(title.toString());
    bundle.replicas.forEach(replica -> out.item(replicaLine(replica)));
    out.end();
  }

  private String replicaLine(Bundle.Replica replica) {
    Primitive container = replica.container();
    Primitive described = replica.instance() == null ? container : replica.instance();
    String name = replica.connection() == null ? container.id : replica.connection().id;
    if (replica.ipAddress() != null) {
      name += " (" + replica.ipAddress() + ")";
    }
    boolean severalPlaces = described.seen.activeOn.size() > 1;
    Node node = severalPlaces ? null : container.currentNode();
    return primitiveFormatter.of(described, name, node);
  }

  /** Returns the status flags of a group or clone, such as "disabled" or "unmanaged". */
  static List<String> collectiveFlags(Resource resource) {
    List<String> flags = new ArrayList<>();
    if (resource.config.disabled()) {
      flags.add("disabled");
    }
    if (resource.seen.maintenance()) {
      flags.add("maintenance");
    } else if (!resource.isManaged()) {
      flags.add("unmanaged");
    }
    return flags;
  }

  /** Formats flags in parentheses after a space; empty if there are none. */
  public static String suffix(List<String> flags) {
    return flags.isEmpty() ? "" : " (" + String.join(", ", flags) + ")";
  }
}
