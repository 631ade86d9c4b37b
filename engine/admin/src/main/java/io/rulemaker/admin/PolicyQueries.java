package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.analysis.PolicyComparison;
import io.rulemaker.admin.analysis.SurvivalWarnings;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Queries for the custom policies of the cluster. Viewers may not read the policy source code. */
public final class PolicyQueries {
  private final LiveConnection connection;
  private final Caller caller;
  private final Analyzer analyzer;

  PolicyQueries(LiveConnection connection, Caller caller, Analyzer analyzer) {
    this.connection = connection;
    this.caller = caller;
    this.analyzer = analyzer;
  }

  /**
   * A loaded policy.
   *
   * @param rules the number of rules; 0 if this process cannot compile the policy
   * @param changes a description of each built-in rule that the policy overrides
   * @param disabled why the policy is disabled and how to fix it; null if it is active
   */
  public record PolicySummary(String name, int rules, List<String> changes, String disabled) {}

  /**
   * Returns the policies in the configuration, followed by the disabled policies that the leader
   * loaded from local files.
   */
  public List<PolicySummary> list() {
    Element cib = connection.state().cib();
    PolicyRecord record = PolicyRecord.of(cib);
    List<PolicySummary> all = new ArrayList<>();
    for (PolicySource policy : ConfiguredPolicies.of(cib)) {
      all.add(
          summary(
              policy, record.disabled(policy.file()).map(DisabledPolicy::message).orElse(null)));
    }
    record.disabled().stream()
        .filter(DisabledPolicy::local)
        .forEach(each -> all.add(new PolicySummary(each.file(), 0, List.of(), each.message())));
    return all;
  }

  private static PolicySummary summary(PolicySource policy, String disabled) {
    try {
      UserPolicies compiled = UserPolicies.compile(List.of(policy));
      return new PolicySummary(
          policy.file(),
          compiled.size(),
          compiled.changes().stream()
              .map(each -> "built-in rule \"" + each.rule().name() + "\" is " + each)
              .toList(),
          disabled);
    } catch (PolicyException e) {
      return new PolicySummary(policy.file(), 0, List.of(), disabled);
    }
  }

  /**
   * Returns the source code of the named active policies, or of all active policies if the list is
   * empty.
   */
  public List<PolicySource> sources(List<String> names) {
    caller.requireOperator();
    return PolicyChanges.select(ConfiguredPolicies.of(connection.state().cib()), names);
  }

  /**
   * Compares the decisions of the active policies with the decisions that would result from loading
   * the candidate policies.
   *
   * @param savedInputs a directory of scheduler inputs to evaluate as well; may be null
   */
  public PolicyComparison compare(List<PolicySource> candidates, Path savedInputs) {
    caller.requireOperator();
    try {
      Reply.State state = connection.forPrediction(connection.state());
      return analyzer.run(new Comparison(state, candidates, savedInputs));
    } catch (PolicyFailure e) {
      throw INVALID_CONFIGURATION.exception(e);
    }
  }

  /** Returns what loading the candidates would warn about, such as an unknown resource name. */
  public List<String> warnings(List<PolicySource> candidates) {
    caller.requireOperator();
    return analyzer.run(new PolicyChanges.Warnings(connection.state().cib(), candidates)).stream()
        .map(text -> "warning: " + text)
        .toList();
  }

  /** Returns a warning for each failure that the cluster would not survive with the candidates. */
  public List<String> survivalWarnings(List<PolicySource> candidates) {
    caller.requireOperator();
    return analyzer.run(
        new SurvivalWarnings.OfPolicies(connection.forPrediction(connection.state()), candidates));
  }

  private record Comparison(Reply.State state, List<PolicySource> candidates, Path savedInputs)
      implements Analysis<PolicyComparison> {
    @Override
    public PolicyComparison run() {
      return PolicyComparison.of(
          EffectivePolicies.of(state.policies()),
          EffectivePolicies.of(ConfiguredPolicies.merged(state.policies(), candidates)),
          savedInputs,
          state.cib());
    }
  }
}
