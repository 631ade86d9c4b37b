package io.rulemaker.harness.sim;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;

/** Reports every effect on a resource or host as a violation, given a harmless cause. */
final class DisruptionChecker implements Watcher {
  private DisruptionChecker() {}

  /** Runs the last phase of a simulation, and names its cause in the violation of any checker. */
  static void run(VirtualCluster cluster, String cause, Runnable phase) {
    cluster.watch(new DisruptionChecker());
    try {
      phase.run();
    } catch (InvariantViolation e) {
      throw new InvariantViolation(e.getMessage() + " because of " + cause, e.getCause());
    }
  }

  @Override
  public void called(String node, OperationRequest request) {
    if (!request.task().equals("monitor")) {
      throw new InvariantViolation(
          "%s ran %s of %s".formatted(node, request.task(), request.resource()));
    }
  }

  @Override
  public void fencing(SimulatedService service, Effect.FenceNode action) {
    throw new InvariantViolation(action.request().target() + " was fenced");
  }

  @Override
  public void poweredOff(String node) {
    throw new InvariantViolation(node + " was reset");
  }

  @Override
  public void left(String node, MemberOutput.Leave leave) {
    throw new InvariantViolation(node + " left the cluster");
  }
}
