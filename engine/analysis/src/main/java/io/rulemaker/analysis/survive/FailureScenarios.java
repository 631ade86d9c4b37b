package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.simulate.ConnectivityAgent;
import io.rulemaker.analysis.simulate.Injection;
import io.rulemaker.analysis.verify.FenceRace;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Ticket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Enumerates the failure scenarios of a cluster. */
record FailureScenarios(
    Cluster cluster, RuntimeFacts facts, SurvivingVotes votes, ServiceFailures serviceFailures) {
  static final String SINGLE_LINK_FAILURE = "the only link between members fails";

  static final String FENCE_RACE = " lose contact and fence each other";

  /**
   * Returns the scenarios that need two failures: the loss of both links, and the loss of quorum.
   */
  List<FailureCase> doubleFailures() {
    List<FailureCase> failures = new ArrayList<>();
    if (facts.links() == 2) {
      failures.addAll(fenceRaces());
      failures.addAll(votes.partitionScenarios("both links between members fail"));
    }
    if (votes.nodes().size() > 2) {
      failures.add(SurvivingVotes.quorumLoss("quorum is lost"));
    }
    return failures;
  }

  List<FailureCase> all() {
    List<FailureCase> failures = new ArrayList<>();
    List<String> nodes = votes.nodes();
    nodes.forEach(node -> failures.add(powerFailure("node " + node, Set.of(node))));
    cluster.nodes.stream()
        .filter(node -> node.isExecutor() && node.online())
        .forEach(node -> failures.add(powerFailure("node " + node.name, Set.of(node.name))));
    nodes.forEach(node -> failures.add(standby(node)));
    if (facts.links() < 2) {
      failures.addAll(fenceRaces());
    }
    if (facts.links() == 1) {
      failures.addAll(votes.partitionScenarios(SINGLE_LINK_FAILURE));
    }
    if (votes.includesWitness()) {
      failures.add(
          FailureCase.ofNodes(
              "the witness fails", Set.of(SurvivingVotes.WITNESS), (cib, request) -> {}));
    }
    FailureDomains.of(cluster.cib.getOrCreateChild("configuration"), nodes)
        .forEach((domain, all) -> failures.add(powerFailure(domain, all)));
    ConnectivityAgent.of(cluster)
        .forEach(agent -> failures.addAll(new ConnectivityFailures(agent).on(nodes)));
    fenceDevices().forEach(device -> failures.add(withoutDevice(device)));
    failures.addAll(serviceFailures.all());
    for (Ticket ticket : cluster.tickets.values()) {
      if (ticket.granted()) {
        failures.add(
            new FailureCase(
                "ticket " + ticket.id() + " is revoked",
                (cib, request) ->
                    request.injections().of(Injection.TICKET_REVOKE).add(ticket.id())));
      }
    }
    return failures;
  }

  /** Returns the scenario in which two members power each other off, if that can happen. */
  private List<FailureCase> fenceRaces() {
    List<String> nodes = votes.nodes();
    if (nodes.size() != 2 || !votes.splitsInTwo(nodes.get(0))) {
      return List.of();
    }
    Node first = cluster.nodes.named(nodes.get(0));
    Node second = cluster.nodes.named(nodes.get(1));
    long priorityLeadMs =
        Integer.compare(first.prioritySum(), second.prioritySum())
            * cluster.options().priorityFencingDelayMs;
    return new FenceRace(cluster).isPossible(first, second, facts.fencingMs(), priorityLeadMs)
        ? List.of(
            FailureCase.ofPowerFailure(String.join(" and ", nodes) + FENCE_RACE, Set.copyOf(nodes)))
        : List.of();
  }

  private static FailureCase powerFailure(String subject, Set<String> nodes) {
    return FailureCase.ofPowerFailure(subject + " loses power", nodes);
  }

  private static FailureCase standby(String node) {
    return new FailureCase(
        "node " + node + " stays in standby",
        Set.of(node),
        (cib, request) -> new StatusDocument(cib).nodeState(node).setAttribute("standby", "on"));
  }

  private List<String> fenceDevices() {
    return cluster.primitives().stream()
        .filter(primitive -> primitive.config.fenceDevice())
        .map(primitive -> InstanceIds.stripInstanceNumber(primitive.id))
        .distinct()
        .toList();
  }

  private static FailureCase withoutDevice(String device) {
    return FailureCase.ofServices(
        "fence device " + device + " fails",
        Set.of(device),
        Set.of(),
        (cib, request) -> disable(device, cib));
  }

  private static void disable(String device, Element cib) {
    for (Element primitive : cib.child("configuration").descendants("primitive")) {
      if (device.equals(primitive.id())) {
        Element meta = primitive.add("meta_attributes", device + "-lost");
        meta.addPair(device + "-lost-role", "target-role", "Stopped");
      }
    }
  }
}
