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
import io.rulemaker.controller.Members;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.summary.OperatorHints;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Renders the status of the running cluster as text, in the layout of {@code crm_mon -1}.
 *
 * @param sections the sections to show besides the nodes, resources and failed actions
 * @param notes whether to show the conditions that the leader reports
 * @param byNode whether to group resources by node
 */
public record StatusText(
    Reply.State state, Cluster cluster, Set<Section> sections, boolean notes, boolean byNode) {
  /** The prefix of the {@link #simple} line when the cluster is healthy. */
  static final String HEALTHY_PREFIX = "CLUSTER OK: ";

  public void write(Consumer<String> lines) {
    OutlineWriter out = new OutlineWriter(lines);
    Uncertainty unknown = new StatusView(state, cluster).uncertainty();
    if (unknown.stale()) {
      lines.accept("STALE: " + state.node() + " has no leader, so this status may be out of date.");
      lines.accept("");
    }
    List<SafetyWarning> warnings = SafetyWarning.of(state, cluster);
    if (!warnings.isEmpty()) {
      warnings.forEach(warning -> lines.accept(warning.line()));
      lines.accept("");
    }
    List<String> hints = hints();
    out.begin("Cluster Summary");
    summary(out, hints.isEmpty() && warnings.isEmpty());
    out.end();
    out.spacer();
    View view = View.ofNative(cluster).with(unknown);
    Set<Section> all = EnumSet.of(Section.NODES, Section.RESOURCES, Section.FAILURES);
    all.addAll(sections);
    StatusSections.writeHeader(view, out);
    StatusSections.write(byNode ? view.with(Show.BY_NODE) : view, Page.ofText(out), all);
    if (!hints.isEmpty()) {
      out.spacer();
      out.begin("Action Required");
      hints.forEach(out::item);
      out.end();
    }
    fencings(state.fencings(), out);
    if (notes) {
      out.spacer();
      out.begin("Notes");
      state.notes().forEach(out::item);
      out.end();
    }
  }

  /** Returns the problems that require operator action. */
  private List<String> hints() {
    List<String> hints = new ArrayList<>(OperatorHints.of(cluster));
    fencingSetupHint().ifPresent(hints::add);
    brokerHint().or(this::quorumHint).ifPresent(hints::add);
    hints.addAll(new VotingText(state).problems());
    hints.addAll(failedFencingHints());
    hints.addAll(failedDeviceHints());
    IntegrationStates.problems(state.cib())
        .forEach((id, problem) -> hints.add("Integration " + id + " is failing: " + problem));
    UnconfirmedChange.of(state.cib()).map(StatusText::revertHint).ifPresent(hints::add);
    return hints;
  }

  /** Returns a hint for a new cluster. {@link OperatorHints} covers one that has resources. */
  private Optional<String> fencingSetupHint() {
    return cluster.options().fencingEnabled
            && !cluster.fencingAvailable()
            && cluster.resources.isEmpty()
        ? Optional.of(
            "Fencing is not configured, so no resources will start: "
                + FenceDeviceCoverage.NO_DEVICE_REMEDY)
        : Optional.empty();
  }

  private static String revertHint(UnconfirmedChange change) {
    return "The unconfirmed change (version %s) will be reverted at %s unless you run 'rulemaker configure confirm'."
        .formatted(change.after(), Instant.ofEpochSecond(change.untilMs() / 1000));
  }

  /** Returns a hint if this node cannot use the brokers, and so knows nothing about other nodes. */
  private Optional<String> brokerHint() {
    String hint =
        "Restore access to the Kafka brokers at %s. The other nodes may be healthy, but this node"
            + " cannot see them: %s";
    return state.links().stream()
        .filter(link -> link.node().equals(PeerLink.BROKERS))
        .map(link -> hint.formatted(link.address(), link.obstacle()))
        .findFirst();
  }

  /**
   * Returns a hint that names the missing members and explains how to restore quorum, or empty if
   * no hint applies.
   */
  private Optional<String> quorumHint() {
    List<String> members =
        cluster.nodes.stream()
            .filter(node -> !node.remote)
            .map(node -> node.name)
            .sorted()
            .toList();
    String missing =
        members.stream()
            .filter(name -> !state.members().contains(name))
            .collect(Collectors.joining(", "));
    if (state.quorate() || state.leader() == null || missing.isEmpty()) {
      return Optional.empty();
    }
    String advice = "A majority of the " + members.size() + " members must be connected.";
    if (state.links().stream().anyMatch(l -> l.node().equals(PeerLink.WITNESS) && l.awaited())) {
      missing += " or the witness";
      advice =
          "If the missing members and the witness are permanently lost, see the troubleshooting guide.";
    } else if (state.voting().witness() != null && members.size() <= 2) {
      advice = "One member alone needs the vote of the witness.";
    } else if (members.size() <= 2 && Members.of(state.cib()).map(Members::twoNode).orElse(true)) {
      advice =
          "If you have verified that it is powered off, run 'rulemaker fence confirm "
              + missing
              + " --force' to start its resources here.";
    }
    return Optional.of(
        "No quorum without %s. Power on the hosts that are off%s, or repair the network. %s"
            .formatted(missing, powerCheckHint(), advice));
  }

  /**
   * Returns a hint on how to check the power state of hosts, or an empty string if no fence device
   * is configured.
   */
  private String powerCheckHint() {
    return FenceVerificationHistory.hasDevice(cluster)
        ? " ('rulemaker fence check' shows their power state)"
        : "";
  }

  /** Returns a hint for each lost node whose last fencing attempt failed. */
  private List<String> failedFencingHints() {
    if (!state.quorate() && cluster.noQuorumPolicy() != QuorumPolicy.IGNORE) {
      return List.of(); // The lost nodes may be the healthy majority.
    }
    String repair =
        FenceVerificationHistory.hasDevice(cluster)
            ? "Repair the fence device (test it with 'rulemaker fence check')"
            : "Fix the cause (see 'rulemaker fence history')";
    Map<String, String> outcomes = new HashMap<>();
    state.fencings().forEach(fencing -> outcomes.put(fencing.target(), fencing.outcome()));
    List<String> hints = new ArrayList<>();
    for (Node node : cluster.nodes) {
      if (node.unclean() && !node.online() && "failed".equals(outcomes.get(node.name))) {
        hints.add(
            ("%1$s is lost and could not be fenced, so its resources cannot start elsewhere. %2$s"
                    + " and run 'rulemaker fence node %1$s'. If you have verified that the host is"
                    + " powered off, run 'rulemaker fence confirm %1$s --force' instead. If only its"
                    + " service is stopped, start it.")
                .formatted(node.name, repair));
      }
    }
    return hints;
  }

  /** Returns a hint for each node whose fence device failed and has not been verified since. */
  private List<String> failedDeviceHints() {
    Map<String, Reply.Fencing> last = new TreeMap<>();
    state.fencings().stream()
        .filter(FenceVerificationHistory::fellBack)
        .forEach(fencing -> last.put(fencing.target(), fencing));
    if (!last.isEmpty()) {
      Map<String, Long> verifiedAt = FenceVerificationHistory.of(state, cluster);
      last.keySet().removeIf(node -> verifiedAt.getOrDefault(node, 1L) > 0);
    }
    return last.values().stream()
        .map(
            fencing ->
                "Fencing of %s %s. Repair the failed device and run 'rulemaker fence check'."
                    .formatted(fencing.target(), fencing.detail()))
        .toList();
  }

  private void summary(OutlineWriter out, boolean noProblems) {
    if (cluster.options().clusterName != null) {
      out.item("Cluster name", cluster.options().clusterName);
    }
    String leader = state.leader() == null ? "NONE" : state.leader();
    String quorum = state.quorate() ? "with quorum" : "WITHOUT quorum";
    out.item("Current DC", leader + " (term " + state.term() + ") - partition " + quorum);
    out.item("Members connected to " + state.node(), String.join(" ", state.members()));
    PolicyRecord policies = PolicyRecord.of(state.cib());
    boolean healthy =
        noProblems
            && state.settled()
            && state.links().stream().noneMatch(PeerLink::awaited)
            && policies.undecided() == null
            && cluster.failedOperations.isEmpty()
            && simple(state, cluster).startsWith(HEALTHY_PREFIX);
    out.item(
        healthy ? "Healthy" : "Transition", state.settled() ? "no pending actions" : "in progress");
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

  /** Returns the line that monitoring systems expect from {@code crm_mon --simple-status}. */
  static String simple(Reply.State state, Cluster cluster) {
    List<String> problems = new ArrayList<>();
    if (state.leader() == null) {
      problems.add("No DC");
    }
    if (!state.quorate()) {
      problems.add("no quorum");
    }
    if (Survival.lacksWitnessVote(state)) {
      problems.add("no witness vote");
    }
    Set<String> unknown = StatusView.uncertainty(state).nodes();
    for (Node node : cluster.nodes) {
      if (!node.online()) {
        problems.add("offline node: " + node.name);
      } else if (unknown.contains(node.name)) {
        problems.add("unreachable node: " + node.name);
      }
    }
    for (SafetyWarning warning : SafetyWarning.of(state, cluster)) {
      if (warning.node() != null) {
        problems.add(warning.kind().id() + ": " + warning.node());
      }
    }
    PolicyRecord.of(state.cib())
        .disabled()
        .forEach(each -> problems.add("disabled policy: " + each.file()));
    // Existing monitoring checks expect OK from a cluster that deliberately runs without fencing.
    String fencing = cluster.options().fencingEnabled ? "" : ", FENCING DISABLED";
    if (!problems.isEmpty()) {
      return "CLUSTER WARN: " + String.join(", ", problems) + fencing;
    }
    return "%s%s nodes online, %s resource instances configured%s"
        .formatted(
            HEALTHY_PREFIX, cluster.nodes.size(), InstanceCounts.of(cluster).total(), fencing);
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
