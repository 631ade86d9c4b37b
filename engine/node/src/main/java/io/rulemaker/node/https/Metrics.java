package io.rulemaker.node.https;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.admin.status.ClusterReleases;
import io.rulemaker.admin.status.FenceVerificationHistory;
import io.rulemaker.admin.status.HealthVerdict;
import io.rulemaker.admin.status.SafetyWarning;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.analysis.report.Activity;
import io.rulemaker.analysis.report.DisplayNames;
import io.rulemaker.analysis.report.FailureSection;
import io.rulemaker.analysis.report.InstanceCounts;
import io.rulemaker.analysis.report.NodeListFormatter;
import io.rulemaker.analysis.report.PrimitiveStatusFormatter;
import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.port.QueueStatistics;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders this node's view of the cluster state as Prometheus metrics. */
public final class Metrics {
  static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;
  private static final Pattern FAIL_COUNT = Pattern.compile("fail-count-(.+)#.*");

  private final Reply.State state;
  private final Cluster cluster;
  private final Uncertainty unknown;
  private final List<Metric> metrics = new ArrayList<>();

  /** The samples of a metric, keyed by their labels so that no series is reported twice. */
  record Metric(String name, String help, boolean isCounter, Map<Labels, Double> samples) {
    /** Sets a sample, with labels given as alternating names and values. */
    void value(double value, String... labels) {
      samples.put(Labels.of(labels), value);
    }

    void flag(boolean value, String... labels) {
      value(value ? 1 : 0, labels);
    }

    void add(double amount, String... labels) {
      samples.merge(Labels.of(labels), amount, Double::sum);
    }

    MetricSnapshot snapshot() {
      if (isCounter) {
        CounterSnapshot.Builder counter = CounterSnapshot.builder().name(name).help(help);
        samples.forEach(
            (labels, value) ->
                counter.dataPoint(new CounterDataPointSnapshot(value, labels, null, 0)));
        return counter.build();
      }
      GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
      samples.forEach(
          (labels, value) -> gauge.dataPoint(new GaugeDataPointSnapshot(value, labels, null)));
      return gauge.build();
    }
  }

  public Metrics(StatusView view, long certificateExpiresAtMs, List<QueueStatistics> queues) {
    this.state = view.state();
    this.cluster = view.cluster();
    this.unknown = view.uncertainty();
    health(view.health());
    cluster();
    policies();
    configuration();
    safety();
    nodes();
    resources();
    failures();
    fencings();
    links();
    nearMisses();
    releases();
    queues(queues);
    IntegrationMetrics.add(this, state, cluster.now);
    gauge("certificate_expiry_timestamp_seconds", "Expiry time of this node's HTTPS certificate.")
        .value(certificateExpiresAtMs / 1000.0);
  }

  MetricSnapshots snapshots() {
    return new MetricSnapshots(metrics.stream().map(Metric::snapshot).toList());
  }

  /** Returns the metrics in the Prometheus text format. */
  public byte[] text() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.create().write(out, snapshots());
    return out.toByteArray();
  }

  Metric gauge(String name, String help) {
    return register(name, help, /* isCounter= */ false);
  }

  Metric counter(String name, String help) {
    return register(name, help, /* isCounter= */ true);
  }

  private Metric register(String name, String help, boolean isCounter) {
    Metric metric = new Metric("rulemaker_" + name, help, isCounter, new HashMap<>());
    metrics.add(metric);
    return metric;
  }

  private void queues(List<QueueStatistics> queues) {
    Metric depth = gauge("bus_queue_depth", "Number of messages waiting in a queue of this node.");
    Metric passed = counter("bus_queue_messages", "Messages that have passed a queue.");
    Metric delay =
        counter("bus_queue_delay_seconds", "Total wait of the messages that have passed a queue.");
    Metric dropped = counter("bus_queue_dropped", "Messages that a queue has discarded.");
    for (QueueStatistics queue : queues) {
      depth.value(queue.depth(), "queue", queue.name());
      passed.value(queue.processed(), "queue", queue.name());
      delay.value(queue.delayNs() / 1e9, "queue", queue.name());
      dropped.value(queue.dropped(), "queue", queue.name());
    }
  }

  private void releases() {
    Metric releases =
        gauge("release", "The running and the installed release of each node and of the witness.");
    ClusterReleases.of(state)
        .all()
        .forEach(
            (node, each) ->
                releases.flag(
                    true,
                    "node",
                    node,
                    "running",
                    each.running().name(),
                    "installed",
                    each.installed().name()));
  }

  private void health(HealthVerdict health) {
    gauge("healthy", "Whether the cluster is healthy, as 'status --simple' reports.")
        .flag(health.healthy());
    Metric kinds = gauge("problem", "The kinds of problems that make the cluster unhealthy.");
    health.problems().stream()
        .filter(each -> each.severity() == HealthVerdict.Severity.ERROR)
        .forEach(each -> kinds.flag(true, "kind", each.kind()));
    Metric down =
        gauge("service_down", "Services that should run and are not known to be running.");
    for (HealthVerdict.Problem outage : health.outages()) {
      down.flag(
          true,
          "service",
          outage.subjects().get(0),
          "why",
          outage.cause() == null ? "" : outage.cause().because());
    }
  }

  private void cluster() {
    gauge("quorate", "Whether this node's partition has quorum.").flag(state.quorate());
    Metric leader = gauge("leader", "The leader known to this node; absent if there is none.");
    if (state.leader() != null) {
      leader.flag(true, "node", state.leader());
    }
    gauge("leader_known", "Whether this node is connected to a leader.")
        .flag(state.leader() != null);
    gauge("leader_term", "Term of the leader; increases with each election.").value(state.term());
    gauge("settled", "Whether the cluster is idle, with no pending actions.").flag(state.settled());
    gauge("members_in_touch", "Number of members connected to this node, including itself.")
        .value(state.members().size());
  }

  private void policies() {
    PolicyRecord policies = PolicyRecord.of(state.cib());
    gauge("scheduler_failing", "Whether the scheduler is failing, so that no actions are taken.")
        .flag(policies.undecided() != null, "why", String.valueOf(policies.undecided()));
    Metric disabled = gauge("policy_disabled", "Policy files that were disabled after a failure.");
    policies
        .disabled()
        .forEach(each -> disabled.flag(true, "file", each.file(), "why", each.reason()));
    Metric rejected = gauge("policies_refused", "Members that cannot load the policies.");
    policies.unusableBy().forEach((node, why) -> rejected.flag(true, "node", node, "why", why));
  }

  private void configuration() {
    gauge("maintenance_mode", "Whether the whole cluster is in maintenance mode.")
        .flag(cluster.options().maintenanceMode);
    gauge("stop_all_resources", "Whether the property stop-all-resources is set.")
        .flag(cluster.options().stopAllResources);
    gauge("fencing_enabled", "Whether fencing is enabled.").flag(cluster.options().fencingEnabled);
    CibVersion version = CibVersion.of(state.cib());
    gauge("configuration_admin_epoch", "The admin_epoch of the CIB.").value(version.adminEpoch());
    gauge("configuration_epoch", "The epoch of the CIB; increases with each configuration change.")
        .value(version.epoch());
    Metric changed =
        gauge("configuration_change_timestamp_seconds", "Time of the last configuration change.");
    try {
      changed.value(Instant.parse(state.cib().get("cib-last-written", "")).getEpochSecond());
    } catch (DateTimeParseException e) {
      return; // Omit the sample if the timestamp is missing or in another format.
    }
  }

  private void safety() {
    List<SafetyWarning> warnings = SafetyWarning.of(state, cluster);
    gauge("safety_warnings", "Number of active safety warnings.").value(warnings.size());
    Metric byKind = gauge("safety_warning", "Active safety warnings by kind and node.");
    for (SafetyWarning warning : warnings) {
      byKind.flag(true, "kind", warning.kind().id(), "node", Objects.toString(warning.node(), ""));
    }
    Metric held =
        gauge("possible_holder", "Nodes that may be running a resource, and so block its start.");
    for (Holder holder : unknown.holders()) {
      String resource = Objects.toString(holder.resource(), "");
      held.flag(true, "node", holder.node(), "resource", resource, "remedy", holder.describe());
    }
    Metric outages =
        gauge(
            "unsurvived_single_failures",
            "Number of single failures that would cause an outage or a split brain.");
    ResilienceSummary survival = Survival.summary(state);
    if (survival != null && survival.simulatedFailures() > 0) {
      outages.value(survival.unsurvivedFailures());
    }
  }

  private void nodes() {
    node(
        "node_online",
        "Whether a node is known to be online.",
        n -> n.online() && !unknown.covers(n));
    node("node_unknown", "Whether the state of a node is unknown.", unknown::covers);
    node("node_standby", "Whether a node is in standby.", n -> n.standby() || n.standbyOnFail());
    node("node_maintenance", "Whether a node is in maintenance.", node -> node.maintenance());
    node("node_unclean", "Whether a node requires fencing.", node -> node.unclean());
    node("node_pending", "Whether a node is joining the cluster.", node -> node.pending());
    Metric active =
        gauge("node_resources_active", "Number of active resource instances on a node.");
    cluster.nodes.stream()
        .filter(node -> !unknown.covers(node))
        .forEach(node -> active.value(node.active.size(), "node", node.name));
  }

  private void node(String name, String help, Predicate<Node> condition) {
    Metric gauge = gauge(name, help);
    for (Node node : cluster.nodes) {
      String kind = NodeListFormatter.kind(node).toLowerCase(Locale.ROOT).replace("node", "");
      gauge.flag(condition.test(node), "node", node.name, "kind", kind.isEmpty() ? "member" : kind);
    }
  }

  private void resources() {
    InstanceCounts counts = InstanceCounts.of(cluster);
    gauge("resource_instances", "Number of configured resource instances.").value(counts.total());
    gauge("resource_instances_disabled", "Number of disabled resource instances.")
        .value(counts.disabled());
    gauge("resource_instances_blocked", "Number of resource instances blocked by a failure.")
        .value(counts.blocked());
    Metric active = gauge("resource_active", "Active instances of a resource by node and role.");
    Map<String, Metric> byFlag =
        Map.of(
            "active",
            gauge("resource_instances_active", "Active instances of a resource."),
            "unknown",
            gauge("resource_unknown", "Instances of a resource whose state is unknown."),
            "failed",
            gauge("resource_failed", "Failed instances of a resource."),
            "blocked",
            gauge("resource_blocked", "Blocked instances of a resource."),
            "managed",
            gauge("resource_managed", "Managed instances of a resource."));
    cluster.resources.stream()
        .filter(top -> !top.config.internal())
        .flatMap(top -> top.primitives().stream())
        .filter(each -> !Activity.isGone(each))
        .forEach(each -> countInstance(each, active, byFlag));
  }

  /**
   * Counts a resource instance. All instances of a clone share one ID, and therefore one time
   * series.
   */
  private void countInstance(Primitive instance, Metric active, Map<String, Metric> byFlag) {
    String id = DisplayNames.shown(instance);
    List<Node> nodes = new ArrayList<>(instance.seen.activeOn);
    boolean mayBeHeld = nodes.isEmpty() && unknown.mayBeHeld(instance.id);
    boolean isUnknown = nodes.removeIf(node -> unknown.covers(id, node.name)) || mayBeHeld;
    if (unknown.stale()) {
      // Omit the other series, so that this node does not contradict nodes that have a leader.
      byFlag.get("unknown").add(1, "resource", id);
      return;
    }
    Map<String, Boolean> flags =
        Map.of(
            "active",
            isUnknown ? !nodes.isEmpty() : Activity.isActive(instance),
            "unknown",
            isUnknown,
            "failed",
            instance.hasFailed(),
            "blocked",
            mayBeHeld || instance.isBlocked(),
            "managed",
            instance.isManaged());
    byFlag.forEach((flag, gauge) -> gauge.add(flags.get(flag) ? 1 : 0, "resource", id));
    String role = PrimitiveStatusFormatter.displayedRole(instance).text().toLowerCase(Locale.ROOT);
    String agent = instance.config.agent().toString();
    for (Node node : nodes) {
      active.add(1, "resource", id, "node", node.name, "role", role, "agent", agent);
    }
  }

  private void failures() {
    Metric failCount =
        gauge("resource_fail_count", "Fail count of a resource on a node; +Inf if it is banned.");
    cluster.nodes.forEach(node -> addFailCounts(node, failCount));
    failCount
        .samples()
        .replaceAll((labels, sum) -> sum >= Score.INFINITY ? Double.POSITIVE_INFINITY : sum);
    Metric failed = gauge("failed_operations", "Failed operations that were not cleaned up.");
    cluster.nodes.forEach(node -> failed.value(0, "node", node.name));
    FailureSection.failures(cluster).forEach(failure -> failed.add(1, "node", failure.node()));
  }

  private static void addFailCounts(Node node, Metric gauge) {
    node.attributes.forEach(
        (name, value) -> {
          Matcher resource = FAIL_COUNT.matcher(name);
          if (resource.matches()) {
            int count = Math.max(0, Score.parse(value).orElse(0));
            gauge.add(count, "resource", resource.group(1), "node", node.name);
          }
        });
  }

  private void fencings() {
    Metric outcomes = gauge("fencings", "Fencing operations in the history, by outcome.");
    for (String outcome : List.of("pending", "done", "failed", "confirmed")) {
      outcomes.value(0, "outcome", outcome);
    }
    Metric pending = gauge("fencing_pending", "Number of fencing operations in progress.");
    pending.value(0);
    Metric last =
        gauge("fencing_last_timestamp_seconds", "Time of the last attempt to fence a node.");
    for (Reply.Fencing fencing : state.fencings()) {
      outcomes.add(1, "outcome", fencing.outcome());
      pending.add(fencing.outcome().equals("pending") ? 1 : 0);
      double seconds = Math.floor(fencing.atMs() / 1000.0);
      last.samples().merge(Labels.of("node", fencing.target()), seconds, Math::max);
    }
    Metric verified =
        gauge(
            "fencing_verified_timestamp_seconds",
            "Last time that a fence device responded for a node or fenced it; 0 if never.");
    FenceVerificationHistory.of(state, cluster)
        .forEach((node, seconds) -> verified.value(seconds, "node", node));
  }

  private void nearMisses() {
    Metric count =
        counter(
            "near_misses",
            "Silences of more than half the loss detection time, by whether this host stalled.");
    Metric duration = gauge("near_miss_duration_seconds", "Duration of a node's last near miss.");
    Metric time = gauge("near_miss_timestamp_seconds", "Time of a node's last near miss.");
    for (NearMissSummary each : state.nearMisses()) {
      String node = each.last().node();
      count.value(each.count() - each.localStalls(), "node", node, "local_stall", "false");
      count.value(each.localStalls(), "node", node, "local_stall", "true");
      duration.value(each.last().silentMs() / 1000.0, "node", node);
      time.value(each.atMs() / 1000.0, "node", node);
    }
  }

  private void links() {
    Metric up = gauge("link_up", "Whether a redundant link to a connected node is up.");
    for (PeerLink link : state.links()) {
      String number = Integer.toString(link.number());
      up.flag(link.up(), "node", link.node(), "link", number, "address", link.address());
    }
    Metric mtu = gauge("link_path_mtu_bytes", "The path MTU of a link that drops larger packets.");
    for (PeerLink link : state.links()) {
      if (link.dropsLargePackets()) {
        mtu.value(link.pathMtu(), "node", link.node(), "link", Integer.toString(link.number()));
      }
    }
  }
}
