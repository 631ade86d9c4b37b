package io.rulemaker.harness.sim;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.Map;

/**
 * Moves a service at the end of {@code migrate_to}, as a hypervisor does. The service then runs on
 * a node that has not called its agent. Without this class, or if the target is down during the
 * operation, the service moves at {@code migrate_from}.
 */
final class PushMigrations implements Watcher {
  private final VirtualCluster cluster;
  private final ServiceTruth truth;

  /** The targets of the running migrations that have been up throughout. */
  private final Map<OperationRequest, SimulatedMachine> targets = new HashMap<>();

  PushMigrations(VirtualCluster cluster, ServiceTruth truth) {
    this.cluster = cluster;
    this.truth = truth;
  }

  @Override
  public void called(String node, OperationRequest request) {
    if (request.is(Task.MIGRATE_TO)) {
      cluster.all().stream()
          .filter(each -> each.isOn() && each.name().equals(request.meta().get("migrate_target")))
          .forEach(target -> targets.put(request, target));
    }
  }

  @Override
  public void poweredOff(String node) {
    targets.values().removeIf(target -> target.name().equals(node));
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    SimulatedMachine target = request.is(Task.MIGRATE_TO) ? targets.remove(request) : null;
    ActualState actual = cluster.actualState();
    String resource = request.resource();
    if (target != null
        && result.exitCode() == ExitCode.OK
        && ActualState.Service.RUNNING.equals(actual.service(node, resource))) {
      actual.move(resource, node, target.name());
      truth.serviceMoved(resource, node, target.name());
    }
  }
}
