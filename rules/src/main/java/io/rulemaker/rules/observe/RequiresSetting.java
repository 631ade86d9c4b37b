package io.rulemaker.rules.observe;

/**
 * The settings that determine a resource's start precondition, including what the cluster can
 * enforce.
 *
 * @param requires the meta-attribute {@code requires} in lower case; empty if it is not set
 * @param fenceDevice whether the resource is a fence device
 * @param remoteConnection whether it is an {@code ocf:pacemaker:remote} connection
 * @param unfencingInUse whether any resource requires unfencing
 * @param fencingEnabled the option {@code stonith-enabled}
 * @param quorumIgnored whether the effective no-quorum policy is {@code ignore}
 */
public record RequiresSetting(
    String requires,
    boolean fenceDevice,
    boolean remoteConnection,
    boolean unfencingInUse,
    boolean fencingEnabled,
    boolean quorumIgnored) {}
