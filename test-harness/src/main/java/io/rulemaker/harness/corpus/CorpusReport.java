package io.rulemaker.harness.corpus;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reports the results of a corpus run as tables, and writes the output of each case to files. */
public record CorpusReport(List<CaseResult> results) {
  /** Returns a table that counts cases, errors and passes per comparison level, for each tier. */
  public List<String> table() {
    Map<Integer, List<CaseResult>> byTier = new TreeMap<>();
    for (CaseResult result : results) {
      byTier.computeIfAbsent(result.corpusCase().tier(), t -> new ArrayList<>()).add(result);
    }
    List<String> lines = new ArrayList<>();
    StringBuilder title =
        new StringBuilder(String.format("%4s %6s %6s", "tier", "cases", "errors"));
    for (Level level : Level.values()) {
      title.append(String.format(" %5s", level.label()));
    }
    lines.add(title.toString());
    byTier.forEach((tier, cases) -> lines.add(row(Integer.toString(tier), cases)));
    lines.add(row("all", results));
    return lines;
  }

  private static String row(String name, List<CaseResult> cases) {
    long errors = cases.stream().filter(result -> result.output().error() != null).count();
    StringBuilder row = new StringBuilder(String.format("%4s %6d %6d", name, cases.size(), errors));
    for (Level level : Level.values()) {
      row.append(
          String.format(" %5d", cases.stream().filter(c -> c.verdict().passes(level)).count()));
    }
    return row.toString();
  }

  /** Returns the errors grouped by message, most frequent first, each with an example case. */
  public List<String> errors() {
    Map<String, List<String>> byLine = new TreeMap<>();
    for (CaseResult result : results) {
      String line = result.output().errorLine();
      if (line != null) {
        byLine.computeIfAbsent(line, l -> new ArrayList<>()).add(result.corpusCase().name());
      }
    }
    return byLine.entrySet().stream()
        .sorted(Comparator.comparingInt(error -> -error.getValue().size()))
        .map(
            e ->
                "%s x %s (e.g. %s)".formatted(e.getValue().size(), e.getKey(), e.getValue().get(0)))
        .toList();
  }

  /** Returns a report of one case's differences from the expected output, by level. */
  public static List<String> details(CaseResult result) {
    List<String> lines = new ArrayList<>();
    lines.add(result.corpusCase().name() + " (tier " + result.corpusCase().tier() + ")");
    if (result.output().error() != null) {
      lines.add(trace(result.output().error()));
    }
    for (Level level : Level.values()) {
      List<String> differences = result.verdict().differences().get(level);
      lines.add(
          String.format(
              "%-4s %s: %s", level.label(), level.meaning(), differences.isEmpty() ? "equal" : ""));
      differences.forEach(difference -> lines.add("       " + difference));
    }
    return lines;
  }

  /**
   * Writes NAME.summary, NAME.exp and NAME.scores for every case, NAME.error for each case with an
   * error, and levels.tsv, which lists the comparison levels that each case passed and failed.
   */
  public void write(Path directory) throws IOException {
    Files.createDirectories(directory);
    StringBuilder levels = new StringBuilder("name\ttier\tms\tpassed\tfailed\terror\n");
    for (CaseResult result : results) {
      String name = result.corpusCase().name();
      CaseOutput output = result.output();
      Files.writeString(directory.resolve(name + ".summary"), output.summary());
      Files.writeString(directory.resolve(name + ".exp"), output.graph());
      Files.writeString(directory.resolve(name + ".scores"), output.scores());
      Path error = directory.resolve(name + ".error");
      if (output.error() == null) {
        Files.deleteIfExists(error);
      } else {
        Files.writeString(error, trace(output.error()));
      }
      levels.append(levelsLine(result)).append('\n');
    }
    Files.writeString(directory.resolve("levels.tsv"), levels.toString());
  }

  private static String levelsLine(CaseResult result) {
    List<String> passed = new ArrayList<>();
    List<String> failed = new ArrayList<>();
    for (Level level : Level.values()) {
      (result.verdict().passes(level) ? passed : failed).add(level.label());
    }
    String error = result.output().errorLine();
    return String.join(
        "\t",
        result.corpusCase().name(),
        Integer.toString(result.corpusCase().tier()),
        Long.toString(result.milliseconds()),
        String.join(" ", passed),
        String.join(" ", failed),
        error == null ? "" : error);
  }

  private static String trace(Throwable error) {
    StringWriter text = new StringWriter();
    error.printStackTrace(new PrintWriter(text));
    return text.toString();
  }
}
