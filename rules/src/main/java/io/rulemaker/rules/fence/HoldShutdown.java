package io.rulemaker.rules.fence;

/** Concludes that the node must not shut down until the resource has stopped. */
public record HoldShutdown() {}
