package io.rulemaker.tools.simulate;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.Page;
import io.rulemaker.analysis.report.Show;
import io.rulemaker.analysis.report.View;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.analysis.simulate.SimulationPrinter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.tools.common.ToolOutput;
import java.util.function.Consumer;

/** Prints a simulation as Pacemaker 2.1 does, which omits titles and bullets if it shows scores. */
final class SimulationText extends SimulationPrinter {
  private final SimulateOptions.DisplayOptions shown;
  private final ToolOutput output;

  /** Whether a section has been printed. Even quiet output has an empty line after a section. */
  private boolean separates;

  SimulationText(ToolOutput output, SimulateOptions.DisplayOptions shown) {
    super(
        output::line,
        output::error,
        shown.printed(),
        !output.isFancy() && (shown.scores || shown.utilization));
    this.shown = shown;
    this.output = output;
  }

  @Override
  protected View view(Cluster cluster) {
    return PacemakerRelease.EMULATED.view(cluster, Show.INACTIVE, Show.FAILURE_FIELDS);
  }

  @Override
  protected Page page(OutlineWriter writer) {
    return new Page(writer, new XmlNode("unused"), output.times());
  }

  @Override
  protected ScoreListener scores(Consumer<String> lines) {
    return super.scores(
        line ->
            lines.accept(
                phaseNames(line).replaceFirst(" score \\(inactive\\): .*", " score on none: 0")));
  }

  @Override
  protected String scoresTitle() {
    return super.scoresTitle().replace("Assignment", "Allocation");
  }

  @Override
  public void modifying() {
    super.modifying();
    separates = true;
  }

  @Override
  public ScoreListener scheduling() {
    if (shown.scores || shown.utilization) {
      separateQuietOutput();
      separates = true;
    }
    return super.scheduling();
  }

  @Override
  public void executing() {
    separateQuietOutput();
    super.executing();
  }

  private void separateQuietOutput() {
    if (shown.quiet && separates) {
      output.line("");
    }
  }

  /** Replaces the names of assignment phases with those that Pacemaker 2.1 uses. */
  static String phaseNames(String line) {
    return line.replaceFirst("^pcmk__(clone|bundle)_assign", "pcmk__$1_allocate")
        .replaceFirst("^pcmk__assign_resource", "pcmk__finalize_assignment");
  }
}
