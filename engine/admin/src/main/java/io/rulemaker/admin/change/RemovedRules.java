package io.rulemaker.admin.change;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The rules that a change removes from a custom policy.
 *
 * @param before the policy before the change
 * @param after the policy of the same name after the change; null if there is none
 * @param names the names of the removed rules; never empty
 */
public record RemovedRules(PolicySource before, PolicySource after, List<String> names) {
  /** Compares the policies of two {@code <configuration>} elements. */
  public static List<RemovedRules> between(Element oldConfiguration, Element newConfiguration) {
    List<PolicySource> policies = ConfiguredPolicies.in(newConfiguration);
    List<RemovedRules> removals = new ArrayList<>();
    for (PolicySource before : ConfiguredPolicies.in(oldConfiguration)) {
      PolicySource after =
          policies.stream().filter(it -> it.file().equals(before.file())).findFirst().orElse(null);
      if (!before.equals(after)) {
        List<String> names = new ArrayList<>(before.ruleNames());
        names.removeAll(after == null ? List.of() : after.ruleNames());
        if (!names.isEmpty()) {
          removals.add(new RemovedRules(before, after, names));
        }
      }
    }
    return removals;
  }

  /** Returns whether the replacement shares neither a rule nor the package with the old policy. */
  public boolean isReplacedByUnrelatedPolicy() {
    return after != null
        && names.equals(before.ruleNames())
        && !after.packageName().equals(before.packageName());
  }

  /** Returns a phrase such as {@code the rules "a", "b"}. */
  public String phrase() {
    return names.stream()
        .collect(
            Collectors.joining("\", \"", names.size() == 1 ? "the rule \"" : "the rules \"", "\""));
  }

  /** Returns the warning for the operator. */
  String warning() {
    return "warning: %s %s removes %s"
        .formatted(after == null ? "deleting" : "replacing", before.file(), phrase());
  }
}
