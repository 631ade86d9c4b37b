package io.rulemaker.rules.order;

/** The strictness that an ordering constraint's kind and score imply (specification OG-4). */
public record OrderStrictness(Strictness strictness) {}
