package io.rulemaker.scenarios.invariant;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.explain.PlacementReasons;
import io.rulemaker.analysis.explain.ResourceExplanation;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.virtual.ActualState;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.ScoreListener;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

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
    for (Element state : StatusDocument.statesOf(cib)) {
      Node node = observed.nodes.named(state.get("uname", state.id()));
      state.removeChildren(child -> child.is("lrm"));
      if (node != null && node.available()) {
        state.set("in_ccm", Long.toString(now)).set("crmd", Long.toString(now));
        state.findAll(this::isRecoverableFailure).forEach(Element::detach);
      } else {
        state.set("in_ccm", "0").set("crmd", "0").set("join", "down").set("expected", "down");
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

  /** Returns the custom rules that keep a primitive down, or else the scheduler's reason. */
  String explain(String primitive) {
    Scheduler scheduler = new Scheduler(observed.policies);
    PlacementReasons reasons = new PlacementReasons();
    Cluster cluster = scheduler.observe(new ClusterSnapshot(observed.cib, now), reasons);
    Decision decision = scheduler.decide(cluster, ScoreListener.NONE);
    Set<String> rules = new TreeSet<>();
    String reason = "";
    Explainer explainer = new Explainer(decision, reasons);
    for (Primitive instance : cluster.primitives()) {
      if (ActualState.isInstanceOfResource(primitive, instance.id)) {
        reason = explainer.resource(instance).decision();
        addCustomRules(explainer.resource(instance.top()), rules);
      }
    }
    return rules.isEmpty() ? reason : String.join("; ", rules);
  }

  private void addCustomRules(ResourceExplanation explanation, Set<String> rules) {
    Set<Derivation> custom = observed.policies.user().orElseThrow().rules();
    explanation.nodes().stream()
        .filter(node -> node.obstacle().isEmpty())
        .flatMap(node -> node.contributions().stream())
        .filter(each -> each.score() < 0)
        .filter(each -> custom.stream().anyMatch(rule -> each.source().contains(rule.rule())))
        .forEach(each -> rules.add(each.source()));
    explanation.parts().forEach(part -> addCustomRules(part, rules));
  }
}
