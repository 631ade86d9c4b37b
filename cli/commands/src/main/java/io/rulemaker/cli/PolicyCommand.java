package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.ClusterFile;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.policy.PolicyTestFile;
import io.rulemaker.scenarios.replay.ReplaySnapshot;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks and tests custom policies. */
@Command(
    name = "policy",
    description = "Check, test and load custom policies (.drl), or show built-in rules.")
final class PolicyCommand {

  @Command(
      name = "check",
      description =
          "Check policy files for errors without loading them. Reports the file, the line and a"
              + " suggested fix for each error or warning.",
      exitCodeList = {
        "0:all policies are valid",
        "65:the cluster configuration cannot be read",
        "78:a policy is invalid"
      })
  void check(
      @Mixin Output output,
      @Parameters(
              arity = "1..*",
              paramLabel = "FILE|DIRECTORY",
              description = "Policy files or directories to check.")
          List<Path> files,
      @Option(
              names = {"-x", "--xml-file"},
              paramLabel = "CLUSTER",
              description =
                  "Warn if a policy names a node or resource that is not in this CIB or crmsh"
                      + " file.")
          Path cluster)
      throws CibException {
    output.rejectXml();
    PolicySet policies =
        EffectivePolicies.requireAnnotations(EffectivePolicies.of(List.of(), files));
    if (cluster == null) {
      policies.user().ifPresent(user -> user.warnings().forEach(output.console::error));
    } else {
      Element cib = ClusterFile.read(cluster, Status.NODES_UP);
      SchemaUpgrade.upgrade(cib, output.console::error);
      Cluster configured =
          new Scheduler(policies).readConfiguration(new ClusterSnapshot(cib, Cibs.nowSeconds()));
      EffectivePolicies.warnings(configured).forEach(output.console::error);
    }
    int rules = policies.user().orElseThrow().size();
    output.show(
        Map.of("rules", rules), rules + (rules == 1 ? " rule is" : " rules are") + " valid");
  }

  @Command(
      name = "rules",
      description = {
        "List the built-in rules by file. Given a NAME, print the source of the matching files"
            + " instead.",
        "To override a rule, load a file with the same package and a rule of the same name. To"
            + " disable a rule: rule \"NAME\" enabled false when then end"
      },
      exitCodeList = {"0:success", "105:no file or rule matches the name"})
  void rules(
      @Mixin Output output,
      @Parameters(
              arity = "0..*",
              paramLabel = "NAME",
              description = "Full or partial name of a built-in rule or of its file.")
          List<String> names) {
    output.rejectXml();
    SortedMap<String, String> texts = BuiltInTexts.all();
    if (names == null) {
      Map<String, List<BuiltInTexts.Rule>> rules = new TreeMap<>();
      texts.forEach((file, text) -> rules.put(file, BuiltInTexts.rules(text)));
      output.show(rules, () -> rules.forEach((file, inFile) -> list(output.console, file, inFile)));
      return;
    }
    Set<String> files = new LinkedHashSet<>();
    for (String name : names) {
      List<String> found =
          texts.keySet().stream().filter(file -> matches(name, file, texts.get(file))).toList();
      if (found.isEmpty()) {
        throw NOT_FOUND.exception(
            "No built-in rule or file matches '%s'. See 'rulemaker policy rules'.", name);
      }
      files.addAll(found);
    }
    output.list(
        files.stream().map(file -> new PolicySource(file, texts.get(file))).toList(),
        source -> source.text().stripTrailing() + "\n");
  }

  private static void list(Console console, String file, List<BuiltInTexts.Rule> rules) {
    console.line(file);
    for (BuiltInTexts.Rule rule : rules) {
      console.line("  " + rule.name() + (rule.protectsData() ? " (protects data)" : ""));
    }
  }

  private static boolean matches(String name, String file, String text) {
    String wanted = name.toLowerCase(Locale.ROOT);
    return file.contains(wanted)
        || BuiltInTexts.rules(text).stream()
            .anyMatch(rule -> rule.name().toLowerCase(Locale.ROOT).contains(wanted));
  }

  @Command(
      name = "trace",
      description = {
        "Show what each rule concludes about a cluster, such as a score or a ban. For a custom"
            + " rule that does not fire, show the first condition that is not met."
      },
      exitCodeList = {
        "0:success",
        "64:invalid option or argument",
        "65:the cluster configuration or scenario cannot be read",
        "78:a policy is invalid"
      })
  void trace(
      @Mixin ClusterInput input,
      @Mixin ScenarioOptions scenario,
      @Option(
              names = "--time",
              description =
                  "Show the evaluation time of each custom rule in milliseconds, instead of its"
                      + " conclusions.")
          boolean time,
      @Option(
              names = "--facts",
              description = "Show the facts that rules can match, instead of conclusions.")
          boolean facts,
      @Parameters(
              arity = "0..1",
              paramLabel = "WORD",
              description =
                  "Show only the entries that contain this word, such as a resource or node name.")
          String word)
      throws CibException, ScenarioException {
    if (time && facts) {
      throw INVALID_ARGUMENT.exception("Specify either --time or --facts, not both.");
    }
    ReplaySnapshot replayed = scenario.replay(input).orElse(null);
    Element cib = replayed == null ? input.read() : replayed.cluster().cib();
    PolicySet policies = replayed == null ? input.policies() : replayed.policies();
    long now = replayed == null ? input.now(cib) : replayed.cluster().now();
    if (time) {
      RuleTrace.Timings timings = RuleTrace.times(cib, policies, now, word);
      input.output.show(timings, timings.lines());
    } else if (facts) {
      input.output.list(RuleTrace.facts(cib, policies, now, word));
    } else {
      RuleTrace trace = RuleTrace.of(cib, policies, now, word);
      input.output.show(trace, trace.lines());
    }
  }

  @Command(
      name = "test",
      description =
          "Run the policy tests in a directory. Runs every *.yaml file against all policies (.drl)"
              + " in the directory and lists the rules that no test covers.",
      exitCodeList = {
        "0:all tests passed",
        "1:a test failed",
        "65:a test file is invalid",
        "78:a policy is invalid",
        "105:the directory has no tests"
      })
  int test(
      @Mixin Output output,
      @Parameters(
              paramLabel = "DIRECTORY",
              description = "Directory with the policies (.drl) and their tests (.yaml).")
          Path directory,
      @Mixin WatchOption watch) {
    output.rejectXml();
    return watch.run(inputs -> runTests(directory, inputs, output));
  }

  private static int runTests(Path directory, WatchedInputs inputs, Output output)
      throws YamlException {
    inputs.add(directory);
    PolicySet policies = EffectivePolicies.of(List.of(), List.of(directory));
    int passed = 0;
    List<FailedTest> failed = new ArrayList<>();
    Set<Derivation> uncovered = policies.user().orElseThrow().rules();
    for (Path file : testFiles(directory)) {
      for (PolicyTestFile.Outcome outcome : PolicyTestFile.read(file).run(policies)) {
        uncovered.removeAll(outcome.concluding());
        if (outcome.failures().isEmpty()) {
          passed++;
        } else {
          failed.add(
              new FailedTest(file.getFileName().toString(), outcome.name(), outcome.failures()));
          output.progress("FAILED " + file.getFileName() + ": " + outcome.name());
          outcome.failures().forEach(line -> output.progress("  " + line));
        }
      }
    }
    uncovered.stream()
        .map(rule -> rule + " is not covered by any test; add a test in which it fires")
        .sorted()
        .forEach(output.console::error);
    output.progress(passed + " passed, " + failed.size() + " failed");
    output.show(Map.of("passed", passed, "failed", failed));
    return failed.isEmpty() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  private record FailedTest(String file, String name, List<String> failures) {}

  private static List<Path> testFiles(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      List<Path> tests =
          files
              .filter(file -> file.getFileName().toString().matches("[^.].*\\.ya?ml"))
              .sorted()
              .toList();
      if (tests.isEmpty()) {
        throw NOT_FOUND.exception("No tests found in '%s': add a .yaml file.", directory);
      }
      return tests;
    } catch (IOException e) {
      throw AdminException.cannotRead(directory, e);
    }
  }
}
