package io.rulemaker.tools.fencing;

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
            .filter(event -> node.equals("*") || event.target().equals(node))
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
    shown.forEach(event -> print(event, all, list.add("fence_event")));
    output.line("%d event%s found", shown.size(), shown.size() == 1 ? "" : "s");
  }

  private void print(Reply.Fencing event, boolean all, XmlNode xml) {
    boolean pending = event.outcome().equals("pending");
    String result = pending ? "pending" : succeeded(event) ? "successful" : "failed";
    String time = pending ? null : output.times().iso(event.atMs() / 1000);
    String delegate = event.outcome().equals("confirmed") ? "a human" : null;
    output.line(
        "%s of %s %s: %sclient=rulemaker, origin=%s%s",
        switch (event.action()) {
          case "off" -> "turning off";
          case "on" -> "unfencing";
          default -> event.action();
        },
        event.target(),
        result,
        delegate == null ? "" : "delegate=" + delegate + ", ",
        event.origin(),
        pending ? "" : ", %s='%s'".formatted(all ? "completed" : "last-successful", time));
    xml.set("action", event.action())
        .set("target", event.target())
        .set("client", "rulemaker")
        .set("origin", event.origin())
        .set("status", succeeded(event) ? "success" : result)
        .set("delegate", delegate)
        .set("completed", time);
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
