package io.rulemaker.rules.relate;

import io.rulemaker.rules.place.RoleFilter;

/**
 * Limits a colocation to one role of the dependent resource.
 *
 * @param role the role; without this conclusion, the colocation applies to every role
 */
public record DependentRole(RoleFilter role) {}
