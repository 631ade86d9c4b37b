package io.rulemaker.tools.common;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.membership.Command;

/** Access to the running cluster with the caller's identity. */
public interface LiveCluster {

  /**
   * Connects to the cluster. Repeated calls return the same client.
   *
   * @throws io.rulemaker.admin.common.AdminException if no member is reachable
   */
  Admin admin();

  /** Returns the analyzer for input that the caller supplies. It needs no running cluster. */
  default Analyzer analyzer() {
    return Analyzer.IN_PROCESS;
  }

  /** Returns the name of the node on which the tool was called. */
  String localNode();

  /**
   * Sends a dampened attribute update. By default, this waits until the update has taken effect.
   * The node service returns at once.
   */
  default void dampen(Command.Dampen update) {
    Retry.apply(admin(), context -> context.submit(update, "Updated " + update.change().name()));
  }

  /**
   * Stops sending the caller's dampened update of an attribute, because a newer value replaces it.
   * Returns whether the leader may still apply that update.
   */
  default boolean withdrawDampened(String node, String name) {
    return false;
  }
}
