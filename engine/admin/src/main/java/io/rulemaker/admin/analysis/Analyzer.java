package io.rulemaker.admin.analysis;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.analysis.survive.Progress;

/**
 * Runs analyses. The node service uses a worker process, so that an analysis cannot crash or block
 * the service.
 */
public interface Analyzer {

  /** Runs each analysis on the calling thread, without limits; for short-lived commands. */
  Analyzer IN_PROCESS = Analysis::run;

  /**
   * Runs an analysis and waits for its result.
   *
   * @throws AdminException if the analysis fails or exceeds a limit
   */
  <R> R run(Analysis<R> analysis);

  /** Like {@link #run}, and passes on the progress of the analysis if this analyzer receives it. */
  default <R> R runReporting(Analysis<R> analysis, Progress progress) {
    return run(analysis);
  }
}
