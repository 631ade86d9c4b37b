package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.status.HistoryWriter;
import io.rulemaker.controller.status.OperationRecord;
import io.rulemaker.controller.status.StatusDocument;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Clears resource history so that the nodes are probed again, while ensuring that no running
 * resource goes undetected as a result.
 */
final class HistoryCleaner {
  private final Element cib;
  private final StatusDocument status;

  /** The IDs in the configuration; computed lazily. */
  private Set<String> configured;

  private List<String> bundles;

  /**
   * Creates a cleaner that is valid until the configuration changes.
   *
   * @param cib the whole CIB
   * @param status its status section, which is modified in place
   */
  HistoryCleaner(Element cib, StatusDocument status) {
    this.cib = cib;
    this.status = status;
  }

  /**
   * Clears history (L-39). The history of a resource that is no longer configured is kept unless
   * the resource is named explicitly, because it is never probed and would otherwise run forever.
   * Its failed stop is retried.
   *
   * @param resource a primitive or collective resource; null for all
   * @param node null for all nodes
   * @param failuresOnly whether to clear only histories that contain a failure
   */
  void clear(String resource, String node, boolean failuresOnly) {
    List<String> ids = resource == null ? null : primitives(resource);
    for (Element state : status.nodeStates()) {
      if (node == null || node.equals(state.get("uname"))) {
        for (String id : recorded(state)) {
          if (ids == null && !isConfigured(id)) {
            resetToRunning(state, id);
            continue;
          }
          if (ids != null && !ids.contains(stripInstanceNumber(id))) {
            continue;
          }
          if (!failuresOnly || failed(state, id)) {
            if (isConfigured(id)) {
              status.clearOperationHistory(state, id);
            } else {
              status.removeResourceHistory(state, id);
            }
            FailCountAttributes.clear(state, id);
            FailCountAttributes.clear(state, stripInstanceNumber(id));
          }
        }
      }
    }
  }

  /**
   * Returns whether a resource in the history is configured: directly, as part of a bundle, or as a
   * connection.
   */
  boolean isConfigured(String instance) {
    if (configured == null) {
      configured = new HashSet<>();
      bundles = new ArrayList<>();
      status.nodeStates().forEach(node -> configured.add(node.get("uname")));
      cib.getOrCreateChild("configuration")
          .getOrCreateChild("resources")
          .walk(
              each -> {
                configured.add(each.id());
                if (each.is("bundle")) {
                  bundles.add(each.id() + "-");
                }
              });
    }
    String id = stripInstanceNumber(instance);
    return configured.contains(id) || bundles.stream().anyMatch(id::startsWith);
  }

  /**
   * Records unconfigured resources whose state is unknown as running, so that they are stopped.
   * They would otherwise be missed, since they are no longer probed.
   *
   * @param nowSeconds the time, in epoch seconds
   */
  void stopUnprobed(long nowSeconds) {
    for (Element state : status.nodeStates()) {
      for (String id : recorded(state)) {
        for (Element history : List.copyOf(status.histories(state, id))) {
          if (history.child("lrm_rsc_op") == null && !isConfigured(id)) {
            recordAsRunning(state, history, nowSeconds);
          }
        }
      }
    }
  }

  private void recordAsRunning(Element state, Element history, long nowSeconds) {
    OperationRecord.Agent agent =
        new OperationRecord.Agent(
            history.id(), history.get("class"), history.get("provider"), history.get("type"));
    OperationRecord.Ending found =
        new OperationRecord.Ending(ExitCode.OK, "", 0, 0, null, nowSeconds, null);
    new HistoryWriter(status)
        .record(
            state,
            history.id(),
            new OperationRecord(
                agent,
                "monitor",
                0,
                ExitCode.OK,
                state.get("uname"),
                null,
                null,
                null,
                null,
                null,
                found));
  }

  private static List<String> recorded(Element state) {
    List<String> ids = new ArrayList<>();
    Element lrm = state.child("lrm");
    Element resources = lrm == null ? null : lrm.child("lrm_resources");
    if (resources != null) {
      resources.children("lrm_resource").forEach(resource -> ids.add(resource.id()));
    }
    return ids;
  }

  private static boolean isFailedStop(Element operation) {
    return "stop".equals(operation.get("operation"))
        && !"0".equals(operation.get("rc-code"))
        && !"-1".equals(operation.get("op-status"));
  }

  private static boolean isFailure(Element operation, String resource) {
    return (resource + "_last_failure_0").equals(operation.id());
  }

  /** Clears a resource's failures and rewrites a failed stop as a probe that found it running. */
  private void resetToRunning(Element state, String resource) {
    FailCountAttributes.clear(state, resource);
    for (Element history : status.histories(state, resource)) {
      for (Element operation : List.copyOf(history.children("lrm_rsc_op"))) {
        if (isFailure(operation, resource)) {
          operation.detach();
        } else if (isFailedStop(operation)) {
          operation
              .set("operation", "monitor")
              .set("operation_key", resource + "_monitor_0")
              .set("rc-code", "0")
              .set("op-status", "0")
              .set("transition-magic", "0:0;" + operation.get("transition-key"));
        }
      }
    }
  }

  private boolean failed(Element state, String resource) {
    if (FailCountAttributes.any(state, resource)
        || FailCountAttributes.any(state, stripInstanceNumber(resource))) {
      return true;
    }
    for (Element history : status.histories(state, resource)) {
      for (Element operation : history.children("lrm_rsc_op")) {
        // The failure record may have expired before the resource was recovered.
        if (isFailedStop(operation) || isFailure(operation, resource)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the IDs of the primitives that make up a configured resource. */
  private List<String> primitives(String resource) {
    List<String> ids = new ArrayList<>();
    Element resources = cib.getOrCreateChild("configuration").getOrCreateChild("resources");
    resources.walk(
        element -> {
          if (element.is("primitive") && isSelfOrDescendant(element, resource)) {
            ids.add(element.id());
          }
        });
    if (ids.isEmpty()) {
      ids.add(stripInstanceNumber(resource)); // the resource exists only in the history
    }
    return ids;
  }

  private static boolean isSelfOrDescendant(Element element, String id) {
    for (Element e = element; e != null; e = e.parent()) {
      if (id.equals(e.id())) {
        return true;
      }
    }
    return false;
  }

  static String stripInstanceNumber(String instance) {
    int colon = instance.lastIndexOf(':');
    return colon > 0 && instance.substring(colon + 1).matches("\\d+")
        ? instance.substring(0, colon)
        : instance;
  }
}
