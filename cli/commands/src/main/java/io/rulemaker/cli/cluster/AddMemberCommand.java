package io.rulemaker.cli.cluster;

import io.rulemaker.admin.MemberChanges;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cli.live.MutatingSession;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.Command.MemberAddress;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.transport.identity.EnrolledKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds members to the running cluster and creates invitations for them. */
@Command(
    name = "add",
    description = {
      "Add members to the running cluster. Prints a join command for each new member. A"
          + " new member gets a vote as soon as its service is running. No resources are moved"
          + " and no services are restarted.",
      "If NODE is already a member, its addresses are updated; they take effect when its service is"
          + " restarted."
    })
public final class AddMemberCommand extends InvitationCommand {
  @Mixin private MutatingSession session;

  @Parameters(
      arity = "1..*",
      paramLabel = "NODE[=HOST[:PORT][,HOST[:PORT]...]]",
      mapFallbackValue = "",
      description =
          "New members and their listen addresses, one per link (default: the address that NODE"
              + " resolves to, with this host's port).")
  private Map<String, String> members;

  @Option(
      names = "--no-invite",
      description =
          "Do not print join commands. Use this if the new hosts join with 'cluster join --from'.")
  private boolean noInvite;

  @Override
  void execute() throws CommandFailure {
    NodeConfig config = cluster.config();
    Reply.State state = session.admin().state();
    Set<String> before =
        Members.of(state.cib())
            .map(known -> known.names(Members.State.MEMBER))
            .orElse(config.members().keySet());
    List<MemberAddress> added = new ArrayList<>();
    List<Invitation.Guest> guests = new ArrayList<>();

    for (Map.Entry<String, String> member : new TreeMap<>(members).entrySet()) {
      String name = member.getKey();
      List<String> addresses = AddressArgumentParser.read(name, member.getValue(), port(config));
      added.add(new MemberAddress(name, addresses));
      if (!before.contains(name)) {
        guests.add(new Invitation.Guest(name, NodeRole.MEMBER_NAME, addresses));
      }
    }
    if (!session.options().dryRun()) {
      revokeFormerExecutors(new HostKeys(config), state);
    }
    ChangeResult result = session.execute(MemberChanges.add(added), session.options());
    if (noInvite || guests.isEmpty() || result.dryRun()) {
      session.output.show(result);
    } else {
      invite(session.output, guests, result);
    }
  }

  /**
   * Ensures that the key of a former executor cannot authenticate a member of the same name. An
   * executor that may be running resources keeps its key, because the leader refuses to add it.
   */
  private void revokeFormerExecutors(HostKeys keys, Reply.State state) {
    Predicate<EnrolledKey> named = key -> !key.isMember() && members.containsKey(key.node());
    if (keys.list().stream().anyMatch(named)) {
      List<String> active =
          Cibs.observe(state.cib()).nodes.stream()
              .filter(node -> node.online() || node.unclean())
              .map(node -> node.name)
              .toList();
      keys.update(list -> list.revoke(named.and(key -> !active.contains(key.node()))));
    }
  }
}
