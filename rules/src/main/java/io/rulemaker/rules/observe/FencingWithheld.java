package io.rulemaker.rules.observe;

/** Concludes that a recurring failure blocks its resource instead of getting its node fenced. */
public record FencingWithheld() {}
