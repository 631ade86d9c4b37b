package io.rulemaker.rules.observe;

/** Concludes that the node is still joining the cluster, so no resource starts on it yet (ST-6). */
public record NodeJoining() {}
