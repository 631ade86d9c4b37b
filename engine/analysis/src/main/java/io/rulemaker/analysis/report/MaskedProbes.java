package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Tracks masked probes: failed probes that only indicate that a resource cannot run on a node, for
 * example because its agent is not installed there. The status shows such a probe as "Stopped
 * (REASON)" rather than as a failure (SO-14).
 */
public final class MaskedProbes {

  private final Map<String, List<Element>> byResource = new HashMap<>();
  private final IntFunction<String> exitText;

  /** Finds the masked probes; the function returns the display text of an exit code. */
  MaskedProbes(Cluster cluster, IntFunction<String> exitText) {
    this.exitText = exitText;
    for (FailedOperationEntry failed : cluster.failedOperations) {
      if (isMasked(failed.xml())) {
        String resource = resourceOf(failed.key());
        byResource.computeIfAbsent(resource, r -> new ArrayList<>(1)).add(failed.xml());
      }
    }
  }

  /** Returns whether a failed operation is a masked probe. */
  public static boolean isMasked(Element entry) {
    if (!"monitor".equals(entry.get("operation"))
        || Integers.parse(entry.get("interval"), 0) != 0) {
      return false;
    }
    int exitCode = Integers.parse(entry.get("rc-code"), -1);
    return exitCode == ExitCode.NOT_INSTALLED
        || exitCode == ExitCode.INVALID_PARAMETER
        || Integers.parse(entry.get("op-status"), -1) == ExecutionStatus.NOT_INSTALLED.code;
  }

  /**
   * Returns the display text of a resource's masked probe, or null if there is none. Always null
   * for a member of a cloned group (SO-14).
   *
   * @param node the node to check; null for any node
   */
  String text(Primitive resource, Node node) {
    if (resource.parent instanceof Group && resource.enclosingClone() != null) {
      return null;
    }
    for (Element entry : byResource.getOrDefault(DisplayNames.base(resource), List.of())) {
      String where = entry.get("on_node");
      if (where != null && (node == null || where.equalsIgnoreCase(node.name))) {
        return exitText.apply(Integers.parse(entry.get("rc-code"), -1));
      }
    }
    return null;
  }

  /** Extracts {@code RSC} from a key such as {@code RSC_monitor_0}. */
  private static String resourceOf(String key) {
    int interval = key.lastIndexOf('_');
    int task = interval < 0 ? -1 : key.lastIndexOf('_', interval - 1);
    return task < 0 ? key : key.substring(0, task);
  }
}
