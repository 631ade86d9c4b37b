package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.Arguments;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.config.MembersFile;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Base class for commands that print join codes and wait until the invited hosts use them. */
abstract class InvitationCommand implements Callable<Integer> {
  private static final int PORT = 7810;

  @ParentCommand ClusterCommand cluster;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      defaultValue = "15min",
      description =
          "Expire the join codes after this duration, such as 90s or 1h"
              + " (default: ${DEFAULT-VALUE}).")
  private String time;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description =
          "Address on which to listen for joining hosts (default: this host's first address, port "
              + PORT
              + ").")
  private String listen;

  @Option(
      names = "--now",
      description =
          "Enable and start the node service with systemd, on this host and on each host that"
              + " joins.")
  boolean now;

  private long validityMs;

  /** Validates the common options before running the command. */
  @Override
  public final Integer call() throws CommandFailure {
    validityMs = Arguments.durationMs("--for", time);
    if (listen != null) {
      AddressArgumentParser.socket(listen);
    }
    if (now) {
      HostProgram.requireService(cluster);
    }
    execute();
    return ExitCodes.OK;
  }

  abstract void execute() throws CommandFailure;

  /**
   * Prints a join command for each host, and waits until all hosts have joined. In JSON format, the
   * commands are added to {@code result} as {@code invitations}, and the result is printed before
   * the wait begins.
   */
  void invite(Output output, List<Invitation.Guest> guests, Object result) throws CommandFailure {
    if (now) {
      HostProgram.startService(output);
    }
    if (guests.isEmpty()) {
      output.show(result);
      return;
    }
    NodeConfig config = cluster.config();
    HostKeys keys = new HostKeys(config);
    keys.requireMember();
    String address = listen == null ? host(config) + ":" + PORT : listen;
    try (Invitation invitation =
        new Invitation(
            AddressArgumentParser.socket(address),
            port(config),
            (guest, key) -> enroll(keys, guest, key))) {
      // Port 0 means any free port, so print the port that was bound.
      String bound = address.replaceFirst("\\d+$", "") + invitation.port();
      ObjectNode json = new ObjectMapper().valueToTree(result);
      for (Invitation.Guest guest : guests) {
        JoinCode code = invitation.invite(guest, files(config, guest));
        String join = "rulemaker cluster join " + bound + " " + code + (now ? " --now" : "");
        json.withArray("invitations").addObject().put("node", guest.node()).put("command", join);
        output.progress("On " + guest.node() + ":  " + join);
      }
      output.progress(
          "Each code can be used once and is valid for "
              + time
              + ". Waiting for the hosts to join; press Ctrl-C to cancel.");
      output.show(json);
      await(output, invitation, guests);
    } catch (IOException | GeneralSecurityException e) {
      throw UNAVAILABLE.exception(e);
    }
  }

  static List<Invitation.Guest> others(NodeConfig config) {
    return config.members().keySet().stream()
        .filter(name -> !name.equals(config.node()))
        .map(name -> new Invitation.Guest(name, NodeRole.MEMBER_NAME, List.of()))
        .toList();
  }

  private void await(Output output, Invitation invitation, List<Invitation.Guest> guests) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(validityMs);
    List<String> missing = new ArrayList<>(guests.stream().map(Invitation.Guest::node).toList());
    while (!missing.isEmpty()) {
      Invitation.Guest joined = invitation.await(deadline);
      if (joined == null) {
        throw TIMEOUT.exception(
            "The invitation expired before %s joined. Invite them again.", missing);
      }
      missing.remove(joined.node());
      output.progress(joined.node() + " has joined.");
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

  private static KeyList enroll(HostKeys keys, Invitation.Guest guest, byte[] publicKey) {
    PublicNodeKey key =
        PublicNodeKey.of(keys.own().cluster(), guest.node(), publicKey)
            .orElseThrow(() -> INVALID_INPUT.exception("its key is not a P-256 public key"));
    return keys.enroll(key, guest.role().equals(NodeRole.EXECUTOR_NAME));
  }

  /** Returns the files that a host needs to join this cluster. */
  private Map<String, byte[]> files(NodeConfig config, Invitation.Guest guest)
      throws IOException, CommandFailure {
    Map<String, byte[]> files = new HashMap<>();
    String own = Files.readString(cluster.file());
    if (!guest.addresses().isEmpty() || !config.members().containsKey(guest.node())) {
      Map<String, List<String>> others = new HashMap<>(config.members());
      others.remove(guest.node()); // The joining host is not a member yet.
      own =
          guest.role().equals(NodeRole.MEMBER_NAME) ? MembersFile.updated(own, others, false) : own;
    }
    files.put(NodeConfig.FILE.getFileName().toString(), own.getBytes(StandardCharsets.UTF_8));
    return files;
  }
}
