package io.rulemaker.node.https;

import static io.rulemaker.node.https.ProblemList.Severity.ERROR;
import static io.rulemaker.node.https.ProblemList.Severity.INFO;
import static io.rulemaker.node.https.ProblemList.Severity.OK;
import static io.rulemaker.node.https.ProblemList.Severity.WARNING;
import static java.time.temporal.ChronoUnit.SECONDS;

import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.admin.status.NearMissNotices;
import io.rulemaker.admin.status.SafetyWarning;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.admin.status.VotingText;
import io.rulemaker.analysis.report.FailureSection;
import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.summary.OperatorHints;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the cluster's problems for an on-call operator, most severe first. */
final class ProblemList {
  private final Reply.State state;
  private final Cluster cluster;
  private final Uncertainty unknown;
  private final List<Problem> problems = new ArrayList<>();

  /** The severity of a problem, from most to least severe. */
  enum Severity {
    ERROR,
    WARNING,
    INFO,
    OK
  }

  /**
   * A problem, or the entry that reports that there are none.
   *
   * @param kind a machine-readable category, such as {@code offline}
   * @param subjects the affected nodes or resources, or other details
   * @param remedy the arguments of the command that fixes the problem; empty if there is none
   */
  record Problem(
      Severity severity, String kind, String message, List<String> subjects, List<String> remedy) {}

  private ProblemList(StatusView view) {
    this.state = view.state();
    this.cluster = view.cluster();
    this.unknown = view.uncertainty();
  }

  /** Returns all problems, or an {@code OK} entry if there are none, and then any notices. */
  static List<Problem> of(StatusView view) {
    return new ProblemList(view).collect();
  }

  private List<Problem> collect() {
    addIf(state.leader() == null, ERROR, "no-leader", "No leader: no actions are scheduled");
    addIf(!state.quorate(), ERROR, "no-quorum", "No quorum: too few members are connected");
    policies();
    OperatorHints.of(cluster).forEach(hint -> addIf(true, ERROR, "hint", hint));
    nodes();
    resources();
    for (SafetyWarning warning : SafetyWarning.of(state, cluster)) {
      addIf(true, ERROR, warning.kind().id(), warning.message());
    }
    List<String> links =
        state.links().stream().filter(PeerLink::down).map(link -> link.node()).toList();
    addFor(links, WARNING, "link-down", "A redundant link is down");
    witness();
    configuration();
    addIf(!state.settled() && state.leader() != null, INFO, "busy", "A transition is in progress");
    addIf(problems.isEmpty(), OK, "ok", "Healthy: no pending actions");
    problems.sort(Comparator.comparing(Problem::severity));
    // This notice comes last, because the first entry decides whether the cluster is healthy.
    addFor(NearMissNotices.lines(state), INFO, "near-miss", "Near miss");
    return problems;
  }

  private void witness() {
    List<String> unreachable =
        state.links().stream()
            .filter(link -> link.node().equals(PeerLink.WITNESS) && link.awaited())
            .map(link -> link.address() + ": " + link.obstacle())
            .toList();
    addFor(unreachable, WARNING, "witness-down", "The witness is unreachable");
    VotingText voting = new VotingText(state);
    if (unreachable.isEmpty() && Survival.lacksWitnessVote(voting.state())) {
      List<String> reason = List.of("the witness " + voting.witness());
      addFor(reason, WARNING, "witness-no-vote", "The witness vote is unavailable");
    }
  }

  private void configuration() {
    if (cluster.options().maintenanceMode) {
      String message = "Maintenance mode: resources are not started or stopped";
      addIf(true, WARNING, "maintenance-mode", message, "property", "unset", "maintenance-mode");
    }
    if (cluster.options().stopAllResources) {
      String message = "All resources are disabled by stop-all-resources";
      addIf(true, WARNING, "stop-all", message, "property", "unset", "stop-all-resources");
    }
    List<String> deadline =
        UnconfirmedChange.of(state.cib()).stream()
            .map(change -> Instant.ofEpochMilli(change.untilMs()).truncatedTo(SECONDS).toString())
            .toList();
    String message = "The last change is unconfirmed and will be reverted at";
    addFor(deadline, WARNING, "unconfirmed", message, "configure", "confirm");
  }

  private void policies() {
    PolicyRecord policies = PolicyRecord.of(state.cib());
    List<String> failure = Stream.ofNullable(policies.undecided()).toList();
    addFor(failure, ERROR, "scheduler-failed", "The scheduler failed: no actions are scheduled");
    List<String> rejected = new ArrayList<>();
    policies.unusableBy().forEach((node, reason) -> rejected.add(node + ": " + reason));
    addFor(rejected, ERROR, "policies-rejected", "Members cannot use a policy");
  }

  private void nodes() {
    Map<String, String> lastFencing = new HashMap<>();
    state.fencings().forEach(fencing -> lastFencing.put(fencing.target(), fencing.outcome()));
    for (String node : nodes(node -> node.unclean() && !node.online())) {
      if ("failed".equals(lastFencing.get(node))) {
        String message = "Fencing failed: the node's resources cannot be recovered";
        addFor(List.of(node), ERROR, "unfenced", message, "fence", "confirm", node, "--force");
      }
    }
    addFor(nodes(node -> node.unclean()), ERROR, "unclean", "Fencing required");
    List<String> offline = nodes(node -> !node.unclean() && !node.online() && !node.pending());
    addFor(nodes(unknown::contradicts), ERROR, "unknown", "State unknown");
    addFor(offline, ERROR, "offline", "Offline");
    addFor(nodes(node -> !node.online() && node.pending()), INFO, "joining", "Joining");
    List<String> standby = nodes(node -> node.online() && (node.standby() || node.standbyOnFail()));
    addFor(standby, WARNING, "standby", "In standby", nodeCommand("online", standby));
    if (!cluster.options().maintenanceMode) {
      List<String> names = nodes(node -> node.online() && node.maintenance());
      addFor(names, WARNING, "maintenance", "In maintenance", nodeCommand("ready", names));
    }
    lastFencing.values().removeIf(outcome -> !outcome.equals("pending"));
    addFor(List.copyOf(lastFencing.keySet()), WARNING, "fencing", "Fencing in progress");
  }

  private List<String> nodes(Predicate<Node> condition) {
    return cluster.nodes.stream().filter(condition).map(node -> node.name).toList();
  }

  private static String[] nodeCommand(String verb, List<String> nodes) {
    return Stream.concat(Stream.of("node", verb), nodes.stream()).toArray(String[]::new);
  }

  private void resources() {
    List<String> blocked = new ArrayList<>();
    List<String> stopped = new ArrayList<>();
    for (Resource top : cluster.resources) {
      // It is normal for a clone or bundle to have inactive instances.
      boolean optional = top instanceof Clone || top instanceof Bundle;
      for (Primitive primitive : top.primitives()) {
        boolean mayBeStopped =
            optional || primitive.config.disabled() || primitive.config.internal();
        if (primitive.isBlocked()) {
          blocked.add(primitive.id);
        } else if (!mayBeStopped
            && !primitive.seen.removed()
            && primitive.seen.activeOn.isEmpty()) {
          stopped.add(primitive.id);
        }
      }
    }
    addFor(blocked, ERROR, "blocked", "Blocked by failures", "resource", "cleanup");
    List<String> failures = new ArrayList<>();
    for (FailedOperationEntry failure : FailureSection.failures(cluster)) {
      String action = failure.key() + " on " + failure.node();
      String reason = failure.xml().get("exit-reason", "");
      failures.add(reason.isEmpty() ? action : action + " (" + reason + ")");
    }
    addFor(failures, ERROR, "failed", "Failed actions", "resource", "cleanup");
    addFor(unknown.stale() ? List.of() : stopped, WARNING, "stopped", "Stopped unexpectedly");
  }

  private void addFor(
      List<String> subjects, Severity severity, String kind, String message, String... remedy) {
    if (!subjects.isEmpty()) {
      problems.add(new Problem(severity, kind, message, subjects, List.of(remedy)));
    }
  }

  private void addIf(
      boolean condition, Severity severity, String kind, String message, String... remedy) {
    if (condition) {
      problems.add(new Problem(severity, kind, message, List.of(), List.of(remedy)));
    }
  }
}
