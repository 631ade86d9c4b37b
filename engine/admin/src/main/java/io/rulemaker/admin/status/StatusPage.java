package io.rulemaker.admin.status;

import io.rulemaker.analysis.report.Page;
import io.rulemaker.analysis.report.ResourceSection;
import io.rulemaker.analysis.report.Section;
import io.rulemaker.analysis.report.StatusSections;
import io.rulemaker.analysis.report.SummarySection;
import io.rulemaker.analysis.report.View;
import io.rulemaker.scheduler.place.Constraints;
import java.util.Set;

/**
 * The status of a cluster in the layout of {@code crm_mon}.
 *
 * @param banPrefix the prefix of the IDs of the bans to list
 */
public record StatusPage(View view, Page page, FencingSection fencing, String banPrefix) {

  /**
   * Writes the selected sections. Call it only once for a cluster, because it reads the
   * constraints.
   */
  public void write(Set<Section> sections) {
    if (sections.contains(Section.BANS) || sections.contains(Section.TICKETS)) {
      Constraints.read(view.cluster());
    }
    new SummarySection(view, page, sections).write();
    StatusSections.write(view, page, sections);
    fencing.writeXml(sections);
    if (sections.contains(Section.FENCING_FAILED)) {
      fencing.writeFailed();
    }
    if (sections.contains(Section.TICKETS)) {
      new ResourceSection(view, page).writeTickets();
    }
    if (sections.contains(Section.BANS)) {
      new ResourceSection(view, page).writeBans(banPrefix);
    }
    fencing.writeOthers(sections);
  }
}
