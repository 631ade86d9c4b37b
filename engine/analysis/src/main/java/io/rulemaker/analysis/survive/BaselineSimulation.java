package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;

/**
 * Runs a simulated cluster until it converges, to get the baseline on which failures are simulated.
 */
final class BaselineSimulation {
  private final Scheduler scheduler;
  private final Element cib;
  private final long now;
  private final EstimatedDurations durations;

  /**
   * Creates an instance for one CIB.
   *
   * @param cib a CIB of the latest schema version; it is modified in place
   * @param now the time of all scheduler runs in epoch seconds
   */
  BaselineSimulation(Scheduler scheduler, Element cib, long now, EstimatedDurations durations) {
    this.scheduler = scheduler;
    this.cib = cib;
    this.now = now;
    this.durations = durations;
  }

  /** Runs the simulation and returns the converged cluster. */
  Cluster settle() {
    boolean[] history = new boolean[1];
    cib.getOrCreateChild("status").walk(each -> history[0] |= each.is("lrm_rsc_op"));
    Cluster observed = observe();
    resumeControl(observed, history[0] ? FailureCase.NOTHING : initialState(observed));
    if (!history[0] && measure(observe())) {
      resumeControl(observe(), FailureCase.NOTHING);
    }
    return observe();
  }

  private Cluster observe() {
    return scheduler.observe(new ClusterSnapshot(cib, now));
  }

  private void resumeControl(Cluster observed, FailureCase event) {
    new FailureSimulation(now, durations)
        .run(new SchedulerSession(scheduler), cib, observed, event);
  }

  /**
   * Returns the startup event for a cluster without history: it brings all nodes up and grants all
   * tickets.
   */
  private static FailureCase initialState(Cluster idle) {
    boolean down = idle.nodes.stream().noneMatch(node -> node.online());
    return new FailureCase(
        "nothing",
        (document, request) -> {
          idle.nodes.stream()
              .filter(node -> down && !node.remote)
              .forEach(node -> request.injections().nodesUp().add(node.name));
          document
              .getOrCreateChild("configuration")
              .getOrCreateChild("constraints")
              .children("rsc_ticket")
              .forEach(each -> request.injections().ticketsGranted().add(each.get("ticket", "")));
        });
  }

  /**
   * Sets the attributes that agents would set in a new cluster: every node reaches all ping
   * targets, and promotable instances are eligible for promotion. Returns whether any attribute was
   * set.
   */
  private boolean measure(Cluster observed) {
    List<PingTargets> pings = PingTargets.of(observed);
    List<String> nodes =
        observed.nodes.stream().filter(node -> node.online()).map(node -> node.name).toList();
    pings.forEach(targets -> targets.reached(cib, nodes, targets.hosts().size()));
    boolean any = !pings.isEmpty();
    StatusDocument status = new StatusDocument(cib);
    for (Resource resource : observed.resources) {
      if (resource instanceof Clone clone && clone.config.promotable()) {
        for (Primitive primitive : clone.primitives()) {
          for (Node node : primitive.seen.activeOn) {
            String score = "master-" + ServiceLocations.name(primitive.id);
            StatusDocument.setTransientAttribute(status.nodeState(node.name), score, "1");
            any = true;
          }
        }
      }
    }
    return any;
  }
}
