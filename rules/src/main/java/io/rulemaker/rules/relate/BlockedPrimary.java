package io.rulemaker.rules.relate;

import io.rulemaker.rules.place.RoleFilter;

/**
 * A colocation whose primary resource cannot start or cannot be promoted. Its subject is the
 * dependent resource. Colocations between group members count too.
 *
 * @param action the action that cannot run: {@code start} or {@code promote}
 * @param mandatory whether the colocation is mandatory and keeps the resources together
 * @param dependentRole the role of the dependent resource to which the colocation applies
 * @param primaryRole the role of the primary resource to which the colocation applies
 */
public record BlockedPrimary(
    String action, boolean mandatory, RoleFilter dependentRole, RoleFilter primaryRole) {}
