package io.rulemaker.rules.relate;

/**
 * Makes each instance depend only on the other resource's instance on the same node. It applies if
 * both resources are clones or bundles.
 */
public record Interleave() {}
