package io.rulemaker.rules.fence;

/** Concludes that the node must not shut down until the stop has completed. */
public record HoldShutdown() {}
