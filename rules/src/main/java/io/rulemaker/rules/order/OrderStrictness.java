package io.rulemaker.rules.order;

/**
 * The strictness concluded for an ordering constraint (specification OG-4).
 *
 * @param strictness the strictness implied by its kind and score
 */
public record OrderStrictness(Strictness strictness) {}
