package io.rulemaker.rules.fence;

/** Concludes that the node can be fenced. */
public record CanBeFenced() {}
