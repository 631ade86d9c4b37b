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
import io.rulemaker.cli.console.NewFiles;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.console.Program;
import io.rulemaker.cli.live.ClusterFile;
import io.rulemaker.cli.lsp.PolicyLanguageServer;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.process.ConfinedPolicyCompiler;
import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.replay.ReplaySnapshot;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks and tests custom policies. */
@Command(
    name = "policy",
    subcommands = PolicyTestCommand.class,
    description = "Check, test and load custom policies (.drl), or show built-in rules.")
final class PolicyCommand {
  private final Console console;

  PolicyCommand(Console console) {
    this.console = console;
  }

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
                  "Check the names of nodes, resources, attributes and agents against this CIB or crmsh file.")
          Path cluster)
      throws CibException {
    output.rejectXml();
    List<PolicySource> sources;
    try {
      sources = EffectivePolicies.read(files);
    } catch (AdminException unreadable) {
      try {
        validate(PolicySource.readable(files), cluster, output.console);
      } catch (AdminException invalid) {
        throw unreadable
            .kind()
            .exception(invalid, "%s\n%s", unreadable.getMessage(), invalid.getMessage());
      }
      throw unreadable;
    }
    int rules = validate(sources, cluster, output.console);
    output.show(
        Map.of("rules", rules), rules + (rules == 1 ? " rule is" : " rules are") + " valid");
  }

  /** Prints the warnings about policies, and returns their number of rules. */
  private static int validate(List<PolicySource> sources, Path cluster, Console console)
      throws CibException {
    if (cluster != null) {
      Element cib = ClusterFile.read(cluster, Status.NODES_UP);
      SchemaUpgrade.upgrade(cib, console::error);
      ClusterSnapshot snapshot = new ClusterSnapshot(cib, Cibs.nowSeconds());
      EffectivePolicies.check(sources, set -> new Scheduler(set).readConfiguration(snapshot))
          .forEach(console::warning);
    }
    Optional<UserPolicies> user =
        EffectivePolicies.requireAnnotations(EffectivePolicies.of(sources)).user();
    if (cluster == null) {
      user.ifPresent(each -> each.warnings().forEach(console::warning));
    }
    return user.map(UserPolicies::size).orElse(0);
  }

  @Command(
      name = "lsp",
      description =
          "Run a language server for policies on standard input and output. An editor starts it to"
              + " get diagnostics, quick fixes, completion and documentation.",
      exitCodeList = {
        "0:the editor requested a shutdown",
        "1:the session ended without a shutdown"
      })
  int lsp(
      @Option(
              names = "--stdio",
              description =
                  "Use standard input and output (default). Some editors pass this option.")
          boolean stdio,
      @Option(
              names = {"-x", "--xml-file"},
              paramLabel = "CLUSTER",
              description =
                  "Complete and check names with this CIB or crmsh file (default: the clusters of the policy's scenarios).")
          Path cluster) {
    // As with --watch, the results of a reused process must not reach the disk cache.
    try (ConfinedPolicyCompiler compiler = ConfinedPolicyCompiler.reusingProcess(console::warn)) {
      compiler.startEarly();
      return PolicyLanguageServer.serve(
              System.in, System.out, compiler, Optional.ofNullable(cluster))
          ? ExitCodes.OK
          : ExitCodes.PROBLEM_FOUND;
    }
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
      name = "init",
      description =
          "Create a policy project. It has a policy, passing unit tests, a scenario, and schemas"
              + " for editors.",
      exitCodeList = {
        "0:success",
        "74:a file cannot be written",
        "105:the library has no such policy",
        "108:a file already exists"
      })
  void init(
      @Mixin Output output,
      @Parameters(
              paramLabel = "DIRECTORY",
              arity = "0..1",
              defaultValue = ".",
              description = "Directory of the project (default: the current directory).")
          Path directory,
      @Option(
              names = "--from",
              paramLabel = "NAME",
              defaultValue = "cordon",
              description = "Start from this policy of the library (default: ${DEFAULT-VALUE}).")
          String name) {
    output.rejectXml();
    String file = name + ".drl";
    if (PolicyCommand.class.getResource("project/" + name + "/" + file) == null
        || name.contains("/")) {
      throw NOT_FOUND.exception(
          "The library has no policy '%s'. See the list in docs/reference/policies.md.", name);
    }
    String header = "# yaml-language-server: $schema=schemas/%s.schema.json\n";
    NewFiles.write(
        output,
        directory,
        Map.of(
            file,
            template(name + "/" + file),
            "tests.yaml",
            header.formatted("policy-test") + template(name + "/tests.yaml"),
            "scenario.yaml",
            header.formatted("scenario")
                + template(name + "/replay/scenario.yaml").replace("../" + file, "."),
            "schemas/policy-test.schema.json",
            template("policy-test.schema.json"),
            "schemas/scenario.schema.json",
            template("scenario.schema.json")));
    output.progress(
        "Run the tests with: "
            + Program.NAME
            + " policy test "
            + Program.quoted(directory.toString()));
  }

  private static String template(String name) {
    return BundledFiles.text(PolicyCommand.class, "project/" + name);
  }
}
