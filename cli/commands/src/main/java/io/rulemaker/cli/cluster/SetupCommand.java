package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;

import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.console.SecretInput;
import io.rulemaker.cli.live.Arguments;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.SocketConnection;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Creates or joins a cluster, with the same arguments on all hosts. */
@Command(
    name = "setup",
    description = {
      "Create or join a cluster without interaction. Run the same command on all listed hosts at"
          + " the same time, in any order. A cluster is created only if none of them is in one.",
      "On a member, the command adds the listed hosts that are new, and otherwise changes nothing."
          + " The secret enrolls each name only once, so a removed or reinstalled host needs"
          + " 'rulemaker cluster invite'."
    })
public final class SetupCommand implements Callable<Integer> {
  private static final int MAX_PORT = 65_535;

  /** The least time for the services to connect, even if the hosts met just before the timeout. */
  private static final int MIN_START_SECONDS = 60;

  @ParentCommand private ClusterCommand cluster;
  @Mixin private Output output;

  @Parameters(index = "0", paramLabel = "CLUSTER", description = "Name of the cluster.")
  private String name;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "NODE[=HOST[:PORT][,HOST[:PORT]...]]",
      description =
          "All members, at least two, and their listen addresses, one per link (default: the"
              + " address that NODE resolves to, port 7800).")
  private List<String> members;

  @Option(
      names = "--secret-file",
      required = true,
      paramLabel = "FILE",
      description =
          "Read the secret that the hosts share from this file; - means standard input. Generate"
              + " it with 'openssl rand -hex 32'. It is not stored.")
  private String secretFile;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description =
          "Name of this node (default: the host name, or else the member that has an address of"
              + " this host).")
  private String node;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Directory for persistent state (default: /var/lib/rulemaker).")
  private Path data;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "" + Invitation.PORT,
      description = "TCP port on which the hosts exchange their keys (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "15min",
      description = "Wait at most this long for the other hosts (default: ${DEFAULT-VALUE}).")
  private String timeout;

  @Option(
      names = "--now",
      description =
          "Enable and start the node service with systemd. On a host that has just joined, also"
              + " wait until the cluster can be configured.")
  private boolean now;

  /**
   * The JSON form of the result.
   *
   * @param created whether this run has created the cluster, which is true on at most one host
   */
  record Result(
      boolean changed, boolean created, String cluster, String node, List<String> warnings) {}

  @Override
  public Integer call() throws CommandFailure, IOException {
    output.rejectXml();
    NodeConfig existing = Files.exists(cluster.file()) ? cluster.config() : null;
    SetupPlan plan = plan(existing);
    if (now) {
      HostProgram.requireService(cluster);
    }
    Result result = existing == null ? setUp(plan) : update(plan, ExistingNode.of(existing));
    String prefix = result.changed() ? "This host is " : "Nothing to change: this host is ";
    output.show(result, prefix + plan.node() + " of cluster " + name + ".");
    if (existing == null && !now) {
      output.progress("Start it: " + cluster.startCommand());
    }
    return ExitCodes.OK;
  }

  private SetupPlan plan(NodeConfig existing) {
    long timeoutNs = TimeUnit.MILLISECONDS.toNanos(Arguments.durationMs("--timeout", timeout));
    if (port < 1 || port > MAX_PORT) {
      throw INVALID_ARGUMENT.exception("Invalid --port '%s': expected 1 to %s.", port, MAX_PORT);
    }
    MemberList listed = MemberList.parse(members, AddressArgumentParser.PORT);
    if (listed.names().size() < 2) {
      throw INVALID_ARGUMENT.exception(
          "Specify at least two members: one host alone cannot verify that its cluster is new."
              + " Create a cluster of one member with 'rulemaker cluster init'.");
    }
    String self = node != null ? node : existing != null ? existing.node() : detectNode(listed);
    Path directory = data != null ? data : existing != null ? existing.data() : NodeConfig.DATA;
    ClusterCommand.member(self, listed.names());
    return new SetupPlan(
        NewCluster.of(cluster.file(), name, self, listed, directory, new Bus.JGroups()),
        listed,
        new SetupSecret(SecretInput.read("secret", secretFile), name, listed),
        port,
        System.nanoTime() + timeoutNs);
  }

  /** Falls back on the addresses, because a cloud chooses the host name. */
  private static String detectNode(MemberList listed) {
    String hostName = ClusterCommand.hostName();
    if (listed.names().contains(hostName)) {
      return hostName;
    }
    List<String> local =
        listed.addresses().entrySet().stream()
            .filter(member -> AddressArgumentParser.whyNotLocal(member.getValue().get(0)).isEmpty())
            .map(Map.Entry::getKey)
            .toList();
    return local.size() == 1 ? local.get(0) : hostName;
  }

  private Result setUp(SetupPlan plan) throws CommandFailure, IOException {
    boolean created = new BlankHost(cluster, plan, output).setUp();
    if (now) {
      NodeConfig config = cluster.config();
      HostProgram.startService(output);
      // In a new cluster, the first fence device would fence a member that is still starting.
      boolean isNew = config.members().containsKey(plan.node());
      awaitCluster(plan, config, isNew ? config.members().keySet() : Set.of());
    }
    return new Result(true, created, name, plan.node(), List.of());
  }

  private Result update(SetupPlan plan, ExistingNode host) throws IOException {
    host.requireSettings(plan.settings().config());
    List<String> warnings = host.laterChanges(plan.members());
    warnings.forEach(output.console::warn);
    boolean changed = now && HostProgram.startService(output);
    List<String> pending = host.neverEnrolled(plan.members());
    if (!pending.isEmpty()) {
      Admission admission = Admission.of(cluster.file(), host.config());
      try (SetupServer server = SetupServer.ofMember(plan, admission, output)) {
        output.progress("Waiting for " + String.join(", ", pending) + " to run this command.");
        changed |= !server.awaitJoined(pending).isEmpty();
      }
    }
    return new Result(changed, false, name, plan.node(), warnings);
  }

  private void awaitCluster(SetupPlan plan, NodeConfig config, Set<String> connected) {
    output.progress("Waiting for the members to connect.");
    long remaining = TimeUnit.NANOSECONDS.toSeconds(plan.deadlineNanos() - System.nanoTime());
    int seconds = Math.toIntExact(Math.max(MIN_START_SECONDS, remaining));
    if (!ConvergenceWaiter.poll(seconds, () -> isReady(config, connected))) {
      throw TIMEOUT.exception(
          "This host is set up, but the members did not connect in time. Run 'rulemaker status'"
              + " for the reason.");
    }
  }

  private static boolean isReady(NodeConfig config, Set<String> connected) {
    try (LiveConnection local = new SocketConnection(config.socket())) {
      Reply.State state = local.state();
      return state.quorate() && state.leader() != null && state.members().containsAll(connected);
    } catch (AdminException e) {
      return false; // The service is still starting.
    }
  }
}
