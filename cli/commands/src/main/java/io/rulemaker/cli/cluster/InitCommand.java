package io.rulemaker.cli.cluster;

import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.ClusterWitnessCommand;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates a cluster with this host as its first member. */
@Command(
    name = "init",
    mixinStandardHelpOptions = true,
    description = {
      "Create a cluster with this host as its first member. Writes the cluster key"
          + " (readable only by root), node.yaml, and an initial configuration that lists"
          + " the nodes."
    })
public final class InitCommand extends InvitationCommand {
  private static final Path WATCHDOG = Path.of("/dev/watchdog");

  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "CLUSTER", description = "Name of the cluster.")
  private String name;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "NODE[=HOST[:PORT][,HOST[:PORT]...]]",
      mapFallbackValue = "",
      description = {
        "All members and their listen addresses. Separate the addresses of multiple"
            + " networks with commas. If the address is omitted, the name is resolved and"
            + " port "
            + AddressArgumentParser.PORT
            + " is used. With --bootstrap, specify only the names."
      })
  private Map<String, String> members;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Name of this node (default: host name).")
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
          "Address of the witness for a two-member cluster: a third machine that runs"
              + " 'rulemaker witness run'. The cluster then relies on watchdogs and needs no"
              + " fence device.")
  private String witness;

  @Mixin private BrokerOptions brokers;

  public InitCommand(Console console) {
    super(console);
  }

  @Override
  int execute() throws CommandFailure {
    for (String option : List.of("--for", "--listen")) {
      if (!startsAtOnce() && spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new CommandFailure(
            ExitCodes.USAGE,
            option + " requires --now; otherwise pass it to 'rulemaker cluster invite'");
      }
    }
    int port = brokers.bus() instanceof Bus.Kafka ? 0 : AddressArgumentParser.PORT;
    Map<String, String> sorted = new TreeMap<>();
    for (Map.Entry<String, String> memberEntry : members.entrySet()) {
      sorted.put(
          memberEntry.getKey(),
          String.join(
              ",", AddressArgumentParser.read(memberEntry.getKey(), memberEntry.getValue(), port)));
    }
    String self = ClusterCommand.member(node, sorted.keySet());
    boolean watchdog = witness != null && Files.exists(WATCHDOG);
    write(self, sorted, watchdog);
    line("This host is " + self + ", the first member of cluster " + name + ".");
    if (witness != null && !watchdog) {
      line(
          ("Enable a watchdog on both: modprobe softdog soft_margin=5, and 'watchdog:"
                  + " %s' in %s")
              .formatted(WATCHDOG, cluster().file()));
    } else if (witness == null && sorted.size() == 2) {
      line(
          "A two-node cluster needs fence devices or a witness: run '"
              + ClusterCommand.launcher()
              + " witness run' on a third machine, then '"
              + ClusterCommand.launcher()
              + " cluster witness add HOST' on this host");
    }
    if (startsAtOnce()) {
      NodeConfig config = cluster().config();
      return invite(config, others(config));
    }
    line("Start it:              " + cluster().startCommand());
    line(
        "Let other hosts join:  %s cluster invite%s"
            .formatted(ClusterCommand.launcher(), cluster().option()));
    return ExitCodes.OK;
  }

  private void write(String self, Map<String, String> sorted, boolean watchdog)
      throws CommandFailure {
    Map<String, String> options =
        witness == null
            ? Map.of()
            : Map.of(
                "witness",
                ClusterWitnessCommand.lookUp(witness, sorted.size()).toString(),
                "stonith-watchdog-timeout",
                "-1");
    ClusterFiles.write(
        cluster().file(),
        ClusterFiles.nodeYaml(self, name, sorted, data.toAbsolutePath(), brokers.bus())
            + (watchdog ? "watchdog: " + WATCHDOG + "\n" : ""),
        brokers.holdSecrets());
    cluster().begin(data, ClusterFiles.initialDocument(name, sorted.keySet(), options));
  }
}
