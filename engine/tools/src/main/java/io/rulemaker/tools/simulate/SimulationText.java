package io.rulemaker.tools.simulate;

import io.rulemaker.analysis.report.InstanceCounts;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.simulate.SimulationPrinter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.tools.common.Times;
import io.rulemaker.tools.common.ToolOutput;
import io.rulemaker.tools.common.XmlNode;
import io.rulemaker.tools.status.Page;
import io.rulemaker.tools.status.Section;
import io.rulemaker.tools.status.Selection;
import io.rulemaker.tools.status.Show;
import io.rulemaker.tools.status.StatusSections;
import io.rulemaker.tools.status.SummarySection;
import io.rulemaker.tools.status.View;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Prints a simulation as Pacemaker 2.1 does, which omits titles and bullets if it shows scores. */
final class SimulationText extends SimulationPrinter {
  private final SimulateOptions.DisplayOptions shown;
  private final Times times;
  private final ToolOutput output;

  /** Whether a section has been printed. Even quiet output has an empty line after a section. */
  private boolean separates;

  SimulationText(ToolOutput output, SimulateOptions.DisplayOptions shown, Times times) {
    super(
        output::line,
        output::error,
        new Options(shown.quiet, shown.scores, shown.utilization, Set.of()),
        !output.isFancy() && (shown.scores || shown.utilization));
    this.shown = shown;
    this.times = times;
    this.output = output;
  }

  @Override
  protected void writeHeader(Cluster cluster, OutlineWriter out) {
    boolean written = SummarySection.writeBanner(cluster, out);
    InstanceCounts counts = InstanceCounts.of(cluster);
    if (counts.hasDisabledOrBlocked()) {
      if (written) {
        out.spacer();
      }
      out.note(counts.toString());
    }
    if (written || counts.hasDisabledOrBlocked()) {
      out.spacer();
    }
  }

  @Override
  protected void writeStatus(Cluster cluster, boolean showPending, OutlineWriter out) {
    writeStatus(cluster, showPending, shown, new Page(out, new XmlNode("unused"), times));
  }

  static void writeStatus(
      Cluster cluster, boolean showPending, SimulateOptions.DisplayOptions shown, Page page) {
    Set<Section> sections = EnumSet.of(Section.NODES, Section.RESOURCES);
    Set<Show> options = EnumSet.of(Show.INACTIVE, Show.FAILURE_FIELDS);
    if (shown.attributes) {
      sections.add(Section.ATTRIBUTES);
    }
    if (shown.failCounts) {
      sections.addAll(List.of(Section.FAILCOUNTS, Section.FAILURES));
    }
    if (showPending) {
      options.add(Show.PENDING);
    }
    StatusSections.write(new View(cluster, Selection.ALL, options), page, sections);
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
