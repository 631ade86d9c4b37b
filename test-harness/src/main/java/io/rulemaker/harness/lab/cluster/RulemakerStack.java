package io.rulemaker.harness.lab.cluster;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.status.StatusDocuments;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.common.TemporaryDirectory;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.harness.lab.Guests;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.PhysicalServers;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.store.DocumentFile;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.NodeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs Rulemaker on the hosts of a lab and queries each host's service over its local socket. */
public final class RulemakerStack implements ClusterStack {
  /** The watchdog timeout of two members with a witness. */
  public static final int WITNESS_WATCHDOG_SECONDS = 2;

  private static final String SETTINGS = "/etc/rulemaker/node.yaml";
  private static final String FIRST_DOCUMENT = "/var/lib/rulemaker/cib/cib-1-0.xml";
  private static final int PORT = 7800;
  private static final long RESPONSE_TIMEOUT_MS = 15_000;
  private static final long TIMEOUT_PER_RESOURCE_MS = 100;
  private static final int ATTEMPTS = 5;
  private static final long POLL_INTERVAL_MS = 1_000;
  private static final String MARKER_PROPERTY = "lab-mark";
  private static final String PROPERTY_SET = "cluster_property_set";
  private static final String OPTIONS = "cib-bootstrap-options";
  private static final String LOG = "/var/log/rulemaker/service.log";

  /**
   * A script that makes the service write a thread dump to its log and then prints the dump. The
   * script fails if the service is frozen.
   */
  private static final String THREADS =
      """
      pid=$(lab-service pid) || { echo "the service is not running"; exit 1; }
      dump() { tail -c +$from LOG; }
      from=$(($(wc -c < LOG) + 1))
      kill -QUIT $pid
      for tenth in $(seq 50); do
        dump | grep -q '^JNI global ref' && break
        sleep 0.1
      done
      dump
      dump | grep -q '^JNI global ref' || { echo "the thread dump is incomplete"; exit 1; }
      """
          .replace("LOG", LOG);

  private final String brokerClassPath;
  private final int brokerCount;
  private final boolean watchdogs;
  private final boolean witnessEnabled;
  private LabBrokers brokers;
  private LabWitness witness;
  private Duration lossDetection;

  /** Creates a stack whose members connect to each other directly. */
  public RulemakerStack() {
    this(null, 0, /* watchdogs= */ false, /* witnessEnabled= */ false);
  }

  /** Returns a stack whose members connect directly and use only watchdog self-fencing. */
  public static RulemakerStack withWatchdogs() {
    return new RulemakerStack(null, 0, /* watchdogs= */ true, /* witnessEnabled= */ false);
  }

  /** Like {@link #withWatchdogs}, but for two members and a witness that runs on the client. */
  public static RulemakerStack withWitness() {
    return new RulemakerStack(null, 0, /* watchdogs= */ true, /* witnessEnabled= */ true);
  }

  /**
   * Creates a stack whose members communicate through Kafka brokers that run on the client.
   *
   * @param brokerClassPath the class path of Kafka's server jars
   * @param brokerCount the number of brokers, which is also the replication factor
   */
  public RulemakerStack(String brokerClassPath, int brokerCount) {
    this(brokerClassPath, brokerCount, /* watchdogs= */ false, /* witnessEnabled= */ false);
  }

  private RulemakerStack(
      String brokerClassPath, int brokerCount, boolean watchdogs, boolean witnessEnabled) {
    this.witnessEnabled = witnessEnabled;
    this.brokerClassPath = brokerClassPath;
    this.brokerCount = brokerCount;
    this.watchdogs = watchdogs;
  }

  @Override
  public RulemakerStack lossDetection(Duration timeout) {
    lossDetection = timeout;
    return this;
  }

  /** Sets a short loss detection time, for tests that are not about the tolerated disturbances. */
  public RulemakerStack withShortTimeout() {
    return lossDetection(Duration.ofSeconds(brokerCount == 0 ? 1 : 3));
  }

  @Override
  public String name() {
    if (watchdogs) {
      return "Rulemaker with watchdogs"
          + (witnessEnabled ? ", a witness" : "")
          + " and no fence device";
    }
    return brokerCount == 0
        ? "Rulemaker"
        : "Rulemaker through "
            + brokerCount
            + (brokerCount == 1 ? " Kafka broker" : " Kafka brokers");
  }

  @Override
  public int brokerCount() {
    return brokerCount;
  }

  @Override
  public boolean hasExecutors() {
    return !watchdogs; // Executors cannot use watchdog fencing.
  }

  @Override
  public boolean hasWitness() {
    return witnessEnabled;
  }

  /** Returns the running witness; null if there is none. */
  LabWitness witness() {
    return witness;
  }

  /** Returns the running brokers; null if there are none. */
  LabBrokers brokers() {
    return brokers;
  }

  @Override
  public void close() throws LabException {
    if (witness != null) {
      witness.close();
    }
    if (brokers != null) {
      brokers.close();
    }
  }

  @Override
  public void install(Lab lab) throws LabException {
    if (brokerCount > 0) {
      brokers =
          LabIo.get("start a broker", () -> new LabBrokers(lab, brokerClassPath, brokerCount));
    }
    try (TemporaryDirectory directory = new TemporaryDirectory()) {
      List<LabHost> hosts = lab.plan().hosts();
      Map<Boolean, List<String>> names =
          hosts.stream()
              .collect(
                  Collectors.partitioningBy(
                      LabHost::executor, Collectors.mapping(LabHost::name, Collectors.toList())));
      new ClusterKeys(directory.path()).create(names.get(false), names.get(true));
      for (LabHost host : hosts) {
        KeyFiles keys = new ClusterKeys(directory.path()).of(host.name());
        lab.write(
            host.name(), "/etc/rulemaker/" + KeyFiles.KEY, "600", Files.readAllBytes(keys.key()));
        lab.write(
            host.name(), "/etc/rulemaker/" + KeyFiles.LIST, "644", Files.readAllBytes(keys.list()));
        lab.write(host.name(), SETTINGS, "600", settings(lab, host));
        if (!host.executor() && customLossDetection(lab).isPresent()) {
          lab.write(host.name(), FIRST_DOCUMENT, "600", DocumentFile.write(firstDocument(lab)));
        }
        if (watchdogs) {
          PhysicalServers.imitate(lab, host.name());
        }
        if (witnessEnabled) {
          lab.script(host.name(), "echo " + WITNESS_WATCHDOG_SECONDS + " > /dev/watchdog.timeout");
        }
      }
      if (witnessEnabled) {
        Path member = new ClusterKeys(directory.path()).of(names.get(false).get(0)).key();
        witness = new LabWitness(lab);
        witness.enroll(NodeKey.read(member).publicKey());
      }
    } catch (IOException e) {
      throw new LabException("cannot generate the keys: " + e.getMessage(), e);
    }
  }

  private String settings(Lab lab, LabHost host) {
    List<LabHost> members = lab.plan().members();
    StringBuilder text = new StringBuilder("node: " + host.name() + "\ncluster: lab\nmembers:\n");
    for (LabHost member : members) {
      text.append("  " + member.name() + ": " + addresses(lab, member) + "\n");
    }
    if (host.executor()) {
      text.append("role: executor\n");
      if (brokers == null) {
        text.append("address: " + addresses(lab, host) + "\n");
      }
    }
    if (brokers != null) {
      text.append(brokers.busSetting());
    }
    if (members.size() == 2) {
      text.append("quorum:\n  two_node: true\n");
    }
    if (watchdogs) {
      text.append(
          "watchdog: /dev/watchdog\nwatchdog-timeout: "
              + (witnessEnabled ? WITNESS_WATCHDOG_SECONDS : 5)
              + "s\n");
    }
    return text.toString();
  }

  /** Returns the loss detection time, unless it is the default. */
  private Optional<LossDetection> customLossDetection(Lab lab) {
    Duration timeout = lab.plan().hasGuests() ? Guests.FAILURE_DETECTION_TIMEOUT : lossDetection;
    return Optional.ofNullable(timeout)
        .map(each -> new LossDetection(each.toMillis()))
        .filter(each -> !each.equals(LossDetection.DEFAULT));
  }

  /** Returns the state of a member with an empty disk, but with the loss detection time. */
  private MemberDocument firstDocument(Lab lab) {
    Element cib = Member.emptyCib();
    addLossDetection(lab, cib.child("configuration"));
    return new MemberDocument(0, 0, cib, /* recovering= */ true);
  }

  private void addLossDetection(Lab lab, Element configuration) {
    Optional<LossDetection> timeout = customLossDetection(lab);
    Element options = configuration.getOrCreateChild("crm_config");
    if (timeout.isPresent() && options.pair(PROPERTY_SET, LossDetection.PROPERTY) == null) {
      options
          .getOrCreateChild(PROPERTY_SET, OPTIONS)
          .addPair(
              OPTIONS + "-" + LossDetection.PROPERTY,
              LossDetection.PROPERTY,
              timeout.get().toString());
    }
  }

  /** Replaces the fence devices with watchdog fencing. */
  private void useWatchdogFencing(Element configuration) {
    configuration.child("resources").children("primitive").stream()
        .filter(primitive -> "stonith".equals(primitive.get("class")))
        .forEach(Element::detach);
    Element options = configuration.child("crm_config").child("cluster_property_set");
    option(options, "stonith-watchdog-timeout", "-1");
    if (witness != null) {
      option(options, PeerLink.WITNESS, witness.address());
    }
  }

  private static Element option(Element options, String name, String value) {
    return options.add(new Element("nvpair").set("id", name).set("name", name).set("value", value));
  }

  private static String addresses(Lab lab, LabHost host) {
    return IntStream.range(0, lab.plan().links())
        .mapToObj(link -> lab.plan().address(host, link) + ":" + PORT)
        .collect(Collectors.joining(", ", "[", "]"));
  }

  /** Returns the state reported by a host's service; empty if it does not respond in time. */
  public Optional<Reply.State> state(Lab lab, String host) throws LabException {
    return ask(lab, host, new Command.Query(), POLL_INTERVAL_MS)
        .filter(Reply.State.class::isInstance)
        .map(Reply.State.class::cast);
  }

  private static Optional<Reply> ask(Lab lab, String host, Command command, long limitMs)
      throws LabException {
    try (LiveClient client = LiveClient.connect(lab.serviceSocket(host))) {
      return Optional.of(client.ask(command, limitMs));
    } catch (IOException e) {
      // Treat a service that is down, frozen or slow as not responding.
      return Optional.empty();
    }
  }

  @Override
  public void configure(Lab lab, String host, String configuration) throws LabException {
    Element element = LabIo.get("parse the configuration", () -> parse(configuration));
    LabExecutors.add(element, lab.plan().executors());
    if (watchdogs) {
      useWatchdogFencing(element);
    }
    addLossDetection(lab, element);
    Command change = new Command.ChangeConfiguration(null, element, "configured", "lab on " + host);
    int resources = element.child("resources").children().size();
    // The leader may change on a busy machine, so retry this idempotent request.
    Optional<Reply> reply = Optional.empty();
    for (int attempt = 0; attempt < ATTEMPTS && !succeeded(reply); attempt++) {
      if (reply.filter(last -> last.isRefused(Reply.Kind.NO_LEADER)).isPresent()) {
        WebCluster.await(
            host + " has a leader",
            RESPONSE_TIMEOUT_MS,
            () -> state(lab, host).map(Reply.State::leader).isPresent());
      }
      reply = ask(lab, host, change, RESPONSE_TIMEOUT_MS + resources * TIMEOUT_PER_RESOURCE_MS);
    }
    if (!succeeded(reply)) {
      String why =
          reply
              .map(one -> one instanceof Reply.Refused refused ? refused.text() : one.toString())
              .orElse("no answer");
      throw new LabException("configuration rejected on " + host + ": " + why);
    }
  }

  /**
   * Parses a configuration and upgrades it to the latest schema, as the CLI does before sending a
   * configuration.
   */
  private static Element parse(String configuration) throws CibException {
    String text = "<cib validate-with=\"pacemaker-3.9\">" + configuration + "</cib>";
    Element cib = CibReader.parse(text, "configuration for the lab");
    SchemaUpgrade.upgrade(cib, notice -> {});
    return cib.child("configuration").copy();
  }

  private static boolean succeeded(Optional<Reply> reply) {
    return reply.filter(Reply.Done.class::isInstance).isPresent();
  }

  @Override
  public boolean isSettled(Lab lab, String host, List<LabHost> on) throws LabException {
    long members = on.stream().filter(each -> !each.executor()).count();
    Set<String> executors =
        on.stream().filter(LabHost::executor).map(LabHost::name).collect(Collectors.toSet());
    return state(lab, host)
        .filter(state -> state.settled() && state.leader() != null)
        .filter(state -> state.members().size() == members)
        .filter(state -> state.links().stream().noneMatch(RulemakerStack::isAwaitedWitness))
        .filter(
            state ->
                lab.plan().executors().isEmpty()
                    || LabExecutors.online(state.cib()).equals(executors))
        .isPresent();
  }

  private static boolean isAwaitedWitness(PeerLink link) {
    return link.node().equals(PeerLink.WITNESS) && link.awaited();
  }

  @Override
  public String leader(Lab lab, String host) throws LabException {
    return state(lab, host).map(Reply.State::leader).orElse(host);
  }

  @Override
  public Map<String, String> diagnosticScripts() {
    return Map.of(
        "status", "rulemaker status --notes --show-attrs --failcounts",
        "status.json", "rulemaker status --output-as=json",
        "threads", THREADS);
  }

  @Override
  public List<String> logs() {
    return List.of(LOG, "/var/log/lab-agents");
  }

  @Override
  public void move(Lab lab, String host, String resource, String node) throws LabException {
    lab.run(host, "rulemaker", "resource", "move", resource, node);
  }

  @Override
  public void clearMove(Lab lab, String host, String resource) throws LabException {
    lab.run(host, "rulemaker", "resource", "clear", resource);
  }

  @Override
  public String status(Lab lab, String host) throws LabException {
    Reply.State state =
        state(lab, host)
            .orElseThrow(() -> new LabException("the service on " + host + " is not responding"));
    try {
      return CibWriter.write(StatusDocuments.xml(state));
    } catch (AdminException e) {
      throw new LabException(host + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void load(Lab lab, String host, String text) throws LabException {
    lab.write(host, "/tmp/cluster.crm", "644", text);
    lab.run(host, "rulemaker", "configure", "load", "/tmp/cluster.crm");
  }

  @Override
  public void setParameter(Lab lab, String host, String resource, String name, String value)
      throws LabException {
    lab.run(host, "rulemaker", "resource", "param", resource, name + "=" + value);
  }

  @Override
  public void standby(Lab lab, String host, String node, boolean standby) throws LabException {
    lab.run(host, "rulemaker", "node", standby ? "standby" : "online", node);
  }

  @Override
  public void cleanUp(Lab lab, String host) throws LabException {
    lab.run(host, "rulemaker", "resource", "cleanup");
  }

  @Override
  public void delete(Lab lab, String host, List<String> resources) throws LabException {
    List<String> words = new ArrayList<>(List.of("rulemaker", "configure", "delete"));
    words.addAll(resources);
    lab.run(host, words.toArray(String[]::new));
  }

  @Override
  public boolean writeMarker(Lab lab, String host, String value) throws LabException {
    Optional<Reply.State> state = state(lab, host);
    if (state.isEmpty() || state.get().cib() == null) {
      return false;
    }
    Element cib = state.get().cib();
    Element configuration = cib.child("configuration").copy();
    nvpair(configuration).set("value", value);
    String version = cib.get("admin_epoch") + "." + cib.get("epoch");
    Command change =
        new Command.ChangeConfiguration(version, configuration, "marked " + value, "lab");
    return succeeded(ask(lab, host, change, RESPONSE_TIMEOUT_MS));
  }

  /** Returns the nvpair of the {@code lab-mark} cluster property, creating it if necessary. */
  private static Element nvpair(Element configuration) {
    Element options = configuration.child("crm_config").child("cluster_property_set");
    Element pair = configuration.child("crm_config").pair("cluster_property_set", MARKER_PROPERTY);
    return pair != null ? pair : option(options, MARKER_PROPERTY, null);
  }

  @Override
  public Optional<String> readMarker(Lab lab, String host) throws LabException {
    return state(lab, host)
        .map(Reply.State::cib)
        .map(cib -> nvpair(cib.child("configuration").copy()).get("value"));
  }
}
