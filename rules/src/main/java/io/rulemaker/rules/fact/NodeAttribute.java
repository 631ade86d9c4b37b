package io.rulemaker.rules.fact;

/**
 * A node attribute, including built-in ones such as {@code #uname}. A transient value overrides a
 * permanent one. Match {@code AttributeAge} to learn how long it has had its value.
 *
 * @param node the node
 * @param name the attribute name
 * @param value the attribute value
 */
public record NodeAttribute(String node, String name, String value) {}
