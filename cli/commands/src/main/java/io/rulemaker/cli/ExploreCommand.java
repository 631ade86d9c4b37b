package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.cli.live.Arguments;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.explore.Explorer;
import io.rulemaker.scenarios.explore.Fault;
import io.rulemaker.scenarios.explore.StartingPoint;
import io.rulemaker.scenarios.explore.StartingPoint.Invariants;
import io.rulemaker.scenarios.replay.ScenarioInput;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Searches for fault sequences that violate an invariant. */
@Command(
    name = "explore",
    description = {
      "Search for fault sequences that violate an invariant. Injects random faults into a"
          + " simulation of the cluster and its policies. The real cluster is not affected.",
      "By default, checks for split brain, resources that keep moving, and avoidable outages. Each"
          + " distinct cause of a violation is reduced to the steps needed to reproduce it,"
          + " and saved as a scenario for 'rulemaker replay'."
    },
    exitCodeList = {
      "0:no run violates an invariant",
      "1:an invariant is violated, or a service needs a node attribute that nothing sets",
      "64:invalid option or argument",
      "65:the cluster, scenario or invariants are unreadable or invalid",
      "74:a scenario cannot be written",
      "78:unknown configuration schema or invalid policy",
      "102:no file is given, and no cluster member is reachable"
    })
final class ExploreCommand implements Callable<Integer> {
  private static final int DEFAULT_RUNS = 100;

  @Parameters(
      arity = "0..1",
      paramLabel = "SCENARIO",
      description =
          "Take the cluster, policies and invariants from this scenario (.yaml), and begin each run"
              + " with its steps.")
  private Path scenario;

  @Mixin private ClusterInput input;

  @Option(
      names = "--invariants",
      paramLabel = "FILE|YAML",
      description =
          "Also check these invariants, given as a YAML file or as inline YAML such as"
              + " 'max-downtime: {db: 30s}'.")
  private String invariants;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "Stop after this many simulation runs (default: 100, or no limit with --time).")
  private Integer runs;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description =
          "Start no new simulation run after this duration, such as 90s or 10m (default: no"
              + " limit).")
  private String time;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Seed for the random fault generator (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--steps",
      paramLabel = "N",
      defaultValue = "10",
      description =
          "Number of random steps (faults and repairs) in each simulation run (default:"
              + " ${DEFAULT-VALUE}).")
  private int steps;

  @Option(
      names = "--max-down",
      paramLabel = "N",
      description =
          "Maximum number of nodes that may be down, isolated, in standby or faulty at the same"
              + " time (default: a minority of the nodes, but at least 1).")
  private Integer maxDown;

  @Option(
      names = "--without",
      paramLabel = "FAULT",
      split = ",",
      description =
          "Do not inject these fault types (comma-separated): power-loss, reboot, partition,"
              + " standby, service-failure, operation-failure, attribute, connectivity, wait.")
  private List<String> without = new ArrayList<>();

  @Option(
      names = "--out",
      paramLabel = "DIRECTORY",
      defaultValue = "",
      description =
          "Directory in which to save failing scenarios (default: the current directory).")
  private Path out;

  @Override
  public Integer call() throws CibException, ScenarioException, YamlException {
    input.output.rejectXml();
    Explorer.Options options =
        new Explorer.Options(
            seed, faults(), positive("--steps", steps), positive("--max-down", maxDown));
    int defaultRuns = time == null ? DEFAULT_RUNS : Integer.MAX_VALUE;
    int maxRuns = runs == null ? defaultRuns : positive("--runs", runs);
    long maxMs = time == null ? Long.MAX_VALUE : Arguments.durationMs("--time", time);
    ExploreProgress.requireWritable(out);

    StartingPoint start = startingPoint();
    PolicySet policies =
        scenario == null
            ? input.policies()
            : input.policies(ScenarioInput.sources(start.scenario()));
    ExploreProgress progress = new ExploreProgress(input.output.console, out, maxRuns, maxMs);
    Explorer.Result result = new Explorer(start, policies, options, progress).search();
    ExploreReport report = new ExploreReport(seed, result, progress.failures());
    input.output.show(report, report.lines());
    return report.passed() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  private StartingPoint startingPoint() throws CibException, ScenarioException, YamlException {
    if (scenario == null) {
      Element cib = input.read(Status.NONE);
      if (input.isLive()) {
        cib.set("execution-date", Long.toString(input.now(cib)));
      }
      return StartingPoint.ofCluster(cib, invariants());
    }
    if (input.isSpecified()) {
      throw INVALID_ARGUMENT.exception("Specify only one of a scenario, --xml-file and --live.");
    }
    if (!scenario.toString().matches(".*\\.ya?ml")) {
      throw INVALID_ARGUMENT.exception(
          "'%s' is not a scenario (.yaml); use -x for a CIB or a crmsh configuration.", scenario);
    }
    return StartingPoint.ofScenario(scenario, invariants());
  }

  private Invariants invariants() throws YamlException {
    if (invariants == null) {
      return null;
    }
    return invariants.contains(":")
        ? new Invariants("--invariants", new YamlFile("--invariants", invariants))
        : new Invariants(invariants, YamlFile.read(Path.of(invariants)));
  }

  private Set<Fault> faults() {
    Set<Fault> faults = EnumSet.allOf(Fault.class);
    List<String> names = faults.stream().map(Fault::toString).toList();
    for (String name : without) {
      if (!names.contains(name)) {
        throw INVALID_ARGUMENT.exception("--without: %s", YamlFile.unknown("fault", name, names));
      }
    }
    faults.removeIf(fault -> without.contains(fault.toString()));
    return faults;
  }

  private static Integer positive(String option, Integer value) {
    if (value != null && value < 1) {
      throw INVALID_ARGUMENT.exception("Invalid %s '%s': expected 1 or more.", option, value);
    }
    return value;
  }
}
