package io.rulemaker.admin.common;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.check.ClusterNames;
import io.rulemaker.rules.check.PolicyChecker;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.policy.PolicyWarnings;
import io.rulemaker.scheduler.policy.RetainedBans;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Assembles the policies that a command evaluates: the built-in policies plus custom policies. */
public final class EffectivePolicies {
  private EffectivePolicies() {}

  /**
   * Returns the policies that would be active after a change: those in the changed configuration,
   * plus those that the contacted member loads from local files.
   *
   * @param changed the CIB after the change
   */
  public static PolicySet after(Reply.State state, Element changed) {
    List<PolicySource> configured = ConfiguredPolicies.of(changed);
    List<PolicySource> before = ConfiguredPolicies.of(state.cib());
    if (configured.equals(before)) {
      return of(state.policies());
    }
    List<PolicySource> local = new ArrayList<>(state.policies());
    local.removeAll(before);
    return of(ConfiguredPolicies.merged(local, PolicyRecord.of(state.cib()).enabled(configured)));
  }

  /** Combines the built-in policies with the given custom policies. */
  public static PolicySet of(List<PolicySource> custom) {
    return of(custom, List.of());
  }

  /**
   * Combines the built-in policies with custom policies.
   *
   * @param active the active policies of the running cluster; empty for a recorded cluster
   * @param files policy files or directories, which replace the active policies of the same names
   */
  public static PolicySet of(List<PolicySource> active, List<Path> files) {
    if (active.isEmpty() && files.isEmpty()) {
      return PolicySet.builtIn();
    }
    try {
      return PolicySet.builtIn()
          .with(UserPolicies.compile(PolicySource.replace(active, read(files))));
    } catch (PolicyException e) {
      throw INVALID_CONFIGURATION.exception(e, "%s", e.report());
    }
  }

  /** Reads policy files and directories. */
  public static List<PolicySource> read(List<Path> files) {
    try {
      return PolicySource.read(files);
    } catch (PolicyException e) {
      throw INVALID_CONFIGURATION.exception(e, "%s", e.report());
    }
  }

  /**
   * Returns the policies unchanged. Fails if a rule can cause split brain and lacks the {@code
   * EndangersData} annotation.
   */
  public static PolicySet requireAnnotations(PolicySet policies) {
    List<String> problems =
        new ArrayList<>(policies.user().map(UserPolicies::missingAnnotations).orElse(List.of()));
    if (!problems.isEmpty()) {
      policies.user().ifPresent(user -> problems.addAll(user.warnings()));
      throw INVALID_CONFIGURATION.exception("%s", String.join("\n", problems));
    }
    return policies;
  }

  /**
   * Returns warnings about the custom policies applied to a cluster, such as disabled files and
   * references to unknown nodes or resources.
   */
  public static List<String> warnings(Cluster cluster) {
    List<String> warnings = new ArrayList<>();
    RetainedBans.inEffect(cluster).forEach(policy -> warnings.add(policy.message()));
    UserPolicies custom = cluster.policies.user().orElse(null);
    if (custom == null) {
      return warnings;
    }

    warnings.addAll(custom.missingAnnotations());
    warnings.addAll(
        PolicyWarnings.of(custom, PolicyWarnings.addNames(new ClusterNames(), cluster)));
    return warnings;
  }

  /**
   * Checks policies against a cluster, and returns the warnings. If a policy is invalid, the error
   * also lists the names that the cluster lacks, so that all mistakes are reported at once.
   *
   * @param reader reads the cluster with the given policies
   */
  public static List<String> check(
      List<PolicySource> sources, Function<PolicySet, Cluster> reader) {
    PolicySet policies;
    try {
      policies = requireAnnotations(of(sources));
    } catch (AdminException invalid) {
      ClusterNames names =
          PolicyWarnings.addNames(new ClusterNames(), reader.apply(PolicySet.builtIn()));
      List<String> lines = new ArrayList<>(List.of(invalid.getMessage()));
      for (PolicySource source : sources) {
        names
            .check(PolicyChecker.check(source.text(), BuiltInTexts.all().values()).summary())
            .forEach(each -> lines.add(each.in(source.file())));
      }
      throw invalid.kind().exception(invalid.getCause(), "%s", String.join("\n", lines));
    }
    return warnings(reader.apply(policies));
  }
}
