package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.compare.BarChart.Bar;
import io.rulemaker.harness.lab.compare.Contender.Product;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Presents the results of the scale benchmarks. */
record ScaleReport(Results results) {
  private static final List<Metric> METRICS =
      Stream.concat(
              Metric.OPERATIONS.stream(), Stream.of(Metric.IDLE_CPU_PPM, Metric.IDLE_MEMORY_KIB))
          .toList();

  /** Returns a Markdown table for each measured cluster size. */
  String tables() {
    return ScaleCase.ALL.stream()
        .filter(size -> results.hasAny(size.benchmarks()))
        .map(size -> table(size).toString())
        .collect(Collectors.joining("\n"));
  }

  private Table table(ScaleCase size) {
    Optional<Series> own = results.of(size.benchmarks().get(0));
    Optional<Series> peer = results.of(size.benchmarks().get(1));
    Table table =
        new Table(List.of(size.title(), "Rulemaker", "Pacemaker", "Pacemaker ÷ Rulemaker"));
    for (Metric metric : METRICS) {
      String ratio = own.isEmpty() || peer.isEmpty() ? "" : ratio(peer.get(), own.get(), metric);
      table.add(List.of(metric.label, cell(own, metric), cell(peer, metric), ratio));
    }
    table.add(List.of("runs", runs(own), runs(peer)));
    return table;
  }

  private static String cell(Optional<Series> series, Metric metric) {
    return series.map(measured -> measured.headline(metric)).orElse("not measured");
  }

  private static String runs(Optional<Series> series) {
    return String.valueOf(series.map(measured -> measured.runs().size()).orElse(0));
  }

  private static String ratio(Series peer, Series own, Metric metric) {
    long divisor = own.median(metric).orElse(0L);
    if (divisor == 0 || own.timeouts(metric) > 0 || peer.median(metric).isEmpty()) {
      return "unknown";
    }
    double ratio = (double) peer.median(metric).orElseThrow() / divisor;
    return (peer.timeouts(metric) > 0 ? "at least " : "")
        + String.format(Locale.ROOT, "%.2f", ratio);
  }

  String plot() {
    BarChart chart = new BarChart(List.of(Product.RULEMAKER.label, Product.PACEMAKER.label));
    for (Metric metric : Metric.OPERATIONS) {
      List<Bar> bars = new ArrayList<>();
      for (ScaleCase size : ScaleCase.ALL) {
        size.benchmarks().forEach(benchmark -> bar(benchmark, metric).ifPresent(bars::add));
      }
      chart.addGroup(metric.label, bars);
    }
    return chart.svg();
  }

  private Optional<Bar> bar(ScaleBenchmark benchmark, Metric metric) {
    String product = benchmark.contender().product.label;
    String label = product + ", " + benchmark.size().nodes() + " × " + benchmark.size().resources();
    return results
        .of(benchmark)
        .flatMap(
            series ->
                series
                    .median(metric)
                    .map(ms -> new Bar(label, ms, series.headline(metric), Map.of(product, 1L))));
  }
}
