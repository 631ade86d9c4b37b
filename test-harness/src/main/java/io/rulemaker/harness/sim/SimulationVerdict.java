package io.rulemaker.harness.sim;

import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.VirtualCluster;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The result of simulating one seed.
 *
 * @param problem the violation, in one line; null if there is none
 * @param atMs when the violation was found, in ms of virtual time since the start
 * @param defect the exception that caused the problem; null if there was none
 * @param summary a description of the run and its faults
 * @param arguments the arguments of {@code try} that reproduce the run
 * @param refusals the number of actions that the exclusion check refused, by cause
 */
public record SimulationVerdict(
    long seed,
    String problem,
    long atMs,
    Throwable defect,
    String summary,
    String arguments,
    Map<String, Integer> refusals) {
  /** Runs a simulation of a cluster, and reports any violation or exception as the problem. */
  static SimulationVerdict of(
      long seed,
      String arguments,
      VirtualCluster cluster,
      Runnable simulation,
      Supplier<String> summary) {
    RefusalCounter refusals = new RefusalCounter(cluster.actualState());
    cluster.watch(refusals);
    String problem = null;
    Throwable defect = null;
    try {
      simulation.run();
    } catch (InvariantViolation e) {
      problem = e.getMessage();
      defect = e.getCause();
    } catch (RuntimeException | StackOverflowError e) {
      problem = "unexpected exception: " + e;
      defect = e;
    }
    long atMs = cluster.trace().sinceStartMs();
    return new SimulationVerdict(
        seed, problem, atMs, defect, summary.get(), arguments, refusals.counts());
  }

  public boolean clean() {
    return problem == null;
  }

  /**
   * Returns a one-line report. For a failed run, the report includes the command to reproduce the
   * failure.
   */
  public String line() {
    if (clean()) {
      return String.format(Locale.ROOT, "seed %d: passed; %s", seed, summary);
    }
    return String.format(
        Locale.ROOT,
        "seed %d: at %.3f s: %s; %s; reproduce with: ./rulemaker try %s --seed %d --trace",
        seed,
        atMs / 1000.0,
        problem,
        summary,
        arguments,
        seed);
  }
}
