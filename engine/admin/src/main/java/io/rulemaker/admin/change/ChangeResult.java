package io.rulemaker.admin.change;

import io.rulemaker.analysis.survive.ChangeSimulation;
import io.rulemaker.controller.report.SurvivalVerdict;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a change.
 *
 * @param changed whether the cluster was changed or, in a dry run, would be changed
 * @param messages a description of each step
 * @param prediction what the cluster would do; null unless this is a dry run
 * @param previewId identifies the predicted effect, for {@code Admin.applyConfirmed}; null unless
 *     this is a dry run
 * @param undo how to revert the change; null if it cannot be reverted
 */
public record ChangeResult(
    boolean changed,
    boolean dryRun,
    List<String> messages,
    List<String> warnings,
    Prediction prediction,
    String previewId,
    Undo undo) {

  /**
   * The difference that a change makes, and the simulated reaction of the cluster.
   *
   * @param diff the lines of the unified diff of the configuration, with secrets redacted
   * @param actions the lines of the transition summary, and the changes to recurring monitors
   * @param fenced the nodes that would be fenced
   * @param survivability null unless the change calls {@link ChangeContext#predictSurvivability}
   */
  public record Prediction(
      List<String> diff,
      List<String> actions,
      List<String> reasons,
      List<ChangeSimulation.Effect> effects,
      List<String> fenced,
      Survivability survivability) {
    static final Prediction NOTHING =
        new Prediction(List.of(), List.of(), List.of(), List.of(), List.of(), null);

    /** Returns the text form: the diff, the actions and their reasons, and the survivability. */
    public List<String> lines() {
      List<String> lines = new ArrayList<>(diff);
      lines.add("The cluster would:");
      (actions.isEmpty() ? List.of("do nothing") : actions).forEach(it -> lines.add("  * " + it));
      reasons.forEach(reason -> lines.add("    " + reason));
      if (survivability != null) {
        lines.add("Survives any single failure:");
        lines.add("  before: " + survivability.before());
        lines.add("  after:  " + survivability.after());
      }
      return lines;
    }
  }

  /** Whether the cluster survives any single failure, before and after a change. */
  public record Survivability(SurvivalVerdict before, SurvivalVerdict after) {}

  /**
   * How to revert a change of the configuration, or else of a ticket.
   *
   * @param version the configuration version before the change
   * @param change the version that the change created; null if it created several
   * @param action the action that reverts the change of the {@code ticket}
   */
  public record Undo(String version, String change, String ticket, TicketAction action) {}
}
