package io.rulemaker.admin.analysis;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.guard.OscillationDetector;
import io.rulemaker.analysis.survive.DecisionDifference;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Schedules one input with the active policies and again with the shadow policies, and returns the
 * differences, one per line.
 *
 * @param input the content of a scheduler input file, which contains the shadow policies
 */
public record ShadowDecision(List<PolicySource> active, byte[] input)
    implements Analysis<List<String>> {

  @Override
  public List<String> run() {
    try {
      return difference(
          active, ClusterReader.read(new ByteArrayInputStream(input), "the input", Status.NONE));
    } catch (CibException e) {
      throw INVALID_INPUT.exception(e);
    }
  }

  /**
   * Returns how the shadow policies' decision differs from the active policies' decision. Adds a
   * line with the reason if the shadow policies would be rejected or disabled.
   */
  static List<String> difference(List<PolicySource> active, Element cib) {
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, Cibs.decisionTime(cib, 0));
    List<PolicySource> all = ConfiguredPolicies.promoted(active, ConfiguredPolicies.shadows(cib));
    List<String> lines = new ArrayList<>();
    try {
      List<String> real = decide(active, snapshot).summary().lines();
      Decision shadow = decide(all, snapshot);
      DecisionDifference difference = DecisionDifference.of(real, shadow.summary().lines());
      difference.onlyThen().forEach(line -> lines.add("- " + line));
      difference.onlyNow().forEach(line -> lines.add("+ " + line));
      new OscillationDetector(shadow.cluster().policies).check(snapshot, shadow);
    } catch (PolicyException e) {
      lines.add("would be rejected: " + String.join("; ", e.problems()));
    } catch (PolicyFailure e) {
      lines.add("would be disabled: " + e.getMessage());
    }
    return lines;
  }

  private static Decision decide(List<PolicySource> policies, ClusterSnapshot snapshot)
      throws PolicyException {
    PolicySet builtIn = PolicySet.builtIn();
    return new Scheduler(
            policies.isEmpty() ? builtIn : builtIn.with(UserPolicies.compile(policies)))
        .schedule(snapshot);
  }
}
