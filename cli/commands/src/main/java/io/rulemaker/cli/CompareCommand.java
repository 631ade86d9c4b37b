package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.analysis.PolicyComparison;
import io.rulemaker.admin.analysis.PolicyComparison.Difference;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.analysis.survive.DecisionDifference;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.PacemakerPrograms;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.process.ConfinedProgram;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the decisions of a running Pacemaker cluster with Rulemaker's decisions. */
@Command(
    name = "compare",
    description = {
      "Compare scheduling decisions with Pacemaker's. Uses the scheduler inputs that Pacemaker"
          + " saves and lists each decision that differs. Changes nothing.",
      "Actions marked - are scheduled only by Pacemaker; actions marked + only by Rulemaker."
    },
    exitCodeList = {
      "0:all decisions match",
      "1:some decisions differ",
      "65:a scheduler input cannot be read",
      "105:no scheduler input was found, or Pacemaker's crm_simulate is not installed"
    })
final class CompareCommand implements Callable<Integer> {
  private static final int TIMEOUT_SECONDS = 600;

  private static final long POLL_INTERVAL_MS = 1_000;

  @Mixin private Output output;
  private final Map<Path, Long> modifiedMs = new HashMap<>();
  private final Set<String> confinementGaps = new HashSet<>();
  private int decisions;
  private final List<Difference> differences = new ArrayList<>();

  @Parameters(
      arity = "0..*",
      paramLabel = "FILE|DIRECTORY",
      description =
          "Pacemaker's saved scheduler inputs, as files or directories (default:"
              + " /var/lib/pacemaker/pengine).")
  private List<Path> inputs = List.of(Path.of("/var/lib/pacemaker/pengine"));

  @Option(
      names = "--follow",
      description =
          "Watch for new scheduler inputs and compare each one until interrupted. With --json,"
              + " print one document per decision.")
  private boolean follow;

  @Override
  public Integer call() throws CibException, InterruptedException {
    output.rejectXml();
    compareNewInputs();
    while (follow) {
      Thread.sleep(POLL_INTERVAL_MS);
      compareNewInputs();
    }
    if (decisions == 0) {
      throw NOT_FOUND.exception("No scheduler input found in %s.", inputs);
    }
    output.show(
        new PolicyComparison(decisions, differences),
        differences.size() + " of " + decisions + " decisions differ");
    return differences.isEmpty() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  /** Compares the input files written since the last call, oldest first. */
  private void compareNewInputs() throws CibException, InterruptedException {
    for (Path input : inputs) {
      try {
        for (Path file :
            Files.isDirectory(input) ? PolicyComparison.inputs(input) : List.of(input)) {
          Long modified = file.toFile().lastModified();
          if (!modified.equals(modifiedMs.put(file, modified))) {
            compare(file);
          }
        }
      } catch (IOException e) {
        throw AdminException.cannotRead(input, e);
      }
    }
  }

  private void compare(Path file) throws CibException, InterruptedException {
    List<String> expected = pacemakerActions(file);
    if (expected == null) {
      output.console.warn("Skipped '" + file + "': crm_simulate rejected it.");
      return;
    }
    DecisionDifference actions = DecisionDifference.of(expected, rulemakerActions(file));
    String name = file.getFileName().toString();
    Difference difference = new Difference(name, actions.onlyThen(), actions.onlyNow());
    decisions++;
    if (!actions.none()) {
      differences.add(difference);
      difference.lines().forEach(output::progress);
    } else if (follow) {
      output.progress(name + ": identical, " + expected.size() + " actions");
    }
    if (follow) {
      output.show(difference);
    }
  }

  private static List<String> rulemakerActions(Path file) throws CibException {
    Element cib = ClusterReader.read(file, ClusterReader.Status.NONE);
    SchemaUpgrade.upgrade(cib, notice -> {});
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, PolicyComparison.decidedAt(cib, file));
    Decision decision = new Scheduler(PolicySet.builtIn()).forSanitizedInput().schedule(snapshot);
    return decision.summary().lines().stream().map(String::strip).toList();
  }

  /** Returns the transition summary of {@code crm_simulate}, or null if it fails or times out. */
  private List<String> pacemakerActions(Path file) throws InterruptedException {
    Path program = crmSimulate();
    try (ConfinedProgram confinement = new ConfinedProgram(List.of(program), TIMEOUT_SECONDS)) {
      // The extension tells crm_simulate whether the file is compressed.
      Path copy =
          confinement.copy(file, file.toString().endsWith(".bz2") ? "input.bz2" : "input.xml");
      List<String> command = confinement.wrapper();
      command.addAll(List.of(program.toString(), "--run", "--xml-file", copy.toString()));
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .redirectOutput(confinement.file("output").toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD);
      // Otherwise crm_simulate writes its copy of the input to Pacemaker's own directory.
      builder.environment().put("CIB_shadow_dir", copy.getParent().toString());
      Process process = builder.start();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
      if (process.waitFor() == ConfinedProgram.CANNOT_EXECUTE) {
        throw new IOException("it cannot be confined, because JNA cannot load its native library");
      }
      confinement.gaps().stream()
          .filter(confinementGaps::add)
          .forEach(gap -> output.console.warn("crm_simulate is not fully confined. " + gap));
      String text =
          new String(Files.readAllBytes(confinement.file("output")), StandardCharsets.UTF_8);
      return process.waitFor() != 0
          ? null
          : text.lines()
              .dropWhile(line -> !line.startsWith("Transition Summary"))
              .skip(1)
              .filter(line -> line.startsWith("  * "))
              .map(line -> line.substring("  * ".length()).strip())
              .toList();
    } catch (IOException e) {
      throw NOT_FOUND.exception(e, "Cannot run crm_simulate: %s", e.getMessage());
    }
  }

  private static Path crmSimulate() {
    return PacemakerPrograms.find("crm_simulate")
        .orElseThrow(
            () ->
                NOT_FOUND.exception(
                    "Pacemaker's crm_simulate is not on the PATH: install the package"
                        + " pacemaker-cli-utils. Rulemaker's script of that name cannot be used."));
  }
}
