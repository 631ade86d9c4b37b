package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.compare.BarChart.Bar;
import io.rulemaker.harness.lab.compare.Contender.Product;
import io.rulemaker.harness.lab.compare.FailoverCase.Fencing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Presents the results of the failover benchmarks. */
record FailoverReport(Results results) {
  private static final String NOT_MEASURED = "not measured";
  private static final String NOT_SPLIT = "not split";

  /** Returns a Markdown table for each measured case. */
  String tables() {
    return measuredCases().stream()
        .map(failover -> "**" + failover.title + "**\n\n" + table(failover))
        .collect(Collectors.joining("\n"));
  }

  private List<FailoverCase> measuredCases() {
    return Stream.of(FailoverCase.values())
        .filter(failover -> results.hasAny(failover.benchmarks()))
        .toList();
  }

  private Table table(FailoverCase failover) {
    List<String> header = new ArrayList<>(List.of("stack", "downtime"));
    Metric.TOLERANCES.forEach(metric -> header.add(metric.label));
    header.addAll(List.of("range", "runs"));
    columns(failover).forEach(metric -> header.add(metric.label));
    Table table = new Table(header);
    for (FailoverBenchmark benchmark : failover.benchmarks()) {
      results.of(benchmark).ifPresent(series -> table.add(row(benchmark, series)));
    }
    return table;
  }

  private static List<Metric> columns(FailoverCase failover) {
    return Stream.concat(Metric.PHASES.stream(), Stream.of(Metric.OWN_TIME_MS))
        .filter(metric -> failover != FailoverCase.MOVE)
        .filter(metric -> metric != Metric.FENCING_MS || failover.fencing != Fencing.NONE)
        .toList();
  }

  private List<String> row(FailoverBenchmark benchmark, Series series) {
    List<String> row = new ArrayList<>();
    row.add(benchmark.label());
    row.add(series.headline(Metric.DOWNTIME_MS));
    Optional<Series> tolerance = results.of(benchmark.tolerance());
    for (Metric metric : Metric.TOLERANCES) {
      row.add(tolerance.map(it -> it.headline(metric)).orElse(NOT_MEASURED));
    }
    row.add(series.range(Metric.DOWNTIME_MS));
    row.add(String.valueOf(series.runs().size()));
    if (benchmark.contender().product != Product.KEEPALIVED) {
      columns(benchmark.failover()).forEach(metric -> row.add(series.describe(metric)));
    }
    return row;
  }

  String plot() {
    BarChart chart =
        new BarChart(
            Stream.concat(Metric.PHASES.stream().map(phase -> phase.label), Stream.of(NOT_SPLIT))
                .toList());
    for (FailoverCase failover : measuredCases()) {
      List<Bar> bars = new ArrayList<>();
      for (FailoverBenchmark benchmark : failover.benchmarks()) {
        results.of(benchmark).ifPresent(series -> bars.add(bar(benchmark, series)));
      }
      chart.addGroup(failover.title, bars);
    }
    return chart.svg();
  }

  private static Bar bar(FailoverBenchmark benchmark, Series series) {
    long downtime = series.median(Metric.DOWNTIME_MS).orElseThrow();
    Map<String, Long> shares = new HashMap<>();
    for (Metric phase : Metric.PHASES) {
      series.median(phase).ifPresent(ms -> shares.put(phase.label, ms));
    }
    if (shares.isEmpty() || shares.size() < columns(benchmark.failover()).size() - 1) {
      long known = shares.values().stream().mapToLong(Long::longValue).sum();
      shares.put(NOT_SPLIT, Math.max(0, downtime - known));
    }
    return new Bar(benchmark.label(), downtime, series.headline(Metric.DOWNTIME_MS), shares);
  }
}
