package io.rulemaker.cli;

import io.rulemaker.admin.analysis.PolicyComparison;
import io.rulemaker.analysis.survive.DecisionDifference;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the decisions of a running Pacemaker cluster with Rulemaker's decisions. */
@Command(
    name = "compare",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Compare scheduling decisions with Pacemaker's. Uses the scheduler inputs that"
          + " Pacemaker saves and lists each decision that differs. Changes nothing.",
      "Lines with - are actions of Pacemaker only; lines with + are actions of" + " Rulemaker only."
    },
    exitCodeList = {
      "0:all decisions match",
      "1:some decisions differ",
      "65:an input cannot be read",
      "105:no input was found, or crm_simulate is not installed"
    })
final class CompareCommand implements Callable<Integer> {
  private static final long PAUSE_MS = 1_000;

  private final Console console;

  @Mixin private Output output;
  private final Map<Path, Long> seen = new HashMap<>();
  private int decisions;
  private final List<PolicyComparison.Difference> differences = new ArrayList<>();

  @Parameters(
      arity = "0..*",
      paramLabel = "FILE|DIRECTORY",
      description = "Scheduler input files or directories (default: /var/lib/pacemaker/pengine).")
  private List<Path> inputs = List.of(Path.of("/var/lib/pacemaker/pengine"));

  @Option(
      names = "--follow",
      description = "Keep comparing each new decision on this host until interrupted.")
  private boolean follow;

  CompareCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CommandFailure, CibException {
    if (follow) {
      output.requireText();
    }
    output.rejectXml();
    do {
      for (Path file : fresh()) {
        compare(file);
      }

    } while (follow && pause());
    if (decisions == 0) {
      throw new CommandFailure(ExitCodes.NO_SUCH_THING, "No scheduler input found in " + inputs);
    }
    output.progress(differences.size() + " of " + decisions + " decisions differ");
    output.show(new PolicyComparison(decisions, differences));
    return differences.isEmpty() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  private static boolean pause() {
    try {
      Thread.sleep(PAUSE_MS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns the input files written since the last call, oldest first. */
  private List<Path> fresh() throws CommandFailure {
    List<Path> files = new ArrayList<>();
    for (Path input : inputs) {
      try {
        files.addAll(Files.isDirectory(input) ? PolicyComparison.inputs(input) : List.of(input));
      } catch (IOException e) {
        throw new CommandFailure(ExitCodes.BAD_INPUT, "Cannot read '" + input + "': " + e, e);
      }
    }
    files.removeIf(file -> Long.valueOf(file.toFile().lastModified()).equals(seen.get(file)));
    files.forEach(file -> seen.put(file, file.toFile().lastModified()));
    return files;
  }

  private void compare(Path file) throws CommandFailure, CibException {
    List<String> theirs = theirs(file);
    if (theirs == null) {
      console.error("rulemaker: skipped '" + file + "': crm_simulate rejected it");
      return;
    }
    DecisionDifference difference = DecisionDifference.of(theirs, ours(file));
    decisions++;
    if (!difference.none()) {
      differences.add(
          new PolicyComparison.Difference(
              file.getFileName().toString(), difference.onlyThen(), difference.onlyNow()));
      output.progress(file.getFileName() + ":");
      difference.onlyThen().forEach(line -> output.progress("  - " + line));
      difference.onlyNow().forEach(line -> output.progress("  + " + line));
    } else if (follow) {
      output.progress(file.getFileName() + ": identical, " + theirs.size() + " actions");
    }
  }

  private static List<String> ours(Path file) throws CibException {
    Element cib = ClusterReader.read(file, ClusterReader.Status.NONE);
    SchemaUpgrade.upgrade(cib, notice -> {});
    long now = PolicyComparison.decidedAt(cib, file);
    return new Scheduler(PolicySet.builtIn())
        .schedule(new ClusterSnapshot(cib, now)).summary().lines().stream()
            .map(String::strip)
            .toList();
  }

  /**
   * Returns the lines that {@code crm_simulate} prints below "Transition Summary", or null if it
   * rejects the input.
   */
  private static List<String> theirs(Path file) throws CommandFailure {
    try {
      Process process =
          new ProcessBuilder("crm_simulate", "--run", "--xml-file", file.toString())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.waitFor() != 0
          ? null
          : text.lines()
              .dropWhile(line -> !line.startsWith("Transition Summary"))
              .skip(1)
              .filter(line -> line.startsWith("  * "))
              .map(line -> line.substring("  * ".length()).strip())
              .toList();
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING,
          "Cannot run crm_simulate: install the package pacemaker-cli-utils",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(ExitCodes.TIMEOUT, "interrupted", e);
    }
  }
}
