package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.rules.place.ColocationConstraint;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;

/** Parses {@code <rsc_colocation>} (PL-22 to PL-24) into one fact per pair of resources. */
final class ColocationConstraints {
  private final Cluster cluster;
  private final ConstraintIdResolver names;
  private final PlaceFacts facts;

  private Element constraint;

  /** The node attribute that the current constraint compares; the node name for resource sets. */
  private String attribute;

  ColocationConstraints(Cluster cluster, ConstraintIdResolver names, PlaceFacts facts) {
    this.cluster = cluster;
    this.names = names;
    this.facts = facts;
  }

  /**
   * A resource set, or one side of a constraint that is treated as a set.
   *
   * @param sequential whether the members depend on each other in order
   * @param reversed whether the deprecated {@code ordering} attribute has a value other than {@code
   *     group}
   * @param score the colocation score between members of the set
   */
  private record ColocationSet(
      List<Resource> members, RoleFilter role, boolean sequential, boolean reversed, int score) {
    /**
     * Returns the members that face an adjacent set: of a sequential set, only the one at {@code
     * end}.
     */
    List<Resource> boundary(int end) {
      return sequential && !members.isEmpty() ? List.of(members.get(end)) : members;
    }
  }

  void read(Element element) {
    constraint = element;
    attribute = NodeAttributeResolver.NAME;
    int score = cluster.score(element, element.get("score"));
    List<Element> sets = element.children("resource_set");
    String dependent = element.get("rsc");
    String primary = element.get("with-rsc");
    if (!sets.isEmpty()) {
      addSets(readSets(sets, score), score);
    } else if (cluster.isTemplateOrTag(dependent) && cluster.isTemplateOrTag(primary)) {
      cluster.error(
          Code.TWO_TEMPLATES,
          constraint,
          "rsc '%s' and with-rsc '%s' are both templates or tags; the constraint is ignored"
              .formatted(dependent, primary),
          "use resource sets instead");
    } else if (cluster.isTemplateOrTag(dependent) || cluster.isTemplateOrTag(primary)) {
      ColocationSet dependents = asSet(dependent, element.get("rsc-role"), score);
      addSets(List.of(dependents, asSet(primary, element.get("with-rsc-role"), score)), score);
    } else {
      addSimple(dependent, primary, score);
    }
  }

  private void addSimple(String dependentId, String primaryId, int score) {
    Resource dependent = names.one(constraint, dependentId);
    Resource primary = names.one(constraint, primaryId);
    if (dependent != null && primary != null) {
      attribute = constraint.get("node-attribute", attribute);
      RoleFilter dependentRole = names.role(constraint, constraint.get("rsc-role"));
      RoleFilter primaryRole = names.role(constraint, constraint.get("with-rsc-role"));
      add(dependent, dependentRole, primary, primaryRole, score, dependent);
    }
  }

  /**
   * Converts one side of a colocation to a resource set. Used when either side names a template or
   * tag (PL-24). A member that cannot be resolved, such as the child of a clone, is skipped without
   * affecting the other members.
   */
  private ColocationSet asSet(String id, String role, int score) {
    return new ColocationSet(
        names.present(constraint, id),
        names.role(constraint, role),
        !cluster.isTemplateOrTag(id),
        false,
        score);
  }

  private List<ColocationSet> readSets(List<Element> elements, int score) {
    List<ColocationSet> sets = new ArrayList<>();
    for (Element written : elements) {
      Element set = cluster.document.resolve(written);
      if (set == null || !names.isComplete(set)) {
        names.ofSet(constraint, set == null ? written : set);
        break;
      }
      String ordering = set.get("ordering");
      sets.add(
          new ColocationSet(
              names.ofSet(constraint, set),
              names.role(constraint, set.get("role")),
              !Booleans.isFalse(set.get("sequential")),
              ordering != null && !ordering.equals("group"),
              set.has("score") ? cluster.score(constraint, set.get("score")) : score));
    }
    return sets;
  }

  private void addSets(List<ColocationSet> sets, int score) {
    ColocationSet previous = null;
    for (ColocationSet set : sets) {
      addWithinSet(set);
      if (previous != null) {
        addBetweenSets(previous, set, score);
      }
      previous = set;
    }
  }

  private void addWithinSet(ColocationSet set) {
    if (!set.sequential()) {
      return;
    }
    List<Resource> members = set.members();
    for (int i = 1; i < members.size(); i++) {
      Resource later = members.get(i);
      if (set.score() < 0) {
        for (int j = 0; j < i; j++) {
          add(later, set.role(), members.get(j), set.role(), set.score(), later);
        }
      } else if (set.reversed()) {
        add(members.get(i - 1), set.role(), later, set.role(), set.score(), later);
      } else {
        add(later, set.role(), members.get(i - 1), set.role(), set.score(), later);
      }
    }
  }

  /**
   * Colocates the members of one set with those of the next. If a set is sequential, only its first
   * member is used as a dependent, and only its last member as a primary.
   */
  private void addBetweenSets(ColocationSet dependents, ColocationSet primaries, int score) {
    for (Resource dependent : dependents.boundary(0)) {
      for (Resource primary : primaries.boundary(primaries.members().size() - 1)) {
        add(dependent, dependents.role(), primary, primaries.role(), score, dependent);
      }
    }
  }

  /**
   * Adds a colocation fact, unless the score is 0 or a role is invalid.
   *
   * @param influencing the resource whose {@code critical} meta-attribute is the default for the
   *     constraint's {@code influence}
   */
  private void add(
      Resource dependent,
      RoleFilter dependentRole,
      Resource primary,
      RoleFilter primaryRole,
      int score,
      Resource influencing) {
    if (score == 0 || dependentRole == RoleFilter.INVALID || primaryRole == RoleFilter.INVALID) {
      return;
    }
    facts.add(
        new ColocationConstraint(
            facts.nextPosition(),
            constraint.get("id", "rsc_colocation"),
            dependent.id,
            primary.id,
            score,
            attribute,
            dependentRole,
            primaryRole,
            Booleans.parse(constraint.get("influence")).orElse(null),
            influencing.config.critical()));
  }
}
