package io.rulemaker.admin;

import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.analysis.history.IncidentFinder;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.analysis.simulate.Injection;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A fake member that holds a CIB and accepts version-checked configuration changes. */
public final class FakeCluster implements LiveConnection {
  public Element cib = read(DOCUMENT);
  public final List<Command> receivedCommands = new ArrayList<>();
  public final List<Reply.Fencing> fencings = new ArrayList<>();
  public final List<PeerLink> links = new ArrayList<>();
  public final List<NearMissSummary> nearMisses = new ArrayList<>();
  public Voting voting = Voting.NONE;

  /** The configuration versions, newest first. */
  public final List<Reply.StoredVersion> past =
      new ArrayList<>(List.of(version("made", "test", ChangePurpose.EDIT, cib)));

  /** The risks that each member reports for its watchdog. */
  public final Map<String, List<String>> watchdogRisks = new HashMap<>();

  /** The active policies. */
  public List<PolicySource> policies = List.of();

  /** The results of the leader's background analyses. */
  public Reply.Findings findings = Reply.Findings.NONE;

  /** Replies to return for the next changes instead of applying them. */
  public final Deque<Reply> refusals = new ArrayDeque<>();

  /** Runs before each modifying command is handled, for example to simulate a concurrent change. */
  public Runnable meanwhile = () -> {};

  /**
   * Whether to simulate the actions that follow from a change. The operations listed in {@link
   * #failing} fail.
   */
  public boolean carriesOut;

  /**
   * The operations that fail, in the format of {@code crm_simulate --op-fail}: {@code
   * db_start_0@n2=5}.
   */
  public final List<String> failing = new ArrayList<>();

  /** Completes each new configuration, as the leader does with the entries that it maintains. */
  public Consumer<Element> housekeeping = configuration -> {};

  public List<String> members = List.of("n1", "n2", "n3");
  public boolean quorate = true;
  public boolean settled = true;
  public boolean onThisMachine;

  /** The other member on which nothing is installed; empty if there is none. */
  public String emptyHost = "";

  public String leader = "n1";

  public static final String DOCUMENT =
      """
        <cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="5" num_updates="3" have-quorum="1" dc-uuid="1" cib-last-written="2026-11-21T12:00:00Z" update-client="test">
          <configuration>
            <crm_config>
              <cluster_property_set id="cib-bootstrap-options">
                <nvpair id="o1" name="stonith-enabled" value="false"/>
                <nvpair id="o2" name="cluster-name" value="demo"/>
              </cluster_property_set>
            </crm_config>
            <nodes>
              <node id="1" uname="n1"/>
              <node id="2" uname="n2">
                <instance_attributes id="nodes-2">
                  <nvpair id="nodes-2-rack" name="rack" value="b"/>
                </instance_attributes>
              </node>
              <node id="3" uname="n3"/>
            </nodes>
            <resources>
              <group id="web">
                <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
                  <instance_attributes id="vip-instance_attributes">
                    <nvpair id="vip-ip" name="ip" value="10.0.0.1"/>
                  </instance_attributes>
                  <operations>
                    <op id="vip-monitor-10s" name="monitor" interval="10s"/>
                  </operations>
                </primitive>
                <primitive id="apache" class="ocf" provider="heartbeat" type="apache"/>
              </group>
              <clone id="ms">
                <meta_attributes id="ms-meta">
                  <nvpair id="ms-promotable" name="promotable" value="true"/>
                </meta_attributes>
                <primitive id="st" class="ocf" provider="pacemaker" type="Stateful"/>
              </clone>
              <primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>
            </resources>
            <constraints>
              <rsc_ticket id="db-needs-T" rsc="db" ticket="T"/>
            </constraints>
          </configuration>
          <status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
              <lrm id="1"><lrm_resources>
                <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
                  <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" transition-key="2:3:0:1" transition-magic="0:0;2:3:0:1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1795000000" exec-time="20" queue-time="0"/>
                </lrm_resource>
                <lrm_resource id="apache" class="ocf" provider="heartbeat" type="apache">
                  <lrm_rsc_op id="apache_last_0" operation_key="apache_start_0" operation="start" transition-key="2:3:0:1" transition-magic="0:0;2:3:0:1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1795000000" exec-time="20" queue-time="0"/>
                </lrm_resource>
                <lrm_resource id="st" class="ocf" provider="pacemaker" type="Stateful">
                  <lrm_rsc_op id="st_last_0" operation_key="st_promote_0" operation="promote" transition-key="2:3:0:1" transition-magic="0:0;2:3:0:1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1795000000" exec-time="20" queue-time="0"/>
                </lrm_resource>
              </lrm_resources></lrm>
              <transient_attributes id="1">
                <instance_attributes id="status-1">
                  <nvpair id="status-1-pingd" name="pingd" value="100"/>
                </instance_attributes>
              </transient_attributes>
            </node_state>
            <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
              <lrm id="2"><lrm_resources>
                <lrm_resource id="st" class="ocf" provider="pacemaker" type="Stateful">
                  <lrm_rsc_op id="st_last_0" operation_key="st_start_0" operation="start" transition-key="2:3:0:1" transition-magic="0:0;2:3:0:1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1795000000" exec-time="20" queue-time="0"/>
                </lrm_resource>
                <lrm_resource id="db" class="ocf" provider="heartbeat" type="Dummy">
                  <lrm_rsc_op id="db_last_failure_0" operation_key="db_start_0" operation="start" transition-key="2:3:0:1" transition-magic="0:1;2:3:0:1" call-id="7" rc-code="1" op-status="0" interval="0" last-rc-change="1795000000" exec-time="20" queue-time="0" exit-reason="no space left"/>
                </lrm_resource>
              </lrm_resources></lrm>
            </node_state>
          </status>
        </cib>
        """;

  /**
   * The timeline and incidents that the member reports. By default, they describe a power failure
   * of n3.
   */
  public Incidents account = lossOfN3();

  private static Incidents lossOfN3() {
    TimelineBuilder builder = new TimelineBuilder(1_000);
    long atMs = 1_795_000_000_000L;
    builder.runs(atMs, Map.of("vip", Set.of("n3"), "apache", Set.of("n3"), "st", Set.of("n2")));
    builder.take(
        atMs + 60_000,
        new Event.MembershipChanged("n1", List.of(), List.of("n3"), List.of(), true));
    builder.take(
        atMs + 60_010,
        new Effect.Decided(
            7, List.of("n3 was lost"), List.of("  * Fence (off) n3 'peer is gone'"), 5));
    FencingRequest fencing = new FencingRequest("n3", "off", 60_000, 0, 0);
    builder.take(atMs + 60_010, new Effect.FenceNode(null, 1, fencing));
    builder.take(
        atMs + 63_000,
        new Event.FencingFinished(
            null, fencing, new FencingResult(FencingResult.Outcome.DONE, "", "ipmi")));
    long endMs = atMs + 63_000;
    for (String resource : List.of("vip", "apache")) {
      endMs += 1_200;
      builder.take(
          endMs,
          new Event.OperationFinished(
              new TransitionKey(1, 7, 0, "n1"),
              "n1",
              new OperationRequest(
                  resource,
                  new AgentId("ocf", "heartbeat", resource),
                  "start",
                  0,
                  "n1",
                  Map.of(),
                  Map.of(),
                  20_000,
                  0),
              new OperationResult(0, ExecutionStatus.DONE, "", "", 1_100)));
    }
    Timeline timeline = builder.build();
    return new Incidents(
        timeline,
        IncidentFinder.in(timeline).stream()
            .map(each -> each.withRemedy("node online n2"))
            .toList());
  }

  /** Computes the failure analysis that the leader runs after each change. */
  public void playLosses() throws CibException {
    playLosses(new RuntimeFacts(1, 2_000, 5_000, null));
  }

  public void playLosses(RuntimeFacts runtimeFacts) throws CibException {
    FailureReport report =
        new FailureReport(cib, 1_795_000_100L, PolicySet.builtIn(), runtimeFacts);
    findings = new Reply.Findings(report.summary());
  }

  @Override
  public boolean isOnThisMachine() {
    return onThisMachine;
  }

  public static Element read(String xml) {
    try {
      return CibReader.parse(xml, "test");
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public Reply ask(Command command) {
    if (command instanceof Command.FindMissing cmd) {
      return cmd.node().equals(emptyHost)
          ? new Reply.Missing(cmd.agents(), cmd.files())
          : new Reply.Missing(List.of(), List.of());
    }
    if (command instanceof Command.GetWatchdog cmd) {
      return Reply.WatchdogStatus.disarmed("", watchdogRisks.getOrDefault(cmd.node(), List.of()));
    }
    if (!(command instanceof Command.Query)) {
      receivedCommands.add(command);
    }
    if (command instanceof Command.Query) {
      return new Reply.State(
          "n1",
          leader,
          65,
          quorate,
          members,
          settled,
          cib.copy(),
          List.of("a note"),
          fencings,
          links,
          policies,
          findings,
          voting,
          nearMisses);
    }
    if (command instanceof Command.GetIncidents cmd) {
      receivedCommands.remove(command);
      return cmd.incident() == null || cmd.incident().equals(account.incidents().get(0).id())
          ? new Reply.Analyzed(
              cmd.export()
                  ? new IncidentExport(
                      Map.of("scenario.yaml", "title: n3 was lost\nstart: 2026-11-18T11:07:40Z\n"))
                  : account)
          : new Reply.Refused(Reply.Kind.INVALID, "there is no such incident");
    }
    if (command instanceof Command.GetVersions cmd) {
      receivedCommands.remove(command);
      return new Reply.Versions(
          past.stream()
              .filter(each -> cmd.version() == null || cmd.version().equals(each.version()))
              .toList());
    }
    meanwhile.run();
    if (command instanceof Command.ChangeConfiguration change) {
      return refusals.isEmpty() ? change(change) : refusals.poll();
    }
    return refusals.isEmpty() ? new Reply.Done("done") : refusals.poll();
  }

  private Reply change(Command.ChangeConfiguration change) {
    CibVersion version = CibVersion.of(cib);
    String current = version.adminEpoch() + "." + version.epoch();
    if (change.expected() != null && !change.expected().equals(current)) {
      return new Reply.Refused(Reply.Kind.CONFLICT, "version " + current + " is now current");
    }
    Element configuration = change.configuration().copy();
    ConfiguredPolicies.keep(cib.child("configuration"), configuration);
    housekeeping.accept(configuration);
    cib.removeChildren(child -> child.is("configuration"));
    cib.insert(0, configuration);
    version.afterConfigurationChange(change.adminEpoch()).writeTo(cib);
    past.add(0, version(change.what(), change.author(), change.purpose(), cib));
    if (carriesOut) {
      execute();
    }
    return new Reply.Done("");
  }

  private static Reply.StoredVersion version(
      String what, String origin, ChangePurpose purpose, Element cib) {
    CibVersion version = CibVersion.of(cib);
    return new Reply.StoredVersion(
        version.adminEpoch() + "." + version.epoch(),
        "2026-11-21T12:00:00Z",
        origin,
        what,
        purpose,
        ConfiguredPolicies.of(cib),
        cib.child("configuration").copy());
  }

  /** Simulates a node's power failure and the resulting actions. */
  public void losePower(String node) {
    execute(request -> request.injections().of(Injection.NODE_FAIL).add(node));
  }

  /**
   * Loads a new configuration in crmsh syntax, brings the given nodes online and starts the
   * resources.
   */
  public void begin(Path file, List<String> nodes) {
    try {
      cib = ClusterReader.read(file, ClusterReader.Status.NONE).set("have-quorum", "1");
    } catch (CibException e) {
      throw new AssertionError(e);
    }
    execute(
        request -> {
          request.injections().of(Injection.NODE_UP).addAll(nodes);
          cib.walk(
              each -> {
                if (each.is("rsc_ticket")) {
                  request.injections().of(Injection.TICKET_GRANT).add(each.get("ticket"));
                }
              });
        });
  }

  private void execute() {
    execute(request -> {});
  }

  /**
   * Simulates four transitions. One is not always enough to converge, for example when a failed
   * resource is retried on another node.
   */
  private void execute(Consumer<SimulationRequest> beginning) {
    SimulationRequest first = new SimulationRequest(SimulationRequest.Stage.SIMULATE, null);
    beginning.accept(first);
    try {
      for (int round = 0; round < 4; round++) {
        SimulationRequest request =
            round == 0 ? first : new SimulationRequest(SimulationRequest.Stage.SIMULATE, null);
        request.failingOperations().addAll(failing);
        Simulation simulation =
            new Simulation(
                new Scheduler(PolicySet.builtIn()),
                request,
                new SimulationListener() {},
                System.currentTimeMillis() / 1000);
        cib = simulation.run(cib).cib();
      }
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the complete CIB as XML. */
  public String text() {
    return CibWriter.write(cib);
  }

  /** Sets the connected members. */
  public void members(List<String> names) {
    members = names;
  }

  /** Puts a node in standby until it restarts. */
  public void standbyUntilRestart(String node) {
    Element state =
        cib.child("status").children("node_state").stream()
            .filter(each -> node.equals(each.get("uname")))
            .findFirst()
            .orElseThrow();
    new NodeState(state).setAttribute("standby", "on");
  }

  /** Increments the configuration version, as a change by another client would. */
  public void touch() {
    CibVersion.of(cib).afterConfigurationChange().writeTo(cib);
  }
}
