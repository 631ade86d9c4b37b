package io.rulemaker.rules.place;

/**
 * A primitive that is eligible for shutdown locks (K-1): not a clone instance, part of a bundle,
 * fence device or remote connection.
 *
 * @param resource the primitive
 */
public record SingleService(String resource) {}
