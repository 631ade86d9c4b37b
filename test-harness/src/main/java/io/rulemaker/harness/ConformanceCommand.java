package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.corpus.CaseResult;
import io.rulemaker.harness.corpus.Corpus;
import io.rulemaker.harness.corpus.CorpusCase;
import io.rulemaker.harness.corpus.CorpusReport;
import io.rulemaker.harness.corpus.CorpusRun;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the scheduler on recorded clusters and compares its decisions with the expected results. */
@Command(
    name = "conformance",
    mixinStandardHelpOptions = true,
    description = {
      "Run the scheduler on a corpus of recorded clusters, and compare its output with the"
          + " expected output.",
      "Exits with 0 if the summary, graph and scores of every case match, otherwise with 1."
    })
final class ConformanceCommand extends HarnessCommand implements Callable<Integer> {

  @ArgGroup(multiplicity = "1")
  private CorpusDirectory directory;

  /** The corpus directory, given either as an argument or as an option. */
  private static final class CorpusDirectory {
    @Parameters(
        index = "0",
        paramLabel = "DIR",
        description = "Corpus directory, containing xml/, summary/, exp/ and scores/.")
    private Path argument;

    @Option(
        names = "--cts",
        paramLabel = "DIR",
        description = "Corpus directory; an alternative to the DIR argument.")
    private Path option;

    Path get() {
      return argument != null ? argument : option;
    }
  }

  @Option(
      names = "--out",
      paramLabel = "OUTDIR",
      description =
          "Write the actual output of each case, and a table of results (levels.tsv), to this"
              + " directory.")
  private Path output;

  @Option(
      names = "--names",
      paramLabel = "FILE",
      description = "Run only the cases listed in this file, one per line.")
  private Path names;

  @Option(
      names = "--tiers",
      paramLabel = "1-5",
      description =
          "Run only the cases whose tier in the corpus's cases.tsv is this number or in this range.")
  private String tiers;

  @Option(
      names = "--show",
      paramLabel = "CASE",
      split = ",",
      description = "Run only these cases (comma-separated) and show the differences.")
  private List<String> shown;

  @Option(
      names = "--threads",
      defaultValue = "2",
      description = "Number of cases to run in parallel (default: ${DEFAULT-VALUE}).")
  private int threads;

  @Mixin private RangeChecks checks;

  ConformanceCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() throws Exception {
    checks.atLeast(1, "--threads");
    Corpus corpus = open(directory.get());
    List<CorpusCase> cases = select(corpus);
    long clockSeconds = System.currentTimeMillis() / 1000;
    long start = System.nanoTime();
    List<CaseResult> results =
        new CorpusRun(corpus, new Scheduler(PolicySet.builtIn()), clockSeconds).run(cases, threads);
    double seconds = (System.nanoTime() - start) / 1e9;
    CorpusReport report = new CorpusReport(results);
    if (output != null) {
      report.write(output);
    }
    if (shown != null) {
      results.forEach(result -> CorpusReport.details(result).forEach(console::line));
    } else {
      report.table().forEach(console::line);
      report.errors().forEach(console::line);
      console.line(String.format("%d cases in %.1f s", results.size(), seconds));
    }
    return exitCode(results.stream().allMatch(CaseResult::passesEverything));
  }

  private static Corpus open(Path directory) throws CommandFailure {
    try {
      return Corpus.open(directory);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING,
          "no corpus in '%s': expected xml/, summary/, exp/ and scores/".formatted(directory),
          e);
    }
  }

  private List<CorpusCase> select(Corpus corpus) throws CommandFailure {
    Set<String> wanted = selectedNames();
    int[] range = tierRange();
    List<CorpusCase> cases =
        corpus.cases().stream()
            .filter(c -> wanted == null || wanted.contains(c.name()))
            .filter(c -> c.tier() >= range[0] && c.tier() <= range[1])
            .toList();
    if (cases.isEmpty()) {
      throw new CommandFailure(ExitCodes.NO_SUCH_THING, "no corpus case matches the selection");
    }
    return cases;
  }

  private Set<String> selectedNames() throws CommandFailure {
    if (shown != null) {
      return Set.copyOf(shown);
    }
    if (names == null) {
      return null;
    }
    try {
      return Files.readAllLines(names).stream()
          .map(line -> line.strip().split("\\s+")[0])
          .collect(Collectors.toSet());
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, "cannot read the names in '" + names + "'", e);
    }
  }

  private int[] tierRange() throws CommandFailure {
    if (tiers == null) {
      return new int[] {Integer.MIN_VALUE, Integer.MAX_VALUE};
    }
    String[] ends = tiers.split("-", 2);
    try {
      return new int[] {Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])};
    } catch (NumberFormatException e) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "invalid --tiers '" + tiers + "': expected a number or a range such as 1-5",
          e);
    }
  }
}
