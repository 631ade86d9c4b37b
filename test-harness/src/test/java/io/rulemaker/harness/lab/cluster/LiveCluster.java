package io.rulemaker.harness.lab.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;
import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.fixtures.ClassArchive;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.LiveClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * A test fixture that runs a cluster of real services in a lab. Skips the test if this machine
 * cannot run a lab.
 */
final class LiveCluster implements AutoCloseable {
  /** The timeout for each wait, in ms. An idle machine needs only a second or two. */
  static final long LIMIT_MS = 60_000;

  private static final int ADDRESS_NUMBER = 26;
  private static final Path SCENARIOS = Path.of("..", "scenarios");

  private final WebCluster cluster;

  private LiveCluster(WebCluster cluster) {
    this.cluster = cluster;
  }

  /** Starts a cluster; skips the test if the lab or a required program is unavailable. */
  static LiveCluster start(String name, List<LabHost> hosts, String... programs)
      throws LabException {
    return start(name, new RulemakerStack().withShortTimeout(), hosts, programs);
  }

  /**
   * Starts a cluster with a long loss detection time, for tests that are not about failure
   * detection. Concurrent labs run more real-time services than the machine has cores, and can
   * delay each other's heartbeats.
   */
  static LiveCluster startWithLongTimeout(String name, List<LabHost> hosts, String... programs)
      throws LabException {
    return start(name, new RulemakerStack().lossDetection(Duration.ofSeconds(4)), hosts, programs);
  }

  /** Starts a cluster with the given stack, for example to use another message bus. */
  static LiveCluster start(
      String name, RulemakerStack stack, List<LabHost> hosts, String... programs)
      throws LabException {
    return start(name, stack, hosts, 1, programs);
  }

  /** Starts a cluster whose hosts have the given number of network links. */
  static LiveCluster start(
      String name, RulemakerStack stack, List<LabHost> hosts, int links, String... programs)
      throws LabException {
    return new LiveCluster(
        WebCluster.start(plan(name, hosts, links, programs), stack, ADDRESS_NUMBER));
  }

  /**
   * Creates only the hosts, each with a web server; skips the test if the lab or a required program
   * is unavailable.
   */
  static LiveCluster bare(String name, List<LabHost> hosts, String... programs)
      throws LabException {
    LabPlan plan = plan(name, hosts, 1, programs);
    return new LiveCluster(
        WebCluster.bare(plan, new RulemakerStack().withShortTimeout(), ADDRESS_NUMBER));
  }

  private static LabPlan plan(String name, List<LabHost> hosts, int links, String... programs)
      throws LabException {
    assumeTrue(
        LabRequirements.unmetRequirement().isEmpty(),
        () -> LabRequirements.unmetRequirement().orElseThrow());
    for (String program : programs) {
      assumeTrue(
          LabRequirements.has(program) || Files.exists(Path.of(program)),
          () -> "'" + program + "' is not installed");
    }
    Lab.removeAbandoned();
    long process = ProcessHandle.current().pid();
    return new LabPlan(name + process, hosts, 256, program(), process, links, null, null);
  }

  /** Returns the command that runs Rulemaker from the test class path, with its usual logging. */
  static List<String> program() {
    List<String> command = ClassArchive.program();
    command.add(1, "-Dlogback.configurationFile=logback.xml");
    return command;
  }

  /** Replaces Pacemaker's and Corosync's tools on a host with those of its running service. */
  void installTools(String host) throws LabException {
    lab().script(host, "cp -P --remove-destination /var/lib/rulemaker/tools/* /usr/sbin");
  }

  Lab lab() {
    return cluster.lab();
  }

  /**
   * Loads the configuration from a CIB file in the scenarios directory, after applying {@code edit}
   * to it.
   */
  void load(String scenario, UnaryOperator<String> edit) throws LabException, IOException {
    String cib = edit.apply(Files.readString(SCENARIOS.resolve(scenario)));
    int begin = cib.indexOf("<configuration>");
    int end = cib.indexOf("</configuration>");
    configure(cib.substring(begin, end) + "</configuration>");
  }

  /** Adds a configuration in crmsh syntax, and waits until the cluster is idle. */
  void load(String host, String configuration) throws LabException {
    cluster.stack().load(lab(), host, configuration);
    settle();
  }

  /** Replaces the configuration. */
  void configure(String configuration) throws LabException {
    try {
      cluster.configure(configuration);
    } catch (LabException e) {
      fail(e.getMessage() + "\n" + diagnostics());
    }
    settle();
  }

  /** Waits until every powered-on host has joined and the cluster is idle. */
  void settle() throws LabException {
    try {
      cluster.awaitConverged(LIMIT_MS);
    } catch (LabException e) {
      fail(e.getMessage() + "\n" + diagnostics());
    }
  }

  /** Sets the page that a host's web server serves. */
  void page(String host, String text) throws LabException {
    lab().write(host, "/var/www/html/index.html", "644", text + "\n");
  }

  /** Waits until a condition is true. */
  void await(String what, WebCluster.Condition condition) throws LabException {
    await(what, LIMIT_MS, condition);
  }

  /** Waits until a condition is true, with a custom timeout. */
  void await(String what, long limitMs, WebCluster.Condition condition) throws LabException {
    try {
      WebCluster.await(what, limitMs, condition);
    } catch (LabException e) {
      fail(e.getMessage() + "\n" + diagnostics());
    }
  }

  /** Returns the virtual IP address at which the web page is served. */
  String address() {
    return cluster.address();
  }

  /** Returns the page that the client receives from a URL; empty if there is no response. */
  String page(String url) throws LabException {
    return lab().attempt(Lab.CLIENT, "curl", "-s", "-m", "1", url).output().strip();
  }

  /** Runs a command on a host, and returns its output. */
  String command(String host, String... words) throws LabException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Path socket = lab().file(host, LiveClient.SOCKET.toString());
    int code;
    try (LiveClient client = LiveClient.connect(socket)) {
      code =
          Main.run(
              words,
              new Console(new PrintWriter(out), new PrintWriter(err)),
              ignored -> command -> ask(client, command));
    } catch (IOException e) {
      throw new LabException(host + ": " + e.getMessage(), e);
    }
    if (code != 0) {
      String log = code == TRY_AGAIN.exitCode() ? logTail(host) : "";
      throw new LabException(host + ": " + String.join(" ", words) + ": " + out + err + log);
    }
    return out.toString();
  }

  private String logTail(String host) throws LabException {
    return lab().attempt(host, "tail", "-n", "40", "/var/log/rulemaker/service.log").output();
  }

  private static Reply ask(LiveClient client, Command command) {
    try {
      return client.ask(command);
    } catch (IOException e) {
      throw new AdminException(UNREACHABLE, e.getMessage(), e);
    }
  }

  /** Returns the nodes on which a resource is active. */
  Set<String> nodesOf(String resource) throws LabException {
    Set<String> nodes = new TreeSet<>();
    resource(resource).path("nodes").forEach(node -> nodes.add(node.asText()));
    return nodes;
  }

  /** Returns the status entry of the resource with the given ID, or a JSON {@code MissingNode}. */
  JsonNode resource(String id) throws LabException {
    return find(status().path("resources"), id);
  }

  /** Returns the nodes on which a resource is active, as reported by the given host. */
  Set<String> nodesOn(String host, String resource) throws LabException {
    Set<String> nodes = new TreeSet<>();
    JsonNode status = json(host, "status", "--output-as=json");
    find(status.path("resources"), resource)
        .path("nodes")
        .forEach(node -> nodes.add(node.asText()));
    return nodes;
  }

  /** Returns the status as JSON, as reported by the first powered-on host. */
  JsonNode status() throws LabException {
    return json(cluster.anyHost(), "status", "--output-as=json");
  }

  /** Returns the JSON output of a command on a host. */
  JsonNode json(String host, String... words) throws LabException {
    String text = command(host, words);
    try {
      return new ObjectMapper().readTree(text);
    } catch (IOException e) {
      throw new LabException("expected JSON, but got: " + text, e);
    }
  }

  private static JsonNode find(JsonNode resources, String id) {
    for (JsonNode resource : resources) {
      if (resource.path("id").asText().equals(id)) {
        return resource;
      }
      JsonNode below = find(resource.path("children"), id);
      if (!below.isMissingNode()) {
        return below;
      }
    }
    return MissingNode.getInstance();
  }

  /** Returns the state of every host, for the message of a failed test. */
  String diagnostics() throws LabException {
    StringBuilder text = new StringBuilder();
    for (LabHost host : lab().plan().hosts()) {
      text.append("== ").append(host.name()).append('\n');
      if (lab().isOn(host.name())) {
        String log = "rulemaker status -f --notes; tail -n 40 /var/log/rulemaker/service.log";
        text.append(lab().attempt(host.name(), "sh", "-c", log + " 2>&1").output());
      }
    }
    return text.toString();
  }

  @Override
  public void close() throws LabException {
    cluster.close();
  }
}
