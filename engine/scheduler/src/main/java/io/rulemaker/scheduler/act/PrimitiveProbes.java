package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ExecutorScope;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;
import io.rulemaker.scheduler.request.Unfencing;

/**
 * Creates the probes of individual primitives (AC-36, AC-38, AC-39). Called for every primitive on
 * every node, so the common case, in which the state is already known, must be cheap.
 */
record PrimitiveProbes(Cluster cluster) {

  /**
   * Creates a probe of a primitive on an online, clean node if a probe is needed and allowed.
   * Returns true if a probe was created.
   */
  boolean probe(Primitive resource, Node node) {
    if (resource.seen.knownOn(node)
        || isExempt(resource, node)
        || ExecutorScope.withholds(cluster, resource, node)) {
      return false;
    }
    if (node.isGuest()) {
      Resource launcher = node.connection().launcher();
      if (launcher.role() == Role.STOPPED) {
        Node host = launcher.placement.assigned();
        if (host != null && !launcher.seen.knownOn(host)) {
          startAfter(resource, launcher, Task.MONITOR);
        }
        return false;
      } else if (willStop(node)) {
        startAfter(resource, launcher, Task.STOP);
        return false;
      }
    }
    create(resource, node);
    return true;
  }

  /**
   * Returns whether a resource is exempt from probing on a node, because it cannot run there or
   * discovery is disabled (AC-36, items 1 to 6).
   */
  private static boolean isExempt(Primitive resource, Node node) {
    boolean connection = resource.config.remoteConnection();
    if ((node.remote && (connection || resource.config.fenceDevice()))
        || (node.isGuest() && resource.launchesNode())
        || (resource.launcher() != null && !connection)
        || resource.seen.removed()) {
      return true;
    }
    NodeTable allowed = resource.placement.allowed();
    boolean present = allowed.contains(node);
    Discovery discovery = present ? allowed.discovery(node) : node.baseDiscovery();
    return discovery == Discovery.NEVER
        || (resource.hasExclusiveDiscovery() && !(present && discovery == Discovery.EXCLUSIVE));
  }

  private static boolean willStop(Node guest) {
    Resource launcher = guest.connection().launcher();
    return guest.resetNeeded()
        || guest.unclean()
        || launcher.hasFailed()
        || launcher.nextRole() == Role.STOPPED
        || (launcher.seen.active()
            && !launcher.seen.activeOn.contains(launcher.placement.assigned()));
  }

  private void create(Primitive resource, Node node) {
    Action probe = ActionFactory.request(cluster, resource, Task.MONITOR, node, false);
    probe.require();
    if (!resource.seen.activeOn.contains(node)) {
      expect(resource, probe, "7");
    } else if (resource.role() == Role.PROMOTED) {
      expect(resource, probe, "8");
    }
    Unfencing.orderWithUnfencing(cluster, resource, probe);
    Resource starting = resource.top() instanceof Clone clone ? clone : resource;
    int kinds = !probe.runnable() && !starting.seen.active() ? Kind.ORDER | Kind.BLOCK : Kind.ORDER;
    Orderings.store(cluster, probe, starting, Task.START, kinds);
    if (starting.plan.oneTime(Task.RELOAD_AGENT) != null) {
      Orderings.store(cluster, probe, starting, Task.RELOAD_AGENT, Kind.ORDER);
    }
  }

  /**
   * Sets the exit code that a probe is expected to return (AC-38). The probes of a resource share
   * their meta-attributes across nodes.
   */
  private static void expect(Primitive resource, Action probe, String code) {
    resource.plan.keyed(probe.key).putMeta(probe, "op_target_rc", code);
  }

  /**
   * Orders the start of the resource's top-level ancestor after the given task of {@code launcher},
   * the resource that runs a guest node.
   */
  private void startAfter(Primitive resource, Resource launcher, Task task) {
    Orderings.store(cluster, launcher, task, resource.top(), Task.START, Kind.ORDER);
  }
}
