package io.rulemaker.rules.order;

/**
 * The strictness that an ordering constraint's kind and score imply (specification OG-4).
 *
 * @param strictness the effective kind of the ordering
 */
public record OrderStrictness(Strictness strictness) {}
