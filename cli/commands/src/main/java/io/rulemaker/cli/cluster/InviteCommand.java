package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.controller.Members;
import io.rulemaker.node.channel.SocketConnection;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.config.NodeRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Invites other hosts to join. Prints a join code for each host and waits until all codes have been
 * used.
 */
@Command(
    name = "invite",
    description =
        "Invite other hosts to join the cluster. Prints a command with a single-use code for each"
            + " host and waits until all have joined.")
public final class InviteCommand extends InvitationCommand {
  @Mixin private Output output;

  @Parameters(
      paramLabel = "NODE",
      arity = "0..*",
      description =
          "Nodes to invite (default: all other members). A node that is not a member joins as an"
              + " executor, which runs resources but has no vote.")
  private List<String> names;

  @Override
  void execute() throws CommandFailure {
    output.rejectXml();
    NodeConfig config = cluster.config();
    invite(output, guests(config), Map.of("cluster", config.cluster()));
  }

  private List<Invitation.Guest> guests(NodeConfig config) {
    List<String> wanted =
        names == null ? others(config).stream().map(Invitation.Guest::node).toList() : names;
    if (wanted.isEmpty()) {
      throw INVALID_ARGUMENT.exception(
          "This cluster has no other members. To invite an executor, specify its name.");
    }
    Map<String, List<String>> added = newMembers(config);
    List<Invitation.Guest> guests = new ArrayList<>();
    for (String name : wanted) {
      if (name.equals(config.node())) {
        throw INVALID_ARGUMENT.exception("'%s' is this node. Invite it from another member.", name);
      }
      if (!name.matches(NodeConfigReader.NAME)) {
        throw INVALID_ARGUMENT.exception("Invalid node name '" + name + "'.");
      }
      boolean member = config.members().containsKey(name) || added.containsKey(name);
      String role = member ? NodeRole.MEMBER_NAME : NodeRole.EXECUTOR_NAME;
      guests.add(new Invitation.Guest(name, role, added.getOrDefault(name, List.of())));
    }
    return guests;
  }

  /** Returns the addresses of members that were added to the cluster but have not joined yet. */
  private static Map<String, List<String>> newMembers(NodeConfig config) {
    Map<String, List<String>> addresses = new HashMap<>();
    try (LiveConnection local = new SocketConnection(config.socket())) {
      for (Members members : Members.of(local.state().cib()).stream().toList()) {
        members
            .names(Members.State.NEW)
            .forEach(name -> addresses.put(name, members.all().get(name).addresses()));
      }
      return addresses;
    } catch (AdminException e) {
      return Map.of(); // The service is not running yet while the cluster is being created.
    }
  }
}
