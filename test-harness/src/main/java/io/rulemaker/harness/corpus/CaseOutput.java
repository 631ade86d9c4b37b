package io.rulemaker.harness.corpus;

/**
 * The output of simulating a case.
 *
 * @param summary the initial status, the transition summary, the executed actions, and the final
 *     status
 * @param graph the transition graph as XML; empty if the simulation failed before producing it
 * @param scores the sorted score lines; empty if the simulation failed before producing them
 * @param error the error, or null if there was none
 */
public record CaseOutput(String summary, String graph, String scores, Throwable error) {

  /** Returns the error as one line; null if there was none. */
  public String errorLine() {
    if (error == null) {
      return null;
    }
    StackTraceElement[] trace = error.getStackTrace();
    String at = trace.length == 0 ? "" : " at " + trace[0];
    return error.getClass().getSimpleName() + ": " + error.getMessage() + at;
  }
}
