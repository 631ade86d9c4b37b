package io.rulemaker.tools.resource;

import com.google.common.collect.Lists;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.Constraints;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Prints the location constraints of a resource, and its colocations as primary and as dependent.
 */
final class ConstraintTree {
  private static final Comparator<Resource> BY_IMPORTANCE =
      Comparator.comparingInt((Resource resource) -> -resource.priority())
          .thenComparingInt(
              resource ->
                  List.of(Bundle.class, Clone.class, Group.class, Primitive.class)
                      .indexOf(resource.getClass()))
          .thenComparing(resource -> !(resource instanceof Clone && resource.config.promotable()))
          .thenComparing(resource -> resource.id);

  private final Request request;
  private final boolean recursive;
  private final Set<Resource> visited = new HashSet<>();
  private XmlNode xml;

  ConstraintTree(Request request, boolean recursive) {
    this.request = request;
    this.recursive = recursive;
  }

  /** Returns the colocations of a resource, either as the primary or as the dependent. */
  static List<Colocation> colocations(Cluster cluster, Resource resource, boolean asPrimary) {
    return Lists.reverse(cluster.colocations).stream()
        .filter(colocation -> other(colocation, !asPrimary) == resource)
        .sorted(Comparator.comparing(colocation -> other(colocation, asPrimary), BY_IMPORTANCE))
        .toList();
  }

  private static Resource other(Colocation colocation, boolean asPrimary) {
    return asPrimary ? colocation.dependent() : colocation.primary();
  }

  void print() {
    request.call.process().requireOwnProcess();
    Resource resource = request.options.force ? request.resource() : request.resource().top();
    Constraints.read(request.cluster());
    xml = request.output.xml().add("constraints");
    printLocations(resource, 0);
    printColocations(resource, true, 0);
    visited.clear();
    printColocations(resource, false, 0);
  }

  private void printLocations(Resource resource, int depth) {
    List<String> lines = new ArrayList<>();
    Cluster cluster = request.cluster();
    List<LocationPreference> locations =
        cluster.locations.stream()
            .filter(
                each ->
                    each.resource() == resource
                        && !each.id().equals(cluster.options().healthStrategy))
            .toList();
    for (LocationPreference location : Lists.reverse(locations)) {
      String id = displayId(location, locations);
      for (Node node : Lists.reverse(cluster.nodes)) {
        if (location.scores().containsKey(node)) {
          String score = Score.text(location.scores().get(node));
          lines.add(
              "Node %s (score=%s, id=%s, rsc=%s)".formatted(node.name, score, id, resource.id));
          xml.add("rsc_location")
              .set("node", node.name)
              .set("rsc", resource.id)
              .set("id", id)
              .set("score", score);
        }
      }
    }
    if (!lines.isEmpty()) {
      line(depth, "Locations:");
      lines.forEach(text -> line(depth + 1, text));
    }
  }

  /**
   * Returns the ID of the rule that produced a location score, or the constraint ID if there is no
   * rule.
   */
  private String displayId(LocationPreference location, List<LocationPreference> all) {
    long position =
        all.stream()
            .takeWhile(each -> each != location)
            .filter(each -> each.id().equals(location.id()))
            .count();
    return request.cluster().document.configured("constraints", "rsc_location").stream()
        .filter(constraint -> location.id().equals(constraint.id()))
        .flatMap(constraint -> constraint.children("rule").stream())
        .skip(position)
        .findFirst()
        .map(rule -> rule.get("id-ref", rule.id()))
        .orElse(location.id());
  }

  /**
   * Returns the ID of the set that contains both resources, or the constraint ID if there is no
   * such set.
   */
  private String displayId(Colocation colocation) {
    return request.cluster().document.configured("constraints", "rsc_colocation").stream()
        .filter(constraint -> colocation.id().equals(constraint.id()))
        .flatMap(constraint -> constraint.children("resource_set").stream())
        .filter(set -> contains(set, colocation.dependent()) && contains(set, colocation.primary()))
        .map(Element::id)
        .findFirst()
        .orElse(colocation.id());
  }

  private static boolean contains(Element set, Resource resource) {
    return set.child("resource_ref", "id", resource.id) != null;
  }

  private void printColocations(Resource resource, boolean asPrimary, int depth) {
    visited.add(resource);
    List<Colocation> colocations = colocations(request.cluster(), resource, asPrimary);
    if (!colocations.isEmpty()) {
      line(
          depth,
          asPrimary
              ? "Resources colocated with " + resource.id + ":"
              : "Resources " + resource.id + " is colocated with:");
    }
    for (Colocation colocation : colocations) {
      Resource other = other(colocation, asPrimary);
      addXml(colocation);
      if (visited.contains(other)) {
        line(depth + 1, "%s (id=%s - loop)".formatted(other.id, displayId(colocation)));
        continue;
      }
      String role = roleText(colocation.primaryRole());
      line(
          depth + 1,
          "%s (score=%s, %sid=%s)"
              .formatted(
                  other.id,
                  Score.text(colocation.score()),
                  role == null ? "" : (asPrimary ? "needs" : "with") + " role=" + role + ", ",
                  displayId(colocation)));
      printLocations(other, depth + 2);
      if (recursive) {
        printColocations(other, asPrimary, depth + 2);
      }
    }
  }

  private void addXml(Colocation colocation) {
    xml.add("rsc_colocation")
        .set("id", displayId(colocation))
        .set("rsc", colocation.dependent().id)
        .set("with-rsc", colocation.primary().id)
        .set("score", Score.text(colocation.score()))
        .set(
            "node-attribute",
            "#uname".equals(colocation.attribute()) && !PacemakerRelease.isVersion3()
                ? null
                : colocation.attribute())
        .set("rsc-role", roleText(colocation.dependentRole()))
        .set("with-rsc-role", roleText(colocation.primaryRole()));
  }

  private static String roleText(Role role) {
    return role != null && role.above(Role.STARTED) ? role.text() : null;
  }

  private void line(int depth, String text) {
    request.output.line(depth == 0 ? text : "  ".repeat(depth) + "* " + text);
  }
}
