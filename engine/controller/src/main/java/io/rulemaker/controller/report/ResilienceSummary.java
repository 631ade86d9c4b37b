package io.rulemaker.controller.report;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.port.AnalysisResult;
import io.rulemaker.controller.status.NodeState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A summary of the failures that a cluster survives.
 *
 * @param version the version of the analyzed configuration, as {@code A.E}
 * @param basis identifies the analyzed state; see {@link #basisOf}
 * @param verdict whether the cluster survives every single failure
 * @param runtimeFacts the network and timing properties that the analysis assumed
 * @param simulatedFailures the number of simulated single failures
 * @param unsurvivedFailures the number of those failures that stop a service or may leave it
 *     multiple active
 * @param idle the services that were excluded from the analysis because they were not running
 * @param forecasts the consequences of the most severe failures, worst first
 */
public record ResilienceSummary(
    String version,
    String basis,
    SurvivalVerdict verdict,
    RuntimeFacts runtimeFacts,
    int simulatedFailures,
    int unsurvivedFailures,
    List<String> idle,
    List<FailureForecast> forecasts)
    implements AnalysisResult {

  public ResilienceSummary {
    Require.present(version, "version");
    Require.present(basis, "basis");
    Require.present(verdict, "verdict");
    Require.present(runtimeFacts, "runtimeFacts");
    idle = Require.all(idle, "idle");
    forecasts = Require.all(forecasts, "forecasts");
  }

  /** Returns the summary of a state that could not be analyzed. */
  public static ResilienceSummary unknown(Element cib, RuntimeFacts facts, String reason) {
    String version = CibVersion.of(cib).configuration();
    return new ResilienceSummary(
        version, basisOf(cib), SurvivalVerdict.unknown(reason), facts, 0, 0, List.of(), List.of());
  }

  /**
   * Returns a digest of the state whose change immediately invalidates a summary: the configuration
   * version, membership, fencing, standby, fail counts and tickets.
   */
  public static String basisOf(Element cib) {
    Set<String> facts = new TreeSet<>(Set.of(CibVersion.of(cib).configuration()));
    for (NodeState state : NodeState.all(cib)) {
      String node = state.name() + " ";
      // The fencing of a lost node changes only its expected state.
      facts.add(node + state.join() + " " + state.expected());
      if (state.isExpectedDown()) {
        continue; // Its attributes affect no decision, so no analysis would follow a change.
      }
      for (NodeState.Attribute pair : state.allAttributes()) {
        String name = pair.name();
        if (name.equals("standby") || name.startsWith("fail-count-")) {
          facts.add(node + name + "=" + pair.value());
        }
      }
    }
    for (Element tickets : cib.childrenOf("status", "tickets")) {
      tickets.children().forEach(ticket -> facts.add(ticket.id() + " " + ticket.get("granted")));
    }
    return Integer.toHexString(facts.toString().hashCode());
  }

  /**
   * Returns a command that would reduce the impact if the named node loses power or the named
   * resource fails; null if none is known.
   */
  public @Nullable String remedyFor(String subject) {
    Set<String> names =
        Set.of("node " + subject + " loses power", "resource " + subject + " fails once");
    return forecasts.stream()
        .filter(each -> names.contains(each.failure()))
        .findFirst()
        .map(FailureForecast::remedy)
        .orElse(null);
  }

  /**
   * Returns this summary with its verdict adjusted to the current, possibly newer, cluster state.
   */
  public ResilienceSummary asOf(Element cib, boolean quorate) {
    return with(
        !quorate
            ? SurvivalVerdict.NO_QUORUM
            : basis.equals(basisOf(cib))
                ? verdict
                : SurvivalVerdict.unknown("the latest change is still being analyzed"));
  }

  /** Returns this summary for a later state that is known to have the same forecasts. */
  public ResilienceSummary describing(Element cib) {
    return new ResilienceSummary(
        CibVersion.of(cib).configuration(),
        basisOf(cib),
        verdict,
        runtimeFacts,
        simulatedFailures,
        unsurvivedFailures,
        idle,
        forecasts);
  }

  public ResilienceSummary with(SurvivalVerdict current) {
    return new ResilienceSummary(
        version,
        basis,
        current,
        runtimeFacts,
        simulatedFailures,
        unsurvivedFailures,
        idle,
        forecasts);
  }
}
