package io.rulemaker.analysis.guard;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.place.ColocationPreference;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the policy file and rule that caused a harmful decision, so that the leader disables only
 * that file. Several files may have rules about the same resources, so the file is identified by
 * repeating the decision with subsets of the files.
 */
final class Blame {
  private Blame() {}

  /**
   * Creates the failure for a harmful decision.
   *
   * @param resources the affected resources
   * @param harmful tests whether a subset of the policies also causes the harm
   * @param problem the description of the harm, which follows the rule name in the error message
   */
  static PolicyFailure failure(
      Cluster cluster, Collection<String> resources, Predicate<PolicySet> harmful, String problem) {
    UserPolicies user = cluster.policies.user().orElseThrow();
    Derivation rule = rule(cluster, file(user.sources(), harmful), resources);
    return new PolicyFailure(rule.policy(), user.line(rule), rule.rule(), problem, null);
  }

  /**
   * Returns the file to blame. Prefers a file whose removal prevents the harm, and then a file that
   * causes the harm on its own. Searches {@code sources} from the end, and falls back to its last
   * entry.
   */
  private static String file(List<PolicySource> sources, Predicate<PolicySet> harmful) {
    List<PolicySource> lastFirst = new ArrayList<>(sources);
    Collections.reverse(lastFirst);
    return lastFirst.stream()
        .filter(
            file -> !test(harmful, sources.stream().filter(other -> !other.equals(file)).toList()))
        .findFirst()
        .or(() -> lastFirst.stream().filter(file -> test(harmful, List.of(file))).findFirst())
        .orElse(lastFirst.get(0))
        .file();
  }

  private static boolean test(Predicate<PolicySet> harmful, List<PolicySource> sources) {
    try {
      return !sources.isEmpty() && harmful.test(PolicySet.of(sources));
    } catch (PolicyException | PolicyFailure e) {
      return true; // Count a subset that fails to compile or run as harmful.
    }
  }

  /**
   * Returns the file's first rule that affects the placement of one of the resources. If there is
   * none, returns the file's first rule.
   */
  private static Derivation rule(Cluster cluster, String file, Collection<String> resources) {
    Set<String> names = new HashSet<>();
    for (String id : resources) {
      names.add(InstanceIds.stripInstanceNumber(id));
      for (Resource resource : ResourceNames.resolve(cluster, id)) {
        names.add(resource.id);
        names.addAll(ResourceNames.enclosing(resource));
      }
    }
    Set<Derivation> placing = new HashSet<>(cluster.changedRules.rules());
    cluster.userConclusions.each(
        (conclusion, rule) -> {
          if (!Collections.disjoint(names, placedBy(conclusion))) {
            placing.add(rule);
          }
        });
    UserPolicies user = cluster.policies.user().orElseThrow();
    return user.rules().stream()
        .filter(rule -> rule.policy().equals(file))
        .min(
            Comparator.<Derivation, Boolean>comparing(rule -> !placing.contains(rule))
                .thenComparingInt(user::line))
        .orElse(new Derivation(file, "disabled built-in rules"));
  }

  private static List<String> placedBy(Object conclusion) {
    if (conclusion instanceof Stickiness stickiness) {
      return List.of(stickiness.resource());
    } else if (conclusion instanceof LocationScore score) {
      return List.of(score.resource());
    } else if (conclusion instanceof NodeBan ban) {
      return List.of(ban.resource());
    } else if (conclusion instanceof ColocationPreference colocation) {
      return List.of(colocation.dependent(), colocation.primary());
    }
    return List.of();
  }
}
