package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.Admin;
import io.rulemaker.admin.MemberChanges;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.Arguments;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.Command.MemberAddress;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.SocketConnection;
import io.rulemaker.node.config.MembersFile;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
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
          + " waits until all have joined.",
      "A new member is added to the running cluster, and gets a vote as soon as its service is"
          + " running. No resources are moved and no services are restarted."
    })
public final class InviteCommand implements Callable<Integer> {
  private static final int PORT = 7810;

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
              + PORT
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
      names = {"-n", "--dry-run"},
      description =
          "Show which nodes would be invited, and in which role, without changing anything.")
  private boolean dryRun;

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
    Members members = members(config);
    List<Invitation.Guest> guests =
        names(config, members).stream().map(name -> guest(name, config, members)).toList();
    if (dryRun) {
      output.list(guests, guest -> "[dry run] Invite " + guest.node() + " as " + guest.role());
      return ExitCodes.OK;
    }
    if (now) {
      HostProgram.startService(output);
    }
    addMembers(config, members, guests);
    invite(config, members, guests, validityMs);
    return ExitCodes.OK;
  }

  /** Returns the members that the service knows, or those of node.yaml if it is not running. */
  private static Members members(NodeConfig config) {
    Members configured = Members.first(config.members().keySet(), config.members(), false);
    try (LiveConnection local = new SocketConnection(config.socket())) {
      return Members.of(local.state().cib()).orElse(configured);
    } catch (AdminException e) {
      return configured;
    }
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

  /** Adds the guests that are to become members to the running cluster. */
  private void addMembers(NodeConfig config, Members members, List<Invitation.Guest> guests) {
    List<MemberAddress> added =
        guests.stream()
            .filter(guest -> guest.role().equals(NodeRole.MEMBER_NAME))
            .filter(guest -> !members.names(Members.State.MEMBER).contains(guest.node()))
            .map(guest -> new MemberAddress(guest.node(), guest.addresses()))
            .toList();
    if (added.isEmpty()) {
      return;
    }
    try (LiveConnection local = new SocketConnection(config.socket())) {
      List<String> names = added.stream().map(MemberAddress::node).toList();
      revokeFormerExecutors(new HostKeys(config), names, local.state());
      new Admin(local, Caller.local())
          .apply(
              MemberChanges.add(added),
              ChangeOptions.DEFAULT,
              new ChangeListener(output::progress, output.console::warn));
    }
  }

  /**
   * Ensures that the key of a former executor cannot authenticate a member of the same name. An
   * executor that may be running resources keeps its key, because the leader refuses to add it.
   */
  private static void revokeFormerExecutors(HostKeys keys, List<String> names, Reply.State state) {
    Predicate<EnrolledKey> named = key -> !key.isMember() && names.contains(key.node());
    if (keys.list().stream().anyMatch(named)) {
      List<String> active =
          Cibs.observe(state.cib()).nodes.stream()
              .filter(node -> node.online() || node.unclean())
              .map(node -> node.name)
              .toList();
      keys.update(list -> list.revoke(named.and(key -> !active.contains(key.node()))));
    }
  }

  /**
   * Prints a join command for each host, and waits until all hosts have joined. In JSON format, the
   * result is printed before the wait begins.
   */
  private void invite(
      NodeConfig config, Members members, List<Invitation.Guest> guests, long validityMs) {
    HostKeys keys = new HostKeys(config);
    Set<String> names = new TreeSet<>(keys.list().entries().keySet());
    names.addAll(members.names());
    guests.forEach(guest -> names.add(guest.node()));
    HostPort address = listen == null ? new HostPort(host(config), PORT) : HostPort.parse(listen);
    try (Invitation invitation =
        new Invitation(
            address.resolve(), config.port(), (guest, key) -> enroll(keys, guest, key))) {
      // Port 0 means any free port, so print the port that was bound.
      HostPort bound = new HostPort(address.host(), invitation.port());
      ObjectNode json = Invitation.JSON.createObjectNode().put("cluster", config.cluster());
      for (Invitation.Guest guest : guests) {
        JoinCode code =
            invitation.invite(
                guest,
                Map.of(
                    Invitation.NODE_YAML, Bytes.utf8(nodeYaml(config, members, guest)),
                    Invitation.CLUSTER_ID, Bytes.utf8(keys.own().cluster()),
                    Invitation.NODES, Bytes.utf8(String.join("\n", names))));
        String join = "rulemaker cluster join " + bound + " " + code + (now ? " --now" : "");
        json.withArray("invitations").addObject().put("node", guest.node()).put("command", join);
        output.progress("On " + guest.node() + ":  " + join);
      }
      output.progress(
          "Each code can be used once and is valid for "
              + time
              + ". Waiting for the hosts to join; press Ctrl-C to cancel.");
      output.show(json);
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

  private static KeyList enroll(HostKeys keys, Invitation.Guest guest, byte[] publicKey) {
    PublicNodeKey key =
        PublicNodeKey.of(keys.own().cluster(), guest.node(), publicKey)
            .orElseThrow(() -> INVALID_INPUT.exception("its key is not a P-256 public key"));
    return keys.enroll(key, guest.role().equals(NodeRole.EXECUTOR_NAME));
  }

  /** Returns the node.yaml from which a host derives its own. */
  private String nodeYaml(NodeConfig config, Members members, Invitation.Guest guest)
      throws IOException {
    String yaml = Files.readString(cluster.file());
    boolean isNew =
        !members.names(Members.State.MEMBER).contains(guest.node())
            || !config.members().containsKey(guest.node());
    if (isNew && guest.role().equals(NodeRole.MEMBER_NAME)) {
      Map<String, List<String>> others = new HashMap<>(config.members());
      others.remove(guest.node()); // The joining host is not a member yet.
      yaml = MembersFile.updated(yaml, others, false);
    }
    return yaml;
  }
}
