package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.ClusterWitnessCommand;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.transport.jgroups.Addresses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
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
            + " that lists the nodes.")
public final class InitCommand implements Callable<Integer> {
  @ParentCommand private ClusterCommand cluster;
  @Mixin private Output output;

  @Parameters(index = "0", paramLabel = "CLUSTER", description = "Name of the new cluster.")
  private String name;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "NODE[=HOST[:PORT][,HOST[:PORT]...]]",
      mapFallbackValue = "",
      description =
          "All members and their listen addresses, one per link (default: the address that NODE"
              + " resolves to, port 7800). With --bootstrap, specify only the names.")
  private Map<String, String> members;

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
      description = "Create the cluster even if this host cannot use its addresses yet.")
  private boolean force;

  @Mixin private BrokerOptions brokers;
  @Mixin private OptionChecks checks;

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    boolean kafka = brokers.bus() instanceof Bus.Kafka;
    checks.onlyIf(kafka, "with --bootstrap", "--replication", "--bus-property");
    checks.onlyIf(!kafka, "without --bootstrap", "--force");
    int port = kafka ? 0 : AddressArgumentParser.PORT;
    Map<String, String> sorted = new TreeMap<>();
    members.forEach(
        (member, typed) ->
            sorted.put(member, String.join(",", AddressArgumentParser.read(member, typed, port))));
    String self = ClusterCommand.member(node, sorted.keySet());
    write(self, sorted);
    output.progress("This host is " + self + ", the first member of cluster " + name + ".");
    String start = cluster.startCommand();
    List<String> enrollment = enrollment();
    List<String> fencing = fencingAdvice(sorted.size());
    List<String> advice = Stream.concat(enrollment.stream(), fencing.stream()).toList();
    output.show(
        Map.of("cluster", name, "node", self, "advice", advice, "startCommand", start),
        Stream.of(enrollment, startSteps(start, sorted.size()), fencing)
            .flatMap(List::stream)
            .toList());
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

  private static void requireUsableAddresses(NodeConfig config) {
    AddressArgumentParser.requireLocal(
        config.node(), config.addresses(), "Correct the address, or specify another --node");
    try {
      Addresses.own(config.node(), config.addresses(), config.members());
      Addresses.requireOneFamilyPerLink(config.members());
    } catch (LinkException e) {
      throw INVALID_ARGUMENT.exception(
          e, "Cannot create the cluster: %s. Use --force to create it anyway.", e.getMessage());
    }
  }

  /** Validates the future node.yaml. Its line numbers mean nothing to the user yet. */
  private NodeConfig parse(String yaml) {
    try {
      return NodeConfigReader.parse(cluster.file(), yaml);
    } catch (ConfigException e) {
      String problem =
          e.getMessage().replaceFirst(Pattern.quote(cluster.file() + ":") + "\\d+: ", "");
      throw INVALID_ARGUMENT.exception(e, "Cannot create the cluster: %s.", problem);
    }
  }

  private void write(String self, Map<String, String> sorted) throws CommandFailure {
    if (Files.exists(cluster.file())) {
      throw ClusterFiles.exists(cluster.file());
    }
    String yaml = ClusterFiles.nodeYaml(self, name, sorted, data.toAbsolutePath(), brokers.bus());
    NodeConfig config = parse(yaml);
    if (!force && config.bus() instanceof Bus.JGroups) {
      requireUsableAddresses(config);
    }
    Map<String, String> options = new LinkedHashMap<>();
    if (witness != null) {
      options.put("witness", ClusterWitnessCommand.lookUp(witness, sorted.size()).toString());
    }
    ClusterFiles.write(cluster.file(), yaml, brokers.containSecrets());
    cluster.begin(data, ClusterFiles.initialDocument(name, sorted.keySet(), options));
  }
}
