package io.rulemaker.rules.observe;

/** Concludes that a resource whose fencing is withheld is stopped again now. */
public record StopRetry() {}
