package io.rulemaker.rules.fact;

/**
 * The resource or node that the built-in rules are deciding about. Only rules that override
 * built-in rules can match it. Facts such as {@code OnFailSetting} name no resource or node; this
 * fact supplies the names. An ordering constraint has one subject for each of its resources.
 *
 * @param resource the resource; empty if the decision is about a node
 * @param node the node; empty if the decision does not depend on a node. {@code policy check}
 *     rejects the use of a field that is always empty.
 * @param implied whether the resource is a group, clone, bundle or cloned resource that includes
 *     the actual subject
 */
public record Subject(String resource, String node, boolean implied) {}
