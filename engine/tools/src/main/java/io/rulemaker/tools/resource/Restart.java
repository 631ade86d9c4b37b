package io.rulemaker.tools.resource;

import static io.rulemaker.admin.change.ChangeOptions.DEFAULT;
import static io.rulemaker.membership.ChangePurpose.Kind.RESTART_START;
import static io.rulemaker.membership.ChangePurpose.Kind.RESTART_STOP;

import io.rulemaker.admin.ResourceChanges;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.MoveTarget;
import io.rulemaker.cib.edit.PlacementEdit;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.Tool;
import java.util.List;
import java.util.function.Consumer;

/** The commands that wait for the cluster: {@code --restart} and {@code --wait}. */
record Restart(Request request) {
  private static final int DEFAULT_TIMEOUT_SECONDS = 3600;

  void awaitIdle() {
    request.call.process().requireOwnProcess();
    if (request.call.isOnFile()) {
      if (!Cibs.properties(request.cib())
          .getOrDefault("dc-version", "")
          .startsWith(Tool.PACEMAKER_VERSION)) {
        request.inform("warning: wait option may not work properly in mixed-version cluster");
      }
      // Nothing executes actions on a CIB file, so pending actions never complete.
      Decision decision =
          new Scheduler(request.cluster().policies).decide(request.cluster(), ScoreListener.NONE);
      if (!decision.graph().synapses().isEmpty()) {
        throw Request.failure(ExitStatus.TIMEOUT);
      }
      return;
    }
    int seconds = timeoutSeconds();
    CibVersion version = CibVersion.of(request.cib());
    request.apply(
        context -> ConvergenceWaiter.await(context.connection(), version, seconds), DEFAULT);
  }

  private int timeoutSeconds() {
    return request
        .options
        .timeoutMs()
        .map(ms -> (int) Math.min(Integer.MAX_VALUE, (ms + 999) / 1000))
        .orElse(DEFAULT_TIMEOUT_SECONDS);
  }

  void restart() {
    request.call.process().requireOwnProcess();
    Resource named = request.wholeResource();
    Resource resource = named.enclosingClone() == null ? named : named.rootIncludingBundle();
    Node node = request.node().orElse(null);
    List<Node> active = Request.activeNodes(resource);
    if (node == null ? active.isEmpty() : !active.contains(node)) {
      request.output.error(
          "%s is not running %s and so cannot be restarted"
              .formatted(request.options.resource, node == null ? "anywhere" : "on " + node.name));
      throw Request.failure(ExitStatus.NOSUCH);
    }
    if (request.call.isOnFile()) {
      throw ExitStatus.DISCONNECT.exception("--restart requires a running cluster");
    }
    if (!named.isManaged()) {
      throw ExitStatus.UNSAFE.exception("Unmanaged resources cannot be restarted.");
    }
    if (node != null && active.size() > 1) {
      request.apply(Change.uninterruptible(context -> restartOn(context, resource, node)), DEFAULT);
    } else {
      Change restart = ResourceChanges.restart(Request.configuredId(named), null);
      request.apply(restart, DEFAULT.withForce(true).awaiting(timeoutSeconds()));
    }
    request.inform("Restarted %s", request.options.resource);
  }

  /** Restarts one instance with a temporary ban. */
  private void restartOn(ChangeContext context, Resource resource, Node node) throws EditException {
    String id = PlacementEdit.banId(resource.id, node.name);
    if (request.locations().stream().anyMatch(each -> each.id().equals(id))) {
      throw ExitStatus.EXISTS.exception(
          "Cannot restart %s on %s while '%s' exists", resource.id, node.name, id);
    }
    String subject = resource.id + " on " + node.name;
    Consumer<Element> ban =
        config -> new PlacementEdit(config).writeBan(resource.id, MoveTarget.on(node.name));
    Consumer<Element> clear =
        config -> new PlacementEdit(config).deleteWhere(each -> each.id().equals(id));
    context.editAsStep(Request.asEdit(List.of(ban), context.restartStep(RESTART_STOP, subject)));
    try {
      awaitActive(resource, node, false);
    } finally {
      context.editAsStep(
          Request.asEdit(List.of(clear), context.restartStep(RESTART_START, subject)));
    }
    awaitActive(resource, node, true);
  }

  private void awaitActive(Resource resource, Node node, boolean expected) {
    awaitIdle();
    boolean active =
        Request.find(Cibs.observe(request.cib()), resource.id).stream()
            .flatMap(current -> Request.activeNodes(current).stream())
            .anyMatch(each -> each.name.equals(node.name));
    if (active != expected) {
      throw ExitStatus.ERROR.exception(
          "%s did not %s on %s", resource.id, expected ? "start" : "stop", node.name);
    }
  }
}
