package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.PolicyChanges;
import io.rulemaker.admin.PolicyQueries;
import io.rulemaker.admin.analysis.PolicyComparison;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.report.SummarySection;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the custom policies in the replicated configuration of the running cluster. */
@Command(name = "policy")
public final class ClusterPolicies extends ClusterChangeCommand {

  @Command(
      name = "load",
      description = {
        "Load policy files and activate them on all nodes at once. Replaces any policies with the"
            + " same file name, and lists the rules that this removes. Replacing a policy that has"
            + " another package and no rule in common requires --force.",
        "Policies are part of the configuration, so 'configure history', 'configure diff' and"
            + " 'configure undo' apply to them."
      })
  static void load(@Mixin ChangeSession session, @Mixin PolicyFiles files) {
    session.apply(PolicyChanges.load(files.read()));
  }

  @Command(
      name = "try",
      description = {
        "Compare decisions with and without the given policies. Uses the current state of the"
            + " cluster and, with --inputs, saved earlier states. Changes nothing.",
        "Lines marked - come from the active policies; lines marked + come from the given"
            + " policies."
      })
  static void tryOut(
      @Mixin LiveSession session,
      @Option(
              names = "--inputs",
              paramLabel = "DIR",
              description =
                  "Also evaluate the scheduler inputs in this directory, such as"
                      + " /var/lib/rulemaker/pengine on the leader.")
          Path inputs,
      @Mixin PolicyFiles files) {
    List<PolicySource> candidates = files.read();
    PolicyComparison comparison = session.admin().policies().compare(candidates, inputs);
    session.admin().policies().warnings(candidates).forEach(session.output.console::warn);
    session.admin().policies().survivalWarnings(candidates).forEach(session.output.console::error);
    session.output.show(comparison, comparison.lines());
  }

  @Command(
      name = "show",
      aliases = "list",
      description =
          "List the cluster's custom policies, with the built-in rules that each overrides and, for"
              + " a disabled policy, why it failed. Given a NAME, print the source instead.")
  static void show(
      @Mixin LiveSession session,
      @Parameters(arity = "0..*", paramLabel = "NAME", description = "File names of the policies.")
          List<String> names) {
    PolicyQueries queries = session.admin().policies();
    if (names != null) {
      session.output.list(queries.sources(names), source -> source.text().stripTrailing());
      return;
    }
    List<PolicyQueries.PolicySummary> policies = queries.list();
    session.output.show(
        policies,
        () -> print(session, policies),
        () -> ConfiguredPolicies.section(queries.sources(List.of())));
  }

  private static void print(LiveSession session, List<PolicyQueries.PolicySummary> policies) {
    if (policies.isEmpty()) {
      session.line("No custom policies.");
    }
    for (PolicyQueries.PolicySummary summary : policies) {
      if (summary.disabled() == null) {
        session.line(summary.name() + ": " + SummarySection.count(summary.rules(), "rule"));
      } else {
        session.line(summary.name() + ": DISABLED");
        session.line("  " + summary.disabled());
      }
      summary.changes().forEach(change -> session.line("  " + change));
    }
  }

  @Command(name = "remove", description = "Remove policies from all nodes at once.")
  static void remove(
      @Mixin ChangeSession session,
      @Parameters(
              arity = "1..*",
              paramLabel = "NAME",
              description = "File names of the policies, as shown by 'policy list'.")
          List<String> names) {
    session.apply(PolicyChanges.remove(names));
  }

  @Command(
      name = "enable",
      description = "Re-enable policies that were disabled after a failure (default: all).")
  static void enable(
      @Mixin ChangeSession session,
      @Parameters(
              arity = "0..*",
              paramLabel = "NAME",
              description = "File names of the policies, as shown by 'policy list'.")
          List<String> names) {
    session.apply(PolicyChanges.enable(Arguments.orEmpty(names)));
  }

  static final class PolicyFiles {
    @Parameters(
        arity = "1..*",
        paramLabel = "FILE|DIR",
        description = "Policy files (.drl), or directories of them.")
    private List<Path> paths;

    /**
     * Reads the policy files. Each policy is named after its file without the directory, because
     * directories differ between hosts.
     */
    List<PolicySource> read() {
      List<PolicySource> policies = EffectivePolicies.read(paths);

      if (policies.isEmpty()) {
        throw NOT_FOUND.exception("No policy files (.drl) found in %s.", paths);
      }
      return policies.stream().map(each -> new PolicySource(each.name(), each.text())).toList();
    }
  }
}
