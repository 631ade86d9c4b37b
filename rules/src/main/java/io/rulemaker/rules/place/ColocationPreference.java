package io.rulemaker.rules.place;

/**
 * A preference for a resource to run with another resource, or apart from it (specification chapter
 * 03 §5).
 *
 * @param dependent the resource that is placed relative to the primary
 * @param primary the resource that is placed first
 * @param score the colocation score; a negative score keeps the resources apart
 * @param attribute the node attribute to compare
 * @param dependentRole the dependent's role to which the preference is limited
 * @param primaryRole the primary's role to which the preference is limited
 * @param influence whether the dependent's own preferences affect the placement of the primary
 * @param source the originating constraint or policy
 * @param position the index in configuration order
 */
public record ColocationPreference(
    String dependent,
    String primary,
    int score,
    String attribute,
    RoleFilter dependentRole,
    RoleFilter primaryRole,
    boolean influence,
    String source,
    int position) {

  /**
   * Creates a preference for the same node (positive score) or different nodes (negative score)
   * that applies in every role and influences the primary.
   *
   * @param dependent the resource that is placed relative to the primary
   * @param primary the resource that is placed first
   * @param score from -1000000 to 1000000
   * @param source the originating rule or policy, shown in explanations
   */
  public ColocationPreference(String dependent, String primary, int score, String source) {
    this(
        dependent,
        primary,
        score,
        "#uname",
        RoleFilter.ANY,
        RoleFilter.ANY,
        true,
        source,
        LocationScore.NO_POSITION);
  }

  /** Creates the preference for a constraint, with the given score and influence. */
  public static ColocationPreference of(
      ColocationConstraint constraint, int score, boolean influence) {
    return new ColocationPreference(
        constraint.dependent(),
        constraint.primary(),
        score,
        constraint.attribute(),
        constraint.dependentRole(),
        constraint.primaryRole(),
        influence,
        constraint.constraint(),
        constraint.position());
  }

  /** Keeps the dependent's own preferences and bans from moving a running primary. */
  public ColocationPreference withoutInfluence() {
    return new ColocationPreference(
        dependent, primary, score, attribute, dependentRole, primaryRole, false, source, position);
  }

  /** Compares a node attribute, such as {@code site}, instead of the node name. */
  public ColocationPreference withAttribute(String attribute) {
    return new ColocationPreference(
        dependent,
        primary,
        score,
        attribute,
        dependentRole,
        primaryRole,
        influence,
        source,
        position);
  }

  /** Limits the preference to a role of the dependent, such as {@code RoleFilter.PROMOTED}. */
  public ColocationPreference withDependentRole(RoleFilter dependentRole) {
    return new ColocationPreference(
        dependent,
        primary,
        score,
        attribute,
        dependentRole,
        primaryRole,
        influence,
        source,
        position);
  }

  /** Limits the preference to a role of the primary, such as {@code RoleFilter.PROMOTED}. */
  public ColocationPreference withPrimaryRole(RoleFilter primaryRole) {
    return new ColocationPreference(
        dependent,
        primary,
        score,
        attribute,
        dependentRole,
        primaryRole,
        influence,
        source,
        position);
  }
}
