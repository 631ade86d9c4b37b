package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.controller.Members;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;

/**
 * Chooses the arguments of an admin operation. Related operations share a node and a service,
 * because most defects need several commands for the same object.
 *
 * @param cib the CIB that the operator has read, which may be outdated
 * @param versions the configuration versions that the contacted member has stored, newest first
 * @param service the ID of a primitive that is neither a fence device nor a connection
 */
record Targets(
    VirtualCluster cluster,
    RandomChoices random,
    Element cib,
    List<String> versions,
    SimulatedMachine machine,
    String service) {

  String node() {
    return machine.name();
  }

  List<String> nodes() {
    return List.of(node());
  }

  String anyNode() {
    return random.pick(cluster.all()).name();
  }

  /** Returns the node, or sometimes null, which selects all nodes. */
  String nodeOrAll() {
    return random.percent(70) ? node() : null;
  }

  /** Returns the service, or its group or clone. */
  String resource() {
    return random.percent(50) ? service : topLevelResource();
  }

  List<String> resources() {
    return List.of(resource());
  }

  /** Returns a {@link #resource}, or sometimes null, which selects all resources. */
  String resourceOrAll() {
    return random.percent(60) ? resource() : null;
  }

  /** Returns the group or clone of the service, or the service itself if it has none. */
  String topLevelResource() {
    Element primitive = primitive();
    return primitive == null || primitive.parent().is("resources")
        ? service
        : primitive.parent().id();
  }

  /** Returns a copy of the service's definition; null if it is not configured. */
  Element primitive() {
    return new ConfigurationEdit(cib).tree().findResource(service);
  }

  /** Returns a promotable clone; null if there is none. */
  String promotable() {
    return CibQueries.section(cib, "resources").children("clone").stream()
        .filter(ResourceEdits::isPromotable)
        .map(Element::id)
        .findFirst()
        .orElse(null);
  }

  String number() {
    return Integer.toString(random.between(1, 1_000));
  }

  boolean coin() {
    return random.percent(50);
  }

  /** Returns whether the other member of a two_node cluster lacks changes that the node has. */
  boolean isOutdatedPeer() {
    // The CIB has no member list until the members change.
    return Members.of(cib).map(Members::twoNode).orElse(cluster.quorum().twoNode())
        && machine.votes()
        && !MembershipChanger.isReplicated(cluster, machine);
  }
}
