package io.rulemaker.harness.differential;

import io.rulemaker.analysis.report.ScoreFormatter;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.ArrayList;
import java.util.List;

/** Runs Rulemaker's scheduler so that its decision can be compared with {@code crm_simulate}. */
final class LocalSchedulerRunner {

  private static final Scheduler SCHEDULER = new Scheduler(PolicySet.builtIn()).forSanitizedInput();

  private LocalSchedulerRunner() {}

  /** Returns the decision for a CIB, using its {@code execution-date} as the current time. */
  static ComparableDecision decide(Element cib) throws CibException {
    List<String> lines = new ArrayList<>();
    Decision decision = decide(cib, lines);
    return ComparableDecision.of(GraphXml.text(decision.graph()), lines);
  }

  /** Returns the decision for a CIB, and adds its score lines to a list. */
  static Decision decide(Element cib, List<String> lines) throws CibException {
    Element upgraded = cib.copy();
    SchemaUpgrade.upgrade(upgraded, notice -> {});
    ScoreFormatter scores =
        new ScoreFormatter(/* scores= */ true, /* utilization= */ false, lines::add);
    long now = Long.parseLong(cib.get("execution-date"));
    return SCHEDULER.decide(SCHEDULER.observe(new ClusterSnapshot(upgraded, now)), scores);
  }
}
