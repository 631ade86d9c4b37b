package io.rulemaker.analysis.verify;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;

/**
 * A relation between two resources that is defined by a constraint.
 *
 * @param resource the id of the other resource
 * @param constraint the id of the constraint
 */
public record Relation(Kind kind, String resource, String constraint) {

  public enum Kind {
    /** Both resources run on the same node. */
    WITH,
    /** The resources run on different nodes. */
    APART,
    /** The other resource is started or promoted first. */
    AFTER,
    /** The other resource is started or promoted afterwards. */
    BEFORE
  }

  /**
   * Returns the relations of a resource and its ancestors, colocations first.
   *
   * @param cluster a cluster whose configuration has been read
   */
  public static List<Relation> of(Cluster cluster, Resource resource) {
    List<Relation> relations = new ArrayList<>();
    for (Pair pair : Pair.colocated(cluster)) {
      Kind kind = pair.score() < 0 ? Kind.APART : Kind.WITH;
      add(relations, resource, pair, kind, kind);
    }
    for (Pair pair : Pair.ordered(cluster)) {
      add(relations, resource, pair, Kind.BEFORE, Kind.AFTER);
    }
    return relations;
  }

  private static void add(
      List<Relation> relations, Resource resource, Pair pair, Kind ofLeft, Kind ofRight) {
    String constraint = pair.constraint().id();
    if (isPartOf(resource, pair.left())) {
      relations.add(new Relation(ofLeft, pair.right().id, constraint));
    } else if (isPartOf(resource, pair.right())) {
      relations.add(new Relation(ofRight, pair.left().id, constraint));
    }
  }

  private static boolean isPartOf(Resource resource, Resource whole) {
    return resource == whole || whole.isAncestorOf(resource);
  }
}
