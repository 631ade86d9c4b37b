package io.rulemaker.rules.order;

/**
 * The two actions that an ordering constraint names. Its subjects are the constraint's resources.
 *
 * @param firstAction the action of the {@code first} resource
 * @param thenAction the action of the {@code then} resource
 * @param firstInverse the action that undoes {@code firstAction}: {@code stop} for {@code start},
 *     {@code demote} for {@code promote}, and vice versa; empty for any other action
 * @param thenInverse the action that undoes {@code thenAction}
 * @param strictness the kind of the constraint, as the {@code ordering} rules conclude it
 * @param symmetrical whether the {@code ordering} rules conclude that it is symmetrical
 * @param betweenSets whether the actions belong to two adjacent resource sets
 */
public record OrderedActions(
    String firstAction,
    String thenAction,
    String firstInverse,
    String thenInverse,
    Strictness strictness,
    boolean symmetrical,
    boolean betweenSets) {}
