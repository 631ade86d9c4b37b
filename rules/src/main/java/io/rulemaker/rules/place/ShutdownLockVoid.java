package io.rulemaker.rules.place;

/**
 * Concludes that a recorded shutdown lock no longer applies, because the resource is active again.
 *
 * @param resource the resource
 * @param node the node whose history records the lock
 */
public record ShutdownLockVoid(String resource, String node) {}
