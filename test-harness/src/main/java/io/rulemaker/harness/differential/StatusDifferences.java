package io.rulemaker.harness.differential;

import static io.rulemaker.harness.differential.ClusterShape.withoutInstance;
import static io.rulemaker.harness.differential.KnownDifference.causedBy;
import static io.rulemaker.harness.differential.KnownDifference.curedBy;
import static io.rulemaker.harness.differential.KnownDifference.inLines;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.function.Predicate;

/** Known differences from {@code crm_simulate} in reading the configuration and the history. */
final class StatusDifferences {
  static final List<KnownDifference> ALL =
      List.of(
          inLines(
              "node maintenance only unmanages that node's resources, which stay"
                  + " monitored on other nodes (ST-58, AC-28, no corpus case)",
              "(?:action -|edge - \\S+ ->) rsc_op:(.+)_monitor_\\d+@\\S+"
                  + "|(?:action|edge) \\+ .*cancel\\[(.+)_monitor_\\d+]@\\S+",
              (cluster, line, all) ->
                  cluster.isRecordedInMaintenance(
                      withoutInstance(line.group(1) != null ? line.group(1) : line.group(2)))),
          causedBy(
              "a rule with boolean-op=or adds an offline node's own score (PL-8, no"
                  + " corpus case)",
              "rsc_location",
              (cluster, location) ->
                  hasRule(location, rule -> "or".equals(rule.get("boolean-op")))),
          causedBy(
              "score-attribute without a value bans the node (CF-24, no corpus case)",
              "rsc_location",
              (cluster, location) -> hasRule(location, rule -> rule.has("score-attribute"))),
          causedBy(
              "defined and not_defined are accepted even with a value (CF-21, no corpus case)",
              "rsc_location",
              (cluster, location) ->
                  location.descendants("expression").stream()
                      .anyMatch(
                          test ->
                              test.get("operation", "").endsWith("defined") && test.has("value"))),
          causedBy(
              "an expired failure without a digest is rescheduled like one with a digest"
                  + " (ST-47, no corpus case)",
              "lrm_rsc_op",
              (cluster, operation) ->
                  isFailure(operation)
                      && !"0".equals(operation.get("interval"))
                      && !operation.has("op-digest")),
          causedBy(
              "an expired stop failure still blocks, and an expired failure while"
                  + " promoted keeps that role (ST-27, ST-47; corpus: expired-stop-1)",
              "lrm_rsc_op",
              StatusDifferences::isExpiringFailure),
          causedBy(
              "operations whose key has a different name match no configured operation"
                  + " (ST-25, no corpus case)",
              "lrm_rsc_op",
              (cluster, operation) ->
                  !"0".equals(operation.get("rc-code")) && hasForeignKey(operation)),
          causedBy(
              "a pending operation is not superseded by its own later failure (ST-36;"
                  + " corpus: leftover-pending-monitor)",
              "lrm_rsc_op",
              (cluster, operation) ->
                  "-1".equals(operation.get("op-status")) && hasFailed(operation)),
          causedBy(
              "the history of a node state without a name is still read (ST-1; corpus:"
                  + " pending-node-no-uname)",
              "node_state",
              (cluster, state) -> !state.has("uname")),
          curedBy(
              "without quorum, running remote nodes are fenced although a node that"
                  + " could host their connection is offline (ST-11, no corpus case)",
              StatusDifferences::grantQuorumToRemoteNodes),
          causedBy(
              "multiple instances per node do not imply a unique clone (CF-43; corpus:"
                  + " promoted-0)",
              "nvpair",
              StatusDifferences::isMaximumPerNode),
          causedBy(
              "host attributes come from the container's current node, also for role"
                  + " constraints (CL-28; corpus: guest-host-not-fenceable)",
              "nvpair",
              (cluster, pair) ->
                  "container-attribute-target".equals(pair.get("name"))
                      && "host".equals(pair.get("value"))),
          causedBy(
              "group member active before its predecessor: its blocked stop blocks nothing"
                  + " (corpus: group-fail)",
              "lrm_resource",
              (cluster, history) -> cluster.isActiveBeforePredecessor(history.id())));

  private StatusDifferences() {}

  private static boolean hasRule(Element location, Predicate<Element> condition) {
    return location.children("rule").stream().anyMatch(condition);
  }

  private static boolean isFailure(Element operation) {
    return operation.id().endsWith("_last_failure_0");
  }

  /**
   * Returns whether an operation is a failed stop or a failure in the promoted role, and its
   * resource has a failure timeout.
   */
  private static boolean isExpiringFailure(ClusterShape cluster, Element operation) {
    boolean failedStop =
        "stop".equals(operation.get("operation")) && !"0".equals(operation.get("rc-code"));
    boolean failedPromoted =
        operation.get("rc-code", "").matches("8|9|191")
            && !operation.get("transition-key", "").matches("\\d+:\\d+:8:.*");
    return (failedStop || failedPromoted)
        && cluster.hasMeta(withoutInstance(operation.parent().id()), "failure-timeout");
  }

  private static boolean hasForeignKey(Element operation) {
    return !operation
        .get("operation_key", operation.id())
        .startsWith(operation.parent().id() + "_");
  }

  /**
   * Returns whether the history of an operation's resource records a failure of the same action.
   */
  private static boolean hasFailed(Element operation) {
    String task = operation.get("operation", "");
    return operation.parent().children("lrm_rsc_op").stream()
        .anyMatch(other -> isFailure(other) && task.equals(other.get("operation")));
  }

  private static boolean grantQuorumToRemoteNodes(Element cib) {
    boolean applies = new ClusterShape(cib).isInquorateWithRemoteNodes();
    if (applies) {
      cib.set("have-quorum", "1");
    }
    return applies;
  }

  private static boolean isMaximumPerNode(ClusterShape cluster, Element pair) {
    return "clone-node-max".equals(pair.get("name"))
        && pair.get("value", "").matches("[2-9]|\\d\\d+")
        && cluster.isUniquenessUnspecified(pair.parent().parent().id());
  }
}
