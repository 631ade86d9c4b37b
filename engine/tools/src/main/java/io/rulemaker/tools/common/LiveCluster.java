package io.rulemaker.tools.common;

import io.rulemaker.admin.Admin;

/** Access to the running cluster with the caller's identity. */
public interface LiveCluster {

  /**
   * Connects to the cluster. Repeated calls return the same client.
   *
   * @throws io.rulemaker.admin.common.AdminException if no member is reachable
   */
  Admin admin();

  /** Returns the name of the node on which the tool was called. */
  String localNode();

  /**
   * Returns the queue for dampened updates. By default, they are sent before the call returns. The
   * node service shares one queue between all calls, and keeps {@link #admin} usable for it.
   */
  default BackgroundUpdates backgroundUpdates() {
    return BackgroundUpdates.synchronous();
  }
}
