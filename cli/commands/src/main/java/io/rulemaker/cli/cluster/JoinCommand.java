package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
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
          + " invite' prints on a member.",
      "A node whose key was lost, has expired or was revoked gets a new key in the same way, and keeps"
          + " its settings and data. Delete its key file first."
    })
public final class JoinCommand implements Callable<Integer> {
  /**
   * The clock skew above which a warning is printed, because the hosts' logs become hard to
   * correlate.
   */
  private static final long CLOCK_SKEW_WARNING_MS = 5_000;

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

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    // Fail before the single-use code is redeemed.
    if (addresses != null) {
      addresses.forEach(AddressArgumentParser::parse);
    }
    NodeConfig existing = Files.exists(cluster.file()) ? cluster.config() : null;
    if (existing != null && Files.exists(existing.key())) {
      throw ClusterFiles.exists(cluster.file());
    }
    KeyList known = existing == null ? KeyList.EMPTY : new HostKeys(existing).list();
    if (now) {
      HostProgram.requireService(cluster);
    }
    JoinCode parsed = JoinCode.parse(code == null ? firstLine() : code);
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
    Invitation.Guest guest = invited.welcome().guest();
    KeyList enrolled = keyList(invited.welcome());
    warnIfClocksDiffer(invited.welcome());
    if (addresses != null && (existing != null || guest.role().equals(NodeRole.MEMBER_NAME))) {
      output.console.error("Ignoring --address: it applies only to a new executor.");
    }
    if (existing == null) {
      create(invited, pair, enrolled);
    } else {
      new HostKeys(existing).create(pair, enrolled);
    }
    finish(guest.role());
    return ExitCodes.OK;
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

  private KeyList keyList(Invitation.Welcome welcome) {
    try {
      return KeyList.parse(welcome.text(KeyFiles.LIST));
    } catch (UnsupportedFormatException | IllegalArgumentException e) {
      throw INVALID_INPUT.exception(e, "'%s' sent an invalid key list: %s", host, e.getMessage());
    }
  }

  private void warnIfClocksDiffer(Invitation.Welcome welcome) {
    long skewMs = Math.abs(System.currentTimeMillis() - welcome.timeMs());
    if (skewMs > CLOCK_SKEW_WARNING_MS) {
      output.console.error(
          "The clocks of the two hosts differ by " + skewMs / 1_000 + " s: run NTP on both.");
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

  /** Writes this host's key, and its node.yaml as a copy of the inviting host's. */
  private void create(InvitedHost invited, KeyPair pair, KeyList enrolled) throws CommandFailure {
    String theirs = invited.welcome().text(Invitation.NODE_YAML);
    NodeConfig other = NodeConfigReader.parse(cluster.file(), theirs);
    String yaml =
        theirs
            .replaceAll("(?m)^(role|address):.*\\R?", "")
            .replaceFirst("(?m)^node:.*$", Matcher.quoteReplacement(identity(invited, other)));
    // The properties of a Kafka client may include passwords.
    ClusterFiles.write(cluster.file(), yaml, other.bus() instanceof Bus.Kafka);
    try {
      new HostKeys(cluster.config()).create(pair, enrolled);
    } catch (CommandFailure | AdminException e) {
      cluster.undo();
      throw e;
    }
  }

  /** Returns the lines of node.yaml that differ from those of the inviting host. */
  private String identity(InvitedHost invited, NodeConfig other) {
    Invitation.Guest guest = invited.welcome().guest();
    String name = "node: " + guest.node();
    if (guest.role().equals(NodeRole.MEMBER_NAME)) {
      // A host added to a running cluster is not yet listed in node.yaml, so it needs an address.
      return other.members().containsKey(guest.node())
          ? name
          : name + "\naddress: " + ClusterFiles.addresses(guest.addresses());
    }
    int port = invited.welcome().port();
    List<String> detected =
        port == 0
            ? List.of()
            : List.of(new HostPort(invited.address().getHostAddress(), port).toString());
    return "%s\nrole: %s\naddress: %s"
        .formatted(
            name, guest.role(), ClusterFiles.addresses(addresses == null ? detected : addresses));
  }

  private void finish(String role) throws CommandFailure {
    NodeConfig config = cluster.config();
    warnIfNotLocal(config.addresses(), "correct node.yaml on all members");
    warnIfNotLocal(config.http().listen(), "correct http.listen in " + cluster.file());
    String title = (config.role().isExecutor() ? "executor " : "") + config.node();
    output.progress("This host is " + title + " of cluster " + config.cluster() + ".");
    String start = cluster.startCommand();
    if (now) {
      HostProgram.startService(output);
    } else {
      output.progress("Start it: " + start);
    }
    output.show(
        new TreeMap<>(
            Map.of(
                "cluster",
                config.cluster(),
                "node",
                config.node(),
                "role",
                role,
                "startCommand",
                start)));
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
