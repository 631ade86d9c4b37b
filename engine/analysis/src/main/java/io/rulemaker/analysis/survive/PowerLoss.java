package io.rulemaker.analysis.survive;

import io.rulemaker.scheduler.fence.DeviceResources;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The extent of a power failure, which determines the fence devices that fail with their targets.
 *
 * @param hosts the nodes that have no power at all, not even for their management controllers
 * @param domain the nodes of a rack, room or site that has no power; empty for single hosts
 */
record PowerLoss(Set<String> hosts, Set<String> domain) {
  static final PowerLoss NONE = new PowerLoss(Set.of(), Set.of());

  /** The agents of management controllers, which use the power supply of their host. */
  private static final Pattern MANAGEMENT_CONTROLLER =
      Pattern.compile(
          "fence_(ipmilan(plus)?|redfish|idrac|drac5?|ilo\\d?(_ssh)?|ilo_mp|imm|rsa|rsb|alom"
              + "|amt(_ws)?|crosslink)|(external/)?(ipmi|ipmilan|riloe|drac[35]|ibmrsa(-telnet)?)");

  /** The agents of power switches, blade chassis and single hypervisors, which are near a host. */
  private static final Pattern LOCAL_DEVICE =
      Pattern.compile(
          "fence_(apc(_snmp)?|cdu|cyberpower_ssh|eaton_(snmp|ssh)|emerson|eps|ipdu|lindypdu|netio"
              + "|raritan(_px3)?|tripplite_snmp|wti|bladecenter|hpblade|ibmblade|intelmodular"
              + "|ilo_moonshot|virsh|vbox)|apcmaster(snmp)?|external/(rackpdu|libvirt)");

  PowerLoss {
    hosts = Set.copyOf(hosts);
    domain = Set.copyOf(domain);
  }

  static PowerLoss ofHost(String node) {
    return new PowerLoss(Set.of(node), Set.of());
  }

  static PowerLoss ofDomain(Set<String> nodes) {
    return new PowerLoss(nodes, nodes);
  }

  PowerLoss and(PowerLoss other) {
    return new PowerLoss(
        FailureCase.union(hosts, other.hosts), FailureCase.union(domain, other.domain));
  }

  /** Returns the remedy if a device has no power to fence a target with; otherwise empty. */
  Optional<String> obstacle(Cluster cluster, Primitive device, Node target) {
    String agent = String.valueOf(device.config.agent().type());
    boolean unpowered =
        (hosts.contains(target.name) && MANAGEMENT_CONTROLLER.matcher(agent).matches())
            || (domain.contains(target.name)
                && LOCAL_DEVICE.matcher(agent).matches()
                && servesOnlyDomain(cluster, device));
    if (!unpowered) {
      return Optional.empty();
    }
    return Optional.of(
        ("device '%s' loses power with the node; add a second fencing level that does not share"
                + " its power supply, such as %s, or enable watchdog fencing")
            .formatted(
                DeviceResources.id(device), domain.isEmpty() ? "a power switch or SBD" : "SBD"));
  }

  private boolean servesOnlyDomain(Cluster cluster, Primitive device) {
    FenceDeviceCoverage coverage = new FenceDeviceCoverage(cluster);
    return cluster.nodes.stream()
        .filter(node -> !node.isGuest() && !domain.contains(node.name))
        .noneMatch(node -> coverage.devicesTargeting(node).contains(device));
  }
}
