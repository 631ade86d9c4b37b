package io.rulemaker.admin.analysis;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.analysis.survive.Progress;

/**
 * A computation that runs the scheduler or custom policies, and may therefore use unbounded time or
 * memory. An {@link Analyzer} may run it in another process. An implementation must therefore be a
 * record that contains all of its input, and the record and its result must be serializable as
 * JSON.
 *
 * @param <R> the type of the result
 */
public interface Analysis<R> {

  /**
   * Computes the result in this process. In a worker process, files and sockets are unavailable.
   *
   * @throws AdminException if the input is invalid
   */
  R run();

  /** Like {@link #run}. An analysis that takes long overrides this to report its progress. */
  default R runReporting(Progress progress) {
    return run();
  }
}
