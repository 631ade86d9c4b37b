package io.rulemaker.harness.differential;

import io.rulemaker.analysis.report.ScoreFormatter;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs Rulemaker's own scheduler for comparison with the peer. */
final class LocalSchedulerRunner {
  private static final Logger LOG = LoggerFactory.getLogger(LocalSchedulerRunner.class);

  private final Scheduler scheduler = new Scheduler(PolicySet.builtIn());

  /** Returns the decision for a CIB, computed as of its {@code execution-date}. */
  ComparableDecision decide(Element cib) throws CibException {
    List<String> lines = new ArrayList<>();
    Decision decision = decide(cib, lines);
    return ComparableDecision.of(CibWriter.write(GraphXml.write(decision.graph())), lines);
  }

  /**
   * The result of a scheduler run.
   *
   * @param cluster the cluster model, including all placements and actions
   * @param scores the score lines
   */
  record Decided(Cluster cluster, List<String> scores) {}

  /** Returns the decision for a CIB; empty if scheduling fails. */
  static Optional<Decided> decided(Element cib) {
    List<String> lines = new ArrayList<>();
    try {
      Decision decision = new LocalSchedulerRunner().decide(cib, lines);
      return Optional.of(new Decided(decision.cluster(), lines));
    } catch (CibException | RuntimeException e) {
      LOG.debug("The scheduler failed", e);
      return Optional.empty();
    }
  }

  private Decision decide(Element cib, List<String> lines) throws CibException {
    Element upgraded = cib.copy();
    SchemaUpgrade.upgrade(upgraded, notice -> {});
    ScoreFormatter scores = new ScoreFormatter(true, false, lines::add);
    long now = Long.parseLong(cib.get("execution-date"));
    return scheduler.decide(scheduler.observe(new ClusterSnapshot(upgraded, now)), scores);
  }
}
