package io.rulemaker.analysis.survive;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.rules.PolicySet;
import java.util.List;

/** The forecasts for all single failures of a cluster in a test. */
record Forecasts(FailureReport report, List<FailureForecast> all) {
  static final long NOW = 1_800_000_000L;
  static final String THREE_NODES = "node n1\nnode n2\nnode n3\n";

  /** Analyzes a crmsh configuration in which the given members are down and fenced. */
  static Forecasts of(String text, String... down) throws CibException {
    FailureReport report = report(cib(text, down));
    return new Forecasts(report, report.singles());
  }

  static Element cib(String text, String... down) throws CibException {
    Element cib = ClusterReader.parse(text, "test", Status.NODES_UP);
    for (String node : down) {
      NodeState.of(cib, node).markAbsent(NodeState.Phase.DOWN);
    }
    return cib;
  }

  static FailureReport report(Element cib) throws CibException {
    return new FailureReport(cib, NOW, PolicySet.builtIn(), RuntimeFacts.UNKNOWN);
  }

  FailureForecast named(String failure) {
    return all.stream()
        .filter(each -> each.failure().equals(failure))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no forecast for '" + failure + "' in " + all));
  }

  List<String> stoppedIf(String failure) {
    return named(failure).stopped();
  }

  /** Returns the failures that are not survived. */
  List<String> outages() {
    return all.stream().filter(each -> !each.survived()).map(FailureForecast::failure).toList();
  }

  String verdict() {
    return report.verdict(all, "single failure").toString();
  }
}
