package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;

/** Formats a cluster's status as text: nodes, resources and optional sections (SO-2 to SO-20). */
public final class StatusReport {
  /** The optional sections that follow the node and resource lists. */
  public enum Section {
    NODE_ATTRIBUTES,
    MIGRATION_SUMMARY,
    FAILED_ACTIONS
  }

  private final Cluster cluster;
  private final boolean showPending;
  private final Uncertainty unknown;
  private final Set<Section> sections = EnumSet.noneOf(Section.class);

  /**
   * Creates a report.
   *
   * @param cluster an observed cluster, before or after scheduling
   * @param showPending whether to show pending operations instead of roles; pass false for a
   *     predicted status
   */
  public StatusReport(Cluster cluster, boolean showPending, Set<Section> sections) {
    this(cluster, showPending, sections, Uncertainty.recordedIn(cluster.cib));
  }

  /** Creates a report of a running cluster, in which some states may be unknown. */
  public StatusReport(
      Cluster cluster, boolean showPending, Set<Section> sections, Uncertainty unknown) {
    this.unknown = unknown;
    this.cluster = cluster;
    this.showPending = showPending;
    this.sections.addAll(sections);
  }

  /**
   * Writes the banner and instance counts that precede the current status (SO-4, SO-5), followed by
   * an empty line if anything was written.
   */
  public void writeHeader(OutlineWriter out) {
    if (cluster.options().maintenanceMode) {
      out.spacer();
      out.note("              *** Resource management is DISABLED ***");
      out.note("  The cluster will not attempt to start, stop or recover services");
      out.spacer();
    }
    InstanceCounts counts = InstanceCounts.of(cluster);
    if (counts.hasDisabledOrBlocked()) {
      out.note(counts.toString());
      out.spacer();
    }
  }

  /** Writes only the resource list, nested in the current list. */
  public void writeResources(OutlineWriter out) {
    out.begin("Full List of Resources");
    new ResourceListFormatter(cluster, showPending, unknown).write(out, resource -> true);
    out.end();
  }

  /** Writes the resources that match the filter as a list without a title. */
  public void writeResources(OutlineWriter out, Predicate<Resource> wanted) {
    out.begin();
    new ResourceListFormatter(cluster, showPending, unknown).write(out, wanted);
    out.end();
  }

  /** Writes the same sections as {@link #write}, but groups the resources by node. */
  public void writeByNode(OutlineWriter out) {
    PrimitiveStatusFormatter line =
        new PrimitiveStatusFormatter(new MaskedProbes(cluster), showPending, unknown);
    new NodeResourceFormatter(cluster, line).write(out);
    writeOptionalSections(out);
  }

  /** Writes all sections, each nested in the current list. */
  public void write(OutlineWriter out) {
    if (cluster.nodes.size() > 0) {
      out.begin("Node List");
      NodeListFormatter.of(cluster, unknown).forEach(out::item);
      out.end();
      out.spacer();
    }
    writeResources(out);
    writeOptionalSections(out);
  }

  private void writeOptionalSections(OutlineWriter out) {
    if (sections.contains(Section.NODE_ATTRIBUTES)) {
      NodeAttributeFormatter.write(cluster, out);
    }
    if (sections.contains(Section.MIGRATION_SUMMARY)) {
      FailureFormatter.writeMigrationSummary(cluster, out);
    }
    if (sections.contains(Section.FAILED_ACTIONS)) {
      FailureFormatter.writeFailedActions(cluster, out);
    }
  }
}
