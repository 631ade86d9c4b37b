package io.rulemaker.rules.fact;

/**
 * A configured cluster option.
 *
 * @param name the option name
 * @param value the option value as text
 */
public record ClusterOption(String name, String value) {}
