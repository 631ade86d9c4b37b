package io.rulemaker.scenarios.invariant;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;

/**
 * The state of a simulated cluster between two steps. It is valid until the next step begins.
 *
 * @param observed the cluster as the leader sees it; in a partitioned cluster, the quorate leader
 * @param leader the name of that leader, or null if there is none
 */
public record ConvergedState(VirtualCluster virtual, Cluster observed, String leader) {

  /** Returns where services are actually running, which the leader may not know. */
  public ActualState actual() {
    return virtual.actualState();
  }

  /** Returns the names of all members, sorted. */
  public List<String> members() {
    return virtual.machines().stream().map(SimulatedMachine::name).toList();
  }

  /** Returns whether a node is a member whose node service is running. */
  public boolean isUp(String node) {
    return members().contains(node) && virtual.machine(node).serves();
  }

  /** Returns whether the leader considers a node online. */
  public boolean isOnline(String name) {
    Node node = observed.nodes.named(name);
    return leader != null && node != null && node.online();
  }

  /** Returns whether a node is in standby. */
  public boolean isStandby(String name) {
    Node node = observed.nodes.named(name);
    return node != null && node.standby();
  }

  /** Returns a permanent or transient node attribute, or null if it is not set. */
  public String attribute(String name, String attribute) {
    Node node = observed.nodes.named(name);
    return node == null ? null : node.attributes.get(attribute);
  }
}
