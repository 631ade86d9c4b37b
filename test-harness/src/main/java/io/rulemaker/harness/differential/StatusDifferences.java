package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Known differences in how the configuration and operation history are interpreted, before
 * placement.
 */
final class StatusDifferences {
  private StatusDifferences() {}

  static List<KnownDifference> all() {
    return List.of(
        new KnownLines(
            "node maintenance only unmanages that node's resources, which stay"
                + " monitored on other nodes (ST-58, AC-28, no corpus case)",
            StatusDifferences::isMonitorWithMaintenance),
        new KnownCause(
            "a rule with boolean-op=or adds an offline node's own score (PL-8, no"
                + " corpus case)",
            StatusDifferences::isOrRule),
        new KnownCause(
            "score-attribute without a value bans the node (CF-24, no corpus case)",
            StatusDifferences::isScoreAttribute),
        new KnownCause(
            "defined and not_defined are accepted even with a value (CF-21, no corpus case)",
            StatusDifferences::isDefinednessWithValue),
        new KnownCause(
            "an expired failure without a digest is rescheduled like one with a digest"
                + " (ST-47, no corpus case)",
            StatusDifferences::isFailureWithoutDigest),
        new KnownCause(
            "an expired stop failure still blocks, and an expired failure while"
                + " promoted keeps that role (ST-27, ST-47; corpus: expired-stop-1)",
            StatusDifferences::isExpiringFailure),
        new KnownCause(
            "operations whose key has a different name match no configured operation"
                + " (ST-25, no corpus case)",
            StatusDifferences::isOperationWithForeignKey),
        new KnownCause(
            "a pending operation is not superseded by its own later failure (ST-36;"
                + " corpus: leftover-pending-monitor)",
            StatusDifferences::isPendingOperation),
        new KnownCause(
            "the history of a node state without a name is still read (ST-1; corpus:"
                + " pending-node-no-uname)",
            StatusDifferences::isNamelessNodeState),
        new KnownSetting(
            "without quorum, running remote nodes are fenced although a node that"
                + " could host their connection is offline (ST-11, no corpus case)",
            ClusterShape::isInquorateWithRemoteNodes,
            cib -> cib.set("have-quorum", "1")),
        new KnownCause(
            "multiple instances per node do not imply a unique clone (CF-43; corpus:"
                + " promoted-0)",
            StatusDifferences::isMaximumPerNode),
        new KnownCause(
            "host attributes come from the container's current node, also for role"
                + " constraints (CL-28; corpus: guest-host-not-fenceable)",
            StatusDifferences::isAttributeTarget),
        new KnownCause(
            "group member active before its predecessor: its blocked stop blocks nothing"
                + " (corpus: group-fail)",
            StatusDifferences::isActiveBeforePredecessor));
  }

  private static boolean isMonitorWithMaintenance(
      ClusterShape cluster, Element cib, List<String> all, String line) {
    Matcher monitor =
        Pattern.compile(
                "(?:action -|edge - \\S+ ->) rsc_op:(.+)_monitor_\\d+@\\S+"
                    + "|(?:action|edge) \\+ .*cancel\\[(.+)_monitor_\\d+]@\\S+")
            .matcher(line);
    return monitor.matches()
        && cluster.isRecordedInMaintenance(
            ClusterShape.withoutInstance(
                monitor.group(1) != null ? monitor.group(1) : monitor.group(2)));
  }

  private static boolean isOrRule(ClusterShape cluster, Element element) {
    return element.is("rsc_location")
        && element.children("rule").stream().anyMatch(rule -> "or".equals(rule.get("boolean-op")));
  }

  private static boolean isScoreAttribute(ClusterShape cluster, Element element) {
    return element.is("rsc_location")
        && element.children("rule").stream().anyMatch(rule -> rule.has("score-attribute"));
  }

  private static boolean isDefinednessWithValue(ClusterShape cluster, Element element) {
    List<Element> found = new ArrayList<>();
    if (element.is("rsc_location")) {
      element.walk(
          part -> {
            if (part.get("operation", "").endsWith("defined") && part.has("value")) {
              found.add(part);
            }
          });
    }
    return !found.isEmpty();
  }

  private static boolean isFailureWithoutDigest(ClusterShape cluster, Element element) {
    return element.is("lrm_rsc_op")
        && element.id().endsWith("_last_failure_0")
        && !"0".equals(element.get("interval"))
        && !element.has("op-digest");
  }

  /**
   * Returns whether an element is a failed stop, or a failure in the promoted role, of a resource
   * that has a {@code failure-timeout}.
   */
  private static boolean isExpiringFailure(ClusterShape cluster, Element element) {
    return element.is("lrm_rsc_op")
        && ("stop".equals(element.get("operation")) && !"0".equals(element.get("rc-code"))
            || element.get("rc-code", "").matches("8|9|191")
                && !element.get("transition-key", "").matches("\\d+:\\d+:8:.*"))
        && cluster.hasMeta(ClusterShape.withoutInstance(element.parent().id()), "failure-timeout");
  }

  private static boolean isOperationWithForeignKey(ClusterShape cluster, Element element) {
    return element.is("lrm_rsc_op")
        && !"0".equals(element.get("rc-code"))
        && !element.get("operation_key", element.id()).startsWith(element.parent().id() + "_");
  }

  private static boolean isPendingOperation(ClusterShape cluster, Element element) {
    return element.is("lrm_rsc_op")
        && "-1".equals(element.get("op-status"))
        && element.parent().children("lrm_rsc_op").stream()
            .anyMatch(
                other ->
                    other.id().endsWith("_last_failure_0")
                        && element.get("operation", "").equals(other.get("operation")));
  }

  private static boolean isNamelessNodeState(ClusterShape cluster, Element element) {
    return element.is("node_state") && !element.has("uname");
  }

  private static boolean isMaximumPerNode(ClusterShape cluster, Element element) {
    return element.is("nvpair")
        && "clone-node-max".equals(element.get("name"))
        && element.get("value", "").matches("[2-9]|\\d\\d+")
        && element.parent().parent() != null
        && cluster.isUniquenessUnspecified(element.parent().parent().id());
  }

  private static boolean isAttributeTarget(ClusterShape cluster, Element element) {
    return element.is("nvpair")
        && "container-attribute-target".equals(element.get("name"))
        && "host".equals(element.get("value"));
  }

  private static boolean isActiveBeforePredecessor(ClusterShape cluster, Element element) {
    return element.is("lrm_resource") && cluster.isActiveBeforePredecessor(element.id());
  }
}
