package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.scheduler.model.Resource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Words factors about single nodes as the clauses of a sentence about one resource. */
final class Clauses {
  private static final int MAX_VALUES = 3;

  private Clauses() {}

  /**
   * Merges the factors that differ only in their node, and names the resource and the nodes in
   * each.
   *
   * @param subject the resource that the sentence is about; null to name every resource
   */
  static List<Factor> about(Resource subject, List<Factor> factors) {
    Map<String, Factor> merged = new LinkedHashMap<>();
    // Keep the order of the clauses, but sort the nodes within each.
    factors.forEach(each -> merged.put(each.text(), null));
    factors.stream()
        .sorted(Comparator.comparing(each -> each.nodes().toString()))
        .forEach(
            each ->
                merged.merge(
                    each.text(), each, (first, next) -> first.with(next.nodes(), next.values())));
    return merged.values().stream().map(each -> each.withText(clause(subject, each))).toList();
  }

  /** Returns whether the clause of a factor begins with a verb. */
  static boolean omitsSubject(Factor factor) {
    return factor.impact() == Impact.RANKS
        || (factor.impact() != Impact.OTHER
            && factor.impact() != Impact.BLOCKS
            && !factor.resource().isEmpty()
            && !factor.nodes().isEmpty());
  }

  private static String clause(Resource subject, Factor factor) {
    String text = factor.text();
    String owner = InstanceIds.stripInstanceNumber(factor.resource());
    boolean own = subject != null && FiredRules.concerns(owner, subject);
    String prefix = own ? "" : subject == null ? owner + " " : "follows " + owner + ", which ";
    if (factor.impact() == Impact.RANKS) {
      return prefix + text;
    }
    if (!omitsSubject(factor)) {
      return text;
    }
    return prefix
        + (factor.impact() == Impact.PREVENTS_PROMOTION ? "is not promoted on " : "cannot run on ")
        + String.join(", ", factor.nodes())
        + ": "
        + withValues(factor).text();
  }

  /** Appends the first deciding values of a custom rule to its text. */
  static Factor withValues(Factor factor) {
    return factor.type() != Type.RULE || factor.values().isEmpty()
        ? factor
        : factor.withText(
            factor.values().stream()
                .limit(MAX_VALUES)
                .collect(Collectors.joining(", ", factor.text() + " (", ")")));
  }
}
