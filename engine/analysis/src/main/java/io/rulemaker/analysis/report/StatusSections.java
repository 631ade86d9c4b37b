package io.rulemaker.analysis.report;

import java.util.Set;

/** Writes the sections that the status of a running cluster and of a simulation have in common. */
public final class StatusSections {
  private StatusSections() {}

  /** Writes the selected sections: nodes, resources, attributes, history and failures. */
  public static void write(View view, Page page, Set<Section> sections) {
    if (sections.contains(Section.NODES)) {
      new NodeSection(view, page).write();
    }
    if (sections.contains(Section.RESOURCES)) {
      new ResourceSection(view, page).write();
    }
    if (sections.contains(Section.ATTRIBUTES)) {
      new AttributeSection(view, page).write();
    }
    if (sections.contains(Section.OPERATIONS) || sections.contains(Section.FAILCOUNTS)) {
      new HistorySection(view, page, sections.contains(Section.OPERATIONS)).write();
    }
    if (sections.contains(Section.FAILURES)) {
      new FailureSection(view, page).write();
    }
  }

  /**
   * Writes the banner and instance counts that precede the status (SO-4, SO-5), followed by an
   * empty line if anything was written.
   */
  public static void writeHeader(View view, OutlineWriter out) {
    if (SummarySection.writeBanner(view, out)) {
      out.spacer();
    }
    InstanceCounts counts = InstanceCounts.of(view.cluster());
    if (counts.hasDisabledOrBlocked()) {
      out.note(counts.toString());
      out.spacer();
    }
  }
}
