package io.rulemaker.node.diagnostics;

import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.analysis.RemedyAnalysis;
import io.rulemaker.cib.Element;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.rules.PolicySource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the suggested fix for an incident in the background. Starting a worker process can take
 * many seconds on a busy host, and the recorder must keep polling: if the leader fails, all time
 * since the last poll is unobserved. Not thread-safe.
 */
final class IncidentRemedies {
  private static final Logger LOG = LoggerFactory.getLogger(IncidentRemedies.class);

  private final Analyzer analyzer;
  private final Supplier<List<PolicySource>> policies;
  private String incidentId;
  private CompletableFuture<String> remedy;

  IncidentRemedies(Analyzer analyzer, Supplier<List<PolicySource>> policies) {
    this.analyzer = analyzer;
    this.policies = policies;
  }

  /**
   * Returns an incident with its suggested fix, if it has one. Returns empty while the fix is being
   * computed; call this method again later.
   *
   * @param cib the CIB from before the incident; null if it is unknown
   */
  Optional<Incident> addTo(Incident incident, Element cib) {
    if (cib == null || incident.subject().isEmpty()) {
      return Optional.of(incident);
    }
    if (!incident.id().equals(incidentId)) {
      incidentId = incident.id();
      remedy =
          CompletableFuture.supplyAsync(
              () -> compute(incident, cib), task -> DaemonThread.begin(task, "incident-remedy"));
    }
    return remedy.isDone() ? Optional.of(incident.withRemedy(remedy.join())) : Optional.empty();
  }

  private String compute(Incident incident, Element cib) {
    try {
      return analyzer.run(
          new RemedyAnalysis(cib, incident.fromMs() / 1000, policies.get(), incident.subject()));
    } catch (RuntimeException e) {
      LOG.warn(
          "Cannot compute a suggested fix for incident {}; saving the report without one: {}",
          incident.id(),
          e.getMessage());
      return null;
    }
  }
}
