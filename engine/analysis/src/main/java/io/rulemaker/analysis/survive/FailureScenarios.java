package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.simulate.ConnectivityAgent;
import io.rulemaker.analysis.simulate.Injection;
import io.rulemaker.analysis.verify.FenceRace;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Ticket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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
    List<String> hosts = onlineHosts();
    hosts.forEach(node -> failures.add(powerFailure("node " + node, Set.of(node))));
    hosts.stream()
        .map(FailureScenarios::powerFailureWithController)
        .filter(this::preventsFencing)
        .forEach(failures::add);
    nodes.forEach(node -> failures.add(standby(node)));
    if (facts.links() < 2) {
      failures.addAll(fenceRaces());
    }
    if (facts.links() == 1) {
      for (FailureCase partition : votes.partitionScenarios(SINGLE_LINK_FAILURE)) {
        boolean endsQuorum = partition.nodes().isEmpty();
        failures.add(endsQuorum ? partition.unless(Assumption.REDUNDANT_NETWORK) : partition);
      }
    }
    if (votes.includesWitness()) {
      failures.add(
          FailureCase.ofNodes(
              "the witness fails", Set.of(SurvivingVotes.WITNESS), (cib, request) -> {}));
    }
    failures.addAll(domainFailures(hosts));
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

  /** Returns the members and then the executors that are up. */
  private List<String> onlineHosts() {
    List<String> hosts = new ArrayList<>(votes.nodes());
    cluster.nodes.stream()
        .filter(node -> node.isExecutor() && node.online())
        .forEach(node -> hosts.add(node.name));
    return hosts;
  }

  /**
   * Returns the power failures of racks, rooms and sites. Omits a domain with all members, which no
   * cluster survives, and one whose failure equals that of its only host.
   */
  private List<FailureCase> domainFailures(List<String> hosts) {
    List<String> members =
        cluster.nodes.stream().filter(node -> !node.remote).map(node -> node.name).toList();
    List<FailureCase> failures = new ArrayList<>();
    FailureDomains.of(cluster.cib.getOrCreateChild("configuration"))
        .forEach(
            (domain, nodes) -> {
              Set<String> up = hosts.stream().filter(nodes::contains).collect(Collectors.toSet());
              FailureCase failure = powerFailure(domain, up).with(PowerLoss.ofDomain(nodes));
              if (!nodes.containsAll(members) && (up.size() > 1 || preventsFencing(failure))) {
                failures.add(failure);
              }
            });
    return failures;
  }

  private static FailureCase powerFailureWithController(String node) {
    String name = "node " + node + " and its management controller lose power";
    return FailureCase.ofPowerFailure(name, Set.of(node))
        .with(PowerLoss.ofHost(node))
        .unless(Assumption.REDUNDANT_POWER);
  }

  /** Returns whether a lost node cannot be fenced only because its devices lose power too. */
  private boolean preventsFencing(FailureCase failure) {
    FenceDeviceCoverage powered = failure.with(PowerLoss.NONE).remainingCoverage(cluster);
    FenceDeviceCoverage unpowered = failure.remainingCoverage(cluster);
    return cluster.options().fencingEnabled
        && failure.nodes().stream()
            .map(cluster.nodes::named)
            .anyMatch(node -> unpowered.isUnfenceable(node) && !powered.isUnfenceable(node));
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
