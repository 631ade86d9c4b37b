package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.simulate.Injection;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;

/**
 * Runs a simulated cluster until it converges, to get the baseline on which failures are simulated.
 *
 * @param cib a CIB of the latest schema version; it is modified in place
 * @param now the time of all scheduler runs in epoch seconds
 */
record BaselineSimulation(
    Scheduler scheduler, Element cib, long now, EstimatedDurations durations) {

  /** Runs the simulation and returns the converged cluster. */
  Cluster converge() {
    boolean hasHistory = hasHistory();
    if (!hasHistory && new WatchdogOptions(ClusterProperties.of(cib, now)::value).isEnabled()) {
      // The leader sets this property once the members have armed their watchdogs.
      Element armed = new ConfigurationEdit(cib).property("have-watchdog", "true").result();
      cib.child("configuration").detach();
      cib.insert(0, armed);
    }
    Cluster observed = observe();
    simulate(observed, hasHistory ? FailureCase.NOTHING : initialState(observed));
    return observe();
  }

  /** Returns the nodes that are lost and not yet fenced. Call before {@link #converge}. */
  List<String> unfencedNodes() {
    return hasHistory()
        ? observe().nodes.stream()
            .filter(node -> node.unclean() && !node.isGuest())
            .map(node -> node.name)
            .toList()
        : List.of();
  }

  /** Returns whether agents have run. Call before {@link #converge}. */
  boolean hasHistory() {
    return !cib.getOrCreateChild("status").descendants("lrm_rsc_op").isEmpty();
  }

  private Cluster observe() {
    return scheduler.observe(new ClusterSnapshot(cib, now));
  }

  private void simulate(Cluster observed, FailureCase event) {
    new FailureSimulation(now, durations)
        .run(new SchedulerSession(scheduler), cib, observed, event);
  }

  /** Creates the startup event of a new cluster: all nodes come up and all tickets are granted. */
  private static FailureCase initialState(Cluster idle) {
    boolean down = idle.nodes.stream().noneMatch(node -> node.online());
    return new FailureCase(
        "nothing",
        (document, request) -> {
          if (down) {
            document.set("have-quorum", "1");
          }
          idle.nodes.stream()
              .filter(node -> down && !node.dependsOnConnection())
              .forEach(node -> request.injections().of(Injection.NODE_UP).add(node.name));
          for (Element constraint : document.descendants("rsc_ticket")) {
            request.injections().of(Injection.TICKET_GRANT).add(constraint.get("ticket", ""));
          }
        });
  }
}
