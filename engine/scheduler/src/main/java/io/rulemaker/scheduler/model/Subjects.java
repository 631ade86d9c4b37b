package io.rulemaker.scheduler.model;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.fact.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Binds the policies to the resource or node that is being evaluated, so that an override of a
 * built-in rule can match that resource or node by name.
 */
public final class Subjects {
  private Subjects() {}

  /** Returns the policies bound to a node. */
  public static PolicySet about(Cluster cluster, Node node) {
    return cluster.policies.about(() -> List.of(new Subject("", node.name, false)));
  }

  /** Returns the policies bound to a resource on a node; the node may be null. */
  public static PolicySet about(Cluster cluster, Resource resource, Node node) {
    return cluster.policies.about(
        () -> subjects(resource.id, resource.parent, node == null ? "" : node.name));
  }

  /** Returns the policies bound to a resource that is still being read. */
  public static PolicySet aboutNew(Cluster cluster, String id, Resource parent) {
    return cluster.policies.about(() -> subjects(id, parent, ""));
  }

  /** Returns the policies bound to all resources that a constraint names. */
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
