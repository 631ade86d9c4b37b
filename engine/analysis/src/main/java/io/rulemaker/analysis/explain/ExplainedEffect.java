package io.rulemaker.analysis.explain;

import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.summary.TransitionSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An effect of a decision, and its reason.
 *
 * @param subject the resource or node
 * @param what the effect, as in the transition summary
 * @param because the reason, as a sentence; empty if there is none to report
 */
public record ExplainedEffect(String subject, String what, String because) {

  /**
   * Formats the effect as {@code SUBJECT: REASON}, or returns empty if there is no reason to
   * report.
   */
  public Optional<String> sentence() {
    return because.isEmpty() ? Optional.empty() : Optional.of(subject + ": " + because);
  }

  /** Returns all effects of a decision, starting with fencing operations. */
  public static List<ExplainedEffect> of(Decision decision, Explainer explainer) {
    List<ExplainedEffect> list = new ArrayList<>();
    for (TransitionSummary.Fencing fencing : decision.summary().fencings()) {
      String what = "Fence (" + fencing.action() + ")";
      List<String> because = new ArrayList<>(List.of(fencing.reason()));
      addRules(explainer.responsibleRules(fencing.node()), because);
      list.add(new ExplainedEffect(fencing.node().name, what, String.join("; ", because)));
    }
    for (TransitionSummary.Row row : decision.summary().rows()) {
      List<String> because = new ArrayList<>();
      if (!row.why().isEmpty()) {
        because.add(row.why());
      }
      String decided = explainer.resource(row.resource()).decision();
      if (!decided.isEmpty()) {
        because.add(decided);
      }
      addRules(explainer.responsibleRules(row.resource()), because);
      because.addAll(explainer.describeAvoidableRestarts(row.resource()));
      String what = row.kind() + " ( " + row.details() + " )";
      list.add(new ExplainedEffect(row.resource().id, what, String.join("; ", because)));
    }
    return list;
  }

  /** Appends "decided by RULE" for each rule that no reason mentions yet. */
  private static void addRules(List<String> rules, List<String> reasons) {
    for (String rule : rules) {
      if (reasons.stream().noneMatch(reason -> reason.contains(ScoreSources.name(rule)))) {
        reasons.add("decided by " + rule);
      }
    }
  }
}
