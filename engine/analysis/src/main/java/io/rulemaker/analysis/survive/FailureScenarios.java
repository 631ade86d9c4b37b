package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Ticket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Enumerates the failure scenarios of a cluster. */
final class FailureScenarios {
  static final String SINGLE_LINK_FAILURE = "the only link between members fails";

  /** Node attributes that describe a node's state rather than its location. */
  private static final Set<String> CONDITIONS =
      Set.of("standby", "maintenance", "terminate", "shutdown");

  private final Cluster cluster;
  private final int links;
  private final SurvivingVotes votes;
  private final ServiceFailures serviceFailures;

  /**
   * Creates the scenarios for a cluster.
   *
   * @param links the number of networks between members; 0 if unknown
   */
  FailureScenarios(
      Cluster cluster, int links, SurvivingVotes votes, ServiceFailures serviceFailures) {
    this.cluster = cluster;
    this.links = links;
    this.votes = votes;
    this.serviceFailures = serviceFailures;
  }

  /** Returns the scenarios that require two simultaneous failures of the same kind. */
  List<FailureCase> doubleFailures() {
    List<FailureCase> failures = new ArrayList<>();
    if (links == 2) {
      failures.addAll(votes.partitionScenarios("both links between members fail"));
    }
    if (votes.nodes().size() > 2) {
      failures.add(SurvivingVotes.lost("quorum is lost"));
    }
    return failures;
  }

  /** Returns all single-failure scenarios. */
  List<FailureCase> all() {
    List<FailureCase> failures = new ArrayList<>();
    List<String> nodes = votes.nodes();
    nodes.forEach(
        node ->
            failures.add(
                FailureCase.ofPowerFailure("node " + node + " loses power", Set.of(node))));
    nodes.forEach(node -> failures.add(standby(node)));
    if (links == 1) {
      failures.addAll(votes.partitionScenarios(SINGLE_LINK_FAILURE));
    }
    if (votes.includesWitness()) {
      failures.add(
          FailureCase.ofNodes(
              "the witness fails", Set.of(SurvivingVotes.WITNESS), (cib, request) -> {}));
    }
    failureDomains()
        .forEach(
            (place, all) -> failures.add(FailureCase.ofPowerFailure(place + " loses power", all)));
    PingTargets.of(cluster).forEach(targets -> failures.addAll(targets.failures(nodes)));
    fenceDevices().forEach(device -> failures.add(withoutDevice(device)));
    failures.addAll(serviceFailures.all());
    for (Ticket ticket : cluster.tickets.values()) {
      if (ticket.granted()) {
        failures.add(
            new FailureCase(
                "ticket " + ticket.id() + " is revoked",
                (cib, request) -> request.injections().ticketsRevoked().add(ticket.id())));
      }
    }
    return failures;
  }

  /**
   * Returns failure domains such as racks and sites: sets of at least two, but not all, nodes that
   * share an attribute value.
   */
  private Map<String, Set<String>> failureDomains() {
    Map<String, Set<String>> places = new TreeMap<>();
    List<String> online = votes.nodes();
    Element section = cluster.cib.getOrCreateChild("configuration").getOrCreateChild("nodes");
    for (Element node : section.children("node")) {
      for (Element set : node.children("instance_attributes")) {
        for (Element pair : set.children("nvpair")) {
          String name = pair.get("name", "");
          if (!CONDITIONS.contains(name) && online.contains(node.get("uname"))) {
            places
                .computeIfAbsent(name + " " + pair.get("value"), place -> new TreeSet<>())
                .add(node.get("uname"));
          }
        }
      }
    }
    places.values().removeIf(nodes -> nodes.size() < 2 || nodes.size() == online.size());
    return places;
  }

  private static FailureCase standby(String node) {
    return new FailureCase(
        "node " + node + " stays in standby",
        Set.of(node),
        (cib, request) ->
            StatusDocument.setTransientAttribute(
                new StatusDocument(cib).nodeState(node), "standby", "on"));
  }

  private List<String> fenceDevices() {
    return cluster.resources.stream()
        .flatMap(resource -> resource.primitives().stream())
        .filter(primitive -> primitive.config.fenceDevice())
        .map(primitive -> ServiceLocations.name(primitive.id))
        .distinct()
        .toList();
  }

  private static FailureCase withoutDevice(String device) {
    return FailureCase.ofServices(
        "fence device " + device + " fails",
        Set.of(device),
        Set.of(),
        (cib, request) ->
            cib.child("configuration")
                .walk(
                    element -> {
                      if (element.is("primitive") && device.equals(element.id())) {
                        element
                            .add(new Element("meta_attributes").set("id", device + "-lost"))
                            .add(
                                new Element("nvpair")
                                    .set("id", device + "-lost-role")
                                    .set("name", "target-role")
                                    .set("value", "Stopped"));
                      }
                    }));
  }
}
