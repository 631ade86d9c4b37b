package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.DENIED;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.common.TemporaryDirectory;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.FileOwnershipCheck;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Joins this host to a cluster that was created on another host. */
@Command(
    name = "join",
    description =
        "Join this host to an existing cluster. Use the address and code printed by 'rulemaker"
            + " cluster invite' on another host, or copies of that host's public files.")
public final class JoinCommand implements Callable<Integer> {
  /**
   * The clock skew above which a warning is printed, because the hosts' logs become hard to
   * correlate.
   */
  private static final long CLOCK_SKEW_WARNING_MS = 5_000;

  @Mixin private Output output;
  @Mixin private OptionChecks checks;
  @ParentCommand private ClusterCommand cluster;

  @Parameters(
      index = "0",
      arity = "0..1",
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
      names = "--from",
      paramLabel = "DIR",
      description =
          "Join without a code, from a directory with copies of another host's node.yaml and"
              + " enrolled-keys, owned by the current user. Prints a command that a member must"
              + " run to admit this host.")
  private Path from;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "With --from, set the name of this node (default: the host name).")
  private String node;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      defaultValue = NodeRole.MEMBER_NAME,
      description =
          "With --from, set the role of this node: member (default) or executor. An"
              + " executor runs resources but has no"
              + " vote, and need not be listed on the other nodes. With a join code, the inviting"
              + " host sets the role.")
  private String role;

  @Option(
      names = "--address",
      paramLabel = "HOST:PORT",
      description =
          "Address of this node in the cluster. Use it for a node that node.yaml does not"
              + " list, such as an executor. Repeat for each network, in the same order as the"
              + " members' addresses.")
  private List<String> addresses;

  @Option(
      names = "--now",
      description = "Enable and start the node service with systemd after joining.")
  private boolean now;

  /**
   * Whether this host joins with a code, in which case the inviting host sets its name and role.
   */
  private boolean byCode;

  @Override
  public Integer call() throws CommandFailure, IOException {
    output.rejectXml();
    if ((host == null) == (from == null)) {
      throw INVALID_ARGUMENT.exception(
          "Specify HOST:PORT and CODE, as printed by 'rulemaker cluster invite'.");
    }
    checks.onlyIf(
        from != null, "with --from: a join code determines the name and role", "--node", "--role");
    if (Files.exists(cluster.file())) {
      throw ClusterFiles.exists(cluster.file()); // Fail before the single-use code is redeemed.
    }
    if (now) {
      HostProgram.requireService(cluster);
    }
    if (host == null) {
      requireOwnedByUser(from);
      for (String name : List.of(NodeConfig.FILE.getFileName().toString(), KeyFiles.LIST)) {
        requireOwnedByUser(from.resolve(name));
      }
      join(Certificates.newKeyPair());
    } else {
      joinByCode(Certificates.newKeyPair());
    }
    return ExitCodes.OK;
  }

  private void joinByCode(KeyPair pair) throws CommandFailure, IOException {
    InvitedHost invited =
        InvitedHost.ask(host, JoinCode.parse(code == null ? firstLine() : code), pair.getPublic());
    Invitation.Welcome welcome = invited.welcome();
    byCode = true;
    node = welcome.guest().node();
    role = welcome.guest().role();
    if (!welcome.guest().addresses().isEmpty()) {
      addresses = welcome.guest().addresses();
    } else if (role.equals(NodeRole.EXECUTOR_NAME) && addresses == null && welcome.port() > 0) {
      addresses = List.of(invited.address().getHostAddress() + ":" + welcome.port());
    }
    long skewMs = Math.abs(System.currentTimeMillis() - welcome.timeMs());
    if (skewMs > CLOCK_SKEW_WARNING_MS) {
      output.console.error(
          "The clocks of the two hosts differ by " + skewMs / 1_000 + " s: run NTP on both.");
    }
    try (TemporaryDirectory directory = new TemporaryDirectory()) {
      from = directory.path();
      for (Map.Entry<String, byte[]> file : welcome.files().entrySet()) {
        Path target = from.resolve(Path.of(file.getKey()).getFileName());
        DurableFile.create(target, file.getValue(), Access.PRIVATE);
      }
      join(pair);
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

  private static void requireOwnedByUser(Path path) {
    try {
      Optional<String> problem = FileOwnershipCheck.problem(path);
      if (problem.isPresent()) {
        throw DENIED.exception(problem.get() + ", so it cannot be trusted; use 'cluster invite'");
      }
    } catch (IOException e) {
      throw AdminException.cannotRead(path, e);
    }
  }

  private void join(KeyPair pair) throws CommandFailure {
    Path theirs = from.resolve(NodeConfig.FILE.getFileName());
    NodeConfig other;
    try {
      other = NodeConfigReader.read(theirs);
    } catch (ConfigException e) {
      throw INVALID_INPUT.exception(e);
    }
    boolean executor = role.equals(NodeRole.EXECUTOR_NAME);
    boolean fresh = !other.members().containsKey(node);
    boolean added = !executor && fresh && node != null && (byCode || addresses != null);
    String self =
        executor
            ? executor(other)
            : added ? node : ClusterCommand.member(node, other.members().keySet());
    String lines = "node: " + self;
    // A host added to a running cluster is not yet listed in node.yaml, so it needs an address.
    if (added) {
      lines += "\naddress: " + ClusterFiles.addresses(addresses == null ? List.of() : addresses);
    }
    if (executor) {
      lines +=
          "\nrole: executor"
              + (addresses == null ? "" : "\naddress: " + ClusterFiles.addresses(addresses));
    } else if (!role.equals(NodeRole.MEMBER_NAME)) {
      throw INVALID_ARGUMENT.exception("Invalid --role '%s': expected member or executor.", role);
    }
    String omitted = executor ? "role|address" : "role|address|without-leader";
    String text = text(theirs).replaceAll("(?m)^(" + omitted + "):.*\\R?", "");
    boolean secret = other.bus() instanceof Bus.Kafka && ClusterFiles.isSecret(theirs);
    ClusterFiles.write(cluster.file(), text.replaceFirst("(?m)^node:.*$", lines), secret);
    try {
      KeyList enrolled = KeyFiles.readList(from.resolve(KeyFiles.LIST));
      new HostKeys(cluster.config()).create(pair, enrolled);
    } catch (CommandFailure | AdminException e) {
      cluster.undo();
      throw e;
    } catch (IOException e) {
      cluster.undo();
      throw INVALID_INPUT.exception(
          e, "Cannot copy the public keys from '%s': %s", from, e.getMessage());
    }
    warnIfAddressesNotLocal(cluster.config());
    String title = executor ? "executor " + self : self;
    output.progress("This host is " + title + " of cluster " + other.cluster() + ".");
    String start = cluster.startCommand();
    Map<String, String> result =
        new TreeMap<>(
            Map.of("cluster", other.cluster(), "node", self, "role", role, "startCommand", start));
    if (!byCode) {
      String enroll = new HostKeys(cluster.config()).enrollCommand();
      result.put("enrollCommand", enroll);
      output.progress("Admit it on a member: " + enroll);
    }
    if (now) {
      HostProgram.startService(output);
    } else {
      output.progress("Start it: " + start);
    }
    output.show(result);
  }

  /**
   * Warns about configured addresses that do not belong to this host, because they would prevent
   * the service from starting.
   */
  private void warnIfAddressesNotLocal(NodeConfig config) {
    for (String address : config.addresses()) {
      String name = address.substring(0, address.lastIndexOf(':'));
      try {
        InetAddress resolved = InetAddress.getByName(name);
        if (!resolved.isAnyLocalAddress() && NetworkInterface.getByInetAddress(resolved) == null) {
          output.console.error(
              "'" + name + "' is not an address of this host: correct node.yaml on all members.");
        }
      } catch (UnknownHostException e) {
        output.console.error("Cannot resolve '" + name + "': add it to /etc/hosts.");
      } catch (IOException e) {
        output.console.error("Cannot check the address '" + name + "': " + e.getMessage());
      }
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw AdminException.cannotRead(file, e);
    }
  }

  private String executor(NodeConfig other) {
    String self = node == null ? ClusterCommand.hostName() : node;
    if (other.members().containsKey(self)) {
      throw INVALID_ARGUMENT.exception(
          "'%s' is already a member. Specify another name for the executor with --node.", self);
    }
    if (addresses == null && other.bus() instanceof Bus.JGroups) {
      throw INVALID_ARGUMENT.exception("Specify the executor's address with --address HOST:PORT.");
    }
    return self;
  }
}
