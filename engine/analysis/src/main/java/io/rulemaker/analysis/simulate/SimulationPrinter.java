package io.rulemaker.analysis.simulate;

import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.Page;
import io.rulemaker.analysis.report.ScoreFormatter;
import io.rulemaker.analysis.report.Section;
import io.rulemaker.analysis.report.Selection;
import io.rulemaker.analysis.report.Show;
import io.rulemaker.analysis.report.StatusSections;
import io.rulemaker.analysis.report.View;
import io.rulemaker.controller.status.ActionNames;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;

/** Prints a simulation as text, in exactly the format specified by SO-1 and SO-2. */
public class SimulationPrinter implements SimulationListener {
  private final OutlineWriter out;
  private final Consumer<String> standardOut;
  private final Consumer<String> standardError;
  private final Options options;
  private final boolean plain;

  /**
   * Output options.
   *
   * @param quiet whether to print only scores, without titles or indentation
   * @param scores whether to print assignment scores
   * @param utilization whether to print capacities and utilization
   * @param sections the optional sections to include in each status
   */
  public record Options(boolean quiet, boolean scores, boolean utilization, Set<Section> sections) {

    /** Writes the nodes, the resources and the optional sections. */
    public void writeStatus(View view, Page page) {
      Set<Section> all = EnumSet.of(Section.NODES, Section.RESOURCES);
      all.addAll(sections);
      StatusSections.write(view, page, all);
    }
  }

  public SimulationPrinter(
      Consumer<String> standardOut, Consumer<String> standardError, Options options) {
    this(standardOut, standardError, options, false);
  }

  /** Creates a printer that, if {@code plain} is set, omits titles and indentation. */
  protected SimulationPrinter(
      Consumer<String> standardOut,
      Consumer<String> standardError,
      Options options,
      boolean plain) {
    this.plain = plain;
    this.standardOut = standardOut;
    this.standardError = standardError;
    this.options = options;
    this.out = new OutlineWriter(options.quiet() ? line -> {} : standardOut, plain);
  }

  @Override
  public void current(Cluster cluster, EffectiveTime time) {
    writeTime(time);
    View view = view(cluster).with(Show.PENDING);
    StatusSections.writeHeader(view, out);
    out.begin("Current cluster status");
    options.writeStatus(view, page(out));
    out.end();
  }

  @Override
  public void modifying() {
    out.spacer();
    out.begin("Performing Requested Modifications");
  }

  @Override
  public void modified(String line) {
    out.item(line);
  }

  @Override
  public void modificationsDone(Cluster cluster, EffectiveTime time) {
    out.end();
    writeTime(time);
  }

  @Override
  public ScoreListener scheduling() {
    if (!options.scores() && !options.utilization()) {
      return ScoreListener.NONE;
    }
    if (options.scores() && options.quiet()) {
      return scores(standardOut);
    }
    OutlineWriter list = new OutlineWriter(standardOut, plain);
    out.spacer();
    list.begin(scoresTitle());
    return scores(list::item);
  }

  /** Returns the view of a status, without pending operations. */
  protected View view(Cluster cluster) {
    return new View(cluster, Selection.ALL, Show.NATIVE);
  }

  /** Returns the page for one status. */
  protected Page page(OutlineWriter writer) {
    return Page.ofText(writer);
  }

  /** Returns the listener that formats scores as lines. */
  protected ScoreListener scores(Consumer<String> lines) {
    return new ScoreFormatter(options.scores(), options.utilization(), lines);
  }

  /** Returns the title of the list of scores. */
  protected String scoresTitle() {
    if (!options.scores()) {
      return "Utilization Information";
    }
    return options.utilization()
        ? "Assignment Scores and Utilization Information"
        : "Assignment Scores";
  }

  @Override
  public void decided(Decision decision) {
    out.spacer();
    out.begin("Transition Summary");
    if (!options.quiet()) {
      decision.summary().lines().forEach(out::item);
    }
    out.end();
  }

  @Override
  public void executing() {
    out.spacer();
    out.begin("Executing Cluster Transition");
  }

  @Override
  public void executed(GraphAction action, ActionNames names) {
    out.item(names.line(action));
  }

  @Override
  public void executionNote(String line) {
    out.note(line);
  }

  @Override
  public void revised(Cluster cluster, EffectiveTime time) {
    out.end();
    writeTime(time);
    out.spacer();
    out.begin("Revised Cluster Status");
    options.writeStatus(view(cluster), page(out));
    out.end();
  }

  @Override
  public void error(String line) {
    standardError.accept(line);
  }

  private void writeTime(EffectiveTime time) {
    if (time.line() != null) {
      out.note(time.line());
    }
  }
}
