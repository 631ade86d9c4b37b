package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** Expands resource templates into resource definitions (CF-35). */
final class TemplateExpansion {
  private TemplateExpansion() {}

  static void register(Cluster cluster, Element template) {
    if (template.id() != null) {
      cluster.templates.computeIfAbsent(template.id(), id -> new ArrayList<>());
    }
  }

  /** Returns a definition merged with its template, if any; null if the template is unknown. */
  static Element expand(Cluster cluster, Element resource) {
    String name = resource.get("template");
    if (name == null) {
      return resource;
    }
    Element template = name.equals(resource.id()) ? null : cluster.document.template(name);
    if (template == null) {
      cluster.error(
          Code.UNKNOWN_REFERENCE,
          resource,
          "template '" + name + "' does not exist; the resource is ignored",
          "specify a <template> from the resources section",
          "template",
          name,
          resource.id());
      return null;
    }
    cluster.templates.computeIfAbsent(name, id -> new ArrayList<>()).add(resource.id());
    return merge(cluster, template, resource);
  }

  private static Element merge(Cluster cluster, Element template, Element resource) {
    Element merged = new Element(resource.name());
    template.forEachAttribute(merged::set);
    merged.set("id", resource.id());
    Element inherited = operations(cluster, template);
    Element own = operations(cluster, resource);
    template.children().forEach(child -> merged.add(child.copy()));
    resource.children().forEach(child -> merged.add(child.copy()));
    merged.removeChildren(child -> child.is("operations"));
    if (own != null || inherited != null) {
      merged.add(mergeOperations(cluster, own, inherited));
    }
    return merged;
  }

  /** Returns the operations of a definition, following references, or null if it has none. */
  static Element operations(Cluster cluster, Element definition) {
    Element operations = definition.child("operations");
    return operations == null ? null : cluster.document.resolve(operations);
  }

  /**
   * Merges a resource's operations with its template's. The resource's own operation wins if both
   * have the same {@link #key}.
   */
  private static Element mergeOperations(Cluster cluster, Element own, Element inherited) {
    if (own == null) {
      return inherited.copy();
    }
    Element merged = own.copy();
    if (inherited == null) {
      return merged;
    }
    Set<String> hidden = new HashSet<>();
    for (Element op : own.children()) {
      hidden.add(key(cluster, op));
    }
    for (Element op : inherited.children()) {
      if (!hidden.contains(key(cluster, op))) {
        merged.add(op.copy());
      }
    }
    return merged;
  }

  /**
   * Returns the key that matches a resource's operation to a template's: its name and role. The
   * interval is ignored (chapter 01, trap 6). Started, Unpromoted and an absent role are
   * equivalent.
   */
  private static String key(Cluster cluster, Element written) {
    Element op = cluster.document.resolve(written);
    if (op == null) {
      return "";
    }
    String text = op.get("role");
    Role role = Role.parse(text).orElse(Role.UNKNOWN);
    boolean lower = text == null || role == Role.STARTED || role == Role.UNPROMOTED;
    String which = lower ? "" : text.toLowerCase(Locale.ROOT);
    return op.get("name", "") + '\n' + (role == Role.PROMOTED ? "promoted" : which);
  }
}
