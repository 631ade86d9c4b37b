package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.ClusterWitnessCommand;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.transport.jgroups.RunningMembers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Creates a cluster with this host as its first member. */
@Command(
    name = "init",
    description =
        "Create a cluster with this host as its first member. Writes this host's"
            + " private key (readable only by root), node.yaml, and an initial configuration"
            + " that lists the nodes. Repeating the command changes nothing.")
public final class InitCommand implements Callable<Integer> {
  @ParentCommand private ClusterCommand cluster;
  @Mixin private Output output;

  @Parameters(index = "0", paramLabel = "CLUSTER", description = "Name of the new cluster.")
  private String name;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "NODE[=HOST[:PORT][,HOST[:PORT]...]]",
      description =
          "All members and their listen addresses, one per link (default: the address that NODE"
              + " resolves to, port 7800). With --bootstrap, specify only the names.")
  private List<String> members;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Name of this node (default: the host name).")
  private String node;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "/var/lib/rulemaker",
      description = "Directory for persistent state (default: ${DEFAULT-VALUE}).")
  private Path data;

  @Option(
      names = "--witness",
      paramLabel = "HOST[:PORT]",
      description =
          "Address of the witness for an even number of members: a machine that runs 'rulemaker"
              + " witness run'.")
  private String witness;

  @Option(
      names = "--force",
      description =
          "Create the cluster even if this host cannot use its addresses yet, or a member is already running.")
  private boolean force;

  @Mixin private BrokerOptions brokers;
  @Mixin private OptionChecks checks;

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    boolean kafka = brokers.bus() instanceof Bus.Kafka;
    checks.onlyIf(kafka, "with --bootstrap", "--replication", "--bus-property");
    checks.onlyIf(!kafka, "without --bootstrap", "--force");
    MemberList listed = MemberList.parse(members, kafka ? 0 : AddressArgumentParser.PORT);
    String self = ClusterCommand.member(node, listed.names());
    NewCluster settings = NewCluster.of(cluster.file(), name, self, listed, data, brokers.bus());
    boolean changed = !Files.exists(cluster.file());
    if (changed) {
      create(settings, listed);
      output.progress("This host is " + self + ", the first member of cluster " + name + ".");
    } else {
      requireSame(ExistingNode.of(cluster.config()), settings, listed);
      output.progress("Nothing to change: this host is " + self + " of cluster " + name + ".");
    }
    int count = listed.names().size();
    String start = cluster.startCommand();
    List<String> enrollment = enrollment();
    List<String> fencing = fencingAdvice(count);
    List<String> advice = Stream.concat(enrollment.stream(), fencing.stream()).toList();
    output.show(
        Map.of(
            "changed",
            changed,
            "cluster",
            name,
            "node",
            self,
            "advice",
            advice,
            "startCommand",
            start),
        changed
            ? Stream.of(enrollment, startSteps(start, count), fencing)
                .flatMap(List::stream)
                .toList()
            : List.of());
    return ExitCodes.OK;
  }

  private List<String> enrollment() throws CommandFailure {
    return witness == null
        ? List.of()
        : List.of(
            "On the witness:  rulemaker witness enroll " + new HostKeys(cluster.config()).own());
  }

  private List<String> startSteps(String start, int memberCount) {
    String invite = ClusterCommand.launcher() + " cluster invite" + cluster.option();
    return memberCount > 1 && start.equals(HostProgram.START)
        ? List.of("Start this host and let the others join:  " + invite + " --now")
        : List.of("Start it:              " + start, "Let other hosts join:  " + invite);
  }

  /** Returns the steps that make fencing work, once the members are running. */
  private List<String> fencingAdvice(int memberCount) {
    if (witness != null) {
      return List.of(
          "Once all members are online, configure fence devices or run '%s cluster watchdog enable'"
              .formatted(ClusterCommand.launcher()));
    } else if (memberCount == 2) {
      return List.of(
          ("A two-node cluster needs fence devices or a witness: run '%1$s witness run' on a third"
                  + " machine, then '%1$s cluster witness add HOST' on this host")
              .formatted(ClusterCommand.launcher()));
    }
    return List.of();
  }

  private static void requireUsableAddresses(NewCluster settings) {
    NodeConfig config = settings.config();
    AddressArgumentParser.requireLocal(
        config.node(), config.addresses(), "Correct the address, or specify another --node");
    Optional<String> problem = settings.whyUnconnectable();
    if (problem.isPresent()) {
      throw INVALID_ARGUMENT.exception(
          "Cannot create the cluster: %s. Use --force to create it anyway.", problem.get());
    }
  }

  /** A reinstalled host that repeats its first command must not create a second cluster. */
  private static void requireNoRunningMember(NodeConfig config) {
    List<InetSocketAddress> others =
        config.members().entrySet().stream()
            .filter(member -> !member.getKey().equals(config.node()))
            .flatMap(member -> member.getValue().stream())
            .map(address -> HostPort.parse(address).resolve())
            .toList();
    Optional<String> running = RunningMembers.answeringAt(others).or(() -> caller(config));
    if (running.isPresent()) {
      throw ALREADY_EXISTS.exception(
          "'%1$s' is already a running member of a cluster. To join that cluster, run 'rulemaker"
              + " cluster invite %2$s --new-key' there. Use --force to create another cluster.",
          running.get(), config.node());
    }
  }

  /** Finds a member that is not listed. Hosts on the loopback interface are not reinstalled. */
  private static Optional<String> caller(NodeConfig config) {
    List<InetSocketAddress> own =
        config.addresses().stream()
            .map(address -> HostPort.parse(address).resolve())
            .filter(address -> !address.isUnresolved() && !address.getAddress().isLoopbackAddress())
            .toList();
    try {
      return own.isEmpty() ? Optional.empty() : RunningMembers.awaitCaller(own);
    } catch (IOException e) {
      return Optional.empty(); // The service reports an address that it cannot use.
    }
  }

  private void create(NewCluster settings, MemberList listed) throws CommandFailure {
    if (!force && settings.config().bus() instanceof Bus.JGroups) {
      requireUsableAddresses(settings);
      requireNoRunningMember(settings.config());
    }
    Map<String, String> properties = new LinkedHashMap<>();
    if (witness != null) {
      int count = listed.names().size();
      properties.put("witness", ClusterWitnessCommand.lookUp(witness, count).toString());
    }
    settings.create(cluster, properties, brokers.containSecrets());
  }

  /** Fails if the command requests something that the existing cluster does not have. */
  private void requireSame(ExistingNode host, NewCluster settings, MemberList listed) {
    host.requireSettings(settings.config());
    for (String member : host.neverEnrolled(listed)) {
      if (!host.config().members().containsKey(member)) {
        throw ALREADY_EXISTS.exception(
            "Cluster '%s' already exists without '%s'. Add it with 'rulemaker cluster invite'.",
            name, member);
      }
    }
    if (witness != null && !hasWitness(host.config())) {
      throw ALREADY_EXISTS.exception(
          "Cluster '%s' already exists without the witness '%s'. Add it with 'rulemaker cluster"
              + " witness add'.",
          name, witness);
    }
    host.laterChanges(listed).forEach(output.console::warn);
  }

  private boolean hasWitness(NodeConfig config) {
    String requested = ClusterWitnessCommand.address(witness).where();
    return new HostKeys(config)
        .storedCib()
        .map(cib -> ClusterProperties.of(cib, Cibs.nowSeconds()).value("witness"))
        .filter(stored -> ClusterWitnessCommand.address(stored).where().equals(requested))
        .isPresent();
  }
}
