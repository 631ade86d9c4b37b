package io.rulemaker.analysis.report;

import io.rulemaker.analysis.report.HtmlOutline.Span;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Writes resources as text: a line for a primitive, and a nested list for others (SO-10 to SO-20).
 */
public final class ResourceText {
  private final View view;
  private final MaskedProbes maskedProbes;
  private final PrimitiveStatusFormatter formatter;

  public ResourceText(View view) {
    this(view, new MaskedProbes(view.cluster(), view::exitText));
  }

  private ResourceText(View view, MaskedProbes maskedProbes) {
    this.view = view;
    this.maskedProbes = maskedProbes;
    this.formatter = new PrimitiveStatusFormatter(view, maskedProbes);
  }

  /** Writes the top-level resources as items of the current list; false if there are none. */
  public boolean writeAll(OutlineWriter out) {
    boolean brief = view.shows(Show.BRIEF) && !view.shows(Show.BY_NODE);
    if (brief) {
      new AgentCounts(view)
          .write(
              view.cluster().resources.stream().filter(view.selection()::namesPartOf).toList(),
              out);
    }
    List<Resource> listed =
        view.resources().stream()
            .filter(each -> !(view.shows(Show.BRIEF) && each instanceof Primitive))
            .filter(
                each ->
                    !(each instanceof Bundle bundle)
                        || bundle.replicas.stream().anyMatch(this::isListed))
            .filter(each -> view.shows(Show.IMPLICIT) || !each.config.internal())
            .toList();
    listed.forEach(resource -> write(resource, out));
    return brief || !listed.isEmpty();
  }

  /** Writes a resource with its parts as an item of the current list. */
  public void write(Resource resource, OutlineWriter out) {
    if (resource instanceof Primitive primitive) {
      item(primitive, line(primitive), out);
    } else if (resource instanceof Group group) {
      writeGroup(group, out);
    } else if (resource instanceof Clone clone) {
      ResourceText instances = new ResourceText(view.withAllResources(), maskedProbes);
      new CloneText(view, maskedProbes, instances).write(clone, out);
    } else if (resource instanceof Bundle bundle) {
      writeBundle(bundle, out);
    }
  }

  private static void item(Primitive resource, String line, OutlineWriter out) {
    if (out instanceof HtmlOutline html) {
      html.item(List.of(new Span("rsc-" + style(resource), line)));
    } else {
      out.item(line);
    }
  }

  private static String style(Primitive resource) {
    if (!resource.isManaged()) {
      return "managed";
    }
    if (resource.hasFailed() || resource.seen.activeOn.isEmpty()) {
      return "failed";
    }
    if (resource.seen.activeOn.size() > 1) {
      return "multiple";
    }
    return resource.seen.failureIgnored() ? "failure-ignored" : "ok";
  }

  /** Returns the status line of a primitive. */
  public String line(Primitive resource) {
    return formatter.line(
        resource, DisplayNames.shown(resource), PrimitiveStatusFormatter.displayedNode(resource));
  }

  private void writeGroup(Group group, OutlineWriter out) {
    List<Primitive> members = group.members.stream().filter(view.selection()::covers).toList();
    List<String> flags = new ArrayList<>();
    long inactive = group.members.stream().filter(member -> !Activity.isActive(member)).count();
    boolean hidesInactive = !view.shows(Show.INACTIVE);
    if (hidesInactive && inactive > 0 && Activity.isActive(group)) {
      flags.add(inactive + (inactive == 1 ? " member inactive" : " members inactive"));
    }
    if (hidesInactive && !view.shows(Show.BRIEF)) {
      members =
          members.stream()
              .filter(member -> view.mayBeActive(member) || view.selection().singlesOut(member))
              .toList();
    }
    if (members.isEmpty()) {
      return;
    }
    flags.addAll(collectiveFlags(view, group));
    out.begin("Resource Group: " + group.id + suffix(flags) + descriptionSuffix(view, group));
    if (view.shows(Show.BRIEF)) {
      new AgentCounts(view.with(Show.INACTIVE)).write(members, out);
    } else {
      members.forEach(member -> write(member, out));
    }
    out.end();
  }

  /** Returns the status flags of a group or clone, such as "disabled" or "unmanaged". */
  static List<String> collectiveFlags(View view, Resource resource) {
    List<String> flags = new ArrayList<>(managementFlag(view, resource));
    if (view.shows(Show.OWN_DISABLED_FLAG) ? resource.config.disabled() : isDisabled(resource)) {
      flags.add(view.shows(Show.OWN_DISABLED_FLAG) ? 0 : flags.size(), "disabled");
    }
    return flags;
  }

  private static List<String> managementFlag(View view, Resource resource) {
    if (view.shows(Show.MAINTENANCE_FLAG) && resource.seen.maintenance()) {
      return List.of("maintenance");
    }
    return resource.isManaged() ? List.of() : List.of("unmanaged");
  }

  /** Formats flags in parentheses after a space; empty if there are none. */
  static String suffix(List<String> flags) {
    return flags.isEmpty() ? "" : " (" + String.join(", ", flags) + ")";
  }

  static String descriptionSuffix(View view, Resource resource) {
    return suffix(Stream.ofNullable(view.description(resource)).toList());
  }

  static boolean isDisabled(Resource resource) {
    Role target = Role.parse(resource.config.meta("target-role")).orElse(Role.UNKNOWN);
    return target == Role.STOPPED
        || (target == Role.UNPROMOTED && resource.top().config.promotable());
  }

  private void writeBundle(Bundle bundle, OutlineWriter out) {
    List<Bundle.Replica> replicas = bundle.replicas.stream().filter(this::isListed).toList();
    if (replicas.isEmpty()) {
      return;
    }
    String description = bundle.config.definition().get("description");
    boolean isSet = bundle.replicas.size() > 1;
    out.begin(
        "Container bundle%s: %s [%s]%s%s%s"
            .formatted(
                isSet ? " set" : "",
                bundle.id,
                bundle.settings().image(),
                bundle.isUnique() ? " (unique)" : "",
                description != null && view.shows(Show.DESCRIPTIONS_IN_PARENTHESES)
                    ? " (" + description + ")"
                    : "",
                suffix(managementFlag(view, bundle))));
    for (Bundle.Replica replica : replicas) {
      if (view.shows(Show.IMPLICIT) || !view.selection().names(bundle)) {
        if (isSet) {
          out.item("Replica[" + bundle.replicas.indexOf(replica) + "]");
        }
        out.begin();
        view.parts(replica).forEach(part -> write(part, out));
        out.end();
      } else {
        item(
            Objects.requireNonNullElse(replica.instance(), replica.container()),
            line(replica),
            out);
      }
    }
    out.end();
  }

  private boolean isListed(Bundle.Replica replica) {
    return view.shows(Show.IMPLICIT)
        ? view.selection().hasNodeOf(replica.container())
        : !view.parts(replica).isEmpty();
  }

  private String line(Bundle.Replica replica) {
    Primitive container = replica.container();
    String name = Objects.requireNonNullElse(replica.connection(), container).id;
    return formatter.line(
        Objects.requireNonNullElse(replica.instance(), container),
        replica.ipAddress() == null ? name : name + " (" + replica.ipAddress() + ")",
        container.currentNode());
  }
}
