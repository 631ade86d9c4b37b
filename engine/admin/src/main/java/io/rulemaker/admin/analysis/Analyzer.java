package io.rulemaker.admin.analysis;

import io.rulemaker.admin.common.AdminException;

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
}
