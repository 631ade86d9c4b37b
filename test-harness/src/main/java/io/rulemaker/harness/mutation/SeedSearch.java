package io.rulemaker.harness.mutation;

import io.rulemaker.harness.sim.KnownDefect;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** Searches a range of seeds for the lowest one that fails with a mutant and passes without it. */
public final class SeedSearch {
  private final long first;
  private final long count;
  private final List<KnownDefect> known;
  private final Map<SeedRun, Boolean> baseline = new ConcurrentHashMap<>();

  /** A seed that notices a mutant, and the violation that it reports. */
  public record Finding(long seed, String problem) {}

  public SeedSearch(long first, long count, List<KnownDefect> known) {
    this.known = known;
    this.first = first;
    this.count = count;
  }

  /**
   * Runs the seeds on all cores. Returns an empty result if the mutant survives.
   *
   * @param classes the output of {@link MutantCompiler}
   * @param trace receives the events of the mutated runs; null to disable tracing
   */
  public Optional<Finding> search(Mutant mutant, Path classes, Consumer<String> trace)
      throws IOException {
    try (MutantClassLoader loader = new MutantClassLoader(mutant, classes)) {
      return lowest(
          seed -> {
            SeedRun run = SeedRun.of(mutant, seed);
            String problem = run.problemIn(loader, trace);
            String objection = problem == null ? null : objection(run, problem);
            if (objection != null && trace != null) {
              trace.accept("This violation does not count, because " + objection + ": " + problem);
            }
            return objection == null ? problem : null;
          });
    }
  }

  /** Returns why a violation does not show that the safeguard is missing; null if it does. */
  private String objection(SeedRun run, String problem) {
    if (problem.contains(": java.")) {
      return "it is an exception, not a failed check";
    }
    // A mutant changes the course of a run, which may then meet an unrelated defect.
    if (KnownDefect.explain(known, problem)) {
      return "failing-seeds.yaml lists its defect";
    }
    return passesUnmodified(run) ? null : "the seed also fails without the mutant";
  }

  private boolean passesUnmodified(SeedRun run) {
    return baseline.computeIfAbsent(run, same -> same.problem(null) == null);
  }

  /** Seeds start in ascending order and always finish, so timing does not affect the result. */
  private Optional<Finding> lowest(LongFunction<String> problemOf) {
    AtomicLong next = new AtomicLong(first);
    ConcurrentNavigableMap<Long, String> problems = new ConcurrentSkipListMap<>();
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(
            worker -> {
              while (problems.isEmpty()) {
                long seed = next.getAndIncrement();
                if (seed - first >= count) {
                  return;
                }
                String problem = problemOf.apply(seed);
                if (problem != null) {
                  problems.put(seed, problem);
                }
              }
            });
    return Optional.ofNullable(problems.firstEntry())
        .map(entry -> new Finding(entry.getKey(), entry.getValue()));
  }
}
