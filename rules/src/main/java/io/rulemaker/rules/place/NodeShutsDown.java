package io.rulemaker.rules.place;

/** A node that began to shut down at {@code since}, in seconds since the Unix epoch. */
public record NodeShutsDown(String node, long since) {}
