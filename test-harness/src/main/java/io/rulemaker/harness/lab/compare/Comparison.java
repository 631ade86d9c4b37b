package io.rulemaker.harness.lab.compare;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.cluster.PacemakerStack;
import io.rulemaker.harness.lab.compare.Benchmark.Settings;
import io.rulemaker.harness.lab.compare.Contender.Product;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A selection of benchmarks, which are measured one after the other. */
public final class Comparison {
  /** How the results file and the performance page are updated after each benchmark. */
  public enum SaveMode {
    /** No file is changed. */
    NONE,
    /** The new runs replace the recorded runs of the benchmark. */
    REPLACE,
    /** The new runs are added to the recorded runs of the benchmark. */
    APPEND
  }

  private final List<Benchmark> benchmarks;

  private Comparison(List<Benchmark> benchmarks) {
    this.benchmarks = benchmarks;
  }

  /**
   * Selects the benchmarks that match a pattern. A pattern consists of the leading parts of {@code
   * SECTION/CASE/STACK}, in which {@code *} matches any text within a part.
   */
  public static Comparison select(List<String> patterns) throws CommandFailure {
    List<FailoverBenchmark> failovers =
        Stream.of(FailoverCase.values()).flatMap(each -> each.benchmarks().stream()).toList();
    List<Benchmark> all = new ArrayList<>(failovers);
    failovers.stream().map(FailoverBenchmark::tolerance).distinct().forEach(all::add);
    Stream.of(RecoveryBenchmark.Fault.values()).forEach(each -> all.addAll(each.benchmarks()));
    all.addAll(SoftdogBenchmark.ALL);
    ScaleCase.ALL.forEach(size -> all.addAll(size.benchmarks()));
    if (patterns.isEmpty()) {
      throw new CommandFailure(
          ExitCodes.USAGE, "No benchmark is selected. Use --list to print their names.");
    }
    for (String pattern : patterns) {
      if (all.stream().noneMatch(benchmark -> matches(pattern, benchmark))) {
        throw new CommandFailure(
            ExitCodes.USAGE,
            "No benchmark matches '%s'. Use --list to print their names.".formatted(pattern));
      }
    }
    all.removeIf(benchmark -> patterns.stream().noneMatch(pattern -> matches(pattern, benchmark)));
    return new Comparison(all);
  }

  private static boolean matches(String pattern, Benchmark benchmark) {
    return benchmark.id().matches(Pattern.quote(pattern).replace("*", "\\E[^/]*\\Q") + "(/.*)?");
  }

  /** Returns the names of the selected benchmarks. */
  public List<String> ids() {
    return benchmarks.stream().map(Benchmark::id).toList();
  }

  /** Returns whether a failover benchmark is selected. */
  public boolean hasFailovers() {
    return benchmarks.stream()
        .anyMatch(each -> each instanceof FailoverBenchmark || each instanceof SoftdogBenchmark);
  }

  /** Returns the reason why a selected peer cannot run on this machine; empty if all can. */
  public Optional<String> unmetRequirement() {
    if (uses(Product.KEEPALIVED) && !LabRequirements.has("keepalived")) {
      return Optional.of("'keepalived' is not installed (package keepalived)");
    }
    if (benchmarks.stream().anyMatch(ToleranceBenchmark.class::isInstance)
        && !LabRequirements.has("nft")) {
      return Optional.of("'nft' is not installed (package nftables)");
    }
    return uses(Product.PACEMAKER) ? PacemakerStack.unmetRequirement() : Optional.empty();
  }

  private boolean uses(Product product) {
    return benchmarks.stream().anyMatch(benchmark -> benchmark.contender().product == product);
  }

  /**
   * Measures the benchmarks, and continues after one has failed.
   *
   * @param launcher the {@code rulemaker} script of the checkout
   * @return whether all new runs completed within their time limits
   */
  public boolean run(
      String launcher, int runs, boolean showLogs, SaveMode mode, Consumer<String> report) {
    Settings settings = new Settings(launcher, runs, showLogs, report);
    boolean completed = true;
    for (Benchmark benchmark : benchmarks) {
      report.accept(benchmark.id());
      try {
        completed &= measure(benchmark, settings, mode);
      } catch (LabException e) {
        report.accept("  FAILED: " + e.getMessage());
        completed = false;
      }
    }
    return completed;
  }

  /** Measures and saves one benchmark, and returns whether none of its new runs timed out. */
  static boolean measure(Benchmark benchmark, Settings settings, SaveMode mode)
      throws LabException {
    PerformancePage page = new PerformancePage(Path.of(settings.launcher()).getParent());
    if (mode != SaveMode.NONE) {
      LabIo.get("update the performance page", page::generate); // Fail before a long measurement.
    }
    Conditions conditions = Conditions.before(page.checkout());
    Optional<Series> kept =
        mode == SaveMode.APPEND ? recorded(benchmark, page, conditions) : Optional.empty();
    List<Run> measured = benchmark.measure(settings);
    Series added = new Series(conditions.after(), measured);
    Series series = kept.map(earlier -> earlier.followedBy(added)).orElse(added);
    settings.report().accept("  median: " + medians(series));
    if (mode != SaveMode.NONE) {
      LabIo.run("save the results", () -> page.save(benchmark.id(), series));
    }
    return measured.stream().allMatch(run -> run.timedOut() == null);
  }

  /** Returns the recorded runs of a benchmark; fails if they are from another kind of machine. */
  private static Optional<Series> recorded(
      Benchmark benchmark, PerformancePage page, Conditions conditions) throws LabException {
    Optional<Series> series = LabIo.get("read the results", page::results).of(benchmark);
    if (series.isPresent()) {
      conditions.requireSameMachine(series.get().conditions());
    }
    return series;
  }

  private static String medians(Series series) {
    return Stream.of(Metric.values())
            .filter(metric -> series.median(metric).isPresent())
            .map(metric -> metric.label + " " + series.describe(metric))
            .collect(Collectors.joining(", "))
        + (series.conditions().busy() ? "; the machine was busy" : "");
  }
}
