package io.rulemaker.scheduler.model;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.fact.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Identifies the resource or node that the built-in rules are evaluated for, so that overrides can
 * match it by name.
 */
public final class Subjects {
  private Subjects() {}

  /** Returns the policies for a question about a node. */
  public static PolicySet about(Cluster cluster, Node node) {
    return cluster.policies.about(() -> List.of(new Subject("", node.name, false)));
  }

  /** Returns the policies for a question about a resource on a node; the node may be null. */
  public static PolicySet about(Cluster cluster, Resource resource, Node node) {
    return cluster.policies.about(
        () -> subjects(resource.id, resource.parent, node == null ? "" : node.name));
  }

  /** Returns the policies for a question about a resource whose settings are being read. */
  public static PolicySet aboutNew(Cluster cluster, String id, Resource parent) {
    return cluster.policies.about(() -> subjects(id, parent, ""));
  }

  /** Returns the policies for a question about the resources that a constraint names. */
  public static PolicySet aboutAll(Cluster cluster, Supplier<List<Resource>> resources) {
    return cluster.policies.about(
        () ->
            resources.get().stream()
                .flatMap(resource -> subjects(resource.id, resource.parent, "").stream())
                .distinct()
                .toList());
  }

  private static List<Subject> subjects(String id, Resource parent, String node) {
    List<Subject> subjects = new ArrayList<>(List.of(new Subject(id, node, false)));
    ResourceNames.enclosing(id, parent)
        .forEach(name -> subjects.add(new Subject(name, node, true)));
    return subjects;
  }
}
