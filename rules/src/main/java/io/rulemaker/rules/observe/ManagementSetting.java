package io.rulemaker.rules.observe;

/**
 * The settings that determine whether a resource is managed by default.
 *
 * @param releasedByUser whether the meta-attribute {@code is-managed} is set and not true
 * @param maintenance whether the meta-attribute {@code maintenance} is true
 * @param clusterMaintenance the option {@code maintenance-mode}
 */
public record ManagementSetting(
    boolean releasedByUser, boolean maintenance, boolean clusterMaintenance) {}
