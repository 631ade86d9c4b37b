package io.rulemaker.rules.place;

/**
 * A configured colocation constraint between two resources, after expansion of sets, tags and
 * templates.
 *
 * @param position the 0-based index among all constraints, in configuration order
 * @param constraint the constraint id
 * @param dependent the resource that is placed relative to the primary
 * @param primary the resource that the dependent is placed with
 * @param score the colocation score, never 0; a negative score keeps the resources apart
 * @param attribute the node attribute to compare
 * @param dependentRole the dependent's role to which the constraint is limited
 * @param primaryRole the primary's role to which the constraint is limited
 * @param influence the attribute {@code influence}; null if absent or invalid
 * @param critical the default for {@code influence}: the meta-attribute {@code critical} of the
 *     dependent or, in a resource set, of the member that would influence the other
 */
public record ColocationConstraint(
    int position,
    String constraint,
    String dependent,
    String primary,
    int score,
    String attribute,
    RoleFilter dependentRole,
    RoleFilter primaryRole,
    Boolean influence,
    boolean critical) {}
