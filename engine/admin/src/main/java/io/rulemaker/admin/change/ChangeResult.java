package io.rulemaker.admin.change;

import io.rulemaker.analysis.survive.ChangeSimulation;
import java.util.List;

/**
 * The result of a change.
 *
 * @param changed whether the cluster was changed or, in a dry run, would be changed
 * @param messages a description of each step
 * @param prediction what the cluster would do; null unless this is a dry run
 * @param undo how to revert the change; null if it cannot be reverted
 */
public record ChangeResult(
    boolean changed,
    boolean dryRun,
    List<String> messages,
    List<String> warnings,
    Prediction prediction,
    Undo undo) {

  /**
   * The simulated reaction of the cluster.
   *
   * @param actions the lines of the transition summary
   * @param fenced the nodes that would be fenced
   */
  public record Prediction(
      List<String> actions,
      List<String> reasons,
      List<ChangeSimulation.Effect> effects,
      List<String> fenced) {}

  /**
   * How to revert a change: restore the configuration {@code version} or, if it is null, apply the
   * {@code action} to the {@code ticket}.
   */
  public record Undo(String version, String ticket, TicketAction action) {}
}
