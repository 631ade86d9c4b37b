package io.rulemaker.cli.cluster;

import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.ClusterWitnessCommand;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.ClusterFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a cluster with this host as its first member. */
@Command(
    name = "init",
    description =
        "Create a cluster with this host as its first member. Writes this host's"
            + " private key (readable only by root), node.yaml, and an initial configuration"
            + " that lists the nodes.")
public final class InitCommand extends InvitationCommand {
  private static final Path WATCHDOG = Path.of("/dev/watchdog");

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
          "Address of the witness for a two-member cluster: a third machine that runs 'rulemaker"
              + " witness run'. The cluster then relies on watchdogs and needs no fence device.")
  private String witness;

  @Mixin private BrokerOptions brokers;
  @Mixin private OptionChecks checks;

  @Override
  void execute() throws CommandFailure {
    output.rejectXml();
    checks.onlyIf(
        now, "with --now; otherwise pass it to 'rulemaker cluster invite'", "--for", "--listen");
    boolean kafka = brokers.bus() instanceof Bus.Kafka;
    checks.onlyIf(kafka, "with --bootstrap", "--replication", "--bus-property");
    int port = kafka ? 0 : AddressArgumentParser.PORT;
    Map<String, String> sorted = new TreeMap<>();
    members.forEach(
        (member, typed) ->
            sorted.put(member, String.join(",", AddressArgumentParser.read(member, typed, port))));
    String self = ClusterCommand.member(node, sorted.keySet());
    boolean watchdog = witness != null && Files.exists(WATCHDOG);
    write(self, sorted, watchdog);
    List<String> advice = new ArrayList<>(advice(sorted.size(), watchdog));
    if (witness != null) {
      advice.add(
          "On the witness:  rulemaker witness enroll " + new HostKeys(cluster.config()).own());
    }
    output.progress("This host is " + self + ", the first member of cluster " + name + ".");
    advice.forEach(output::progress);
    String start = cluster.startCommand();
    Object result = Map.of("cluster", name, "node", self, "advice", advice, "startCommand", start);
    if (now) {
      invite(output, others(cluster.config()), result);
    } else {
      String invite = ClusterCommand.launcher() + " cluster invite" + cluster.option();
      output.show(
          result, List.of("Start it:              " + start, "Let other hosts join:  " + invite));
    }
  }

  /** Returns the steps that the operator must still take to make fencing work. */
  private List<String> advice(int memberCount, boolean watchdog) {
    if (witness != null && !watchdog) {
      return List.of(
          "Enable a watchdog on both members: modprobe softdog soft_margin=2, and 'watchdog: %s' in %s"
              .formatted(WATCHDOG, cluster.file()));
    } else if (witness == null && memberCount == 2) {
      return List.of(
          ("A two-node cluster needs fence devices or a witness: run '%1$s witness run' on a third"
                  + " machine, then '%1$s cluster witness add HOST' on this host")
              .formatted(ClusterCommand.launcher()));
    }
    return List.of();
  }

  private void write(String self, Map<String, String> sorted, boolean watchdog)
      throws CommandFailure {
    Map<String, String> options = new LinkedHashMap<>();
    if (witness != null) {
      options.put("witness", ClusterWitnessCommand.lookUp(witness, sorted.size()).toString());
      options.put("stonith-watchdog-timeout", "-1");
    }
    ClusterFiles.write(
        cluster.file(),
        ClusterFiles.nodeYaml(self, name, sorted, data.toAbsolutePath(), brokers.bus())
            + (watchdog ? "watchdog: " + WATCHDOG + "\n" : ""),
        brokers.containSecrets());
    cluster.begin(data, ClusterFiles.initialDocument(name, sorted.keySet(), options));
  }
}
