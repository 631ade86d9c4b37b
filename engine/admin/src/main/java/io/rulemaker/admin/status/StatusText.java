package io.rulemaker.admin.status;

import static io.rulemaker.analysis.report.SummarySection.count;

import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.analysis.report.InstanceCounts;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.Page;
import io.rulemaker.analysis.report.Section;
import io.rulemaker.analysis.report.Show;
import io.rulemaker.analysis.report.StatusSections;
import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.analysis.report.View;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Renders the status of the running cluster as text, in the layout of {@code crm_mon -1}.
 *
 * @param sections the sections to show besides the nodes, resources and failed actions
 * @param notes whether to show the conditions that the leader reports
 * @param byNode whether to group resources by node
 */
public record StatusText(
    Reply.State state, Cluster cluster, Set<Section> sections, boolean notes, boolean byNode) {

  public void write(Consumer<String> lines) {
    OutlineWriter out = new OutlineWriter(lines);
    Uncertainty unknown = new StatusView(state, cluster).uncertainty();
    if (unknown.stale()) {
      lines.accept("STALE: " + state.node() + " has no leader, so this status may be out of date.");
      lines.accept("");
    }
    HealthVerdict health = new StatusView(state, cluster).health();
    List<String> outages = health.outageLines();
    if (!outages.isEmpty()) {
      outages.forEach(lines);
      lines.accept("");
    }
    List<SafetyWarning> warnings = SafetyWarning.of(state, cluster);
    if (!warnings.isEmpty()) {
      warnings.forEach(warning -> lines.accept(warning.line()));
      lines.accept("");
    }
    List<String> hints = new StatusHints(state, cluster).all();
    out.begin("Cluster Summary");
    summary(out, health);
    out.end();
    out.spacer();
    View view = View.ofNative(cluster).with(unknown);
    Set<Section> all = EnumSet.of(Section.NODES, Section.RESOURCES, Section.FAILURES);
    all.addAll(sections);
    StatusSections.writeHeader(view, out);
    StatusSections.write(byNode ? view.with(Show.BY_NODE) : view, Page.ofText(out), all);
    List<String> waiting =
        WaitingAction.of(state, cluster).stream().map(WaitingAction::message).toList();
    section("Waiting Actions", HealthVerdict.abridged(waiting), out);
    List<String> integrations =
        IntegrationStates.of(state, cluster.now).stream()
            .map(each -> each.id() + ": " + each.summary())
            .toList();
    section("Integrations", integrations, out);
    section("Action Required", hints, out);
    fencings(state.fencings(), out);
    if (notes) {
      out.spacer();
      out.begin("Notes");
      state.notes().forEach(out::item);
      out.end();
    }
  }

  private static void section(String title, List<String> items, OutlineWriter out) {
    if (!items.isEmpty()) {
      out.spacer();
      out.begin(title);
      items.forEach(out::item);
      out.end();
    }
  }

  private void summary(OutlineWriter out, HealthVerdict health) {
    if (cluster.options().clusterName != null) {
      out.item("Cluster name", cluster.options().clusterName);
    }
    String leader = state.leader() == null ? "NONE" : state.leader();
    String quorum = state.quorate() ? "with quorum" : "WITHOUT quorum";
    out.item("Current DC", leader + " (term " + state.term() + ") - partition " + quorum);
    out.item("Members connected to " + state.node(), String.join(" ", state.members()));
    PolicyRecord policies = PolicyRecord.of(state.cib());
    if (!health.healthy()) {
      out.item("Problems", health.labels());
    }
    out.item(
        health.allClear() ? "Healthy" : "Transition",
        state.settled() ? "no pending actions" : "in progress");
    policyState(out, policies);
    ResilienceSummary survival = Survival.summary(state);
    if (survival != null) {
      out.item("Survives any single failure", survival.verdict().toString());
    }
    out.item("Last updated", Dates.formatUtc(Instant.now()));
    out.item("Last change", lastChange(state.cib()));
    Map<String, Long> verifiedAt = FenceVerificationHistory.of(state, cluster);
    if (!verifiedAt.isEmpty()) {
      List<String> ages = new ArrayList<>();
      verifiedAt.forEach(
          (node, at) -> ages.add(node + " " + FenceVerificationHistory.age(at, cluster.now)));
      out.item("Fencing last verified", String.join(", ", ages));
    }
    connections(out);
    ClusterReleases.of(state).lines().forEach(line -> out.item("Release", line));
    Upgrade.of(state.cib())
        .ifPresent(
            upgrade ->
                out.item(
                    "Upgrade in progress",
                    "waiting for " + upgrade.waitingFor(state).orElse("the leader")));
    out.item(count(cluster.nodes.size(), "node") + " configured");
    out.item(count(InstanceCounts.of(cluster).total(), "resource instance") + " configured");
  }

  private void policyState(OutlineWriter out, PolicyRecord policies) {
    if (policies.undecided() != null) {
      out.item("SCHEDULER FAILED, resources are frozen", policies.undecided());
    }
    for (Map.Entry<String, String> node : policies.unusableBy().entrySet()) {
      out.item("Policies REJECTED by " + node.getKey(), node.getValue());
    }
  }

  private void connections(OutlineWriter out) {
    List<String> down = new ArrayList<>();
    for (PeerLink link : state.links()) {
      String peer = link.node() + " (" + link.address() + ")";
      if (link.awaited()) {
        out.item("Waiting for", peer + ": " + link.obstacle());
      }
      if (link.node().equals(PeerLink.WITNESS) && link.up()) {
        out.item("Witness", link.address() + " " + new VotingText(state).witness());
      }
      if (link.udpBlocked()) {
        out.item("UDP", "link " + link.number() + " to " + peer + ": " + LinkStatus.UDP_ADVICE);
      }
      if (link.dropsLargePackets()) {
        out.item(
            "Path MTU",
            "link " + link.number() + " to " + peer + ": " + LinkStatus.mtuAdvice(link));
      }
      if (link.down()) {
        down.add("link " + link.number() + " to " + peer);
      }
    }
    if (!state.voting().recovering().isEmpty()) {
      out.item("Recovering (no vote yet)", String.join(", ", state.voting().recovering()));
    }
    if (!down.isEmpty()) {
      out.item("Links DOWN from " + state.node(), String.join(", ", down));
    }
    NearMissNotices.lines(state).forEach(line -> out.item("Near miss", line));
  }

  private static String lastChange(Element cib) {
    String when = utc(cib.get(CibVersion.WRITTEN, "unknown"));
    String client = cib.get("update-client");
    return "%s, configuration version %s%s"
        .formatted(when, CibVersion.of(cib), client == null ? "" : " (" + client + ")");
  }

  private static String utc(String timestamp) {
    try {
      return Dates.formatUtc(Instant.parse(timestamp));
    } catch (DateTimeParseException e) {
      return timestamp; // Pacemaker writes another format.
    }
  }

  /**
   * Writes the fencing history section, newest first, or nothing if it is empty. Consecutive
   * identical failures, as from a broken device, are collapsed into one line.
   */
  private static void fencings(List<Reply.Fencing> fencings, OutlineWriter out) {
    if (fencings.isEmpty()) {
      return;
    }
    out.spacer();
    out.begin("Fencing History");
    int next = fencings.size() - 1;
    while (next >= 0) {
      Reply.Fencing newest = fencings.get(next);
      int times = 0;
      while (next >= 0 && isRepeated(fencings.get(next), newest)) {
        times++;
        next--;
      }
      out.item(line(newest) + (times > 1 ? ", repeated " + times + " times" : ""));
    }
    out.end();
  }

  private static boolean isRepeated(Reply.Fencing one, Reply.Fencing later) {
    return one == later
        || "failed".equals(one.outcome())
            && "failed".equals(later.outcome())
            && one.target().equals(later.target())
            && one.action().equals(later.action())
            && one.origin().equals(later.origin())
            && Objects.equals(one.detail(), later.detail());
  }

  /** Formats a fencing operation as one line. */
  public static String line(Reply.Fencing fencing) {
    String when = "pending".equals(fencing.outcome()) ? "since" : "completed";
    String time = Dates.formatUtc(Instant.ofEpochMilli(fencing.atMs()));
    String detail = Objects.requireNonNullElse(fencing.detail(), "");
    return "%s: origin=%s, %s='%s'".formatted(operation(fencing), fencing.origin(), when, time)
        + (detail.isEmpty() ? "" : " (" + detail + ")");
  }

  /**
   * Names an operation and its outcome. A watchdog wait neither confirms nor rules out a reboot.
   */
  private static String operation(Reply.Fencing fencing) {
    boolean canceled = fencing.watchdogWait() == Reply.Fencing.WatchdogWait.CANCELED;
    boolean watchdog = fencing.watchdogWait() != null;
    return "%s of %s %s"
        .formatted(
            watchdog ? "watchdog fencing" : fencing.action(),
            fencing.target(),
            canceled ? "canceled" : outcome(fencing.outcome()));
  }

  private static String outcome(String outcome) {
    return switch (outcome) {
      case "done" -> "successful";
      case "confirmed" -> "confirmed by an operator";
      default -> outcome;
    };
  }
}
