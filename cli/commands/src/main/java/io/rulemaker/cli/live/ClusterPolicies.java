package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.PolicyChanges;
import io.rulemaker.admin.PolicyQueries;
import io.rulemaker.admin.analysis.PolicyComparison;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.status.ShadowReport;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/**
 * Manages the user policies of the running cluster, which are part of its replicated configuration.
 */
@Command(
    name = "policy",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    exitCodeList = {
      LiveExitCodes.DONE,
      LiveExitCodes.CONDITION_NOT_MET,
      LiveExitCodes.USAGE,
      LiveExitCodes.TEMPORARY,
      LiveExitCodes.DENIED,
      "78:a policy is invalid",
      LiveExitCodes.NOT_CONNECTED,
      LiveExitCodes.NO_SUCH_THING,
      LiveExitCodes.NO_QUORUM
    })
final class ClusterPolicies {

  @Command(
      name = "load",
      description = {
        "Activate policies on all nodes at once. Replaces any policies with the same"
            + " file name.",
        "With --dry-run, show what the cluster would do with these policies.",
        "With --shadow, the policies are evaluated alongside the active ones but have"
            + " no effect until 'policy promote'. 'policy shadow' shows what they would have"
            + " done."
      })
  static void load(
      @Mixin ChangeSession session,
      @Option(
              names = "--shadow",
              description =
                  "Load in shadow mode: evaluate the policies without applying their decisions.")
          boolean shadow,
      @Parameters(arity = "1..*", paramLabel = "FILE|DIR") List<Path> files) {
    session.apply(PolicyChanges.load(read(files), shadow));
  }

  /**
   * Reads policy files and names each policy by its file name alone, because directories differ
   * between hosts.
   */
  private static List<PolicySource> read(List<Path> files) {
    try {
      List<PolicySource> sources =
          PolicySource.read(files).stream().map(ClusterPolicies::withoutDirectory).toList();
      if (sources.isEmpty()) {
        throw new AdminException(NOT_FOUND, "No policy files (.drl) found in %s.", files);
      }
      Set<String> names = new HashSet<>();
      for (PolicySource source : sources) {
        if (!names.add(source.file())) {
          throw new AdminException(
              INVALID_CONFIGURATION,
              "Duplicate policy name '%s': policies are identified by file name. Rename one file.",
              source.file());
        }
      }
      return sources;
    } catch (PolicyException e) {
      throw new AdminException(INVALID_CONFIGURATION, String.join("\n", e.problems()), e);
    }
  }

  private static PolicySource withoutDirectory(PolicySource policy) {
    return new PolicySource(Path.of(policy.file()).getFileName().toString(), policy.text());
  }

  @Command(
      name = "try",
      description = {
        "Compare decisions with and without the given policies. Evaluates the running"
            + " cluster and, optionally, past inputs. Changes nothing.",
        "Lines with - result from the active policies; lines with + would result from"
            + " the given ones."
      })
  static void tryOut(
      @Mixin LiveSession session,
      @Option(
              names = "--inputs",
              paramLabel = "DIR",
              description =
                  "Also evaluate the saved scheduler inputs in this directory, such as"
                      + " /var/lib/rulemaker/pengine on the node that was the leader.")
          Path inputs,
      @Parameters(arity = "1..*", paramLabel = "FILE|DIR") List<Path> files) {
    PolicyComparison comparison = session.admin().policies().compare(read(files), inputs);
    session.output.show(comparison, () -> comparison.lines().forEach(session::line));
  }

  @Command(
      name = "list",
      description = "List the cluster's policies and the built-in rules they override.")
  static void list(@Mixin LiveSession session) {
    PolicyQueries queries = session.admin().policies();
    List<PolicyQueries.PolicySummary> policies = queries.list();
    session.output.show(
        policies,
        () -> {
          if (policies.isEmpty()) {
            session.line("No custom policies.");
          }
          for (PolicyQueries.PolicySummary summary : policies) {
            session.line(
                summary.name()
                    + ": "
                    + summary.rules()
                    + (summary.rules() == 1 ? " rule" : " rules"));
            summary.changes().forEach(change -> session.line("  " + change));
          }
          queries.shadow().summary().ifPresent(text -> session.line("In shadow mode: " + text));
        },
        () -> ConfiguredPolicies.section(queries.sources(List.of())));
  }

  @Command(name = "show", description = "Show the source of the named policies (default: all).")
  static void show(
      @Mixin LiveSession session,
      @Parameters(arity = "0..*", paramLabel = "NAME") List<String> names) {
    List<PolicySource> sources =
        session.admin().policies().sources(NameValueArguments.orEmpty(names));
    session.output.list(sources, source -> source.text().stripTrailing());
  }

  @Command(
      name = "diff",
      description = "Compare policy files with the cluster's policies of the same name.",
      exitCodeList = {
        "0:no differences",
        "1:differences found",
        LiveExitCodes.NOT_CONNECTED,
        "105:file not found"
      })
  static int diff(
      @Mixin LiveSession session,
      @Parameters(arity = "1..*", paramLabel = "FILE|DIR") List<Path> files) {
    Map<String, String> active = new HashMap<>();
    session
        .admin()
        .policies()
        .sources(List.of())
        .forEach(summary -> active.put(summary.file(), summary.text()));
    List<String> diffs = new ArrayList<>();
    for (PolicySource file : read(files)) {
      String name = file.file();
      diffs.add(
          TextDifference.between(
              name + " (cluster)", active.getOrDefault(name, ""), name + " (file)", file.text()));
    }
    diffs.removeIf(String::isEmpty);
    ConfigureHistory.printDiff(session, String.join("\n", diffs));
    return diffs.isEmpty() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  @Command(
      name = "shadow",
      description = {
        "Show the decisions that the shadow policies would have changed.",
        "Lines with - resulted from the active policies; lines with + would have"
            + " resulted from the shadow policies."
      })
  static void shadow(@Mixin LiveSession session) {
    ShadowReport report = session.admin().policies().shadow();
    session.output.show(report, () -> report.lines().forEach(session::line));
  }

  @Command(name = "promote", description = "Activate the named shadow policies (default: all).")
  static void promote(
      @Mixin ChangeSession session,
      @Parameters(arity = "0..*", paramLabel = "NAME") List<String> names) {
    session.apply(PolicyChanges.promote(NameValueArguments.orEmpty(names)));
  }

  @Command(
      name = "remove",
      description = {
        "Remove policies from all nodes at once.",
        "If a policy also exists in shadow mode, only the shadow version is removed and"
            + " the active one remains."
      })
  static void remove(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "NAME") List<String> names) {
    session.apply(PolicyChanges.remove(names));
  }

  @Command(name = "history", description = "List policy changes with their versions, newest first.")
  static void history(@Mixin LiveSession session) {
    session.output.list(
        session.admin().policies().history(),
        summary -> ConfigureHistory.line(summary.revision()) + ": " + summary.policies());
  }

  @Command(
      name = "rollback",
      description = {
        "Revert the last policy change, or restore the policies of an earlier version."
            + " The rest of the configuration is unchanged."
      })
  static void rollback(
      @Mixin ChangeSession session,
      @Parameters(arity = "0..1", paramLabel = "VERSION") String version) {
    session.apply(PolicyChanges.rollback(version));
  }
}
