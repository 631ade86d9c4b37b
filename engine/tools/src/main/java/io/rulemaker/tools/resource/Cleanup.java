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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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
    submit(resource.primitives(), Request.configuredId(resource), node);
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
    submit(request.cluster().primitives(), null, node);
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
      request.inform("Waiting for 1 reply from the controller\n... got reply (done)");
    }
  }

  private void submit(List<Primitive> scope, String id, Node node) {
    if (!failuresOnly || request.options.operation == null) {
      submit(id, node);
      return;
    }
    Map<Node, Set<String>> failed = new LinkedHashMap<>();
    for (Node each : node == null ? request.cluster().nodes : List.of(node)) {
      failed.put(
          each,
          scope.stream()
              .map(Request::configuredId)
              .filter(resource -> failedOnlyInOperation(resource, each))
              .collect(Collectors.toCollection(TreeSet::new)));
    }
    failed.forEach((each, resources) -> resources.forEach(resource -> submit(resource, each)));
  }

  private void submit(String id, Node node) {
    String name = node == null ? null : node.name;
    request
        .call
        .admin()
        .apply(
            context ->
                context.submit(
                    new Command.SubmitEvent(new Event.HistoryCleared(id, name, failuresOnly)),
                    "Cleaned up"),
            ChangeOptions.DEFAULT);
  }

  /**
   * Returns whether the operation of {@code --operation} has a fail count.
   *
   * @throws ToolException if another operation has one too, because the cluster would clear both
   */
  private boolean failedOnlyInOperation(String resource, Node node) {
    ResourceOptions options = request.options;
    long interval =
        Durations.interval(Objects.requireNonNullElse(options.interval, "0"))
            .orElseThrow(
                () -> ExitStatus.USAGE.exception("Invalid interval: %s", options.interval));
    List<String> operations =
        node.attributes.keySet().stream()
            .filter(name -> name.matches("fail-count-" + Pattern.quote(resource) + "(:\\d+)?#.*"))
            .map(name -> name.substring(name.indexOf('#') + 1))
            .distinct()
            .toList();
    boolean failed = operations.contains(options.operation + "_" + interval);
    if (failed && operations.size() > 1) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
          "Several operations of %s have failed on %s, and clearing only one is not supported. Omit --operation.",
          resource, node.name);
    }
    return failed;
  }

  void fail() {
    request.resource();
    request.requiredNode();
    if (request.call.isOnFile()) {
      throw ExitStatus.DISCONNECT.exception(
          "Error connecting to the controller: Connection refused");
    }
    throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
        "--fail is not supported; use --restart or --ban");
  }
}
