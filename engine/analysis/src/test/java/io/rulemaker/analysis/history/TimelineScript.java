package io.rulemaker.analysis.history;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incident.Interruption;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Holder.Contact;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Feeds a timeline with cluster events. All time parameters are in ms since {@link #BEGIN_MS}. */
abstract class TimelineScript {
  static final long BEGIN_MS = 1_795_000_000_000L;
  static final String STOPPED = "<nvpair id='t' name='target-role' value='Stopped'/>";
  static final String UNMANAGED = "<nvpair id='t' name='is-managed' value='false'/>";

  TimelineBuilder builder = new TimelineBuilder(1_000);
  private boolean fencingEnabled = true;

  List<Incident> incidents() {
    return IncidentFinder.in(builder.build());
  }

  /** Returns the outages of all incidents. */
  List<Interruption> outages() {
    return incidents().stream().flatMap(incident -> incident.outages().stream()).toList();
  }

  /** Returns the interruptions with an unknown state of all incidents. */
  List<Interruption> unknown() {
    return incidents().stream().flatMap(incident -> incident.unknown().stream()).toList();
  }

  static List<Interruption> web(
      String from, String to, long confirmedMs, long noticedMs, long endMs) {
    return List.of(
        new Interruption(
            "web", from, to, BEGIN_MS + confirmedMs, BEGIN_MS + noticedMs, BEGIN_MS + endMs));
  }

  void webRunsOn(String... nodes) {
    builder.runs(BEGIN_MS, Map.of("web", Set.of(nodes)));
  }

  void advanceTo(long atMs) {
    builder.addClusterEvent(BEGIN_MS + atMs, "later");
  }

  /** Continues with a new builder that has only a saved timeline. */
  void restart(Timeline saved) {
    builder = new TimelineBuilder(1_000);
    builder.resume(saved);
  }

  /** Reports a result. The task {@code monitor} is recurring, and {@code probe} is not. */
  void operation(long atMs, String task, String resource, String node, int rc, long tookMs) {
    operation(atMs, task, resource, node, rc, tookMs, Map.of());
  }

  void operation(
      long atMs,
      String task,
      String resource,
      String node,
      int rc,
      long tookMs,
      Map<String, String> meta) {
    OperationResult result =
        new OperationResult(rc, ExecutionStatus.DONE, rc == 0 ? "" : "disk full", "", tookMs);
    report(atMs, task, resource, node, meta, result);
  }

  void report(
      long atMs,
      String task,
      String resource,
      String node,
      Map<String, String> meta,
      OperationResult result) {
    long intervalMs = task.equals("monitor") ? 10_000 : 0;
    builder.take(
        BEGIN_MS + atMs,
        new Event.OperationFinished(
            new TransitionKey(1, 1, 0, "s1"),
            node,
            new OperationRequest(
                resource,
                new AgentId("ocf", "heartbeat", "Dummy"),
                task.replace("probe", "monitor"),
                intervalMs,
                node,
                Map.of(),
                meta,
                20_000,
                0),
            result));
  }

  /** Reports that web was stopped at an earlier time. */
  void delayedStop(long atMs, String node, long endedMs) {
    report(
        atMs, "stop", "web", node, Map.of(), OperationResult.done(0).endedAt(BEGIN_MS + endedMs));
  }

  /** Reports that an instance of web, as a clone, has started. */
  void startInstance(long atMs, String node) {
    operation(atMs, "start", "web", node, 0, 100, Map.of("clone_max", "3"));
  }

  void decision(long atMs, String cause) {
    builder.take(
        BEGIN_MS + atMs,
        new Effect.Decided(1, List.of(cause), List.of("  * Move   web ( s1 )"), 3));
  }

  static FencingRequest fencingOf(String node) {
    return new FencingRequest(node, "off", 60_000, 0, 0);
  }

  void fence(long atMs, String node) {
    FencingResult done = new FencingResult(FencingResult.Outcome.DONE, "", "ipmi");
    builder.take(BEGIN_MS + atMs, new Event.FencingFinished(null, fencingOf(node), done));
  }

  /** Returns a connected node as a holder of web. */
  static Holder holder(String node) {
    return Holder.connected(node, "web");
  }

  static Holder leftRunning(String node, String resource) {
    return new Holder(node, Contact.LEFT, resource, false);
  }

  static Holder lostNode(String node) {
    return Holder.ofAnything(node, Contact.LOST);
  }

  void loss(long atMs, String node) {
    builder.take(
        BEGIN_MS + atMs,
        new Event.MembershipChanged("s2", List.of(), List.of(node), List.of(), true));
  }

  void quorumLost(long atMs, String... lost) {
    builder.take(
        BEGIN_MS + atMs,
        new Event.MembershipChanged("s2", List.of(), List.of(lost), List.of(), false));
  }

  void join(long atMs, String node, Holder... holders) {
    membership(atMs, List.of(node), List.of(), List.of(), List.of(), holders);
  }

  void leave(long atMs, String node, Holder... holders) {
    membership(atMs, List.of(), List.of(), List.of(node), List.of(), holders);
  }

  void joinExecutor(String node) {
    membership(0, List.of(node), List.of(), List.of(), List.of());
  }

  /** Reports that s2 has joined, and that it started web at the given time. */
  void joinWithHistory(long atMs, long startedMs, String... lost) {
    joinWithEntry(
        atMs, "operation='start' last-rc-change='%d'".formatted(seconds(startedMs)), lost);
  }

  /** Reports that s2 has joined and holds web, whose history has one successful operation. */
  void joinWithEntry(long atMs, String attributes, String... lost) {
    String history =
        """
        <node_state uname="s2"><lrm><lrm_resources><lrm_resource id="web" class="ocf">
          <lrm_rsc_op id="web_last_0" call-id="2" rc-code="0" op-status="0" interval="0" %s/>
        </lrm_resource></lrm_resources></lrm></node_state>
        """
            .formatted(attributes);
    List<Element> histories = List.of(parse(history, "node_state"));
    membership(atMs, List.of("s2"), List.of(lost), List.of(), histories, holder("s2"));
  }

  /** Reports a change with quorum. The nodes whose names begin with x are executors. */
  private void membership(
      long atMs,
      List<String> joined,
      List<String> lost,
      List<String> left,
      List<Element> histories,
      Holder... holders) {
    List<String> executors = joined.stream().filter(node -> node.startsWith("x")).toList();
    builder.take(
        BEGIN_MS + atMs,
        new Event.MembershipChanged(
            "s2",
            joined,
            lost,
            left,
            true,
            histories,
            List.of(),
            executors,
            List.of(holders),
            Map.of()));
  }

  /** Returns a time as it appears in an operation history. */
  static long seconds(long atMs) {
    return (BEGIN_MS + atMs) / 1000;
  }

  /** Begins a recording segment of a new leader, whose CIB has no status of connected nodes. */
  void newLeader(long atMs, Holder... holders) {
    newLeader(atMs, "have-quorum='1'", holders);
  }

  void newLeader(long atMs, String cibAttributes, Holder... holders) {
    beginSegment(atMs, cibAttributes, 0, holders);
  }

  /** Begins a recording segment of a leader that has already made decisions. */
  void establishedLeader(long atMs, Holder... holders) {
    beginSegment(atMs, "have-quorum='1'", 44, holders);
  }

  private void beginSegment(long atMs, String cibAttributes, int decisions, Holder... holders) {
    Element cib =
        parse("<cib " + cibAttributes + ">" + configuration("") + "<status/></cib>", "cib");
    Controller.Identity leader = new Controller.Identity("id", "s2", 2);
    builder.take(
        new Recording.SegmentBegun(
            BEGIN_MS + atMs, leader, cib, decisions, 0, Map.of(), List.of(), 0, List.of(holders)));
  }

  void disableFencing() {
    fencingEnabled = false;
    configured(0, "");
  }

  /** Configures the given members, and a device that fences them from their storage. */
  void useStorageFencing(String... members) {
    Element configuration = parse(configuration(""), "configuration");
    Stream.of(members).forEach(n -> configuration.child("nodes").add("node", n).set("uname", n));
    configuration
        .child("resources")
        .add("primitive", "disks")
        .set("class", "stonith")
        .set("type", "fence_scsi")
        .add("meta_attributes", "disks-meta")
        .addPair("disks-provides", "provides", "unfencing");
    builder.take(BEGIN_MS, new Event.ConfigurationChanged(configuration, "a change", "test"));
  }

  /** Reports a configuration in which web has the given meta attributes. */
  void configured(long atMs, String meta) {
    Element configuration = parse(configuration(meta), "configuration");
    builder.take(
        BEGIN_MS + atMs, new Event.ConfigurationChanged(configuration, "a change", "test"));
  }

  private String configuration(String meta) {
    return """
        <configuration><crm_config><cluster_property_set id="p">
          <nvpair id="s" name="stonith-enabled" value="%s"/>
        </cluster_property_set></crm_config><nodes/><resources>
          <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
            <meta_attributes id="m">%s</meta_attributes>
          </primitive>
          <primitive id="mail" class="ocf" provider="heartbeat" type="Dummy"/>
        </resources><constraints/></configuration>
        """
        .formatted(fencingEnabled, meta);
  }

  private static Element parse(String xml, String root) {
    try {
      return CibReader.parse(xml, "test", root);
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }
}
