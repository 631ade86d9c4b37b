package io.rulemaker.tools.fencing;

import io.rulemaker.admin.status.FencingSection;
import io.rulemaker.analysis.report.SummarySection;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.common.ToolOutput;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Prints past and pending fencing operations. */
record FencingHistory(List<Reply.Fencing> events, ToolOutput output) {

  /** Returns the history of a node, or of all nodes for {@code *}, oldest first. */
  static FencingHistory of(Reply.State state, String node, ToolOutput output) {
    return new FencingHistory(
        state.fencings().stream()
            .filter(event -> node.equals("*") || event.target().equalsIgnoreCase(node))
            .sorted(Comparator.comparingLong(Reply.Fencing::atMs))
            .toList(),
        output);
  }

  Optional<Reply.Fencing> lastSuccess() {
    return events.stream().filter(FencingHistory::succeeded).reduce((older, newer) -> newer);
  }

  /** Prints all events, or only the latest successful one. */
  void print(boolean all) {
    List<Reply.Fencing> shown = all ? events : lastSuccess().stream().toList();
    XmlNode list = output.xml().add("list").set("name", "fencing history");
    list.set("count", shown.size());
    for (Reply.Fencing event : shown) {
      output.line(FencingSection.line(event, output.times(), all));
      FencingSection.addXml(event, list, output.times());
    }
    output.line(SummarySection.count(shown.size(), "event") + " found");
  }

  /** Prints when a node was last powered off or rebooted. */
  void printLast(String node) {
    Optional<Long> seconds =
        events.stream()
            .filter(event -> succeeded(event) && !event.action().equals("on"))
            .map(event -> event.atMs() / 1000)
            .max(Comparator.naturalOrder());
    if (seconds.isEmpty()) {
      output.line("Node %s has never been fenced", node);
      return;
    }
    output.line("Node %s last fenced at: %s", node, output.times().calendar(seconds.get()));
    output
        .xml()
        .add("last-fenced")
        .set("target", node)
        .set("when", output.times().iso(seconds.get()));
  }

  private static boolean succeeded(Reply.Fencing event) {
    return event.outcome().equals("done") || event.outcome().equals("confirmed");
  }
}
