package io.rulemaker.admin.analysis;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.rules.PolicySource;
import java.util.List;

/**
 * Finds a change that would let a cluster survive a failure. The result is null if there is none.
 *
 * @param cib the CIB before the failure
 * @param now the time of the failure, in epoch seconds
 * @param subject the node or resource that failed
 */
public record RemedyAnalysis(Element cib, long now, List<PolicySource> policies, String subject)
    implements Analysis<String> {

  @Override
  public String run() {
    try {
      return new FailureReport(
              Cibs.upgraded(cib), now, EffectivePolicies.of(policies), RuntimeFacts.UNKNOWN)
          .single(subject)
          .map(FailureForecast::remedy)
          .orElse(null);
    } catch (CibException e) {
      throw INVALID_CONFIGURATION.exception(e);
    }
  }
}
