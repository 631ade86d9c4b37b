package io.rulemaker.rules.relate;

import io.rulemaker.rules.fact.ResourceKind;

/**
 * A resource whose own actions are being ordered, and which is the subject. An action of a group,
 * clone or bundle stands for that action of all its members or instances.
 *
 * @param kind the type of the resource
 * @param promotable whether it is promoted, or is, contains or belongs to a promotable clone
 */
public record ResourceLifecycle(ResourceKind kind, boolean promotable) {}
