package io.rulemaker.rules.fact;

/**
 * A resource parameter, evaluated without node-specific values.
 *
 * @param resource the resource
 * @param name the parameter name
 * @param value the parameter value
 */
public record ResourceParameter(String resource, String name, String value) {}
