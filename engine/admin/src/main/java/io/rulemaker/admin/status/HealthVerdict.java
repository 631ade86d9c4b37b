package io.rulemaker.admin.status;

import static io.rulemaker.admin.status.HealthVerdict.Severity.ERROR;
import static io.rulemaker.admin.status.HealthVerdict.Severity.INFO;
import static io.rulemaker.admin.status.HealthVerdict.Severity.OK;
import static io.rulemaker.admin.status.HealthVerdict.Severity.WARNING;
import static java.time.temporal.ChronoUnit.SECONDS;

import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.analysis.report.FailureSection;
import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.status.FailCounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The health of the cluster. The status, its exit code, {@code /health}, the metrics and the
 * console all render this verdict.
 */
public final class HealthVerdict {
  private static final String OUTAGE = "outage";
  private static final int MAX_LISTED = 10;

  private final Reply.State state;
  private final Cluster cluster;
  private final Uncertainty unknown;
  private final List<SafetyWarning> safetyWarnings;
  private final List<Problem> problems = new ArrayList<>();

  /** The severity of a problem, from most to least severe. */
  public enum Severity {
    /** The cluster is not healthy. */
    ERROR,
    /** An operator has deliberately reduced the protection of the services. */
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
   * @param cause the cause of an outage; null if it is not known yet, and for other problems
   */
  public record Problem(
      Severity severity,
      String kind,
      String message,
      List<String> subjects,
      List<String> remedy,
      Cause cause) {
    /** Returns a short form, in the words that monitoring systems expect from {@code crm_mon}. */
    private Stream<String> labels() {
      return switch (kind) {
        case "no-leader" -> Stream.of("No DC");
        case "no-quorum" -> Stream.of("no quorum");
        case "witness-down", "witness-no-vote" -> Stream.of("no witness vote");
        case "hint" -> Stream.of("action required");
        case OUTAGE -> each("service down");
        case "offline", "joining" -> each("offline node");
        case "unknown" -> each("unreachable node");
        case "policy-disabled" -> each("disabled policy");
        default -> subjects.isEmpty() ? Stream.of(kind) : each(kind);
      };
    }

    private Stream<String> each(String label) {
      return subjects.stream().map(subject -> label + ": " + subject);
    }
  }

  HealthVerdict(StatusView view) {
    this.state = view.state();
    this.cluster = view.cluster();
    this.unknown = view.uncertainty();
    this.safetyWarnings = SafetyWarning.of(state, cluster);
    collect();
  }

  /** Returns the problems: outages first, and then by severity. */
  public List<Problem> problems() {
    return List.copyOf(problems);
  }

  /** Returns whether all services run, and nothing needs repair. */
  public boolean healthy() {
    return problems.stream().noneMatch(each -> each.severity == ERROR);
  }

  /**
   * Returns the kinds of the safety warnings, and of all other problems that make the cluster
   * unhealthy. They contain no names.
   */
  public List<String> degradations() {
    return Stream.of(
            safetyWarnings.stream().map(warning -> warning.kind().id()),
            Stream.ofNullable(
                StatusView.uncertainty(state).nodes().isEmpty() ? null : "node-unknown"),
            problems.stream().filter(each -> each.severity == ERROR).map(Problem::kind))
        .flatMap(kinds -> kinds)
        .distinct()
        .toList();
  }

  /** Returns whether a node is unfit to lead, because it cannot store or compute decisions. */
  public boolean impairs(String node) {
    return safetyWarnings.stream()
        .filter(warning -> node.equals(warning.node()))
        .map(SafetyWarning::kind)
        .anyMatch(
            kind ->
                kind == SafetyWarning.Kind.DATA_DIRECTORY_UNWRITABLE
                    || kind == SafetyWarning.Kind.CANNOT_DECIDE);
  }

  /** Returns whether the cluster is healthy and idle, and has no warning either. */
  boolean allClear() {
    return state.settled()
        && healthy()
        && problems.stream().noneMatch(each -> each.severity == WARNING);
  }

  /** Returns one problem for each service that should run and is not known to be running. */
  public List<Problem> outages() {
    return problems.stream().filter(each -> each.kind.equals(OUTAGE)).toList();
  }

  List<String> outageLines() {
    return abridged(outages().stream().map(each -> "OUTAGE: " + each.message).toList());
  }

  /** Lists in one line why the cluster is not healthy. */
  String labels() {
    return String.join(
        ", ",
        abridged(
            problems.stream()
                .filter(each -> each.severity == ERROR)
                .flatMap(Problem::labels)
                .distinct()
                .toList()));
  }

  static List<String> abridged(List<String> all) {
    int more = all.size() - MAX_LISTED;
    return more <= 0
        ? all
        : Stream.concat(all.stream().limit(MAX_LISTED), Stream.of("and " + more + " more"))
            .toList();
  }

  private void addOutages() {
    Set<String> down = ServiceLocations.wantedOrBlocked(cluster);
    Set<String> possiblyUp = new HashSet<>();
    for (Primitive instance : cluster.primitives()) {
      String name = InstanceIds.stripInstanceNumber(instance.id);
      List<String> services =
          instance.role() == Role.PROMOTED
              ? List.of(name, ServiceLocations.promoted(name))
              : List.of(name);
      boolean active = instance.seen.activeOn.stream().anyMatch(Node::online);
      // A connection is reported as a node.
      if ((active && !instance.hasFailed()) || instance.config.remoteConnection()) {
        services.forEach(down::remove);
      } else if (active ? !wasFoundStopped(instance) : unknown.covers(instance)) {
        possiblyUp.addAll(services);
      }
    }
    List.copyOf(down).forEach(name -> down.remove(ServiceLocations.promoted(name)));
    RecentCauses causes = RecentCauses.of(state.findings().causes());
    for (String service : down) {
      Cause cause =
          causes
              .outageOf(service)
              .or(() -> causes.recoveryOf(service))
              .map(this::withPendingFencings)
              .orElse(null);
      String fallback =
          state.settled()
              ? "see 'rulemaker explain " + service.split(" ", 2)[0] + "'"
              : "a transition is in progress";
      String what =
          possiblyUp.contains(service) || !state.quorate()
              ? " is not known to be running: "
              : " is down: ";
      problems.add(
          new Problem(
              ERROR,
              OUTAGE,
              service + what + (cause == null ? fallback : cause.because()),
              List.of(service),
              List.of(),
              cause));
    }
  }

  /** Updates a cause, which describes the moment before the actions of its decision began. */
  private Cause withPendingFencings(Cause cause) {
    Cause current = cause;
    for (String node : state.fencingTargets()) {
      current =
          current.reworded(
              "(?<!\\S)(" + Pattern.quote(node) + " is unclean: it) must be fenced",
              "$1 is being fenced");
    }
    return current;
  }

  /**
   * Returns whether a failed instance is dead. After any other failure, it may still serve clients.
   */
  private boolean wasFoundStopped(Primitive instance) {
    return cluster.failedOperations.stream()
        .anyMatch(
            each ->
                each.resource().equals(instance.id)
                    && instance.seen.activeOn.contains(cluster.nodes.named(each.node()))
                    && Integers.parse(each.xml().get("rc-code"), 0) == ExitCode.NOT_RUNNING
                    && !hasLaterSuccess(each.xml()));
  }

  private static boolean hasLaterSuccess(Element failure) {
    ToIntFunction<Element> time = entry -> Integers.parse(entry.get("last-rc-change"), 0);
    return failure.parent().children().stream()
        .anyMatch(
            entry ->
                time.applyAsInt(entry) > time.applyAsInt(failure)
                    && Set.of(ExitCode.OK, ExitCode.PROMOTED)
                        .contains(Integers.parse(entry.get("rc-code"), ExitCode.ERROR)));
  }

  private void addSafetyWarnings() {
    Iterator<DisabledPolicy> disabled = PolicyRecord.of(state.cib()).disabled().iterator();
    for (SafetyWarning warning : safetyWarnings) {
      String subject =
          warning.kind() == SafetyWarning.Kind.POLICY_DISABLED
              ? disabled.next().file()
              : warning.node();
      // The warnings without a subject describe the configuration, such as disabled fencing.
      boolean deliberate = subject == null && warning.kind() != SafetyWarning.Kind.WATCHDOG_UNSAFE;
      problems.add(
          new Problem(
              deliberate ? WARNING : ERROR,
              warning.kind().id(),
              warning.message(),
              Stream.ofNullable(subject).toList(),
              List.of(),
              null));
    }
  }

  private void collect() {
    if (!unknown.stale()) {
      addOutages();
    }
    addIf(state.leader() == null, ERROR, "no-leader", "No leader: no actions are scheduled");
    addIf(!state.quorate(), ERROR, "no-quorum", "No quorum: too few members are connected");
    policies();
    new StatusHints(state, cluster).problems().forEach(hint -> addIf(true, ERROR, "hint", hint));
    nodes();
    resources();
    addSafetyWarnings();
    addFor(nodes(node -> !node.online() && node.pending()), ERROR, "joining", "Joining");
    List<String> links =
        state.links().stream().filter(PeerLink::down).map(link -> link.node()).toList();
    addFor(links, ERROR, "link-down", "A redundant link is down");
    List<String> narrow =
        state.links().stream()
            .filter(PeerLink::dropsLargePackets)
            .map(link -> link.node() + " (" + link.pathMtu() + " bytes)")
            .toList();
    addFor(narrow, WARNING, "path-mtu", "The path MTU is below the MTU of the interface");
    addFor(
        state.links().stream().filter(PeerLink::udpBlocked).map(PeerLink::node).distinct().toList(),
        WARNING,
        "udp-blocked",
        "UDP is blocked, so a brief network outage can cause a failover");
    witness();
    configuration();
    List<String> awaited =
        state.links().stream()
            .filter(link -> link.awaited() && !link.node().equals(PeerLink.WITNESS))
            .map(PeerLink::node)
            .toList();
    addFor(awaited, ERROR, "unconnected", "Not connected");
    addIf(!state.settled() && state.leader() != null, INFO, "busy", "A transition is in progress");
    addIf(allClear(), OK, "ok", "Healthy: no pending actions");
    problems.sort(Comparator.comparing(Problem::severity));
    // This notice comes last, because the first entry decides whether the cluster is healthy.
    addFor(NearMissNotices.lines(state), INFO, "near-miss", "Near miss");
  }

  private void witness() {
    List<String> unreachable =
        state.links().stream()
            .filter(link -> link.node().equals(PeerLink.WITNESS) && link.awaited())
            .map(link -> link.address() + ": " + link.obstacle())
            .toList();
    addFor(unreachable, ERROR, "witness-down", "The witness is unreachable");
    VotingText voting = new VotingText(state);
    if (unreachable.isEmpty() && Survival.lacksWitnessVote(voting.state())) {
      List<String> reason = List.of("the witness " + voting.witness());
      addFor(reason, ERROR, "witness-no-vote", "The witness vote is unavailable");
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

    List<String> standby = nodes(node -> node.online() && (node.standby() || node.standbyOnFail()));
    addFor(standby, INFO, "standby", "In standby", nodeCommand("online", standby));
    if (!cluster.options().maintenanceMode) {
      List<String> names = nodes(node -> node.online() && node.maintenance());
      addFor(names, INFO, "maintenance", "In maintenance", nodeCommand("ready", names));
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
            && (primitive.config.fenceDevice() || !primitive.isManaged())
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
    addFor(
        failures.isEmpty() ? exceededFailCounts() : failures,
        ERROR,
        "failed",
        "Failed actions",
        "resource",
        "cleanup");
    addFor(unknown.stale() ? List.of() : stopped, WARNING, "stopped", "Stopped unexpectedly");
  }

  /**
   * Lists the fail counts that ban a node. They remain when a change of agent deletes the history.
   */
  private List<String> exceededFailCounts() {
    Set<String> found = new TreeSet<>();
    for (Node node : FailCounts.nodes(cluster)) {
      for (Primitive primitive : cluster.primitives()) {
        int count = FailCounts.recorded(primitive, node).count();
        int threshold = primitive.config.migrationThreshold();
        if (node.online() && threshold > 0 && count >= threshold) {
          found.add(
              "%s on %s (fail count %s)"
                  .formatted(
                      InstanceIds.stripInstanceNumber(primitive.id), node.name, Score.text(count)));
        }
      }
    }
    return List.copyOf(found);
  }

  private void addFor(
      List<String> subjects, Severity severity, String kind, String message, String... remedy) {
    if (!subjects.isEmpty()) {
      problems.add(new Problem(severity, kind, message, subjects, List.of(remedy), null));
    }
  }

  private void addIf(
      boolean condition, Severity severity, String kind, String message, String... remedy) {
    if (condition) {
      problems.add(new Problem(severity, kind, message, List.of(), List.of(remedy), null));
    }
  }
}
