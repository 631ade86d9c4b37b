package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Lock;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.List;
import java.util.stream.Stream;

/** Adds resources to an XML result. */
public record ResourceXml(View view) {

  /** Returns the {@code resources} element. */
  public XmlNode all() {
    XmlNode list = new XmlNode("resources");
    view.resources().forEach(resource -> add(resource, list));
    return list;
  }

  /** Adds a resource with its parts to an element. */
  public void add(Resource resource, XmlNode parent) {
    if (resource instanceof Primitive primitive) {
      addPrimitive(primitive, parent);
    } else if (resource instanceof Group group) {
      addGroup(group, parent);
    } else if (resource instanceof Clone clone) {
      addClone(clone, parent);
    } else if (resource instanceof Bundle bundle) {
      addBundle(bundle, parent);
    }
  }

  private void addPrimitive(Primitive resource, XmlNode parent) {
    boolean monitoring = view.shows(Show.PENDING) && resource.seen.pendingTask() == Task.MONITOR;
    boolean unknown = view.unknown().covers(resource);
    Lock lock = resource.seen.lock();
    XmlNode element =
        parent
            .add("resource")
            .set("id", DisplayNames.shown(resource))
            .set("resource_agent", resource.config.agent())
            .set(
                "role",
                unknown ? Role.UNKNOWN.text() : PrimitiveStatusFormatter.stateLabel(view, resource))
            .set("target_role", resource.config.meta("target-role"))
            .set("active", Activity.isActive(resource))
            .set("orphaned", resource.seen.removed())
            .set("blocked", unknown || resource.isBlocked())
            .set("maintenance", maintenance(resource))
            .set("managed", resource.isManaged())
            .set("failed", resource.hasFailed())
            .set("failure_ignored", resource.seen.failureIgnored())
            .set("nodes_running_on", resource.seen.activeOn.size())
            .set("pending", monitoring ? "Monitoring" : null)
            .set("locked_to", lock == null ? null : lock.node().name)
            .set("description", view.description(resource));
    for (Node node : resource.seen.activeOn) {
      element.add("node").set("name", node.name).set("id", node.id).set("cached", node.online());
    }
  }

  private Boolean maintenance(Resource resource) {
    return view.shows(Show.CURRENT_ATTRIBUTES) ? resource.seen.maintenance() : null;
  }

  private void addGroup(Group group, XmlNode parent) {
    List<Primitive> members = group.members.stream().filter(view.selection()::covers).toList();
    if (!members.isEmpty()) {
      XmlNode element =
          parent
              .add("group")
              .set("id", group.id)
              .set("number_resources", group.members.size())
              .set("maintenance", maintenance(group))
              .set("managed", group.isManaged())
              .set("disabled", ResourceText.isDisabled(group))
              .set("description", view.description(group));
      members.forEach(member -> add(member, element));
    }
  }

  private void addClone(Clone clone, XmlNode parent) {
    List<Resource> instances =
        clone.instances.stream()
            .filter(each -> view.selection().hasNodeOf(each) && view.selection().covers(each))
            .toList();
    if (!instances.isEmpty()) {
      Role target = CloneText.targetRole(clone);
      XmlNode element =
          parent
              .add("clone")
              .set("id", clone.id)
              .set("multi_state", clone.config.promotable())
              .set("unique", clone.isUnique())
              .set("maintenance", maintenance(clone))
              .set("managed", clone.isManaged())
              .set("disabled", ResourceText.isDisabled(clone))
              .set("failed", clone.hasFailed())
              .set("failure_ignored", clone.seen.failureIgnored())
              .set("target_role", target == Role.UNKNOWN ? null : targetRole(clone))
              .set("description", view.description(clone));
      instances.forEach(each -> new ResourceXml(view.withAllResources()).add(each, element));
    }
  }

  private static String targetRole(Clone clone) {
    String own = clone.config.meta("target-role");
    return own != null ? own : clone.instances.get(0).config.meta("target-role");
  }

  private void addBundle(Bundle bundle, XmlNode parent) {
    if (bundle.replicas.stream().allMatch(replica -> view.parts(replica).isEmpty())) {
      return;
    }
    Element definition = bundle.config.definition();
    String type =
        Stream.of("podman", "rkt")
            .filter(name -> definition.child(name) != null)
            .findFirst()
            .orElse("docker");
    XmlNode element =
        parent
            .add("bundle")
            .set("id", bundle.id)
            .set("type", type)
            .set("image", bundle.settings().image())
            .set("unique", bundle.isUnique())
            .set("maintenance", maintenance(bundle))
            .set("managed", bundle.isManaged())
            .set("failed", bundle.hasFailed())
            .set("description", view.description(bundle));
    for (int number = 0; number < bundle.replicas.size(); number++) {
      List<Primitive> parts = view.parts(bundle.replicas.get(number));
      if (!parts.isEmpty()) {
        XmlNode replica = element.add("replica").set("id", number);
        parts.forEach(part -> add(part, replica));
      }
    }
  }
}
