package io.rulemaker.tools.status;

import java.util.Set;

/** Writes the sections that {@code crm_mon} and {@code crm_simulate} have in common. */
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
      new NodeSection(view, page).writeAttributes();
    }
    if (sections.contains(Section.OPERATIONS) || sections.contains(Section.FAILCOUNTS)) {
      new HistorySection(view, page, sections.contains(Section.OPERATIONS)).write();
    }
    if (sections.contains(Section.FAILURES)) {
      new FailureSection(view, page).write();
    }
  }
}
