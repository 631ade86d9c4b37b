package io.rulemaker.scenarios.replay;

import io.rulemaker.analysis.simulate.ConnectivityAgent;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Sets the node attributes of the {@link ConnectivityAgent connectivity agents} in a replay. A
 * monitor writes its attribute only after a change, so that a scenario can override the value.
 */
final class SimulatedConnectivity implements Watcher {
  private record Instance(String node, String resource) {}

  private static final long RETRY_MS = 1_000;

  private final VirtualCluster cluster;
  private final Map<String, ConnectivityAgent> configured = new TreeMap<>();
  private final Set<Instance> disconnected = new HashSet<>();

  /** The instances whose next monitor finds a change. */
  private final Set<Instance> changed = new HashSet<>();

  /** The instances that have requested the removal of their attribute since their last update. */
  private final Set<Instance> removing = new HashSet<>();

  private long lastRemovalMs;

  SimulatedConnectivity(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  /** Reads the agents from the current configuration. */
  void configure(Cluster observed) {
    configured.clear();
    ConnectivityAgent.of(observed).forEach(agent -> configured.put(agent.resource(), agent));
  }

  /** Returns the sorted IDs of the primitives that use a connectivity agent. */
  Set<String> resources() {
    return configured.keySet();
  }

  /** Breaks or repairs what a resource monitors on a node. A reboot does not change that. */
  void set(String node, String resource, boolean lost) {
    Instance instance = new Instance(node, resource);
    changed.add(instance);
    if (lost) {
      disconnected.add(instance);
    } else {
      disconnected.remove(instance);
    }
  }

  /** Returns the time until the attributes of stopped agents have been removed, in ms. */
  long pendingRemovalMs() {
    return Math.max(0, lastRemovalMs - cluster.time().nowMs());
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    String resource = InstanceIds.stripInstanceNumber(request.resource());
    // The monitors that are resumed from a recorded status have no parameters.
    ConnectivityAgent agent =
        request.parameters().isEmpty()
            ? configured.get(resource)
            : ConnectivityAgent.of(resource, request.agent().type(), request.parameters())
                .orElse(null);
    if (agent == null || result.exitCode() != ExitCode.OK) {
      return;
    }
    Instance instance = new Instance(node, resource);
    SimulatedMachine machine = cluster.machine(node);
    if (request.is(Task.STOP)) {
      removeUnlessRestarted(machine, agent);
    } else if (changed.remove(instance) || !request.recurring()) {
      write(machine, agent, agent.value(disconnected.contains(instance) ? 0 : agent.targets()));
    }
  }

  /** Like the real agent, leaves the delay to the leader, and retries if that is lost. */
  private void removeUnlessRestarted(SimulatedMachine machine, ConnectivityAgent agent) {
    if (!machine.serves()
        || cluster.actualState().nodesOf(agent.resource()).contains(machine.name())) {
      return;
    }
    lastRemovalMs = Math.max(lastRemovalMs, cluster.time().nowMs() + agent.dampenMs());
    Instance instance = new Instance(machine.name(), agent.resource());
    removing.add(instance);
    var removal = new Event.AttributeChanged(machine.name(), agent.attribute(), null);
    machine
        .service()
        .ask(
            new Command.Dampen(removal, Math.min(agent.dampenMs(), TimeUnit.DAYS.toMillis(1))),
            reply -> {
              if (!(reply instanceof Reply.Done)) {
                machine.power().after(RETRY_MS, () -> removeUnlessRestarted(machine, agent));
              }
            });
  }

  private void write(SimulatedMachine machine, ConnectivityAgent agent, String value) {
    if (machine.serves()) {
      Event event = new Event.AttributeChanged(machine.name(), agent.attribute(), value);
      if (removing.remove(new Instance(machine.name(), agent.resource()))) {
        machine.service().ask(new Command.SubmitEvent(event), reply -> {}); // Cancels the removal.
      }
      machine.service().happened(event);
    }
  }
}
