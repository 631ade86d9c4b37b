package io.rulemaker.rules.relate;

/**
 * Stops the dependent resource rather than violate a colocation: its score becomes INFINITY or
 * -INFINITY. Without this conclusion, the score is limited to 999999 or -999999.
 */
public record MandatoryColocation() {}
