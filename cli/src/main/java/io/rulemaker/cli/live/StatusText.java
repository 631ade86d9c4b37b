package io.rulemaker.cli.live;

import io.rulemaker.cli.integration.Integrations;
import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.control.PolicyRecord;
import io.rulemaker.engine.control.UnconfirmedChange;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.policy.ConfiguredPolicies;
import io.rulemaker.engine.port.PeerLink;
import io.rulemaker.engine.report.InstanceCounts;
import io.rulemaker.engine.report.OperatorHints;
import io.rulemaker.engine.report.OutlineWriter;
import io.rulemaker.engine.report.StatusReport;
import io.rulemaker.engine.report.StatusReport.Section;
import io.rulemaker.engine.survive.ResilienceSummary;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Renders the status of the running cluster as text, in the layout of {@code crm_mon -1}.
 *
 * @param notes whether to show the leader's most recent notes
 * @param byNode whether to group resources by node
 */
record StatusText(
    Reply.State state, Cluster cluster, Set<Section> sections, boolean notes, boolean byNode) {
  /** The prefix of the {@link #simple} line when the cluster is healthy. */
  static final String HEALTHY_PREFIX = "CLUSTER OK: ";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  void write(Consumer<String> lines) {
    OutlineWriter out = new OutlineWriter(lines);
    List<SafetyWarning> warnings = SafetyWarning.of(state, cluster);
    if (!warnings.isEmpty()) {
      warnings.forEach(warning -> lines.accept(warning.line()));
      lines.accept("");
    }
    out.begin("Cluster Summary");
    summary(out);
    out.end();
    out.spacer();
    StatusReport report = new StatusReport(cluster, true, sections);
    report.writeHeader(out);
    if (byNode) {
      report.writeByNode(out);
    } else {
      report.write(out);
    }
    List<String> hints = new ArrayList<>(OperatorHints.of(cluster));
    awaited().ifPresent(hints::add);
    hints.addAll(new VotingText(state).problems());
    hints.addAll(unfenced());
    Integrations.problems(state.cib())
        .forEach((id, problem) -> hints.add("integration " + id + " fails: " + problem));
    UnconfirmedChange.of(state.cib())
        .ifPresent(
            change ->
                hints.add(
                    "the change to version "
                        + change.after()
                        + " is taken back at "
                        + Instant.ofEpochMilli(change.untilMs()).truncatedTo(ChronoUnit.SECONDS)
                        + "; 'rulemaker configure confirm' keeps it"));
    if (!hints.isEmpty()) {
      out.spacer();
      out.begin("Needs you");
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

  /**
   * If there is no quorum, returns a hint that names the missing members and explains what to do if
   * one is permanently lost.
   */
  private Optional<String> awaited() {
    if (state.quorate() || state.leader() == null) {
      return Optional.empty();
    }
    Set<String> members = new TreeSet<>();
    cluster.nodes.stream().filter(node -> !node.remote).forEach(node -> members.add(node.name));
    Set<String> away = new TreeSet<>(members);
    away.removeAll(state.members());
    if (away.isEmpty()) {
      return Optional.empty();
    }
    String names = String.join(", ", away);
    String off = "switch on what is off" + powerCheckHint() + ", or mend the";
    if (state.links().stream().anyMatch(l -> l.node().equals(PeerLink.WITNESS) && l.awaited())) {
      return Optional.of(
          "there is no quorum without "
              + names
              + " and the witness: "
              + off
              + " network; one of them is enough. What to do if they"
              + " are gone for good is in the document troubleshooting.md, 'there is no quorum'");
    }
    String start = "there is no quorum without " + names + ": " + off;
    boolean oneIsEnough = Members.of(state.cib()).map(Members::twoNode).orElse(true);
    return Optional.of(
        members.size() > 2 || !oneIsEnough
            ? start + " network; a majority of " + members.size() + " has to be in touch"
            : start
                + " network. If you see that it has no power, and it will not be back soon:"
                + " 'rulemaker fence confirm "
                + names
                + " --force', and its services start here");
  }

  /**
   * Returns a hint on how to check which hosts are powered on; empty if no fence device is
   * configured.
   */
  private String powerCheckHint() {
    boolean device =
        cluster.resources.stream()
            .flatMap(top -> top.primitives().stream())
            .anyMatch(each -> each.config.fenceDevice());
    return device ? " ('rulemaker fence check' tells which hosts have power)" : "";
  }

  /**
   * Returns a hint for each failed node whose last fencing attempt failed, which requires operator
   * intervention.
   */
  private List<String> unfenced() {
    Map<String, String> outcomes = new HashMap<>();
    state.fencings().forEach(fencing -> outcomes.put(fencing.target(), fencing.outcome()));
    List<String> hints = new ArrayList<>();
    for (Node node : cluster.nodes) {
      if (node.unclean() && !node.online() && "failed".equals(outcomes.get(node.name))) {
        hints.add(
            node.name
                + " is lost and could not be fenced: what ran there starts nowhere else. Mend the"
                + " fence device ('rulemaker fence check' asks it), then 'rulemaker fence node "
                + node.name
                + "'; or, if you see that the host has no power: 'rulemaker fence confirm "
                + node.name
                + " --force'");
      }
    }
    return hints;
  }

  private void summary(OutlineWriter out) {
    if (cluster.options().clusterName != null) {
      out.item("Cluster name", cluster.options().clusterName);
    }
    String leader = state.leader() == null ? "NONE" : state.leader();
    out.item(
        "Current DC",
        leader
            + " (epoch "
            + state.epoch()
            + ") - partition "
            + (state.quorate() ? "with quorum" : "WITHOUT quorum"));
    out.item("In touch with " + state.node(), String.join(" ", state.members()));
    out.item("Transition", state.settled() ? "none, all is as decided" : "under way");
    PolicyRecord policies = PolicyRecord.of(state.cib());
    if (policies.undecided() != null) {
      out.item("NO DECISION, all stays as it is", policies.undecided());
    }
    for (PolicyRecord.SetAside one : policies.setAside()) {
      String until = Instant.ofEpochMilli(one.untilMs()).truncatedTo(ChronoUnit.SECONDS).toString();
      out.item("Policies SET ASIDE until a correction, a cleanup or " + until, one.why());
    }
    policies
        .unusableBy()
        .forEach(
            (node, why) ->
                out.item(
                    "Policies REFUSED by " + node + ", where the last good ones would decide",
                    why));
    ShadowText.formatOneLine(state).ifPresent(text -> out.item("Policies in shadow mode", text));
    for (String rule : unsafeRuleOverrides(state)) {
      out.item("DATA AT RISK, because a rule that protects it is changed", rule);
    }
    ResilienceSummary survival = state.findings().survival();
    if (survival != null) {
      out.item("Survives any single loss", survival.answer());
    }
    out.item("Last updated", TIME.format(Instant.now()));
    out.item("Last change", lastChange(state.cib()));
    Map<String, Long> proofs = FenceVerificationHistory.of(state, cluster);
    if (!proofs.isEmpty()) {
      List<String> ages = new ArrayList<>();
      proofs.forEach(
          (node, at) -> ages.add(node + " " + FenceVerificationHistory.age(at, cluster.now)));
      out.item("Fencing proven (fence check)", String.join(", ", ages));
    }
    PeerLinkFormatter.awaited(state).forEach(line -> out.item("Waits for", line));
    state.links().stream()
        .filter(link -> link.node().equals(PeerLink.WITNESS) && link.up())
        .forEach(
            link -> out.item("Witness", link.address() + " " + new VotingText(state).witness()));
    if (!state.voting().recovering().isEmpty()) {
      out.item("Recovering (no vote yet)", String.join(", ", state.voting().recovering()));
    }
    List<PeerLink> down = state.links().stream().filter(PeerLink::down).toList();
    if (!down.isEmpty()) {
      out.item("Links DOWN, as " + state.node() + " sees", PeerLinkFormatter.formatOneLine(down));
    }
    int nodes = cluster.nodes.size();
    out.item(nodes + (nodes == 1 ? " node configured" : " nodes configured"));
    int instances = InstanceCounts.of(cluster).total();
    out.item(
        instances
            + (instances == 1 ? " resource instance" : " resource instances")
            + " configured");
  }

  /**
   * Returns the one-line status that monitoring systems expect from {@code crm_mon
   * --simple-status}.
   */
  static String simple(Reply.State state, Cluster cluster) {
    List<String> wrong = new ArrayList<>();
    if (state.leader() == null) {
      wrong.add("No DC");
    }
    if (!state.quorate()) {
      wrong.add("no quorum");
    }
    for (Node node : cluster.nodes) {
      if (!node.online()) {
        wrong.add("offline node: " + node.name);
      }
    }
    for (SafetyWarning warning : SafetyWarning.of(state, cluster)) {
      if (warning.node() != null) {
        wrong.add(warning.kind().id() + ": " + warning.node());
      }
    }
    // Existing monitoring checks expect OK from a cluster that deliberately runs without fencing.
    String fencing = cluster.options().fencingEnabled ? "" : ", FENCING DISABLED";
    return wrong.isEmpty()
        ? HEALTHY_PREFIX
            + cluster.nodes.size()
            + " nodes online, "
            + InstanceCounts.of(cluster).total()
            + " resource instances configured"
            + fencing
        : "CLUSTER WARN: " + String.join(", ", wrong) + fencing;
  }

  /** Returns the overrides of data-protecting built-in rules in the active policies. */
  private static List<String> unsafeRuleOverrides(Reply.State state) {
    List<PolicySource> policies = new ArrayList<>(ConfiguredPolicies.of(state.cib()));
    state.policies().stream().filter(each -> !policies.contains(each)).forEach(policies::add);
    if (policies.stream().noneMatch(each -> each.text().contains("@EndangersData"))) {
      return List.of();
    }
    try {
      return UserPolicies.compile(policies).changes().stream()
          .filter(change -> change.change().endangers())
          .map(change -> "\"" + change.change().rule() + "\" is " + change)
          .toList();
    } catch (PolicyException e) {
      return List.of(
          "this program does not understand the policies of the cluster: " + e.getMessage());
    }
  }

  private static String lastChange(Element cib) {
    String when = cib.get("cib-last-written", "not known");
    String client = cib.get("update-client");
    return when + (client == null ? "" : " by " + client) + " (version " + CibVersion.of(cib) + ")";
  }

  /**
   * Writes the fencing history section, newest first, or nothing if it is empty. Consecutive
   * identical failures, as from a broken device, are collapsed into one line.
   */
  static void fencings(List<Reply.Fencing> fencings, OutlineWriter out) {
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
      out.item(line(newest) + (times > 1 ? ", the last of " + times : ""));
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
  static String line(Reply.Fencing fencing) {
    String detail = fencing.detail();
    return fencing.action()
        + " of "
        + fencing.target()
        + " "
        + outcome(fencing.outcome())
        + ": origin="
        + fencing.origin()
        + ("pending".equals(fencing.outcome()) ? ", since='" : ", completed='")
        + TIME.format(Instant.ofEpochMilli(fencing.atMs()))
        + "'"
        + (detail == null || detail.isEmpty() ? "" : " (" + detail + ")");
  }

  private static String outcome(String outcome) {
    return switch (outcome) {
      case "done" -> "successful";
      case "confirmed" -> "confirmed by an operator";
      default -> outcome;
    };
  }
}
