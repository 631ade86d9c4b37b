package io.rulemaker.admin.status;

import io.rulemaker.analysis.report.Page;
import io.rulemaker.analysis.report.Section;
import io.rulemaker.analysis.report.Selection;
import io.rulemaker.analysis.report.Times;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.Reply;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes the fencing history.
 *
 * @param history the operations, oldest first
 * @param full whether to list repeated operations, rather than only the latest of each kind
 */
public record FencingSection(
    Selection selection, Page page, List<Reply.Fencing> history, boolean full) {
  private static final String CLIENT = "rulemaker";

  /** Writes the failed operations as text. */
  void writeFailed() {
    list("Failed Fencing Actions", Set.of(Section.FENCING_FAILED));
  }

  /** Writes the pending and successful operations as text. */
  void writeOthers(Set<Section> sections) {
    Set<Section> others = EnumSet.of(Section.FENCING_PENDING, Section.FENCING_SUCCEEDED);
    others.retainAll(sections);
    boolean succeeded = others.contains(Section.FENCING_SUCCEEDED);
    list(succeeded ? "Fencing History" : "Pending Fencing Actions", others);
  }

  /** Writes all selected operations as XML. */
  void writeXml(Set<Section> sections) {
    if (!events(sections).isEmpty()) {
      addXml(sections, page.xml.add("fence_history"));
    }
  }

  /** Returns the {@code fence_history} element of the native commands, which may be empty. */
  public static Element xml(List<Reply.Fencing> history) {
    XmlNode list = new XmlNode("fence_history");
    new FencingSection(Selection.ALL, Page.ofXml(list, Times.UTC), history, true)
        .addXml(EnumSet.allOf(Section.class), list);
    return list.toElement();
  }

  private void addXml(Set<Section> sections, XmlNode list) {
    events(sections).forEach(event -> addXml(event, list, page.times));
  }

  private void list(String title, Set<Section> sections) {
    page.list(
        title, events(sections).stream().map(event -> line(event, page.times, full)).toList());
  }

  /** Returns the selected operations, newest first. */
  private List<Reply.Fencing> events(Set<Section> sections) {
    List<Reply.Fencing> events = new ArrayList<>();
    Set<List<?>> kinds = new HashSet<>();
    for (int i = history.size() - 1; i >= 0; i--) {
      Reply.Fencing event = history.get(i);
      boolean latest = kinds.add(List.of(event.target(), event.action(), section(event)));
      if ((full || latest)
          && sections.contains(section(event))
          && selection.hasNode(event.target())) {
        events.add(event);
      }
    }
    return events;
  }

  private static Section section(Reply.Fencing event) {
    return switch (event.outcome()) {
      case "pending" -> Section.FENCING_PENDING;
      case "failed" -> Section.FENCING_FAILED;
      default -> Section.FENCING_SUCCEEDED;
    };
  }

  /**
   * Formats an operation as one line.
   *
   * @param full whether the list includes repeated operations
   */
  public static String line(Reply.Fencing event, Times times, boolean full) {
    String action =
        switch (event.action()) {
          case "on" -> "unfencing";
          case "off" -> "turning off";
          default -> event.action();
        };
    Section section = section(event);
    String result = section == Section.FENCING_SUCCEEDED ? "successful" : event.outcome();
    String line =
        "%s of %s %s%s: %sclient=%s, origin=%s"
            .formatted(
                action,
                event.target(),
                result,
                section == Section.FENCING_FAILED ? reason(event) : "",
                delegate(event) == null ? "" : "delegate=" + delegate(event) + ", ",
                CLIENT,
                event.origin());
    String label = full ? "completed" : "last-" + result;
    return section == Section.FENCING_PENDING
        ? line
        : "%s, %s='%s'".formatted(line, label, times.iso(event.atMs() / 1000));
  }

  private static String delegate(Reply.Fencing event) {
    return event.outcome().equals("confirmed") ? "a human" : null;
  }

  private static String reason(Reply.Fencing event) {
    return event.detail() == null || event.detail().isEmpty() ? "" : " (" + event.detail() + ")";
  }

  /** Adds the {@code fence_event} element of an operation to a list. */
  public static void addXml(Reply.Fencing event, XmlNode list, Times times) {
    Section section = section(event);
    XmlNode xml = list.add("fence_event");
    xml.set("action", event.action())
        .set("target", event.target())
        .set("client", CLIENT)
        .set("origin", event.origin())
        .set("status", section == Section.FENCING_SUCCEEDED ? "success" : event.outcome())
        .set("delegate", delegate(event));
    if (section == Section.FENCING_FAILED && !reason(event).isEmpty()) {
      xml.set("exit-reason", event.detail());
    }
    if (section != Section.FENCING_PENDING) {
      xml.set("completed", times.iso(event.atMs() / 1000));
    }
  }
}
