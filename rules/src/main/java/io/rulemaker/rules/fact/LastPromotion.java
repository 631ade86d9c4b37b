package io.rulemaker.rules.fact;

/**
 * The node of the current primary of a promotable clone or, if there is none, of the last one. The
 * fact remains after a demotion, a crash, a stop or the loss of the node, until another instance is
 * promoted. If several instances are promoted, it names the most recent promotion.
 *
 * @param resource the promotable primitive ({@code db}); in an implied fact, its group, clone or
 *     bundle. Instances of an anonymous clone have no number.
 * @param node the node on which it is or was promoted
 * @param implied whether the fact repeats that of a primitive under the name of its group or clone
 */
public record LastPromotion(String resource, String node, boolean implied) {}
