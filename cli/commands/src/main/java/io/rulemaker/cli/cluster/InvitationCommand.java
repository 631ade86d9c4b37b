package io.rulemaker.cli.cluster;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.TemporaryDirectory;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.node.config.MembersFile;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.node.https.HttpsSettings;
import io.rulemaker.transport.ClusterKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/**
 * Base class for commands that print join codes and wait until the invited hosts have used them.
 */
abstract class InvitationCommand implements Callable<Integer> {
  private static final int PORT = 7810;

  private final Console console;

  @ParentCommand private ClusterCommand cluster;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      defaultValue = "15min",
      description = "How long the join codes are valid (default: ${DEFAULT-VALUE}).")
  private String time;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description =
          "Address on which to listen for joining hosts (default: this host's first"
              + " address, port "
              + PORT
              + ").")
  private String listen;

  @Option(
      names = "--now",
      description =
          "Start the service immediately on this host, and on each host that joins with"
              + " the printed command.")
  private boolean now;

  InvitationCommand(Console console) {
    this.console = console;
  }

  /** Validates the common options before running the command. */
  @Override
  public final Integer call() throws CommandFailure {
    validityMs();
    if (listen != null) {
      AddressArgumentParser.socket("--listen ", listen);
    }
    if (now) {
      HostProgram.requireService(cluster);
    }
    return execute();
  }

  abstract int execute() throws CommandFailure;

  private long validityMs() throws CommandFailure {
    long ms = Durations.interval(time).orElse(0);
    if (ms <= 0) {
      throw new CommandFailure(
          ExitCodes.USAGE, "invalid --for [" + time + "]; expected a duration such as 15min");
    }
    return ms;
  }

  /** Prints a join command for each host and waits until all have joined. */
  int invite(NodeConfig config, List<Invitation.Guest> guests) throws CommandFailure {
    if (now) {
      HostProgram.startService(console);
    }
    if (guests.isEmpty()) {
      return ExitCodes.OK;
    }
    String where = listen == null ? host(config) + ":" + PORT : listen;
    try (Invitation invitation =
        new Invitation(AddressArgumentParser.socket("--listen ", where), port(config))) {
      // port 0 means any free port, so print the port that was bound
      String here = where.replaceFirst("\\d+$", "") + invitation.port();
      for (Invitation.Guest guest : guests) {
        String join =
            "rulemaker cluster join "
                + here
                + " "
                + invitation.invite(guest, files(config, guest))
                + (now ? " --now" : "");
        line("On " + guest.node() + ":  " + join);
      }
      line(
          "Each code can be used once and is valid for "
              + time
              + ". Waiting for the hosts to join; press Ctrl-C to cancel.");
      console.flush();
      return await(invitation, guests, validityMs());
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandFailure(ExitCodes.UNAVAILABLE, e.getMessage(), e);
    }
  }

  ClusterCommand cluster() {
    return cluster;
  }

  boolean startsAtOnce() {
    return now;
  }

  void line(String text) {
    console.line(text);
  }

  /** Returns a guest entry for every other member in this host's configuration. */
  static List<Invitation.Guest> others(NodeConfig config) {
    return config.members().keySet().stream()
        .filter(name -> !name.equals(config.node()))
        .map(name -> new Invitation.Guest(name, NodeRole.MEMBER_NAME, List.of()))
        .toList();
  }

  private int await(Invitation invitation, List<Invitation.Guest> guests, long ms)
      throws CommandFailure {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
    List<Invitation.Guest> missing = new ArrayList<>(guests);
    try {
      while (!missing.isEmpty()) {
        long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        Invitation.Guest joined = left <= 0 ? null : invitation.await(left);
        if (joined == null) {
          throw new CommandFailure(
              ExitCodes.TIMEOUT,
              "the invitation expired before these hosts joined: "
                  + missing.stream().map(Invitation.Guest::node).toList()
                  + "; invite them again");
        }
        missing.remove(joined);
        line(joined.node() + " has joined.");
        console.flush();
      }
      return ExitCodes.OK;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(ExitCodes.TEMPORARY, "interrupted", e);
    }
  }

  private static String host(NodeConfig config) {
    return config.addresses().isEmpty()
        ? ClusterCommand.hostName()
        : config.addresses().get(0).replaceFirst(":\\d+$", "");
  }

  /** Returns the port on which this node listens for other nodes, or 0 if it has no address. */
  static int port(NodeConfig config) {
    return config.addresses().isEmpty()
        ? 0
        : Integer.parseInt(config.addresses().get(0).replaceFirst(".*:", ""));
  }

  /** Returns the key for a joining host. Members share one key; each executor is issued its own. */
  private static byte[] key(NodeConfig config, Invitation.Guest guest)
      throws IOException, CommandFailure {
    try (TemporaryDirectory directory = new TemporaryDirectory()) {
      ClusterKey shared = ClusterKey.read(config.key());
      if (!shared.isMemberKey()) {
        throw new CommandFailure(
            ExitCodes.DENIED, "this host is an executor; run this command on a member");
      }
      if (!guest.role().equals(NodeRole.EXECUTOR_NAME)) {
        return Files.readAllBytes(config.key());
      }
      Path own = directory.file(ClusterCommand.KEY);
      shared.issue(guest.node(), own);
      return Files.readAllBytes(own);
    } catch (LinkException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
  }

  /** Returns the files that a host needs to join this cluster. */
  private Map<String, byte[]> files(NodeConfig config, Invitation.Guest guest)
      throws IOException, CommandFailure {
    Map<String, byte[]> files = new HashMap<>();
    String own = Files.readString(cluster.file());
    if (!guest.addresses().isEmpty() || !config.members().containsKey(guest.node())) {
      Map<String, List<String>> others = new HashMap<>(config.members());
      others.remove(guest.node()); // not a member until the configuration lists it
      own =
          guest.role().equals(NodeRole.MEMBER_NAME) ? MembersFile.updated(own, others, false) : own;
    }
    files.put(NodeConfig.FILE.getFileName().toString(), own.getBytes(StandardCharsets.UTF_8));
    files.put(ClusterCommand.KEY, key(config, guest));
    Path users =
        config.http() == null ? cluster.beside(HttpsSettings.USERS) : config.http().users();
    if (Files.isRegularFile(users)) {
      files.put(HttpsSettings.USERS, Files.readAllBytes(users));
    }
    return files;
  }
}
