package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Detects clusters in which {@code no-quorum-policy=ignore} defeats fencing. With more than two
 * nodes, a fenced node can reboot into another partition and start resources there, while the
 * partition that fenced it still considers it down.
 */
public final class IgnoredQuorum {
  public static final String PROBLEM =
      "no-quorum-policy 'ignore' cannot be combined with fencing and more than two nodes, including"
          + " executors and the witness: a fenced node could reboot into another partition and"
          + " start resources a second time";
  public static final String REMEDY = "set no-quorum-policy to stop or freeze";
  public static final String ABSENT_MEMBER =
      "a disconnected member still has no-quorum-policy 'ignore', so it could start resources"
          + " without fencing a node that is added later; reconnect or remove that member first";

  private IgnoredQuorum() {}

  /**
   * Returns whether a CIB has the unsafe combination.
   *
   * @param members the cluster's members, which may not have node entries yet
   */
  public static boolean isUnsafe(Element cib, Collection<String> members) {
    return isCombinedWithFencing(cib)
        && hasThirdNode(cib, members, ClusterProperties.of(cib, 0).value("witness") != null);
  }

  /** Returns whether a CIB has both the policy and fencing, which is safe only for two nodes. */
  public static boolean isCombinedWithFencing(Element cib) {
    ClusterProperties properties = ClusterProperties.of(cib, 0);
    return "ignore".equalsIgnoreCase(properties.value("no-quorum-policy"))
        && properties.fencingEnabled();
  }

  static boolean hasThirdNode(Element cib, Collection<String> members, boolean witness) {
    Set<String> names = new HashSet<>(members);
    cib.child("configuration")
        .childrenOf("nodes", "node")
        .forEach(node -> names.add(node.get("uname")));
    return names.size() + (witness ? 1 : 0) > 2;
  }
}
