package io.rulemaker.tools.status;

import io.rulemaker.analysis.report.Activity;
import io.rulemaker.analysis.report.DisplayNames;
import io.rulemaker.analysis.report.MaskedProbes;
import io.rulemaker.analysis.report.NodeListFormatter;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.PrimitiveStatusFormatter;
import io.rulemaker.analysis.report.ResourceListFormatter;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.tools.status.HtmlOutline.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Writes resources as text: one line for a primitive, and a nested list for the others. */
public final class ResourceText {
  private final View view;
  private final MaskedProbes maskedProbes;
  private final PrimitiveStatusFormatter formatter;

  public ResourceText(View view) {
    this(view, new MaskedProbes(view.cluster(), ResultText::ofExitCode));
  }

  private ResourceText(View view, MaskedProbes maskedProbes) {
    this.view = view;
    this.maskedProbes = maskedProbes;
    this.formatter =
        new PrimitiveStatusFormatter(maskedProbes, view.shows(Show.PENDING), view.unknown());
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
    return line(
        resource, DisplayNames.shown(resource), PrimitiveStatusFormatter.displayedNode(resource));
  }

  private String line(Primitive resource, String name, Node location) {
    boolean several = resource.seen.activeOn.size() > 1;
    boolean withoutNode = view.shows(Show.WITHOUT_NODE);
    Node node = several || withoutNode ? null : location;
    List<String> flags = formatter.flags(resource, node);
    flags.replaceAll(flag -> flag.equals("maintenance") ? "unmanaged" : flag);
    String line =
        formatter.withoutFlags(resource, name, node) + ResourceListFormatter.suffix(flags);
    String description = resource.config.definition().get("description");
    if (description != null && (several || withoutNode)) {
      line += " " + description;
    }
    if (several && !withoutNode) {
      List<String> names = resource.seen.activeOn.stream().map(each -> each.name).toList();
      line += " " + NodeListFormatter.bracketed(names);
    }
    return line;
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
    flags.addAll(collectiveFlags(group));
    out.begin("Resource Group: " + group.id + ResourceListFormatter.suffix(flags));
    if (view.shows(Show.BRIEF)) {
      new AgentCounts(view.with(Show.INACTIVE)).write(members, out);
    } else {
      members.forEach(member -> write(member, out));
    }
    out.end();
  }

  static List<String> collectiveFlags(Resource resource) {
    List<String> flags = new ArrayList<>();
    if (!resource.isManaged()) {
      flags.add("unmanaged");
    }
    if (isDisabled(resource)) {
      flags.add("disabled");
    }
    return flags;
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
    boolean isSet = bundle.replicas.size() > 1;
    out.begin(
        "Container bundle%s: %s [%s]%s%s"
            .formatted(
                isSet ? " set" : "",
                bundle.id,
                bundle.settings().image(),
                bundle.isUnique() ? " (unique)" : "",
                bundle.isManaged() ? "" : " (unmanaged)"));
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
    return line(
        Objects.requireNonNullElse(replica.instance(), container),
        replica.ipAddress() == null ? name : name + " (" + replica.ipAddress() + ")",
        container.currentNode());
  }
}
