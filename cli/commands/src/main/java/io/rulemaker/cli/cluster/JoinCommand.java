package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.KeyList;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.KeyPair;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Joins this host to a cluster that was created on another host. */
@Command(
    name = "join",
    description = {
      "Join this host to an existing cluster, with the address and code that 'rulemaker cluster"
          + " invite' prints on a member. Repeating the command changes nothing.",
      "A node whose key was lost, has expired or was revoked gets a new key in the same way, and keeps"
          + " its settings and data. Delete its key file first."
    })
public final class JoinCommand implements Callable<Integer> {
  @Mixin private Output output;
  @ParentCommand private ClusterCommand cluster;

  @Parameters(
      index = "0",
      paramLabel = "HOST:PORT",
      description = "Address on which 'cluster invite' is listening.")
  private String host;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "CODE",
      description =
          "Single-use join code. If omitted, it is read from standard input, which keeps it out of the process list.")
  private String code;

  @Option(
      names = "--address",
      paramLabel = "HOST:PORT",
      description =
          "Address of an executor in the cluster (default: the address from which it reaches the inviting"
              + " host, with that host's port). Repeat for each network, in the same order as the"
              + " members' addresses.")
  private List<String> addresses;

  @Option(
      names = "--now",
      description = "Enable and start the node service with systemd after joining.")
  private boolean now;

  @Option(
      names = "--force",
      description =
          "Join even if this host lacks the invited node's addresses, or has the host name of"
              + " another node.")
  private boolean force;

  /** The JSON form of the result. */
  record Result(boolean changed, String cluster, String node, String role, String startCommand) {}

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    // Fail before the single-use code is redeemed.
    if (addresses != null) {
      addresses.forEach(AddressArgumentParser::parse);
    }
    NodeConfig existing = Files.exists(cluster.file()) ? cluster.config() : null;
    if (now) {
      HostProgram.requireService(cluster);
    }
    JoinCode parsed = JoinCode.parse(code == null ? firstLine() : code);
    boolean hasKey = existing != null && Files.exists(existing.key());
    if (hasKey) {
      requireJoinedWith(parsed, existing);
    } else {
      join(parsed, existing);
    }
    finish(!hasKey);
    return ExitCodes.OK;
  }

  private static void requireJoinedWith(JoinCode parsed, NodeConfig existing) {
    if (!JoinReceipt.of(existing).isFor(parsed)) {
      throw ALREADY_EXISTS.exception(
          "This host is already '%s' of cluster '%s'. To give it a new key, stop its service and"
              + " delete '%s'. To join another cluster, run 'rulemaker cluster destroy' first.",
          existing.node(), existing.cluster(), existing.key());
    }
    ExistingNode.requireAccepted(existing);
  }

  private void join(JoinCode parsed, NodeConfig existing) throws CommandFailure {
    KeyList known = existing == null ? KeyList.EMPTY : new HostKeys(existing).list();
    Invitation.Welcome preview = InvitedHost.ask(host, parsed, null).welcome();
    if (existing != null) {
      if (!existing.node().equals(preview.guest().node())
          || !known.cluster().equals(Optional.of(preview.text(Invitation.CLUSTER_ID)))) {
        throw ALREADY_EXISTS.exception(
            "This host is already set up as '%s', but the code is for another node or cluster."
                + " Use the code for '%1$s', or run 'rulemaker cluster destroy' first.",
            existing.node());
      }
    } else if (!force) {
      requireInvitedHost(preview);
    }
    KeyPair pair = Certificates.newKeyPair();
    InvitedHost invited = InvitedHost.ask(host, parsed, pair.getPublic());
    invited.clockWarning().ifPresent(output.console::error);
    if (addresses != null && (existing != null || invited.welcome().guest().isMember())) {
      output.console.error("Ignoring --address: it applies only to a new executor.");
    }
    JoiningHost joining = new JoiningHost(cluster, invited, pair);
    if (existing == null) {
      joining.create(addresses, null);
    } else {
      joining.replaceKey(existing);
    }
    JoinReceipt.of(cluster.config()).write(parsed);
  }

  /** Fails if the code is evidently meant for another host. */
  private void requireInvitedHost(Invitation.Welcome preview) {
    Invitation.Guest guest = preview.guest();
    String hostName = ClusterCommand.hostName();
    if (!guest.addresses().isEmpty()) {
      AddressArgumentParser.requireLocal(
          guest.node(),
          guest.addresses(),
          "Run the line that 'cluster invite' printed for this host; the code remains valid. If the"
              + " address is wrong, correct it on the inviting host, with 'rulemaker cluster links'"
              + " or in node.yaml, and invite again");
    } else if (!hostName.equals(guest.node())
        && preview.text(Invitation.NODES).lines().anyMatch(hostName::equals)) {
      throw INVALID_ARGUMENT.exception(
          "The code is for '%s', but this host has the name of the node '%s'. Run the line that"
              + " 'cluster invite' printed for this host, or use --force; the code remains valid.",
          guest.node(), hostName);
    }
    if (addresses != null && guest.role().equals(NodeRole.EXECUTOR_NAME)) {
      AddressArgumentParser.requireLocal(guest.node(), addresses, "Correct --address");
    }
  }

  private static String firstLine() {
    try {
      String line =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
      return line == null ? "" : line;
    } catch (IOException e) {
      throw INVALID_ARGUMENT.exception(
          e, "Cannot read CODE from standard input: %s", e.getMessage());
    }
  }

  private void finish(boolean joined) throws CommandFailure {
    NodeConfig config = cluster.config();
    warnIfNotLocal(config.addresses(), "correct node.yaml on all members");
    warnIfNotLocal(config.http().listen(), "correct http.listen in " + cluster.file());
    boolean executor = config.role().isExecutor();
    String title =
        (executor ? "executor " : "") + config.node() + " of cluster " + config.cluster();
    output.progress((joined ? "This host is " : "This host has already joined as ") + title + ".");
    String start = cluster.startCommand();
    boolean started = now && HostProgram.startService(output);
    if (joined && !now) {
      output.progress("Start it: " + start);
    }
    String role = executor ? NodeRole.EXECUTOR_NAME : NodeRole.MEMBER_NAME;
    output.show(new Result(joined || started, config.cluster(), config.node(), role, start));
  }

  /**
   * Warns about configured addresses that do not belong to this host, because they would prevent
   * the service or its HTTPS server from starting.
   */
  private void warnIfNotLocal(List<String> addresses, String remedy) {
    for (String address : addresses) {
      AddressArgumentParser.whyNotLocal(address)
          .ifPresent(problem -> output.console.error(problem + ": " + remedy + "."));
    }
  }
}
