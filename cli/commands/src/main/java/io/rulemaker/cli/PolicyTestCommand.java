package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.compiler.PolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.policy.PolicyTestFile;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplayResult;
import io.rulemaker.scenarios.replay.ScenarioInput;
import io.rulemaker.scenarios.replay.StepSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the unit tests and scenarios of a policy project. */
@Command(
    name = "test",
    description = {
      "Run the unit tests and scenarios of a policy project. Searches directories recursively, and"
          + " lists the rules that fired in no test."
    },
    exitCodeList = {
      "0:all tests passed",
      "1:a test failed or, with --fail-uncovered, a rule never fired",
      "65:a test file is invalid",
      "78:a policy is invalid",
      "105:no test was found"
    })
final class PolicyTestCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "FILE|DIRECTORY",
      defaultValue = ".",
      description = "Project directories or test files (default: the current directory).")
  private List<Path> roots;

  @Option(
      names = "--run",
      paramLabel = "REGEX",
      description = "Run only the tests whose name, title or file contains a match.")
  private String regex;

  @Option(
      names = "--junit",
      paramLabel = "OUT",
      description = "Write the results to this file as JUnit XML.")
  private Path junit;

  @Option(names = "--fail-uncovered", description = "Fail if a rule fires in no test.")
  private boolean failUncovered;

  @Mixin private Output output;
  @Mixin private WatchOption watch;

  private record FailedTest(String file, String name, List<String> failures) {}

  private record FiredRules(Set<Derivation> rules) implements ReplayListener {
    @Override
    public boolean showsDetails() {
      return false;
    }

    @Override
    public void fired(Set<Derivation> concluding) {
      rules.addAll(concluding);
    }
  }

  @Override
  public Integer call() {
    output.rejectXml();
    Pattern filter = filter();
    return watch.run(inputs -> new Run(inputs, filter).all());
  }

  private Pattern filter() {
    try {
      return regex == null ? null : Pattern.compile(regex);
    } catch (PatternSyntaxException e) {
      throw INVALID_ARGUMENT.exception(
          e,
          "Invalid regular expression '%s' for --run: %s. Escape special characters with a backslash.",
          regex,
          e.getDescription());
    }
  }

  /** One run of all tests. An invalid file fails alone. */
  private final class Run {
    private final Batch batch = new Batch(output.console);
    private final WatchedInputs inputs;
    private final Pattern filter;
    private final List<Element> skipped = new ArrayList<>();
    private final List<Element> testCases = new ArrayList<>();
    private final List<FailedTest> failed = new ArrayList<>();
    private final Set<Derivation> rules = new LinkedHashSet<>();
    private final Set<Derivation> covered = new HashSet<>();
    private int exitCode;

    Run(WatchedInputs inputs, Pattern filter) {
      this.filter = filter;
      this.inputs = inputs;
    }

    int all() {
      compileAll();
      Map<Path, Path> rootOf = new LinkedHashMap<>();
      for (Path root : roots) {
        inputs.addValue(() -> ProjectFiles.in(root));
        List<Path> files = ProjectFiles.in(root);
        files.forEach(inputs::add);
        files.forEach(file -> rootOf.putIfAbsent(file, root));
      }
      batch.run(List.copyOf(rootOf.keySet()), file -> run(file, rootOf.get(file)));
      if (testCases.isEmpty()) {
        throw NOT_FOUND.exception(
            "No tests found in %s: %s.",
            roots, filter == null ? "add a .yaml file" : "none matches --run");
      }
      rules.removeAll(covered);
      for (Derivation rule : rules) {
        String problem = rule + " is not covered by any test; add a test in which it fires";
        if (failUncovered) {
          add(rule.policy(), rule.rule(), List.of(problem));
        } else {
          output.console.error(problem);
        }
      }
      JUnitReport.write(
          junit,
          "rulemaker policy test",
          Stream.concat(testCases.stream(), skipped.stream()).toList());
      int passed = testCases.size() - failed.size();
      output.progress(passed + " passed, " + failed.size() + " failed");
      output.show(Map.of("passed", passed, "failed", failed, "uncovered", rules));
      return Math.max(exitCode, failed.isEmpty() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND);
    }

    /** Fills the cache in one call, because each call of the compiler starts a process. */
    private void compileAll() {
      try {
        PolicyCompilers.current()
            .compile(
                roots.stream()
                    .flatMap(
                        root ->
                            ProjectFiles.in(root).stream()
                                .flatMap(file -> policiesOf(file, root).stream()))
                    .map(PolicySource::text)
                    .distinct()
                    .toList());
      } catch (PolicyCompiler.Unavailable | AdminException e) {
        // Ignored: each test tries again, and reports the error.
      }
    }

    private List<PolicySource> policiesOf(Path file, Path root) {
      try {
        return switch (ProjectFiles.contentOf(file)) {
          case POLICY ->
              filter == null || failUncovered ? EffectivePolicies.read(List.of(file)) : List.of();
          case UNIT_TESTS -> EffectivePolicies.read(ProjectFiles.policiesOf(file, root));
          case SCENARIO -> {
            Scenario scenario = ScenarioReader.read(file);
            yield isSelected(scenario.file(), scenario.title())
                ? ScenarioInput.sources(scenario)
                : List.of();
          }
          case OTHER_YAML -> List.of();
        };
      } catch (ScenarioException | RuntimeException e) {
        return List.of(); // The error is reported when the file runs.
      }
    }

    /** Runs a file on any thread, and returns the code that records its result. */
    private Runnable run(Path file, Path root) {
      WatchedInputs read = new WatchedInputs();
      Runnable result = attempt(file, root, read);
      return () -> {
        inputs.addAll(read);
        result.run();
      };
    }

    private Runnable attempt(Path file, Path root, WatchedInputs read) {
      try {
        return switch (ProjectFiles.contentOf(file)) {
          case POLICY -> checkPolicy(ProjectFiles.absolute(file));
          case UNIT_TESTS -> runUnitTests(file, ProjectFiles.policiesOf(file, root), read);
          case SCENARIO -> runScenario(ScenarioInput.read(file, read::add));
          case OTHER_YAML ->
              () -> {
                String reason = "neither tests nor a scenario";
                output.console.error("Skipped " + file + ": " + reason);
                skipped.add(JUnitReport.ofSkipped(file.toString(), file.toString(), reason));
              };
        };
      } catch (YamlException | ScenarioException | RuntimeException e) {
        return () -> {
          exitCode = Math.max(exitCode, batch.report(e));
          testCases.add(JUnitReport.ofError(file, e.getMessage()));
          failed.add(new FailedTest(file.toString(), "", List.of(String.valueOf(e.getMessage()))));
        };
      }
    }

    private Runnable checkPolicy(Path file) {
      if (filter != null && !failUncovered) {
        return () -> {};
      }
      UserPolicies policy = EffectivePolicies.of(List.of(), List.of(file)).user().orElseThrow();
      return () -> {
        rules.addAll(policy.concludingRules());
        policy.warnings().forEach(batch::warn);
      };
    }

    private boolean isSelected(String file, String name) {
      return filter == null || filter.matcher(file).find() || filter.matcher(name).find();
    }

    private Runnable runUnitTests(Path file, List<Path> policies, WatchedInputs read)
        throws YamlException {
      policies.forEach(read::add);
      List<PolicyTestFile.Outcome> outcomes =
          new PolicyTestFile(file).run(batch.policies(EffectivePolicies.read(policies)));
      return () -> {
        for (PolicyTestFile.Outcome outcome : outcomes) {
          if (isSelected(file.toString(), outcome.name())) {
            covered.addAll(outcome.concluding());
            add(file.toString(), outcome.name(), outcome.failures());
          } else {
            skip(file.toString(), outcome.name());
          }
        }
      };
    }

    private Runnable runScenario(Scenario scenario) throws ScenarioException {
      if (!isSelected(scenario.file(), scenario.title())) {
        return () -> skip(scenario.file(), scenario.title());
      }
      FiredRules fired = new FiredRules(new HashSet<>());
      ReplayResult result =
          Replay.run(
              scenario,
              batch.policies(ScenarioInput.sources(scenario)),
              StepSource.of(scenario.steps()),
              fired);
      return () -> {
        covered.addAll(fired.rules());
        result.warnings().forEach(output.console::warning);
        result.fileWarnings().forEach(batch::warn);
        result.configurationErrors().forEach(batch::warn);
        add(result.file(), result.title(), JUnitReport.failures(result));
      };
    }

    private void skip(String file, String name) {
      skipped.add(JUnitReport.ofSkipped(file, name, "does not match --run"));
    }

    private void add(String file, String name, List<String> failures) {
      testCases.add(JUnitReport.of(file, name, failures));
      if (!failures.isEmpty()) {
        failed.add(new FailedTest(file, name, failures));
        output.progress("FAILED " + file + ": " + name);
        failures.forEach(line -> output.progress("  " + line));
      }
    }
  }
}
