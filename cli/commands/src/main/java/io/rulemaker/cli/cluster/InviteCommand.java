package io.rulemaker.cli.cluster;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.Command.Query;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.config.NodeRole;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Invites other hosts to join: prints a join code for each and waits until all have been used. */
@Command(
    name = "invite",
    mixinStandardHelpOptions = true,
    description = {
      "Invite other hosts to join the cluster. Prints a command with a single-use"
          + " code for each host and waits until all have joined."
    })
public final class InviteCommand extends InvitationCommand {
  @Parameters(
      paramLabel = "NODE",
      arity = "0..*",
      description =
          "Nodes to invite (default: all other members). A node that is not a member"
              + " joins as an executor.")
  private List<String> names;

  public InviteCommand(Console console) {
    super(console);
  }

  @Override
  int execute() throws CommandFailure {
    NodeConfig config = cluster().config();
    return invite(config, guests(config));
  }

  private List<Invitation.Guest> guests(NodeConfig config) throws CommandFailure {
    List<String> wanted =
        names == null ? others(config).stream().map(Invitation.Guest::node).toList() : names;
    if (wanted.isEmpty()) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "this cluster has no other members; to invite an executor, specify its name");
    }
    Map<String, List<String>> fresh = newMembers(config);
    List<Invitation.Guest> guests = new ArrayList<>();
    for (String name : wanted) {
      if (!name.matches(NodeConfigReader.NAME)) {
        throw new CommandFailure(ExitCodes.USAGE, "invalid node name [" + name + "]");
      }
      boolean member = config.members().containsKey(name) || fresh.containsKey(name);
      guests.add(
          new Invitation.Guest(
              name,
              member ? NodeRole.MEMBER_NAME : NodeRole.EXECUTOR_NAME,
              fresh.getOrDefault(name, List.of())));
    }
    return guests;
  }

  /**
   * Returns the addresses of members that were added to the running cluster but have not joined
   * yet.
   */
  private static Map<String, List<String>> newMembers(NodeConfig config) {
    if (!Files.exists(config.socket())) {
      return Map.of(); // this host is creating the cluster
    }
    Map<String, List<String>> all = new HashMap<>();
    try (LiveClient client = LiveClient.connect(config.socket())) {
      if (client.ask(new Query()) instanceof Reply.State state) {
        Members.of(state.cib())
            .ifPresent(
                members ->
                    members
                        .names(Members.State.NEW)
                        .forEach(name -> all.put(name, members.all().get(name).addresses())));
      }
    } catch (IOException e) {
      return Map.of(); // likewise: the service is not running yet
    }
    return all;
  }
}
