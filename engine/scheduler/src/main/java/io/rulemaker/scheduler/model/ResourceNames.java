package io.rulemaker.scheduler.model;

import static io.rulemaker.cib.value.InstanceIds.stripInstanceNumber;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Resolves the names by which policies refer to resources. A name is either a resource id or the
 * configured id of a cloned resource: {@code db} stands for the instances {@code db:0} and {@code
 * db:1}.
 */
public final class ResourceNames {
  private ResourceNames() {}

  /** Returns all valid names, sorted. */
  public static Set<String> all(Cluster cluster) {
    Set<String> names = new TreeSet<>(cluster.resourcesById.keySet());
    cluster.resourcesById.keySet().forEach(id -> names.add(stripInstanceNumber(id)));
    return names;
  }

  /**
   * Returns the broader names that also cover a resource, innermost first: for {@code db:0}, {@code
   * db} and then the id of its clone.
   */
  public static List<String> enclosing(Resource resource) {
    return resource.parent == null ? List.of() : enclosing(resource.id, resource.parent);
  }

  /** Like {@link #enclosing(Resource)}, for a resource that has not been created yet. */
  static List<String> enclosing(String id, Resource parent) {
    List<String> names = new ArrayList<>();
    addClonedId(id, names);
    for (Resource ancestor = parent; ancestor != null; ancestor = ancestor.parent) {
      names.add(ancestor.id);
      addClonedId(ancestor.id, names);
    }
    return names;
  }

  private static void addClonedId(String id, List<String> names) {
    String cloned = stripInstanceNumber(id);
    if (!cloned.equals(id)) {
      names.add(cloned);
    }
  }

  /** Returns the resource with this id, or the instances of a cloned resource; empty if unknown. */
  public static List<Resource> resolve(Cluster cluster, String name) {
    Resource exact = cluster.resource(name);
    if (exact != null) {
      return List.of(exact);
    }
    Resource first = cluster.resource(name + ":0");
    return first == null
        ? List.of()
        : first.top().subtree().stream()
            .filter(part -> stripInstanceNumber(part.id).equals(name))
            .toList();
  }

  /**
   * Returns the resource to which a score, colocation or ordering for this name applies, or null if
   * the name is unknown. For a cloned resource, this is its clone or bundle.
   */
  public static Resource target(Cluster cluster, String name) {
    Resource exact = cluster.resource(name);
    Resource first = exact == null ? cluster.resource(name + ":0") : null;
    return first == null ? exact : first.rootIncludingBundle();
  }
}
