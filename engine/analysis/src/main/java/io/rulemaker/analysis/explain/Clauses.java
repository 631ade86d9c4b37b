package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.scheduler.model.Resource;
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
    factors.forEach(
        each ->
            merged.merge(
                each.text(), each, (first, next) -> first.with(next.nodes(), next.values())));
    return merged.values().stream().map(each -> each.withText(clause(subject, each))).toList();
  }

  private static String clause(Resource subject, Factor factor) {
    String text = factor.text();
    String owner = InstanceIds.stripInstanceNumber(factor.resource());
    boolean own = subject != null && FiredRules.concerns(owner, subject);
    String prefix = own ? "" : subject == null ? owner + " " : "follows " + owner + ", which ";
    if (factor.impact() == Impact.RANKS) {
      return prefix + text;
    }
    if (factor.impact() == Impact.OTHER || owner.isEmpty() || factor.nodes().isEmpty()) {
      return text;
    }
    String values =
        factor.type() != Type.RULE || factor.values().isEmpty()
            ? ""
            : factor.values().stream()
                .limit(MAX_VALUES)
                .collect(Collectors.joining(", ", " (", ")"));
    return prefix
        + (factor.impact() == Impact.PREVENTS_PROMOTION ? "is not promoted on " : "cannot run on ")
        + String.join(", ", factor.nodes())
        + ": "
        + text
        + values;
  }
}
