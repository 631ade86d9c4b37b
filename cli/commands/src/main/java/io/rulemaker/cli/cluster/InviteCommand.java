package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.Arguments;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Members;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.transport.identity.Bytes;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Adds hosts to the cluster. Prints a join code for each, and waits until all have been used. */
@Command(
    name = "invite",
    description = {
      "Invite hosts to join the cluster. Prints a command with a single-use code for each host and"
          + " waits until all have joined. Hosts that have joined before are skipped.",
      "A new member is added to the running cluster, and gets a vote as soon as its service is"
          + " running. No resources are moved and no services are restarted."
    })
public final class InviteCommand implements Callable<Integer> {
  @ParentCommand private ClusterCommand cluster;
  @Mixin private Output output;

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
              + Invitation.PORT
              + ").")
  private String listen;

  @Option(
      names = "--now",
      description =
          "Enable and start the node service with systemd, on this host and on each host that"
              + " joins.")
  private boolean now;

  @Parameters(
      arity = "0..*",
      paramLabel = "NODE[=HOST[:PORT][,HOST[:PORT]...]]",
      mapFallbackValue = "",
      description =
          "Nodes to invite (default: all other members). A new node with addresses, one per link,"
              + " becomes a member. Without them it becomes an executor, which runs resources but"
              + " has no vote.")
  private Map<String, String> nodes = new LinkedHashMap<>();

  @Option(
      names = "--member",
      description =
          "Add new nodes without addresses as members too. They listen on the address that NODE"
              + " resolves to, with this host's port; on Kafka they need no address.")
  private boolean asMember;

  @Option(
      names = "--new-key",
      description =
          "Also invite nodes that have joined before, such as a reinstalled host. Joining replaces"
              + " their keys.")
  private boolean newKey;

  @Option(
      names = {"-n", "--dry-run"},
      description =
          "Show which nodes would be invited, and in which role, without changing anything.")
  private boolean dryRun;

  /**
   * The JSON form of the result.
   *
   * @param joined the requested nodes that had already joined
   */
  record Result(boolean changed, String cluster, List<Issued> invitations, List<String> joined) {}

  /** The arguments of {@code cluster join} for one node, and the whole command. */
  record Issued(String node, String address, String code, String command) {}

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    long validityMs = Arguments.durationMs("--for", time);
    if (listen != null) {
      AddressArgumentParser.parse(listen);
    }
    if (now) {
      HostProgram.requireService(cluster);
    }
    NodeConfig config = cluster.config();
    new HostKeys(config).requireMember();
    Admission admission = Admission.of(cluster.file(), config);
    Members members = admission.members();
    List<Invitation.Guest> requested =
        names(config, members).stream().map(name -> guest(name, config, members)).toList();
    List<Invitation.Guest> guests =
        requested.stream().filter(guest -> newKey || !admission.hasJoined(guest)).toList();
    List<String> joined =
        requested.stream().filter(it -> !guests.contains(it)).map(Invitation.Guest::node).toList();
    joined.forEach(
        name -> output.progress(name + " has already joined. If it lost its key, use --new-key."));
    if (dryRun) {
      output.list(guests, guest -> "[dry run] Invite " + guest.node() + " as " + guest.role());
      return ExitCodes.OK;
    }
    boolean started = now && HostProgram.startService(output);
    if (guests.isEmpty()) {
      output.show(new Result(started, config.cluster(), List.of(), joined));
    } else {
      admission.addMembers(guests, output);
      invite(admission, guests, joined, validityMs);
    }
    return ExitCodes.OK;
  }

  private List<String> names(NodeConfig config, Members members) {
    if (!nodes.isEmpty()) {
      return List.copyOf(nodes.keySet());
    }
    List<String> others =
        members.names().stream()
            .filter(
                name ->
                    !name.equals(config.node())
                        && !members.names(Members.State.REMOVED).contains(name))
            .toList();
    if (others.isEmpty() || asMember) {
      throw INVALID_ARGUMENT.exception(
          "Specify the nodes to invite: NODE=ADDRESS for a member, or NODE for an executor.");
    }
    return others;
  }

  private Invitation.Guest guest(String name, NodeConfig config, Members members) {
    if (name.equals(config.node())) {
      throw INVALID_ARGUMENT.exception("'%s' is this node. Invite it from another member.", name);
    }
    if (!name.matches(NodeConfigReader.NAME)) {
      throw INVALID_ARGUMENT.exception("Invalid node name '%s'.", name);
    }
    String typed = nodes.getOrDefault(name, "");
    if (members.names(Members.State.MEMBER).contains(name)) {
      List<String> known = members.all().get(name).addresses();
      if (!typed.isEmpty()
          && !AddressArgumentParser.read(name, typed, config.port()).equals(known)) {
        throw INVALID_ARGUMENT.exception(
            "'%s' is already a member, with the addresses %s. Change them with 'rulemaker cluster"
                + " links'.",
            name, known);
      }
      return new Invitation.Guest(name, NodeRole.MEMBER_NAME, known);
    }
    if (typed.isEmpty() && members.names(Members.State.NEW).contains(name)) {
      return new Invitation.Guest(name, NodeRole.MEMBER_NAME, members.all().get(name).addresses());
    }
    return typed.isEmpty() && !asMember
        ? new Invitation.Guest(name, NodeRole.EXECUTOR_NAME, List.of())
        : new Invitation.Guest(
            name, NodeRole.MEMBER_NAME, AddressArgumentParser.read(name, typed, config.port()));
  }

  /**
   * Prints a join command for each host, and waits until all hosts have joined. In JSON format, the
   * result is printed before the wait begins.
   */
  private void invite(
      Admission admission, List<Invitation.Guest> guests, List<String> joined, long validityMs) {
    NodeConfig config = admission.config();
    HostKeys keys = admission.keys();
    Set<String> names = new TreeSet<>(keys.list().entries().keySet());
    names.addAll(admission.members().names());
    guests.forEach(guest -> names.add(guest.node()));
    HostPort address =
        listen == null ? new HostPort(host(config), Invitation.PORT) : HostPort.parse(listen);
    try (Invitation invitation = listen(address, admission)) {
      // Port 0 means any free port, so print the port that was bound.
      HostPort bound = new HostPort(address.host(), invitation.port());
      List<Issued> issued = new ArrayList<>();
      for (Invitation.Guest guest : guests) {
        JoinCode code =
            invitation.invite(
                guest,
                Map.of(
                    Invitation.NODE_YAML, Bytes.utf8(admission.nodeYaml(guest)),
                    Invitation.CLUSTER_ID, Bytes.utf8(keys.own().cluster()),
                    Invitation.NODES, Bytes.utf8(String.join("\n", names))));
        String join = "rulemaker cluster join " + bound + " " + code + (now ? " --now" : "");
        issued.add(new Issued(guest.node(), bound.toString(), code.toString(), join));
        output.progress("On " + guest.node() + ":  " + join);
      }
      output.progress(
          "Each code can be used once and is valid for "
              + time
              + ". Waiting for the hosts to join; press Ctrl-C to cancel.");
      output.show(new Result(true, config.cluster(), issued, joined));
      await(invitation, guests, validityMs);
    } catch (IOException | GeneralSecurityException e) {
      throw UNAVAILABLE.exception(e);
    }
  }

  private void await(Invitation invitation, List<Invitation.Guest> guests, long validityMs) {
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
        : HostPort.parse(config.addresses().get(0)).host();
  }

  private static Invitation listen(HostPort address, Admission admission) {
    try {
      return new Invitation(
          address.resolve(),
          admission.config().port(),
          (guest, key) ->
              admission.keys().enroll(admission.keyOf(guest.node(), key), !guest.isMember()));
    } catch (IOException e) {
      throw UNAVAILABLE.exception(e, "%s, or use --listen.", e.getMessage());
    }
  }
}
