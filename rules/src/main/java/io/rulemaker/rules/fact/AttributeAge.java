package io.rulemaker.rules.fact;

/**
 * How long a permanent or transient attribute of an online node has had its current value. The age
 * survives a leader change. It restarts when the node rejoins, and counts only while an active
 * policy matches this fact.
 *
 * @param node the node
 * @param name the attribute name
 * @param value the attribute value
 * @param seconds the time since the value was set or changed; setting the same value again does not
 *     reset it
 */
public record AttributeAge(String node, String name, String value, long seconds) {}
