package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.SurvivalWarnings;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.RemovedRules;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Changes to the custom policies, which take effect on all nodes at once. */
public final class PolicyChanges {
  private PolicyChanges() {}

  /**
   * Loads policies, replacing those with the same file name. Unless it is forced, the change fails
   * if a replaced policy has another package and no rule in common with the new one.
   */
  public static Change load(List<PolicySource> policies) {
    requireValidNames(policies);
    return context -> activate(context, policies);
  }

  private static void requireValidNames(List<PolicySource> policies) {
    Set<String> names = new HashSet<>();
    for (PolicySource policy : policies) {
      if (!names.add(policy.file())) {
        throw INVALID_ARGUMENT.exception("Duplicate policy name '%s'.", policy.file());
      }
      if (!policy.file().matches(ConfiguredPolicies.NAME)) {
        throw INVALID_ARGUMENT.exception(
            "Invalid policy name '%s': expected a file name without a directory.", policy.file());
      }
    }
  }

  /** Fails if policies are invalid, and reports their warnings for the given CIB. */
  static void check(ChangeContext context, Element cib, List<PolicySource> policies) {
    requireValidNames(policies);
    if (!policies.isEmpty()) {
      context
          .analyze(new Warnings(cib, policies))
          .forEach(text -> context.warn("warning: " + text));
    }
  }

  /** Stores the policies. Loading a disabled policy with unchanged text enables it again. */
  private static void activate(ChangeContext context, List<PolicySource> policies)
      throws EditException {
    Element cib = context.state().cib();
    List<PolicySource> disabled = new ArrayList<>(policies);
    disabled.removeAll(PolicyRecord.of(cib).enabled(policies));
    check(context, cib, policies);
    if (disabled.size() < policies.size()) {
      // A dry run warns about every change, and a forced one must not wait for a simulation.
      if (!context.options().dryRun() && !context.options().force()) {
        Reply.State state = context.connection().forPrediction(context.state());
        context.analyze(new SurvivalWarnings.OfPolicies(state, policies)).forEach(context::warn);
      }
      context.edit(
          (edit, state) -> {
            policies.forEach(policy -> ConfiguredPolicies.put(edit.result(), policy));
            if (!context.options().force()) {
              rejectUnrelatedReplacement(state.cib().child("configuration"), edit.result());
            }
            return "Loaded " + names(policies);
          });
    }
    disabled.forEach(policy -> enable(context, policy.file()));
  }

  private static void rejectUnrelatedReplacement(Element before, Element after) {
    for (RemovedRules removed : RemovedRules.between(before, after)) {
      if (removed.isReplacedByUnrelatedPolicy()) {
        throw ALREADY_EXISTS.exception(
            "A different policy is already loaded as '%s', and replacing it would remove %s. Rename"
                + " the file to keep both, or use --force to replace it.",
            removed.before().file(), removed.phrase());
      }
    }
  }

  /** Enables the named disabled policies, or all disabled policies if the list is empty. */
  public static Change enable(List<String> names) {
    return context -> {
      List<String> disabled =
          PolicyRecord.of(context.state().cib()).disabled().stream()
              .map(DisabledPolicy::file)
              .toList();
      for (String name : names) {
        if (!disabled.contains(name)) {
          throw NOT_FOUND.exception(
              "Policy '%s' is not disabled. The disabled policies are %s.", name, disabled);
        }
      }
      if (disabled.isEmpty()) {
        context.note("No policy is disabled.");
      }
      (names.isEmpty() ? disabled : names).forEach(name -> enable(context, name));
    };
  }

  private static void enable(ChangeContext context, String file) {
    context.submit(
        new Command.EnablePolicy(file),
        "Enabled " + file + "; if it fails again, 'rulemaker status' reports it as disabled");
  }

  /** Checks policies against the names and facts of a cluster. */
  record Warnings(Element cib, List<PolicySource> policies) implements Analysis<List<String>> {
    @Override
    public List<String> run() {
      return EffectivePolicies.check(policies, loaded -> Cibs.observe(cib, loaded));
    }
  }

  /** Removes policies. Skips client-side validation, so that a failing policy cannot block it. */
  public static Change remove(List<String> names) {
    return context ->
        context.editUnvalidated(
            (edit, state) -> {
              for (String name : names) {
                find(ConfiguredPolicies.of(state.cib()), name);
                ConfiguredPolicies.remove(edit.result(), name);
              }
              return "Removed " + String.join(", ", names);
            });
  }

  /**
   * Restores the policies of a configuration version, or reverts the last policy change if the
   * version is null. Skips client-side validation, so that a failing policy cannot block the undo.
   */
  public static Change undo(String version) {
    return context -> {
      String target = version == null ? lastDifferingVersion(context) : version;
      List<PolicySource> restored =
          ConfiguredPolicies.in(HistoryQueries.configuration(context.connection(), target));
      context.editUnvalidated(
          (edit, state) -> {
            ConfiguredPolicies.restore(edit.result(), restored);
            return "Restored the policies of version " + target + ": [" + names(restored) + "]";
          });
    };
  }

  private static String lastDifferingVersion(ChangeContext context) {
    List<PolicySource> current = ConfiguredPolicies.of(context.state().cib());
    return HistoryQueries.stored(context.connection()).stream()
        .filter(version -> !version.policies().equals(current))
        .findFirst()
        .orElseThrow(
            () -> NOT_FOUND.exception("This member has no earlier version of the policies."))
        .version();
  }

  static List<PolicySource> select(List<PolicySource> policies, List<String> names) {
    return names.isEmpty() ? policies : names.stream().map(name -> find(policies, name)).toList();
  }

  private static PolicySource find(List<PolicySource> policies, String name) {
    return policies.stream()
        .filter(policy -> policy.file().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                NOT_FOUND.exception(
                    "Policy '%s' not found. The policies are [%s].", name, names(policies)));
  }

  private static String names(List<PolicySource> policies) {
    return policies.stream().map(PolicySource::file).collect(Collectors.joining(", "));
  }
}
