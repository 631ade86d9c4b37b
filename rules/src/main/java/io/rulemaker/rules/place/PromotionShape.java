package io.rulemaker.rules.place;

/**
 * The state of a promotable instance relative to a node whose promotion score is being looked up.
 * Used to ignore stale attributes (CL-28).
 *
 * @param unique whether the instance is unique
 * @param activeHere whether this instance is active on the node
 * @param knownHere whether this instance's state on the node is known
 * @param known whether this instance is active, or its state is known, on any node
 * @param cloneActiveHere whether any instance is active on the node
 * @param cloneKnownHere whether the state on the node is known for the corresponding part of any
 *     instance
 * @param usable whether this instance's score on the node is not negative
 */
public record PromotionShape(
    boolean unique,
    boolean activeHere,
    boolean knownHere,
    boolean known,
    boolean cloneActiveHere,
    boolean cloneKnownHere,
    boolean usable) {}
