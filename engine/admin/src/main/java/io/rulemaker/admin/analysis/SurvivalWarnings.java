package io.rulemaker.admin.analysis;

import static io.rulemaker.analysis.report.SummarySection.count;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Finds the failures that a cluster no longer survives after a change. The result lists the first
 * few failures whose impact is worse than before, and counts the rest. It also reports if a limit
 * left failures unchecked, because the lack of a warning would suggest that the change is safe.
 */
public final class SurvivalWarnings {
  /** The maximum number of failures to simulate in a dry run, for which the user waits. */
  private static final int MAX_SIMULATED_FAILURES = 100;

  private static final long MAX_SIMULATION_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final int MAX_LINES = 3;
  private static final String SEE_FULL_REPORT = "; see 'rulemaker survive'";

  private SurvivalWarnings() {}

  /**
   * Returns one warning per line.
   *
   * @param state the cluster state before the change
   * @param changed the complete CIB after the change, in the latest schema
   */
  public static List<String> between(Reply.State state, Element changed) {
    try {
      return regressions(state, changed);
    } catch (PolicyFailure e) {
      return List.of(
          "Policy " + e.file() + " fails in a simulation and may be disabled: " + e.getMessage());
    }
  }

  /** Computes the warnings for loading policies. */
  public record OfPolicies(Reply.State state, List<PolicySource> policies)
      implements Analysis<List<String>> {
    @Override
    public List<String> run() {
      Element changed = Cibs.upgraded(state.cib().copy());
      policies.forEach(policy -> ConfiguredPolicies.put(changed.child("configuration"), policy));
      return between(state, changed);
    }
  }

  private static List<String> regressions(Reply.State state, Element changed) {
    long now = Cibs.nowSeconds();
    FailureReport after = report(state, changed, now, EffectivePolicies.after(state, changed));
    PolicySet active = EffectivePolicies.of(state.policies());
    FailureReport before = report(state, Cibs.upgraded(state.cib()), now, active);
    long begin = System.nanoTime();
    FailureReport.Regressions found =
        after.findRegressions(
            before, MAX_SIMULATED_FAILURES, () -> System.nanoTime() - begin < MAX_SIMULATION_NANOS);
    List<FailureForecast> worse = found.forecasts();
    List<String> lines =
        new ArrayList<>(worse.stream().limit(MAX_LINES).map(SurvivalWarnings::line).toList());
    List<String> stopped = new ArrayList<>(after.down());
    stopped.removeAll(before.idle());
    stopped.removeAll(before.down());
    if (!stopped.isEmpty()
        && !ConfiguredPolicies.of(changed).equals(ConfiguredPolicies.of(state.cib()))) {
      lines.add(0, "after this change, " + String.join(", ", stopped) + " would not run");
    }
    if (worse.size() > MAX_LINES) {
      int omitted = worse.size() - MAX_LINES;
      lines.add(count(omitted, "more failure") + " would have a worse impact" + SEE_FULL_REPORT);
    }
    if (!found.complete()) {
      lines.add("fault tolerance was checked for only some failures" + SEE_FULL_REPORT);
    }
    return lines;
  }

  private static FailureReport report(
      Reply.State state, Element cib, long now, PolicySet policies) {
    try {
      return new FailureReport(cib, now, policies, Survival.runtimeFacts(state));
    } catch (CibException e) {
      throw new IllegalStateException("Cannot read a CIB that passed validation", e);
    }
  }

  private static String line(FailureForecast forecast) {
    boolean stops = !forecast.stopped().isEmpty();
    return "after this change, "
        + String.join(", ", stops ? forecast.stopped() : forecast.multipleActive())
        + (stops ? " would stop if " : " could be active on several nodes if ")
        + forecast.failure();
  }
}
