package io.rulemaker.harness.sim;

import java.util.Locale;

/**
 * The result of simulating one seed.
 *
 * @param seed the seed
 * @param problem the violation, in one line; null if there is none
 * @param atMs when it was found, in ms of virtual time since the start
 * @param defect the exception that caused the problem; null if there was none
 * @param summary a description of the run and its faults
 * @param again the arguments of {@code try} that reproduce the run
 */
public record SimulationVerdict(
    long seed, String problem, long atMs, Throwable defect, String summary, String again) {

  /** Returns whether there is no problem. */
  public boolean clean() {
    return problem == null;
  }

  /** Returns a one-line report. For a failed run it includes the command that reproduces it. */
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
        again,
        seed);
  }
}
