package io.rulemaker.tools.resource;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Increment;
import io.rulemaker.scheduler.config.NvSets;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.config.RuleInput;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.Constraints;
import io.rulemaker.tools.common.ExitStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Reads, sets and deletes one parameter, meta-attribute, utilization value or XML attribute. */
final class Attributes {
  static final String PARAMETERS = "instance_attributes";
  static final String META = "meta_attributes";

  /** Selects the attributes of the resource's own element instead of a set. */
  static final String ELEMENT = "element";

  private final Request request;
  private final ResourceOptions options;
  private final String name;
  private final Set<Resource> updated = new HashSet<>();

  Attributes(Request request, String name) {
    this.request = request;
    this.options = request.options;
    this.name = name;
  }

  void get() {
    Resource resource = request.resource();
    List<Node> active = Request.activeNodes(resource);
    if (active.size() > 1) {
      request.output.error(
          "%s is active on more than one node, returning the default value for %s"
              .formatted(resource.id, name));
    }
    String value = value(resource, active.size() == 1 ? active.get(0) : null);
    if (value == null) {
      request.output.error("Attribute '%s' not found for '%s'".formatted(name, resource.id));
    } else {
      request.printValue("attributes", name, value);
    }
  }

  private String value(Resource resource, Node node) {
    if (options.setTag.equals(PARAMETERS)) {
      return Parameters.of(request.cluster(), resource, node).get(name);
    }
    Element definition = resource.config.definition();
    if (options.setTag.equals(ELEMENT)) {
      return definition.get(name);
    }
    if (options.setTag.equals(META)) {
      // A clone instance also carries default values for these limits, which must not be reported
      // as configured.
      boolean isLimit =
          resource.enclosingClone() != null && name.matches("(clone|promoted|master)-(node-)?max");
      return definition.get(
          name, (isLimit ? resource.enclosingClone() : resource).config.meta(name));
    }
    Map<String, String> values = new HashMap<>();
    NvSets.merge(request.cluster(), definition, options.setTag, RuleInput.none(), values, null);
    return values.get(name);
  }

  void set(String value) {
    Resource resource = request.resource();
    if (value == null || value.isEmpty()) {
      throw ExitStatus.USAGE.exception("You need to supply a value with the -v option");
    }
    if (options.setTag.equals(ELEMENT)) {
      setXmlAttribute(resource, value);
      request.inform("Set attribute: name=%s value=%s", name, value);
      return;
    }
    if (options.recursive) {
      request.call.process().requireOwnProcess();
      Constraints.read(request.cluster());
    }
    set(resource, value);
  }

  /**
   * Sets the attribute on the resource and, with {@code --recursive}, on all colocated resources.
   */
  void set(Resource resource, String value) {
    updated.add(resource);
    reportDuplicates(resource);
    if (options.setTag.equals(PARAMETERS) && !options.force) {
      refuseIfMetaAttribute(resource.top());
    }
    List<String> owners = owners(resource, "update");
    owners.forEach(owner -> write(owner, value));
    Resource primary = owners.contains(resource.top().id) ? resource.top() : resource;
    updated.add(primary);
    if (options.recursive && options.setTag.equals(META)) {
      for (Colocation colocation : ConstraintTree.colocations(request.cluster(), primary, true)) {
        if (colocation.score() > 0 && !updated.contains(colocation.dependent())) {
          set(colocation.dependent(), value);
        }
      }
    }
  }

  private void write(String owner, String value) {
    Optional<Element> existing = unique(owner);
    String setId =
        existing
            .map(pair -> pair.parent().id())
            .orElse(Objects.requireNonNullElse(options.setId, owner + "-" + options.setTag));
    String pairId =
        existing
            .map(Element::id)
            .orElse(Objects.requireNonNullElse(options.pairId, setId + "-" + name));
    request.edit(
        configuration -> {
          Element definition =
              Request.definition(configuration, owner)
                  .orElseThrow(() -> Request.failure(ExitStatus.NOSUCH));
          Element set = definition.getOrCreateChild(options.setTag, setId);
          Element pair = set.getOrCreateChild("nvpair", pairId);
          pair.set("name", name).set("value", Increment.apply(pair.get("value"), value));
        });
    request.inform(
        "Set '%s' option: id=%s%s name=%s value=%s",
        owner,
        existing.isEmpty() && options.pairId != null ? "(null)" : pairId,
        setText(existing.isEmpty() ? setId : options.setId),
        name,
        value);
  }

  /** Sets an attribute of the resource's element, or removes it if the value is null. */
  private void setXmlAttribute(Resource resource, String value) {
    request.edit(
        configuration ->
            Request.definition(configuration, Request.configuredId(resource))
                .orElseThrow(() -> Request.failure(ExitStatus.NOSUCH))
                .set(name, value));
  }

  void delete() {
    Resource resource = request.resource();
    if (options.setTag.equals(ELEMENT)) {
      setXmlAttribute(resource, null);
      request.inform("Deleted attribute: %s", name);
      return;
    }
    reportDuplicates(resource);
    List<String> owners = owners(resource, "delete");
    (PacemakerRelease.isVersion3() ? owners : owners.subList(0, 1)).forEach(this::delete);
  }

  private void delete(String owner) {
    Element pair = unique(owner).orElse(null);
    if (pair == null && PacemakerRelease.isVersion3()) {
      throw Request.failure(ExitStatus.NOSUCH);
    }
    if (pair != null) {
      request.edit(
          configuration ->
              Request.definition(configuration, owner).stream()
                  .flatMap(definition -> definition.children(options.setTag).stream())
                  .forEach(set -> set.removeChildren(child -> pair.id().equals(child.id()))));
      request.inform(
          "Deleted '%s' option: id=%s%s name=%s", owner, pair.id(), setText(options.setId), name);
    }
  }

  private static String setText(String setId) {
    return setId == null ? "" : " set=" + setId;
  }

  private void reportDuplicates(Resource resource) {
    if (options.pairId == null && !options.force) {
      definition(resource.top().id)
          .ifPresent(
              top ->
                  report(top.findAll(each -> each.is("nvpair") && name.equals(each.get("name")))));
    }
  }

  private void refuseIfMetaAttribute(Resource top) {
    List<Element> pairs = pairs(top.id, META);
    if (pairs.size() == 1) {
      String id = pairs.get(0).id();
      request.output.error(
          "WARNING: There is already a meta attribute for '%s' called '%s' (id=%s)"
              .formatted(top.id, name, id));
      request.output.error(
          "         Delete '%s' first or use the force option to override".formatted(id));
      throw Request.failure(ExitStatus.MULTIPLE);
    }
  }

  /** Returns the IDs of the definitions to change, so that no other value hides the new one. */
  private List<String> owners(Resource resource, String verb) {
    String id = Request.configuredId(resource);
    if (options.force || options.setTag.equals(PARAMETERS)) {
      return List.of(id);
    }
    if (resource.parent instanceof Clone clone && !isSetOn(id)) {
      request.inform(
          "Performing %s of '%s' on '%s', the parent of '%s'",
          verb, name, clone.id, options.resource);
      return List.of(clone.id);
    }
    if (resource instanceof Clone clone) {
      String child =
          clone.instances.stream()
              .filter(Primitive.class::isInstance)
              .map(Request::configuredId)
              .findFirst()
              .orElse(null);
      if (child != null && isSetOn(child)) {
        request.inform(
            "A value for '%s' already exists in child '%s', performing %s on that instead of '%s'",
            name, child, verb, id);
        return List.of(child);
      }
    } else if (resource.parent == null) {
      List<String> owners = new ArrayList<>();
      definition(id)
          .ifPresent(
              top ->
                  top.children("primitive").stream()
                      .map(Element::id)
                      .filter(this::isSetOn)
                      .forEach(owners::add));
      report(pairs(id, options.setTag));
      owners.add(id);
      return owners;
    }
    return List.of(id);
  }

  private boolean isSetOn(String owner) {
    return report(pairs(owner, options.setTag)).size() == 1;
  }

  private Optional<Element> unique(String owner) {
    List<Element> pairs = report(pairs(owner, options.setTag));
    if (pairs.size() > 1) {
      throw Request.failure(ExitStatus.MULTIPLE);
    }
    return pairs.stream().findFirst();
  }

  private List<Element> pairs(String owner, String tag) {
    return definition(owner).stream()
        .flatMap(definition -> definition.children(tag).stream())
        .filter(set -> options.setId == null || options.setId.equals(set.id()))
        .flatMap(set -> set.children("nvpair").stream())
        .filter(pair -> name.equals(pair.get("name")))
        .filter(pair -> options.pairId == null || options.pairId.equals(pair.id()))
        .toList();
  }

  private Optional<Element> definition(String id) {
    return Request.definition(request.cib().child("configuration"), id);
  }

  /** Prints the pairs if there are several, and returns them. */
  private List<Element> report(List<Element> pairs) {
    if (pairs.size() > 1) {
      request.inform("Multiple attributes match name=%s", name);
      pairs.forEach(pair -> request.inform("  Value: %s \t(id=%s)", pair.get("value"), pair.id()));
      request.output.line("");
    }
    return pairs;
  }
}
