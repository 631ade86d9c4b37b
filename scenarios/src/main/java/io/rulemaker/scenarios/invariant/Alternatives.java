package io.rulemaker.scenarios.invariant;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Predicts which services would run if the cluster were in a different situation. Services are
 * named as in {@link ServiceLocations}.
 *
 * @param now the leader's time, in epoch seconds
 */
record Alternatives(Cluster observed, long now) {
  private static final int MAX_TRANSITIONS = 4;
  private static final String FAIL_COUNT = "fail-count-";

  /** Returns the services that would run if the custom policies were removed. */
  Set<String> withoutPolicies() {
    return converge(observed.cib.copy(), PolicySet.builtIn());
  }

  /**
   * Returns the services that would run if the healthy nodes were restarted, with the same policies
   * and attributes, and all other nodes were off.
   */
  Set<String> onHealthyNodes() {
    Element cib = observed.cib.copy();
    for (NodeState state : NodeState.all(cib)) {
      Node node = observed.nodes.named(state.xml().get("uname", state.id()));
      state.removeHistories();
      if (node != null && node.available()) {
        state.xml().set("in_ccm", Long.toString(now)).set("crmd", Long.toString(now));
        state.xml().findAll(this::isRecoverableFailure).forEach(Element::detach);
      } else {
        state.markAbsent(NodeState.Phase.DOWN);
      }
    }
    return converge(cib, observed.policies);
  }

  /** Returns whether an attribute is a fail count that is too low to ban its resource. */
  private boolean isRecoverableFailure(Element pair) {
    String name = pair.get("name", "");
    if (!name.startsWith(FAIL_COUNT)) {
      return false;
    }
    Resource resource = observed.named(name.substring(FAIL_COUNT.length()).replaceFirst("#.*", ""));
    int threshold = resource == null ? 0 : resource.config.migrationThreshold();
    return Score.parse(pair.get("value", "")).orElse(0)
        < (threshold > 0 ? threshold : Score.INFINITY);
  }

  private Set<String> converge(Element cib, PolicySet policies) {
    cib.set("execution-date", Long.toString(now));
    SimulationRequest request = new SimulationRequest(SimulationRequest.Stage.STATUS, null);
    Simulation simulation =
        new Simulation(new Scheduler(policies), request, new SimulationListener() {}, now);
    try {
      Optional<Cluster> cluster = Optional.of(simulation.begin(cib));
      Set<String> running = Set.of();
      for (int i = 0; i <= MAX_TRANSITIONS && cluster.isPresent(); i++) {
        running = ServiceLocations.of(cluster.get()).keySet();
        cluster = simulation.advance(cluster.get());
      }
      return running;
    } catch (CibException e) {
      throw new IllegalStateException("Cannot reload a CIB that was already scheduled", e);
    }
  }

  /** Returns why a primitive is down. */
  String explain(String primitive) {
    Explainer explainer = Explainer.of(observed.cib, observed.policies, now);
    return explainer.outageCauses(List.of(primitive, ServiceLocations.promoted(primitive))).stream()
        .map(Cause::because)
        .findFirst()
        .orElse("its start is pending");
  }
}
