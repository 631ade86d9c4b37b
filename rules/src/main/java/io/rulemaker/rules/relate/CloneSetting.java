package io.rulemaker.rules.relate;

/**
 * A clone or bundle, which is the subject.
 *
 * @param ordered the meta attribute {@code ordered}; always true for the resource inside a bundle
 * @param interleave the meta attribute {@code interleave}
 */
public record CloneSetting(boolean ordered, boolean interleave) {}
