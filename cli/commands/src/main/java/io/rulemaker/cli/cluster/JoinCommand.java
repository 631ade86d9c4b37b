package io.rulemaker.cli.cluster;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.FileOwnershipCheck;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.node.https.HttpsSettings;
import io.rulemaker.node.https.UsersFile;
import io.rulemaker.transport.ClusterKey;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Joins this host to a cluster that was created on another host. */
@Command(
    name = "join",
    mixinStandardHelpOptions = true,
    description = {
      "Join this host to an existing cluster. Use the address and code printed by"
          + " 'rulemaker cluster invite' on another host, or a copy of that host's"
          + " configuration directory."
    })
public final class JoinCommand implements Callable<Integer> {
  /**
   * The clock skew, in ms, above which a warning is printed because the hosts' logs and timeouts no
   * longer line up.
   */
  private static final long CLOCK_SKEW_WARNING_MS = 5_000;

  private final Console console;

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
          "Single-use join code (default: read from standard input, which keeps it hidden"
              + " from other users).")
  private String code;

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description =
          "Join without a code, from a copy of the other host's directory containing"
              + " node.yaml and cluster.key. The copy must be owned by the current user.")
  private Path from;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Name of this node (default: host name).")
  private String node;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      defaultValue = NodeRole.MEMBER_NAME,
      description =
          "Role of this node: member (default) or executor. An executor runs resources"
              + " but has no vote, and need not be listed on the other nodes. A join code sets"
              + " the role itself.")
  private String role;

  @Option(
      names = "--address",
      paramLabel = "HOST:PORT",
      description =
          "Listen address of an executor; members' addresses come from node.yaml. Repeat"
              + " for each network, in the same order as the members' addresses.")
  private List<String> addresses;

  @Option(names = "--now", description = "Start the service immediately.")
  private boolean now;

  /**
   * Whether this host joins with a code, in which case the inviting host determines its name and
   * role.
   */
  private boolean byCode;

  public JoinCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CommandFailure {
    if ((host == null) == (from == null)) {
      throw new CommandFailure(
          ExitCodes.USAGE, "specify HOST:PORT and CODE, as printed by 'rulemaker cluster invite'");
    }
    if (Files.exists(cluster.file())) {
      throw ClusterFiles.exists(cluster.file()); // check before the single-use code is redeemed
    }
    if (now) {
      HostProgram.requireService(cluster);
    }
    if (host == null) {
      requireOwn(from);
      for (String name : List.of(NodeConfig.FILE.getFileName().toString(), ClusterCommand.KEY)) {
        requireOwn(from.resolve(name));
      }
      join();
    } else {
      joinByCode();
    }
    return ExitCodes.OK;
  }

  private void joinByCode() throws CommandFailure {
    JoinCode read;
    try {
      read = JoinCode.parse(code == null ? firstLine() : code);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCodes.USAGE, e.getMessage(), e);
    }
    InvitedHost invited = InvitedHost.ask(host, read);
    Invitation.Welcome welcome = invited.welcome();
    byCode = true;
    node = welcome.guest().node();
    role = welcome.guest().role();
    if (!welcome.guest().addresses().isEmpty()) {
      addresses = welcome.guest().addresses();
    } else if (role.equals(NodeRole.EXECUTOR_NAME) && addresses == null && welcome.port() > 0) {
      addresses = List.of(invited.address().getHostAddress() + ":" + welcome.port());
    }
    long apartMs = Math.abs(System.currentTimeMillis() - welcome.timeMs());
    if (apartMs > CLOCK_SKEW_WARNING_MS) {
      console.error(
          "The clocks of the two hosts differ by " + apartMs / 1_000 + " s: run NTP on both.");
    }
    try {
      from = Files.createTempDirectory("invitation"); // accessible to this user only
      try {
        for (Map.Entry<String, byte[]> file : welcome.files().entrySet()) {
          Path target = from.resolve(Path.of(file.getKey()).getFileName());
          DurableFile.create(target, file.getValue(), Access.PRIVATE);
        }
        join();
      } finally {
        PrivateFiles.delete(from);
      }
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.CANNOT_WRITE, "cannot write: " + e, e);
    }
  }

  private static String firstLine() throws CommandFailure {
    try {
      String line =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
      return line == null ? "" : line;
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.USAGE, "cannot read CODE from standard input: " + e.getMessage(), e);
    }
  }

  private static void requireOwn(Path path) throws CommandFailure {
    try {
      Optional<String> problem = FileOwnershipCheck.problem(path);
      if (problem.isPresent()) {
        throw new CommandFailure(
            ExitCodes.DENIED, problem.get() + ", so it cannot be trusted; use 'cluster invite'");
      }
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, "cannot read [" + path + "]: " + e, e);
    }
  }

  private void join() throws CommandFailure {
    Path theirs = from.resolve(NodeConfig.FILE.getFileName());
    NodeConfig other;
    try {
      other = NodeConfigReader.read(theirs);
    } catch (ConfigException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
    boolean executor = role.equals(NodeRole.EXECUTOR_NAME);
    boolean fresh = !other.members().containsKey(node);
    boolean added = !executor && fresh && node != null && (byCode || addresses != null);
    String self =
        executor
            ? executor(other)
            : added ? node : ClusterCommand.member(node, other.members().keySet());
    String lines = "node: " + self;
    if (added) { // added to a running cluster: the other members make it a voter later
      lines += "\naddress: " + ClusterFiles.addresses(addresses == null ? List.of() : addresses);
    }
    if (executor) {
      lines +=
          "\nrole: executor"
              + (addresses == null ? "" : "\naddress: " + ClusterFiles.addresses(addresses));
    } else if (!role.equals(NodeRole.MEMBER_NAME)) {
      throw new CommandFailure(
          ExitCodes.USAGE, "invalid --role [" + role + "]; expected member or executor");
    }
    String text = text(theirs).replaceAll("(?m)^(role|address):.*\\R", "");
    boolean secret = other.bus() instanceof Bus.Kafka && ClusterFiles.isSecret(theirs);
    ClusterFiles.write(cluster.file(), text.replaceFirst("(?m)^node:.*$", lines), secret);
    try {
      Path key = cluster.beside(ClusterCommand.KEY);
      DurableFile.create(key, Files.readAllBytes(from.resolve(ClusterCommand.KEY)), Access.PRIVATE);
      ClusterKey shared = ClusterKey.read(key);
      if (executor && shared.isMemberKey()) {
        // An executor must not keep the members' key; replace it with its own.
        Path own = cluster.beside(ClusterCommand.KEY + ".own");
        shared.issue(self, own);
        DurableFile.write(key, Files.readAllBytes(own), Access.PRIVATE);
        Files.delete(own);
      }
      copyUsers(cluster.config());
    } catch (IOException e) {
      cluster.undo();
      throw new CommandFailure(
          ExitCodes.BAD_INPUT,
          "cannot copy the key or users from [" + from + "]: " + e.getMessage(),
          e);
    } catch (LinkException e) {
      cluster.undo();
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
    warnIfAddressesNotLocal(cluster.config());
    console.line(
        "This host is "
            + (executor ? "executor " : "")
            + self
            + " of cluster "
            + other.cluster()
            + ".");
    if (now) {
      HostProgram.startService(console);
    } else {
      console.line("Start it: " + cluster.startCommand());
    }
  }

  /**
   * Warns about configured addresses that are not local to this host, because the service would
   * fail to start.
   */
  private void warnIfAddressesNotLocal(NodeConfig config) {
    for (String address : config.addresses()) {
      String name = address.substring(0, address.lastIndexOf(':'));
      try {
        InetAddress resolved = InetAddress.getByName(name);
        if (!resolved.isAnyLocalAddress() && NetworkInterface.getByInetAddress(resolved) == null) {
          console.error(
              "["
                  + name
                  + "] is not an address of this host: correct it in node.yaml on all"
                  + " members.");
        }
      } catch (UnknownHostException e) {
        console.error("Cannot resolve [" + name + "]: add it to /etc/hosts.");
      } catch (IOException e) {
        console.error("[" + name + "] could not be checked: " + e.getMessage());
      }
    }
  }

  /**
   * Copies the other host's HTTPS users. The certificate is not copied, because each host has its
   * own.
   */
  private void copyUsers(NodeConfig config) throws IOException {
    HttpsSettings http = config.http();
    Path theirs = from.resolve(HttpsSettings.USERS);
    Path ours = http == null ? cluster.beside(HttpsSettings.USERS) : http.users();
    if (Files.isRegularFile(theirs) && !Files.exists(ours)) {
      UsersFile.write(ours, UsersFile.read(theirs).values());
    }
  }

  private static String text(Path file) throws CommandFailure {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, "cannot read [" + file + "]: " + e, e);
    }
  }

  private String executor(NodeConfig other) throws CommandFailure {
    String self = node == null ? ClusterCommand.hostName() : node;
    if (other.members().containsKey(self)) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "[" + self + "] is already a member; specify another name for the executor with --node");
    }
    if (addresses == null && other.bus() instanceof Bus.JGroups) {
      throw new CommandFailure(
          ExitCodes.USAGE, "specify the executor's listen address with --address HOST:PORT");
    }
    return self;
  }
}
