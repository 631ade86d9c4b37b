package io.rulemaker.rules.place;

/** Concludes that a lock in a node's history is released because the resource is active again. */
public record ShutdownLockVoid(String resource, String node) {}
