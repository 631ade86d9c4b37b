package io.rulemaker.tools.cib;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.verify.ConfigurationVerifier;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the messages of {@code crm_verify} for a CIB that conforms to its schema.
 *
 * @param hasStatus whether the input had a status section; without one, node states are unknown
 * @param draft whether a client is still editing the CIB, and expects only Pacemaker's errors
 */
record Verification(Element cib, boolean hasStatus, boolean draft)
    implements Analysis<List<Finding>> {
  @Override
  public List<Finding> run() {
    Cluster cluster = Cibs.observe(cib);
    List<Finding> findings = new ArrayList<>();
    FindingSearch search = new FindingSearch(cib, cluster, findings);
    search.checkOptions();
    for (Problem problem : ConfigurationVerifier.verify(Cibs.upgraded(cib))) {
      findings.addAll(ProblemWording.of(problem, cluster.options().fencingEnabled, draft));
    }
    search.checkObjects(hasStatus);
    return findings;
  }
}
