package io.rulemaker.scenarios.replay;

import io.rulemaker.analysis.simulate.AttributeAgent;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;

/** Sets the node attributes of the {@link AttributeAgent}s in a replay. */
record SimulatedAttributeAgents(VirtualCluster cluster) implements Watcher {
  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    boolean starts = request.is(Task.START) || request.is(Task.MIGRATE_FROM);
    SimulatedMachine machine = cluster.machine(node);
    if ((starts || request.is(Task.STOP)) && result.exitCode() == ExitCode.OK && machine.serves()) {
      AttributeAgent.of(request.resource(), request.agent().type(), request.parameters())
          .ifPresent(
              agent -> {
                String value = starts ? agent.activeValue() : agent.inactiveValue();
                machine
                    .service()
                    .happened(new Event.AttributeChanged(node, agent.attribute(), value));
              });
    }
  }
}
