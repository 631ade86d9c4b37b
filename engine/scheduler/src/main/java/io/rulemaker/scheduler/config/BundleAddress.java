package io.rulemaker.scheduler.config;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.Map;

/**
 * Resolves the address of a bundle connection that is reached through its container's host. The
 * placeholder {@code #uname} stands for that host, which is not final until assignment (BR-10.6,
 * BR-22).
 */
public final class BundleAddress {
  private static final String PARAMETER = "addr";
  private static final String HOST_ADDRESS_PLACEHOLDER = "#uname";

  private BundleAddress() {}

  /** Returns whether the resource is a bundle connection whose address depends on assignment. */
  public static boolean isDeferred(Cluster cluster, Primitive resource) {
    return resource.config.remoteConnection()
        && resource.enclosingBundle() != null
        && HOST_ADDRESS_PLACEHOLDER.equals(Parameters.of(cluster, resource, null).get(PARAMETER));
  }

  /**
   * Replaces the {@code #uname} placeholder in {@code parameters} with the name of the container's
   * host, if that host is known.
   */
  public static void resolve(Primitive connection, Map<String, String> parameters) {
    if (!HOST_ADDRESS_PLACEHOLDER.equals(parameters.get(PARAMETER))
        || connection.launcher() == null
        || connection.enclosingBundle() == null) {
      return;
    }
    Node host = connection.launcher().placement.assigned();
    if (host == null) {
      host = connection.launcher().currentNode();
    }
    if (host != null) {
      parameters.put(PARAMETER, host.name);
    }
  }
}
