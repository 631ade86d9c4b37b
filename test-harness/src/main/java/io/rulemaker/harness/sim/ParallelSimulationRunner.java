package io.rulemaker.harness.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Runs the simulation for many seeds in parallel. */
public final class ParallelSimulationRunner {
  private ParallelSimulationRunner() {}

  /**
   * The results of a range of seeds.
   *
   * @param seeds the number of seeds run
   * @param failed the verdicts of the failed runs, in seed order
   */
  public record Result(long seeds, List<SimulationVerdict> failed) {}

  /**
   * Runs {@code count} seeds, starting at {@code first}.
   *
   * @param simulation runs the simulation for one seed
   * @param listener receives every verdict, in seed order
   */
  public static Result run(
      long first,
      long count,
      LongFunction<SimulationVerdict> simulation,
      Consumer<SimulationVerdict> listener) {
    List<SimulationVerdict> failed = new ArrayList<>();
    LongStream.range(first, first + count)
        .parallel()
        .mapToObj(simulation)
        .forEachOrdered(
            verdict -> {
              listener.accept(verdict);
              if (!verdict.clean()) {
                failed.add(verdict);
              }
            });
    return new Result(count, List.copyOf(failed));
  }
}
