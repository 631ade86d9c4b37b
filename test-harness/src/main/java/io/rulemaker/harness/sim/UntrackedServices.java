package io.rulemaker.harness.sim;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;

/** Stops by hand the services that the operator has taken out of the cluster's control. */
record UntrackedServices(VirtualCluster cluster, ServiceTruth truth) implements Watcher {
  @Override
  public void ordered(String instance, Effect.PerformOperation action) {
    OperationRequest request = action.request();
    if (request.meta().containsKey(OperationRequest.FORGOTTEN)) {
      cluster
          .actualState()
          .injectServiceFailure(request.resource(), request.node(), ExitCode.NOT_RUNNING);
      truth.serviceFailed(request.node(), request.resource());
    }
  }
}
