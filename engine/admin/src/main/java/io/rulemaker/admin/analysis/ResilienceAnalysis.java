package io.rulemaker.admin.analysis;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.analysis.survive.Progress;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.rules.PolicySource;
import java.util.List;

/** Simulates every single failure of the cluster in a scheduler input. */
public record ResilienceAnalysis(Element cib, List<PolicySource> policies, RuntimeFacts facts)
    implements Analysis<ResilienceSummary> {

  @Override
  public ResilienceSummary run() {
    return runReporting(Progress.NONE);
  }

  @Override
  public ResilienceSummary runReporting(Progress progress) {
    try {
      return new FailureReport(
              Cibs.upgraded(cib), Cibs.decisionTime(cib, 0), EffectivePolicies.of(policies), facts)
          .summary(progress);
    } catch (CibException e) {
      throw INVALID_CONFIGURATION.exception(e);
    }
  }
}
