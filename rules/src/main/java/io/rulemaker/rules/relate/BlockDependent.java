package io.rulemaker.rules.relate;

/**
 * Blocks an action of the dependent resource of a colocation.
 *
 * @param action {@code start} or {@code promote}; blocking the start also stops a running resource
 */
public record BlockDependent(String action) {}
