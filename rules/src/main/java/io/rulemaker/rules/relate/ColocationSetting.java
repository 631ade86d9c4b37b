package io.rulemaker.rules.relate;

import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.place.RoleFilter;

/**
 * A colocation from a constraint or a custom policy. Its subject is the dependent resource.
 *
 * @param together whether the score is positive
 * @param infinite whether the score is INFINITY or -INFINITY
 * @param dependentRole the attribute {@code rsc-role}
 * @param primaryRole the attribute {@code with-rsc-role}
 * @param dependentKind the type of the dependent resource
 * @param primaryKind the type of the primary resource
 * @param interleave the dependent resource's meta attribute {@code interleave}
 */
public record ColocationSetting(
    boolean together,
    boolean infinite,
    RoleFilter dependentRole,
    RoleFilter primaryRole,
    ResourceKind dependentKind,
    ResourceKind primaryKind,
    boolean interleave) {}
