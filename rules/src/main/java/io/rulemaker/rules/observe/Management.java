package io.rulemaker.rules.observe;

/**
 * Whether a resource is managed by default (specification CF-40).
 *
 * @param managed whether the cluster may start and stop it
 * @param maintenance whether the resource is in maintenance
 */
public record Management(boolean managed, boolean maintenance) {
  /** Returns the state in which the cluster starts and stops the resource. */
  public static Management byCluster() {
    return new Management(/* managed= */ true, /* maintenance= */ false);
  }

  /** Returns the unmanaged state, in which operators start and stop the resource. */
  public static Management byUser() {
    return new Management(/* managed= */ false, /* maintenance= */ false);
  }

  /** Returns the state in which the resource is unmanaged because it is in maintenance. */
  public static Management inMaintenance() {
    return new Management(/* managed= */ false, /* maintenance= */ true);
  }
}
