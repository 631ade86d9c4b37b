package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.UNCONFIRMED;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.MemberChanges;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.ClusterConsoleCommand;
import io.rulemaker.cli.live.ClusterUserCommand;
import io.rulemaker.cli.live.ClusterWitnessCommand;
import io.rulemaker.cli.node.NodeConfigOption;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.node.channel.SocketConnection;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Commands that create a cluster and manage its members, users and backups. */
@Command(
    name = "cluster",
    addMethodSubcommands = false,
    description = {
      "Create a cluster, and manage its members, users and backups. To create one:",
      "  on the first host:  rulemaker cluster init demo s1=10.0.0.1 s2=10.0.0.2",
      "                      rulemaker cluster invite --now",
      "  on each other host: run the join command that 'invite' prints",
      "For automation, run 'rulemaker cluster setup' on all hosts instead."
    },
    exitCodeListHeading = "%nExit codes of all cluster commands:%n",
    exitCodeList = {
      "0:success",
      "64:invalid option or argument",
      "65:the inviting host's data or a required file cannot be read",
      "69:cannot listen for joining hosts, or the service failed to start",
      "74:a file cannot be written",
      "77:the join code was already used or has expired, or this host was removed",
      "78:node.yaml is invalid",
      "102:cannot connect to the node service",
      "106:the cluster has no quorum",
      "107:the operation is unsafe and was not confirmed",
      "108:this host is set up with other settings, or the object already exists",
      "124:some hosts did not join, stop or replace their keys in time"
    })
public final class ClusterCommand {
  /** The subcommands that are classes. They are not in the annotation, which would load all. */
  public static final List<Class<?>> SUBCOMMANDS =
      List.of(
          InitCommand.class,
          InviteCommand.class,
          JoinCommand.class,
          SetupCommand.class,
          LinksCommand.class,
          WatchdogCommand.class,
          UpgradeCommand.class,
          AdoptCommand.class,
          BackupCommand.class,
          RestoreCommand.class,
          ClusterWitnessCommand.class,
          KeysCommand.class,
          ClusterConsoleCommand.class,
          ClusterUserCommand.class,
          CertificateCommand.class);

  @Mixin private NodeConfigOption nodeConfig;

  /** Generates the key of a new cluster's first member, and stores its initial CIB. */
  void begin(Path data, MemberDocument first) throws CommandFailure {
    try {
      NodeConfig config = config();
      if (Files.exists(config.key())) {
        throw ClusterFiles.exists(config.key());
      }
      ClusterFiles.storeInitialDocument(data, first);
      new HostKeys(config).create(Certificates.newKeyPair(), KeyList.EMPTY);
    } catch (CommandFailure | AdminException e) {
      undo();
      throw e;
    }
  }

  /** Removes node.yaml after the cluster setup has failed. */
  void undo() {
    remove(file());
  }

  @Command(
      name = "leave",
      description =
          "Move all resources off this host and stop its node service. The host remains a member"
              + " and rejoins as soon as the service is started.")
  void leave(
      @Mixin Output output,
      @Option(names = "--force", description = "Leave even if quorum is lost.") boolean force)
      throws CommandFailure {
    // An executor has no vote.
    apply(MemberChanges.leave(config().node()), force || config().role().isExecutor(), output);
  }

  @Command(
      name = "stop",
      description =
          "Stop all managed resources in order, then the node service on every connected host."
              + " The cluster keeps its quorum until the end, so no watchdog resets a host.")
  void stop(
      @Mixin Output output,
      @Option(names = "--all", required = true, description = "Stop all hosts.") boolean all)
      throws CommandFailure {
    apply(MemberChanges.stopCluster(), false, output);
  }

  private void apply(Change change, boolean force, Output output) throws CommandFailure {
    output.rejectXml();
    try (LiveConnection member = new SocketConnection(config().socket())) {
      ChangeResult result =
          new Admin(member, Caller.local()).apply(change, ChangeOptions.DEFAULT.withForce(force));
      output.show(result, result.messages());
    }
  }

  @Command(
      name = "destroy",
      description =
          "Delete this host's key, configuration and data. The other members are not"
              + " notified: run 'rulemaker cluster remove' on one of them.")
  void destroy(
      @Mixin Output output,
      @Option(
              names = "--yes",
              description = "Confirm the deletion. Without this option, nothing is deleted.")
          boolean confirmed)
      throws CommandFailure {
    output.rejectXml();
    NodeConfig config = config();
    if (!confirmed) {
      throw UNCONFIRMED.exception(
          "This would remove '%s', '%s' and '%s'. Use --yes to confirm.",
          config.data(), config.key(), file());
    }
    if (Files.exists(config.socket())) {
      try (LiveClient running = LiveClient.connect(config.socket())) {
        throw UNCONFIRMED.exception(
            "The node service is running. Stop it first: systemctl stop rulemaker");
      } catch (IOException e) {
        output.progress(
            "The node service is not running: " + config.socket() + " is a stale socket.");
      }
    }

    List<String> removed = new ArrayList<>();
    KeyFiles keys = new KeyFiles(config.key());
    Path receipt = JoinReceipt.of(config).file();
    for (Path path :
        List.of(config.data(), keys.key(), keys.list(), keys.lock(), receipt, file())) {
      if (Files.exists(path)) {
        remove(path);
        removed.add(path.toString());
        output.progress("Removed " + path);
      }
    }
    output.show(Map.of("removed", removed));
  }

  private static void remove(Path path) {
    try {
      PrivateFiles.delete(path);
    } catch (IOException e) {
      throw CANNOT_WRITE.exception(e, "Cannot remove '%s': %s", path, e.getMessage());
    }
  }

  NodeConfig config() throws CommandFailure {
    return nodeConfig.read();
  }

  Path file() {
    return nodeConfig.file;
  }

  /** Returns the command with which this program was invoked. */
  public static String launcher() {
    return System.getenv().getOrDefault("RULEMAKER_LAUNCHER", "rulemaker");
  }

  /** Returns the command that starts the service of this host. */
  String startCommand() {
    return option().isEmpty() && HostProgram.hasUnit()
        ? HostProgram.START
        : launcher() + " node run" + option();
  }

  /**
   * Returns the {@code --config} option to append to suggested commands, or an empty string if
   * node.yaml is at the default path.
   */
  String option() {
    return file().equals(NodeConfig.FILE) ? "" : " --config " + file();
  }

  /** Returns the path of a file in the same directory as node.yaml. */
  Path beside(String name) {
    return file().toAbsolutePath().resolveSibling(name);
  }

  /**
   * Returns the given node name, or the host name if {@code named} is null. Fails if the result is
   * not in {@code members}.
   */
  static String member(String named, Set<String> members) {
    String self = named == null ? hostName() : named;
    if (!members.contains(self)) {
      throw INVALID_ARGUMENT.exception(
          "'%s' is not one of the members %s. Specify this node's name with --node.",
          self, members);
    }
    return self;
  }

  static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName().split("\\.")[0];
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }
}
