package io.rulemaker.tools.resource;

import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.tools.common.ExitStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Clears operation history and fail counts.
 *
 * @param failuresOnly whether to clear only the history of resources that have failed
 */
record Cleanup(Request request, boolean failuresOnly) {

  void run() {
    Resource named = request.options.resource == null ? null : request.resource();
    Node node = request.node().orElse(null);
    if (named == null) {
      clearAll(node);
      return;
    }
    Resource resource = request.options.force ? named : named.top();
    List<String> cleared = new ArrayList<>();
    for (Primitive primitive : resource.primitives()) {
      for (Node each : node == null ? request.cluster().nodes.hashed() : List.of(node)) {
        if (node != null || primitive.seen.knownOn(each)) {
          cleared.add(primitive.id + " on " + each.name);
        }
      }
    }
    if (request.call.isOnFile()) {
      cleared.forEach(what -> request.output.error(dryRun(what)));
      return;
    }
    submit(Request.configuredId(resource), node);
    cleared.forEach(what -> request.inform("Cleaned up %s", what));
    if (!request.options.quiet) {
      new Reasons(request).check(resource, node, request.output.xml());
    }
    confirmRefresh();
  }

  private void clearAll(Node node) {
    String where = node == null ? "all nodes" : node.name;
    if (request.call.isOnFile()) {
      request.inform(dryRun(where));
      return;
    }
    submit(null, node);
    if (failuresOnly) {
      request.inform("Cleaned up all resources on %s", where);
    }
    confirmRefresh();
  }

  private static String dryRun(String what) {
    return "Dry run: skipping clean-up of " + what + " due to CIB_file";
  }

  private void confirmRefresh() {
    if (!failuresOnly) {
      confirmReply();
    }
  }

  private void confirmReply() {
    request.inform("Waiting for 1 reply from the controller\n... got reply (done)");
  }

  private void submit(String id, Node node) {
    submit(
        new Event.HistoryCleared(id, node == null ? null : node.name, failuresOnly, operation()));
  }

  private void submit(Event event) {
    request
        .call
        .admin()
        .apply(
            context -> context.submit(new Command.SubmitEvent(event), "Updated the history"),
            ChangeOptions.DEFAULT);
  }

  /** Returns the operation to which a cleanup is limited, or null. */
  private String operation() {
    ResourceOptions options = request.options;
    if (!failuresOnly || options.operation == null) {
      return null;
    }
    long interval =
        Durations.interval(Objects.requireNonNullElse(options.interval, "0"))
            .orElseThrow(
                () -> ExitStatus.USAGE.exception("Invalid interval: %s", options.interval));
    return Event.HistoryCleared.operation(options.operation, interval);
  }

  /** Reports a resource failure, which the cluster handles like a failed monitor. */
  void fail() {
    Resource resource = request.resource();
    Node node = request.requiredNode();
    if (request.call.isOnFile()) {
      throw ExitStatus.DISCONNECT.exception(
          "Error connecting to the controller: Connection refused");
    }
    Primitive instance = activeInstance(resource, node);
    submit(
        new Event.FailureReported(
            Objects.requireNonNullElse(instance.seen.historyName(), instance.id), node.name));
    confirmReply();
  }

  /** Returns the primitive that is active on a node; for an anonymous clone, any instance. */
  private Primitive activeInstance(Resource resource, Node node) {
    if (!(resource instanceof Primitive)) {
      throw ExitStatus.INVALID_PARAM.exception("Only a primitive resource can fail");
    }
    String id = request.options.resource;
    return resource.top().primitives().stream()
        .filter(each -> id.equals(each.id) || id.equals(Request.configuredId(each)))
        .filter(each -> each.seen.activeOn.contains(node))
        .findFirst()
        .orElseThrow(() -> ExitStatus.NOSUCH.exception("%s is not active on %s", id, node.name));
  }
}
