package io.rulemaker.admin;

import io.rulemaker.admin.status.SafetyWarning;
import java.util.List;

/**
 * The result of verifying the fence devices.
 *
 * @param passed whether fencing is enabled and no node failed the check
 */
public record FenceCheck(boolean passed, List<NodeResult> nodes, List<SafetyWarning> warnings) {

  /**
   * The result for one node.
   *
   * @param passed true if a fencing level was verified, or if only other hosts can check this node
   * @param findings the response of each device, and the reason for a failure
   */
  public record NodeResult(String node, boolean passed, List<String> findings) {}
}
