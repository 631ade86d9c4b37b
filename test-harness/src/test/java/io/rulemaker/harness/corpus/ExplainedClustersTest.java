package io.rulemaker.harness.corpus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.explain.Standing;
import io.rulemaker.analysis.simulate.EffectiveTime;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.summary.TransitionSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the explanation of where a resource runs agrees with the simulated decision. */
@Tag("corpus")
class ExplainedClustersTest {
  private static final long CLOCK_SECONDS = 1_750_000_000L;

  @Test
  void explainedLocationsMatchSimulatedLocations() throws Exception {
    Corpus corpus = ConfiguredCorpus.open();
    List<String> differences = new ArrayList<>();
    int places = 0;
    for (CorpusCase each : corpus.cases()) {
      Element cib = CibReader.read(corpus.input(each));
      cib.getOrCreateChild("status");
      SchemaUpgrade.upgrade(cib, line -> {});
      Simulated simulated = Simulated.of(cib.copy(), each.time());
      Explainer explainer = Explainer.of(cib, PolicySet.builtIn(), simulated.now);
      ServiceLocations.causes(explainer)
          .forEach(cause -> assertFalse(cause.because().isEmpty(), each.name() + ": " + cause));
      explainer.decision().cluster().resources.forEach(explainer::resource);
      FenceDeviceCoverage reach = new FenceDeviceCoverage(explainer.decision().cluster());
      Set<String> fencedGuests = new TreeSet<>();
      boolean unfenced = false;
      for (TransitionSummary.Fencing fencing : explainer.decision().summary().fencings()) {
        unfenced |= reach.isUnfenceable(fencing.node());
        if (fencing.node().isGuest()) {
          fencedGuests.add(fencing.node().name);
        }
      }
      if (unfenced) {
        continue; // Skip the case: simulated fencing succeeds even without a suitable device.
      }
      Map<String, Set<String>> reported = new TreeMap<>();
      for (Resource resource : explainer.decision().cluster().resources) {
        if (isLeftPending(resource)) {
          continue;
        }
        Set<String> nodes = reported.computeIfAbsent(resource.id, id -> new TreeSet<>());
        for (Node node : explainer.decision().cluster().nodes) {
          Standing standing = explainer.on(resource, node);
          assertTrue(standing.runs() || !standing.points().isEmpty(), resource + " on " + node);
          if (standing.runs()) {
            nodes.add(node.name);
            places++;
          }
        }
      }
      reported.forEach(
          (resource, nodes) -> {
            Set<String> runs = new TreeSet<>(simulated.places.getOrDefault(resource, Set.of()));
            // Ignore fenced guest nodes: their resources are stopped but still appear in the
            // history.
            runs.removeAll(fencedGuests);
            nodes.removeAll(fencedGuests);
            if (!nodes.equals(runs)) {
              differences.add(
                  each.name()
                      + ": "
                      + resource
                      + " is explained on "
                      + nodes
                      + ", but runs on "
                      + runs);
            }
          });
    }
    assertTrue(places > 1000, places + " places");
    assertEquals(List.of(), differences, () -> String.join("\n", differences));
  }

  /**
   * Returns whether a resource has a pending start. The simulation does not complete such starts.
   */
  private static boolean isLeftPending(Resource resource) {
    return resource.primitives().stream().anyMatch(primitive -> primitive.seen.startPending());
  }

  /** Collects the nodes on which each resource runs after the simulated transition. */
  private static final class Simulated implements SimulationListener {
    final Map<String, Set<String>> places = new TreeMap<>();
    long now;

    static Simulated of(Element cib, String time) throws CibException {
      SimulationRequest request = new SimulationRequest(SimulationRequest.Stage.SIMULATE, time);
      Simulated simulated = new Simulated();
      new Simulation(new Scheduler(PolicySet.builtIn()), request, simulated, CLOCK_SECONDS)
          .run(cib);
      return simulated;
    }

    @Override
    public void current(Cluster cluster, EffectiveTime time) {
      now = time.epochSeconds();
    }

    @Override
    public void revised(Cluster cluster, EffectiveTime time) {
      for (Resource resource : cluster.resources) {
        Set<String> nodes = places.computeIfAbsent(resource.id, id -> new TreeSet<>());
        for (Primitive primitive : resource.primitives()) {
          primitive.seen.activeOn.forEach(node -> nodes.add(node.name));
        }
      }
    }
  }
}
