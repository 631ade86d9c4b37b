package io.rulemaker.harness.lab.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The performance page, its plots and the results file from which they are generated. On the page,
 * only the regions between {@code <!-- generated: NAME -->} and {@code <!-- end -->} are replaced.
 *
 * @param checkout the root directory of the repository
 */
record PerformancePage(Path checkout) {
  private static final String END = "<!-- end -->";

  private Path file(String name) {
    return checkout.resolve("docs/design").resolve(name);
  }

  private Path resultsFile() {
    return file("performance/results.json");
  }

  Results results() throws IOException {
    return Results.read(resultsFile());
  }

  /** Replaces the series of one benchmark in the results file, and regenerates the page. */
  void save(String id, Series series) throws IOException {
    Results results = results();
    results.series().put(id, series);
    Map<Path, String> generated = generate(results); // Fails before any file has changed.
    results.write(resultsFile());
    write(generated);
  }

  void regenerate() throws IOException {
    write(generate());
  }

  private static void write(Map<Path, String> files) throws IOException {
    for (Map.Entry<Path, String> file : files.entrySet()) {
      Files.writeString(file.getKey(), file.getValue());
    }
  }

  /** Returns the content that the page and the plots must have. */
  Map<Path, String> generate() throws IOException {
    return generate(results());
  }

  private Map<Path, String> generate(Results results) throws IOException {
    FailoverReport failover = new FailoverReport(results);
    ScaleReport scale = new ScaleReport(results);
    String page = Files.readString(file("performance.md"));
    page = replace(page, "failover", failover.tables());
    page = replace(page, "softdog", SoftdogBenchmark.table(results).toString());
    page = replace(page, "recovery", RecoveryBenchmark.table(results).toString());
    page = replace(page, "scale", scale.tables());
    page = replace(page, "conditions", conditions(results).toString());
    return Map.of(
        file("performance.md"), page,
        file("performance/failover.svg"), failover.plot(),
        file("performance/scale.svg"), scale.plot());
  }

  private static String replace(String page, String region, String content) throws IOException {
    String marker = "<!-- generated: " + region + " -->";
    int begin = page.indexOf(marker);
    int end = page.indexOf(END, begin);
    if (begin < 0 || end < 0) {
      throw new IOException("the performance page has no region '" + marker + "'");
    }
    return page.substring(0, begin) + marker + "\n\n" + content + "\n" + page.substring(end);
  }

  /** Returns a row for each group of series with the same section, date, commit and machine. */
  private static Table conditions(Results results) {
    Table table =
        new Table(
            List.of("section", "date", "commit", "machine", "series", "load average", "busy"));
    Map<String, List<Conditions>> groups =
        results.series().entrySet().stream()
            .collect(
                Collectors.groupingBy(
                    entry -> group(entry.getKey(), entry.getValue().conditions()),
                    TreeMap::new,
                    Collectors.mapping(
                        entry -> entry.getValue().conditions(), Collectors.toList())));
    groups.forEach((group, members) -> table.add(row(group, members)));
    return table;
  }

  private static String group(String id, Conditions conditions) {
    return String.join(
        "\t", id.split("/")[0], conditions.date(), conditions.commit(), conditions.machine());
  }

  private static List<String> row(String group, List<Conditions> members) {
    DoubleSummaryStatistics load =
        members.stream().mapToDouble(Conditions::loadAverage).summaryStatistics();
    List<String> row = new ArrayList<>(List.of(group.split("\t")));
    row.add(String.valueOf(members.size()));
    row.add(String.format(Locale.ROOT, "%.1f to %.1f", load.getMin(), load.getMax()));
    row.add(String.valueOf(members.stream().filter(Conditions::busy).count()));
    return row;
  }
}
