package io.rulemaker.node.worker;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.analysis.ResilienceAnalysis;
import io.rulemaker.analysis.survive.Progress;
import io.rulemaker.controller.port.TaskTimer;

/**
 * Runs the analyses that clients wait for. The failure analysis of a large cluster takes until the
 * time limit, so it has its own worker and delays neither explanations nor trial runs.
 */
public final class ClientAnalyzer implements Analyzer, AutoCloseable {
  private final Worker requests;
  private final Worker failures;

  /** Creates the workers without starting their processes. */
  public ClientAnalyzer(WorkerLimits limits, TaskTimer timers) {
    this.requests = new Worker(WorkerKind.REQUESTS, limits, timers);
    this.failures = new Worker(WorkerKind.FAILURES, limits, timers);
  }

  /** Returns the worker for all analyses but the failure analysis. */
  public Worker requests() {
    return requests;
  }

  @Override
  public <R> R run(Analysis<R> analysis) {
    return runReporting(analysis, Progress.NONE);
  }

  @Override
  public <R> R runReporting(Analysis<R> analysis, Progress progress) {
    return (analysis instanceof ResilienceAnalysis ? failures : requests)
        .runReporting(analysis, progress);
  }

  @Override
  public void close() {
    requests.close();
    failures.close();
  }
}
