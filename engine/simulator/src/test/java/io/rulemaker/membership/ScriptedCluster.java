package io.rulemaker.membership;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.AlertEvent;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedPolicies.DecisionOutcome;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * A {@link VirtualCluster} that a test drives step by step, with short, fixed durations and no
 * random events. Records the outputs of its members for assertions.
 */
final class ScriptedCluster implements Watcher {
  /** The loss detection time of the nodes, which is short enough to be their lease too. */
  static final long LEASE_MS = 1_000;

  static final long ISOLATION_TIMEOUT_MS = 30_000;
  private static final long START_MS = 1_767_225_600_000L;
  private static final PolicySet POLICIES = PolicySet.builtIn();

  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
        <configuration>
          <crm_config><cluster_property_set id="o">
            <nvpair id="o1" name="stonith-enabled" value="FENCING"/>
          </cluster_property_set></crm_config>
          <nodes/>
          <resources>
            <primitive id="db" class="ocf" provider="heartbeat" type="Dummy">
              <operations><op id="m" name="monitor" interval="10s"/></operations>
            </primitive>
            DEVICE
          </resources>
          <constraints/>
        </configuration>
        <status/>
      </cib>
      """;

  final Map<String, Machine> machines = new TreeMap<>();

  /** The actions dispatched to agents, on any node. */
  final List<PerformOperation> performed = new ArrayList<>();

  final List<Effect.FenceNode> fenced = new ArrayList<>();

  /** The full status messages received, each with the name of its receiver. */
  final List<Map.Entry<String, MemberMessage.FullStatus>> statuses = new ArrayList<>();

  final List<MemberMessage.InitialStatus> initialStatuses = new ArrayList<>();

  /** The decision inputs to be saved, in decision order. */
  final List<MemberOutput.SaveInput> savedInputs = new ArrayList<>();

  /** The node and policy set of each decision. */
  final List<String> decidedWith = new ArrayList<>();

  /** The failed steps, for tests that expect failures. */
  final List<MemberOutput.Failed> failures = new ArrayList<>();

  boolean toleratesFailures;

  /** The number of heartbeats that each node has received. */
  final Map<String, Integer> heartbeats = new TreeMap<>();

  /** The duration of a start, in ms. */
  long startMs = 10;

  /** The duration of a stop, in ms. */
  long stopMs = 10;

  /** The time that the bus takes to report a silent node as lost, in ms. */
  long detectionMs = 20;

  /** The time that a node takes to decode a large message, in ms. */
  long decodingMs;

  /** The duration of {@code migrate_to}, in ms. */
  long migrationMs = 10;

  /** The duration of a fencing, in ms. */
  long fencingMs = 50;

  final VirtualCluster virtual;

  /** Supplies the fixed durations of this cluster. */
  private final class Script extends RandomChoices.None {
    Script() {
      super(new Timing(10, 10, 50, 20, -1));
    }

    @Override
    public long operationMs(String task) {
      return switch (task) {
        case "start" -> startMs;
        case "stop" -> stopMs;
        case "migrate_to" -> migrationMs;
        default -> super.operationMs(task);
      };
    }

    @Override
    public long fencingMs() {
      return fencingMs;
    }

    @Override
    public long lossMs(LossDetection timeout) {
      return timeout.ms() > LEASE_MS ? timeout.ms() : detectionMs;
    }

    @Override
    public long decodingMs(LossDetection timeout) {
      return decodingMs;
    }

    @Override
    public long messageLatencyMs(long slowestMs) {
      return slowestMs;
    }
  }

  /** A simulated machine. Its disk and its resources survive a restart of its service. */
  final class Machine {
    final String name;

    /** The reason why the machine's service exited, or null if it has not exited. */
    String left;

    /** The events passed to the machine's alert agents. */
    final List<AlertEvent> alerts = new ArrayList<>();

    private final SimulatedMachine simulated;
    private final Map<Long, Reply> replies = new LinkedHashMap<>();
    private long requests;

    private Machine(SimulatedMachine simulated) {
      this.simulated = simulated;
      this.name = simulated.name();
    }

    MemberDocument disk() {
      return simulated.disk().durable();
    }

    void disk(MemberDocument document) {
      simulated.disk().replace(document);
    }

    NodeRecords records() {
      return NodeRecords.of(disk().cib());
    }

    /** Returns the nodes that may run resources according to this disk, separated by spaces. */
    String nodesUp() {
      return String.join(" ", records().names(NodeRecord.State.MAY_RUN));
    }

    void diskWorks(boolean works) {
      simulated.disk().setFailing(!works);
    }

    Set<String> running() {
      return virtual.actualState().servicesOn(name);
    }

    boolean up() {
      return simulated.serves();
    }

    /** Starts the service, and the machine if it is off. */
    void start() {
      left = null;
      simulated.powerOn();
      simulated.start();
    }

    /** Kills the service process. Its resources keep running. */
    void kill() {
      simulated.kill();
    }

    void powerOff() {
      simulated.powerOff("powered off by the test");
    }

    /** Pauses or resumes the service process. */
    void pause(boolean stopped) {
      simulated.freeze(stopped, false);
    }

    /** Pauses or resumes only the member's state machine. The network layer keeps responding. */
    void stall(boolean stopped) {
      simulated.service().stall(stopped);
    }

    /** Suspends or resumes updates of this machine's membership view. */
    void freezeView(boolean frozen) {
      virtual.network().setViewFrozen(name, frozen);
    }

    void step(MemberInput input) {
      simulated.service().take(input);
    }

    /** Sends a command and returns the request id under which the reply will be stored. */
    long ask(Command command) {
      long request = ++requests;
      simulated.service().ask(command, reply -> replies.put(request, reply));
      return request;
    }

    Reply reply(long request) {
      return replies.get(request);
    }

    Reply.State state() {
      return simulated.state();
    }

    /** Sends a command, and waits for the reply. */
    Reply answer(Command command) {
      long request = ask(command);
      until(() -> reply(request) != null);
      return reply(request);
    }

    private boolean isAskable() {
      return simulated.votes() && up() && simulated.service().responds();
    }
  }

  /** Returns a cluster of members a, b and c that have no configuration and are powered off. */
  static ScriptedCluster withoutConfiguration() {
    ScriptedCluster cluster = new ScriptedCluster(cib(true), "a", "b", "c");
    cluster.machines.values().forEach(machine -> machine.disk(null));
    return cluster;
  }

  enum QuorumOption {
    TWO_NODE,
    WAIT_FOR_ALL
  }

  /** Creates a cluster whose quorum is a simple majority. */
  ScriptedCluster(String cib, String... names) {
    this(Set.of(), cib, names);
  }

  ScriptedCluster(Set<QuorumOption> options, String cib, String... names) {
    this(
        new QuorumCounter.Settings(
            Set.of(names),
            options.contains(QuorumOption.TWO_NODE),
            options.contains(QuorumOption.WAIT_FOR_ALL),
            /* autoTieBreaker= */ false,
            null),
        cib);
  }

  ScriptedCluster(QuorumCounter.Settings quorum, String cib) {
    this.virtual =
        new VirtualCluster(
            quorum, POLICIES, TestDocuments.parse(cib), START_MS, new Script(), null);
    virtual.network().delivery().slowestMs(1);
    virtual.watch(this);
    virtual.machines().forEach(this::add);
  }

  Machine add(SimulatedMachine simulated) {
    Machine machine = new Machine(simulated);
    machines.put(machine.name, machine);
    return machine;
  }

  /**
   * Returns a small configuration with the resource db and, if fencing is enabled, a fence device.
   */
  static String cib(boolean fencing) {
    String device = "<primitive id=\"power\" class=\"stonith\" type=\"fence_test\"/>";
    return CIB.replace("FENCING", Boolean.toString(fencing))
        .replace("DEVICE", fencing ? device : "");
  }

  /**
   * Returns the small configuration with a location constraint that makes db prefer the given node.
   */
  static String cib(boolean fencing, String preferred) {
    String location = "<rsc_location id=\"l\" rsc=\"db\" score=\"100\" node=\"NODE\"/>";
    return cib(fencing)
        .replace("<constraints/>", "<constraints>" + location + "</constraints>")
        .replace("<nodes/>", "<nodes><node id=\"NODE\" uname=\"NODE\"/></nodes>")
        .replace("NODE", preferred);
  }

  /** Returns a started and converged cluster of members a, b and c with the small configuration. */
  static ScriptedCluster three(boolean fencing) {
    ScriptedCluster cluster = new ScriptedCluster(cib(fencing), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    return cluster;
  }

  Machine addExecutor(String name) {
    virtual.addExecutors(List.of(name), ISOLATION_TIMEOUT_MS, new Script());
    return add(virtual.machine(name));
  }

  Machine machine(String name) {
    return machines.get(name);
  }

  /** Adds a cluster property through member {@code a}. */
  void setProperty(String name, String value) {
    Machine a = machine("a");
    Element configuration = a.state().cib().child("configuration").copy();
    configuration
        .child("crm_config")
        .child("cluster_property_set")
        .add(new Element("nvpair").set("id", "o9").set("name", name))
        .set("value", value);
    a.answer(new Command.ChangeConfiguration(null, configuration, "an option", "the test"));
  }

  void startAll() {
    machines.values().forEach(Machine::start);
  }

  /** Makes all fence devices work or fail. */
  void fencingWorks(boolean works) {
    machines.keySet().forEach(name -> virtual.fencer().setBroken(name, !works));
  }

  long nowMs() {
    return virtual.time().nowMs();
  }

  void after(long delayMs, Runnable task) {
    virtual.time().after(delayMs, task);
  }

  /** Sets the duration of a disk write on all machines, in ms. */
  void setDiskLatency(long ms) {
    machines.values().forEach(machine -> machine.simulated.disk().setExtraLatency(ms - 1));
  }

  /** Installs policies on all machines. */
  void install(String name, DecisionOutcome outcome) {
    virtual.install(name, outcome);
  }

  /** Partitions two groups of machines from each other in both directions. */
  void partition(Collection<String> some, Collection<String> others) {
    for (String one : some) {
      for (String other : others) {
        cut(one, other);
        cut(other, one);
      }
    }
  }

  /** Drops all messages from one machine to another. */
  void cut(String from, String to) {
    virtual.network().cut(from, to);
  }

  void heal() {
    virtual.network().heal();
  }

  /** Disconnects the given machines from the message brokers, or reconnects all machines. */
  void cutOff(boolean disconnected, String... names) {
    virtual.network().cutOff(disconnected ? Set.of(names) : Set.of());
  }

  /** Advances virtual time. */
  void run(long ms) {
    virtual.pass(ms);
  }

  /** Advances virtual time until a condition holds. Fails after two minutes. */
  void until(BooleanSupplier condition) {
    for (long endMs = nowMs() + 120_000; !condition.getAsBoolean(); run(5)) {
      if (nowMs() >= endMs) {
        throw new AssertionError("timed out waiting for a condition; " + describe());
      }
    }
  }

  /**
   * Advances virtual time until every running, responsive member has a leader and reports no
   * pending actions.
   */
  void settle() {
    run(100);
    until(this::settled);
    run(2 * LEASE_MS);
    until(this::settled);
  }

  private boolean settled() {
    for (Machine machine : machines.values()) {
      if (machine.isAskable()) {
        Reply.State state = machine.state();
        if (state.leader() == null || !state.settled()) {
          return false;
        }
      }
    }
    return true;
  }

  String describe() {
    StringBuilder text = new StringBuilder();
    for (Machine machine : machines.values()) {
      if (machine.isAskable()) {
        Reply.State state = machine.state();
        text.append(
            "%s: leader %s term %d quorate %s settled %s view %s running %s%n"
                .formatted(
                    machine.name,
                    state.leader(),
                    state.term(),
                    state.quorate(),
                    state.settled(),
                    state.members(),
                    machine.running()));
      }
    }
    return text.toString();
  }

  /** Returns the nodes on which a resource is actually running. */
  Set<String> nodesOf(String resource) {
    return new TreeSet<>(virtual.actualState().nodesOf(resource));
  }

  static String text(Element element) {
    return CibWriter.write(element);
  }

  @Override
  public void stepped(String node, MemberInput input) {
    if (input instanceof MemberInput.MessageReceived received
        && received.message() instanceof MemberMessage.Heartbeat) {
      heartbeats.merge(node, 1, Integer::sum);
    }
    if (input instanceof MemberInput.MessageReceived received
        && received.message() instanceof MemberMessage.FullStatus full) {
      statuses.add(Map.entry(node, full));
    }
    if (input instanceof MemberInput.MessageReceived received
        && received.message() instanceof MemberMessage.InitialStatus first) {
      initialStatuses.add(first);
    }
  }

  @Override
  public void wanted(String node, MemberOutput output) {
    if (output instanceof MemberOutput.Alert alert) {
      machine(node).alerts.add(alert.event());
    } else if (output instanceof MemberOutput.SaveInput input) {
      savedInputs.add(input);
    } else if (output instanceof MemberOutput.Decide request) {
      decidedWith.add(
          node + " with " + request.policies().stream().map(PolicySource::file).toList());
    } else if (output instanceof MemberOutput.Perform perform) {
      performed.add(perform.action());
    } else if (output instanceof MemberOutput.Fence fence) {
      fenced.add(fence.action());
    }
  }

  @Override
  public void failed(String node, MemberOutput.Failed failure) {
    if (!toleratesFailures) {
      Watcher.super.failed(node, failure);
    }
    failures.add(failure);
  }

  @Override
  public void left(String node, MemberOutput.Leave leave) {
    machine(node).left = (leave.clean() ? "clean: " : "unclean: ") + leave.reason();
  }
}
