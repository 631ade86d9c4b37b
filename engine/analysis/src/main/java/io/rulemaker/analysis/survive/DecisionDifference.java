package io.rulemaker.analysis.survive;

import io.rulemaker.controller.Recording;
import io.rulemaker.controller.WaitReasons;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.GraphXml;
import io.rulemaker.scheduler.transition.TransitionGraph;
import java.util.ArrayList;
import java.util.List;

/**
 * The difference between a recorded decision and a new decision for the same input.
 *
 * @param onlyThen the transition summary lines found only in the recorded decision, or its extra
 *     actions if the summaries are equal
 * @param onlyNow the lines or actions found only in the new decision
 * @param onlyInDetail whether the decisions differ only in parameters or ordering
 */
public record DecisionDifference(
    List<String> onlyThen, List<String> onlyNow, boolean onlyInDetail) {
  public DecisionDifference {
    onlyThen = List.copyOf(onlyThen);
    onlyNow = List.copyOf(onlyNow);
  }

  /** Returns whether the decisions are equal. */
  public boolean none() {
    return onlyThen.isEmpty() && onlyNow.isEmpty() && !onlyInDetail;
  }

  /** Compares a recorded decision with a new one, including their graphs. */
  public static DecisionDifference between(Recording.Decided then, Decision now) {
    DecisionDifference difference;
    List<String> summary = WaitReasons.withoutRemarks(then.summary());
    if (summary.equals(now.summary().lines())) {
      TransitionGraph recorded = GraphXml.read(then.graph());
      // A recording does not show which inputs are advisory.
      if (recorded.equals(GraphXml.read(GraphXml.write(now.graph())))) {
        return new DecisionDifference(List.of(), List.of(), false);
      }
      difference = of(actions(recorded), actions(now.graph()));
    } else {
      difference = of(summary, now.summary().lines());
    }
    return difference.none() ? new DecisionDifference(List.of(), List.of(), true) : difference;
  }

  /** Compares the lines of two transition summaries, ignoring their order. */
  public static DecisionDifference of(List<String> then, List<String> now) {
    return new DecisionDifference(without(then, now), without(now, then), false);
  }

  private static List<String> without(List<String> left, List<String> right) {
    List<String> rest = new ArrayList<>(left);
    right.forEach(rest::remove); // Unlike removeAll, this removes only one occurrence per match.
    return rest.stream().map(String::strip).toList();
  }

  private static List<String> actions(TransitionGraph graph) {
    return graph.actions().stream().map(GraphAction::toString).toList();
  }
}
