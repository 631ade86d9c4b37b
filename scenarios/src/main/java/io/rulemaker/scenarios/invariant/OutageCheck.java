package io.rulemaker.scenarios.invariant;

import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Invariant.NoNeedlessOutage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.Watcher;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Finds services that are down in a converged cluster although they could run.
 *
 * <p>A policy may exist in order to keep a service down, so "it would run without the policy" is
 * not enough. The outage is needless only if the same policies would run the service on a freshly
 * started cluster of the healthy nodes. A failover that a policy prevents also counts as intended.
 */
final class OutageCheck implements Watcher {
  private static final String EXPECTED = "no needless outage caused by ";

  private final NoNeedlessOutage invariant;
  private final Consumer<String> intendedOutages;
  private final Map<String, Set<String>> lastNodes = new HashMap<>();
  private final Set<String> leaving = new HashSet<>();

  /** The services that have not run since their node was lost. */
  private final Set<String> awaitingFailover = new HashSet<>();

  /** Creates a check that reports each service that policies keep down on purpose to a callback. */
  OutageCheck(NoNeedlessOutage invariant, Consumer<String> intendedOutages) {
    this.invariant = invariant;
    this.intendedOutages = intendedOutages;
  }

  @Override
  public void left(String node, MemberOutput.Leave leave) {
    if (leave.clean()) {
      leaving.add(node);
    }
  }

  @Override
  public void poweredOff(String node) {
    if (!leaving.remove(node)) {
      lost(node);
    }
  }

  private void lost(String node) {
    lastNodes.keySet().stream()
        .filter(service -> lastNodes.get(service).contains(node))
        .forEach(awaitingFailover::add);
  }

  Optional<Check> check(ConvergedState state) {
    Set<String> down = new TreeSet<>();
    for (String service : ServiceLocations.wanted(state.observed())) {
      Set<String> nodes =
          service.equals(primitive(service))
              ? state.actual().nodesOf(service)
              : state.actual().promotedNodesOf(primitive(service));
      if (nodes.isEmpty()) {
        down.add(service);
      } else {
        lastNodes.put(service, nodes);
        awaitingFailover.remove(service);
      }
    }
    state.members().stream().filter(n -> state.isUp(n) && !state.isOnline(n)).forEach(this::lost);
    if (down.isEmpty() || state.leader() == null) {
      return Optional.empty();
    }
    Cluster observed = state.observed();
    Map<String, Set<String>> believed = ServiceLocations.of(observed);
    Optional<Check> undetected = undetected(observed, down);
    down.removeAll(believed.keySet());
    if (undetected.isPresent() || down.isEmpty()) {
      return undetected;
    }
    long now = state.virtual().machine(state.leader()).wallMs() / 1000;
    Alternatives alternatives = new Alternatives(observed, now);
    List<Node> unclean = observed.nodes.stream().filter(Node::unclean).toList();
    return unclean.isEmpty()
        ? keptDown(alternatives, down, believed.keySet())
        : unfenced(alternatives, down, unclean);
  }

  /** Finds a failed service that the cluster reports as running because it is not monitored. */
  private Optional<Check> undetected(Cluster observed, Set<String> down) {
    Set<String> services = reportable(observed, down);
    for (Primitive instance : observed.primitives()) {
      String name = InstanceIds.stripInstanceNumber(instance.id);
      String service = instance.role() == Role.PROMOTED ? ServiceLocations.promoted(name) : name;
      Node node = instance.currentNode();
      if (services.contains(service) && node != null && node.online() && !isMonitored(instance)) {
        return violation(
            "a missing monitor",
            "%s has failed on %s, but no monitor detects it".formatted(service, node));
      }
    }
    return Optional.empty();
  }

  private static boolean isMonitored(Primitive instance) {
    return instance.operations.stream()
        .filter(OperationDefinition::isRecurringMonitor)
        .map(monitor -> Optional.ofNullable(monitor.role()).flatMap(Role::parse))
        .anyMatch(
            role -> role.equals(Optional.of(Role.PROMOTED)) == (instance.role() == Role.PROMOTED));
  }

  /** Finds a service whose failover waits for fencing that does not happen. */
  private Optional<Check> unfenced(
      Alternatives alternatives, Set<String> down, List<Node> unclean) {
    Cluster observed = alternatives.observed();
    if (!observed.quorate) {
      return Optional.empty();
    }
    Set<String> blocked = reportable(observed, down);
    Optional<Node> held = unclean.stream().filter(observed.fencingHeld::contains).findFirst();
    if (held.isPresent()) {
      blocked.retainAll(alternatives.withoutPolicies());
      return heldBack(observed, blocked, held.get());
    }
    blocked.retainAll(alternatives.onHealthyNodes());
    return blocked.isEmpty()
        ? Optional.empty()
        : violation(
            "failed fencing",
            "%s cannot start, because %s could not be fenced"
                .formatted(String.join(", ", blocked), unclean.get(0)));
  }

  /** Treats the outages that a fencing hold causes as intended, unless the service must run. */
  private Optional<Check> heldBack(Cluster observed, Set<String> blocked, Node node) {
    Set<String> needless = named(observed, invariant.mustRun(), blocked);
    if (needless.isEmpty()) {
      blocked.forEach(intendedOutages);
      return Optional.empty();
    }
    return causedByPolicy(needless, "the fencing of " + node + " is on hold");
  }

  /** Finds a service that would run without the policies, and whose outage appears unintended. */
  private Optional<Check> keptDown(
      Alternatives alternatives, Set<String> down, Set<String> running) {
    Cluster observed = alternatives.observed();
    if (observed.policies.user().isEmpty()) {
      return Optional.empty();
    }
    Set<String> byPolicy = new TreeSet<>(down);
    byPolicy.retainAll(alternatives.withoutPolicies());
    Set<String> suspects = reportable(observed, byPolicy);
    Set<String> needless = named(observed, invariant.mustRun(), suspects);
    if (needless.isEmpty() && !suspects.isEmpty()) {
      Set<String> fresh = alternatives.onHealthyNodes();
      Set<String> gained = new TreeSet<>(down);
      gained.retainAll(fresh);
      // A policy can make one service depend on another. The outage is therefore needless only if
      // the fresh cluster would keep all running services, and would not start any service that is
      // down for a valid reason.
      if (fresh.containsAll(running)
          && suspects.containsAll(gained)
          && Collections.disjoint(gained, awaitingFailover)) {
        needless = gained;
      }
    }
    if (needless.isEmpty()) {
      suspects.forEach(intendedOutages);
      return Optional.empty();
    }
    return causedByPolicy(needless, alternatives.explain(primitive(needless.iterator().next())));
  }

  private Optional<Check> causedByPolicy(Set<String> needless, String reason) {
    return violation(
        "a policy",
        "policies keep %s down%s"
            .formatted(String.join(", ", needless), reason.isEmpty() ? "" : ": " + reason));
  }

  private Set<String> reportable(Cluster observed, Set<String> services) {
    Set<String> reportable = new TreeSet<>(services);
    reportable.removeAll(named(observed, invariant.mayStop(), services));
    return reportable;
  }

  /** Returns the subset of {@code services} that belongs to the given resources. */
  private static Set<String> named(Cluster observed, List<String> resources, Set<String> services) {
    Set<String> primitives = new HashSet<>();
    resources.forEach(id -> primitives.addAll(CibQueries.primitives(observed.cib, id)));
    Set<String> named = new TreeSet<>(services);
    named.removeIf(service -> !primitives.contains(primitive(service)));
    return named;
  }

  private static String primitive(String service) {
    return service.replace(ServiceLocations.promoted(""), "");
  }

  private Optional<Check> violation(String cause, String actual) {
    return Optional.of(Check.failed(invariant.source().line(), EXPECTED + cause, actual));
  }
}
