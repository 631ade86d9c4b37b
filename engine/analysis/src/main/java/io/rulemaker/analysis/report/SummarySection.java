package io.rulemaker.analysis.report;

import io.rulemaker.analysis.report.HtmlOutline.Span;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes the cluster summary, and the banner that shows that resources are not managed. */
public record SummarySection(View view, Page page, Set<Section> sections) {
  private static final Set<Section> PARTS = EnumSet.range(Section.STACK, Section.OPTIONS);

  public void write() {
    // A missing DC is always reported.
    List<Section> parts =
        PARTS.stream()
            .filter(
                part ->
                    sections.contains(part) || (part == Section.DC && view.cluster().dc() == null))
            .toList();
    XmlNode xml = parts.isEmpty() ? null : page.xml.add("summary");
    Predicate<Section> apart = part -> page.isHtml() && part == Section.OPTIONS;
    write("Cluster Summary", parts.stream().filter(apart.negate()).toList(), xml);
    write("Config Options", parts.stream().filter(apart).toList(), xml);
    if (sections.contains(Section.MAINT_MODE) && writeBanner(view, page.text)) {
      page.setWritten(true);
    }
  }

  /** Writes the banner if the cluster does not manage resources, and returns whether it did. */
  static boolean writeBanner(View view, OutlineWriter out) {
    Options options = view.cluster().options();
    boolean maintenance = options.maintenanceMode;
    if (!maintenance && (!options.stopAllResources || view.shows(Show.WITHOUT_STOP_BANNER))) {
      return false;
    }
    out.spacer();
    out.note(" ".repeat(maintenance ? 14 : 4) + "*** Resource management is DISABLED ***");
    out.note(
        maintenance
            ? "  The cluster will not attempt to start, stop or recover services"
            : "  The cluster will keep all resources stopped");
    return true;
  }

  private void write(String title, List<Section> parts, XmlNode xml) {
    if (!parts.isEmpty()) {
      page.begin(title);
      parts.forEach(part -> write(part, xml));
      page.text.end();
    }
  }

  private void write(Section part, XmlNode xml) {
    switch (part) {
      case STACK -> {
        String stack = property("cluster-infrastructure", "unknown");
        page.text.item("Stack", stack);
        xml.add("stack").set("type", stack);
      }
      case DC -> writeDc(xml.add("current_dc"));
      case TIMES -> writeTimes(xml);
      case COUNTS -> writeCounts(xml);
      default -> writeOptions(xml.add("cluster_options"));
    }
  }

  private String property(String name, String absent) {
    return view.cluster().options().texts.getOrDefault(name, absent);
  }

  private void writeDc(XmlNode xml) {
    Cluster cluster = view.cluster();
    Node dc = cluster.dc();
    xml.set("present", dc != null);
    if (dc == null) {
      page.item(List.of(Span.bold("Current DC: "), new Span("warning", "NONE")));
      return;
    }
    boolean quorate = Booleans.isTrue(cluster.cib.get("have-quorum"));
    boolean mixed =
        cluster.nodes.stream()
                .map(NodeSection::featureSet)
                .filter(Objects::nonNull)
                .distinct()
                .count()
            > 1;
    String version = property("dc-version", "unknown");
    page.item(
        Stream.of(
                Span.bold("Current DC: "),
                Span.plain("%s (version %s) -".formatted(NodeSection.name(view, dc), version)),
                mixed ? new Span("warning", " MIXED-VERSION") : null,
                Span.plain(" partition"),
                quorate ? Span.plain(" with") : new Span("warning", " WITHOUT"),
                Span.plain(" quorum"))
            .filter(Objects::nonNull)
            .toList());
    xml.set("version", property("dc-version", ""))
        .set("name", dc.name)
        .set("id", dc.id)
        .set("with_quorum", quorate)
        .set("mixed_version", mixed);
  }

  private void writeTimes(XmlNode xml) {
    Element cib = view.cluster().cib;
    String now = page.times.calendar(view.cluster().now);
    page.text.item("Last updated", now);
    xml.add("last_update").set("time", now);
    String written = page.times.calendar(cib.get(CibVersion.WRITTEN, ""));
    XmlNode change = xml.add("last_change").set("time", written);
    StringBuilder line = new StringBuilder((page.isHtml() ? "" : " ") + written);
    for (List<String> part :
        List.of(List.of("user", "by"), List.of("client", "via"), List.of("origin", "on"))) {
      String value = cib.get("update-" + part.get(0));
      change.set(part.get(0), Objects.toString(value, ""));
      if (value != null) {
        line.append(' ').append(part.get(1)).append(' ').append(value);
      }
    }
    page.text.item("Last change", line.toString());
  }

  private void writeCounts(XmlNode xml) {
    int nodes = view.cluster().nodes.size();
    InstanceCounts counts = InstanceCounts.of(view.cluster());
    List<Span> spans = new ArrayList<>();
    String text = count(counts.total(), "resource instance") + " configured";
    if (counts.disabled() > 0) {
      spans.addAll(
          List.of(Span.plain(text + " (" + counts.disabled() + " "), Span.bold("DISABLED")));
      text = ")";
    }
    if (counts.blocked() > 0) {
      String start = spans.isEmpty() ? text + " (" : ", ";
      spans.addAll(List.of(Span.plain(start + counts.blocked() + " "), Span.bold("BLOCKED")));
      text = " from further action due to failure)";
    }
    spans.add(Span.plain(text));
    page.item(List.of(Span.plain(count(nodes, "node") + " configured")));
    page.item(spans);
    xml.add("nodes_configured").set("number", nodes);
    xml.add("resources_configured")
        .set("number", counts.total())
        .set("disabled", counts.disabled())
        .set("blocked", counts.blocked());
  }

  /** Returns a number followed by a noun in the singular or plural. */
  public static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** Writes the information that the text format shows in the banner. */
  private void writeManagement(Options options) {
    String label = "Resource management: ";
    if (options.maintenanceMode) {
      page.item(
          List.of(
              Span.plain(label),
              Span.bold("DISABLED"),
              Span.plain(" (the cluster will not attempt to start, stop, or recover services)")));
    } else if (options.stopAllResources) {
      page.item(
          List.of(
              Span.plain(label),
              Span.bold("STOPPED"),
              Span.plain(" (the cluster will keep all resources stopped)")));
    } else {
      page.text.item(label + "enabled");
    }
  }

  private void writeOptions(XmlNode xml) {
    Options options = view.cluster().options();
    Options.QuorumPolicy policy = view.cluster().noQuorumPolicy();
    page.text.item("STONITH of failed nodes " + (options.fencingEnabled ? "enabled" : "disabled"));
    page.text.item("Cluster is " + (options.symmetric ? "symmetric" : "asymmetric"));
    page.text.item(
        "No quorum policy: "
            + switch (policy) {
              case STOP -> "Stop ALL resources";
              case FREEZE -> "Freeze resources";
              case IGNORE -> "Ignore";
              case DEMOTE -> "Demote promotable resources and stop all other resources";
              case FENCE -> "Suicide";
            });
    if (page.isHtml()) {
      writeManagement(options);
    }
    boolean fences = policy == Options.QuorumPolicy.FENCE;
    xml.set("stonith-enabled", options.fencingEnabled)
        .set("symmetric-cluster", options.symmetric)
        .set("no-quorum-policy", fences ? "suicide" : policy.name().toLowerCase(Locale.ROOT))
        .set("maintenance-mode", options.maintenanceMode)
        .set("stop-all-resources", options.stopAllResources)
        .set("stonith-timeout-ms", Durations.intervalMs(options.fencingTimeout))
        .set("priority-fencing-delay-ms", options.priorityFencingDelayMs);
  }
}
