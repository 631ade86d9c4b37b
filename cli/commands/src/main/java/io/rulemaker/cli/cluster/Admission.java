package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.MemberChanges;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.Output;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.Command.MemberAddress;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.SocketConnection;
import io.rulemaker.node.config.MembersFile;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The steps with which a member prepares the cluster for joining hosts.
 *
 * @param file this member's node.yaml
 * @param members the members before any host is added
 */
record Admission(Path file, NodeConfig config, Members members) {

  /** Uses the members that the service knows, or those of node.yaml if it is not running. */
  static Admission of(Path file, NodeConfig config) {
    Members configured = Members.first(config.members().keySet(), config.members(), false);
    try (LiveConnection local = new SocketConnection(config.socket())) {
      return new Admission(file, config, Members.of(local.state().cib()).orElse(configured));
    } catch (AdminException e) {
      return new Admission(file, config, configured);
    }
  }

  HostKeys keys() {
    return new HostKeys(config);
  }

  /** Returns whether a guest already has its role, and a valid key for it. */
  boolean hasJoined(Invitation.Guest guest) {
    if (guest.isMember() && !members.names().contains(guest.node())) {
      return false;
    }
    return keys()
        .currentList()
        .find(guest.node())
        .filter(key -> key.isValid() && key.isMember() == guest.isMember())
        .isPresent();
  }

  /** Adds the guests that are to become members to the running cluster. */
  void addMembers(List<Invitation.Guest> guests, Output output) {
    List<MemberAddress> added =
        guests.stream()
            .filter(this::isNewMember)
            .map(guest -> new MemberAddress(guest.node(), guest.addresses()))
            .toList();
    if (added.isEmpty()) {
      return;
    }
    try (LiveConnection local = new SocketConnection(config.socket())) {
      revokeFormerExecutors(added.stream().map(MemberAddress::node).toList(), local.state());
      new Admin(local, Caller.local())
          .apply(
              MemberChanges.add(added),
              ChangeOptions.DEFAULT,
              new ChangeListener(output::progress, output.console::warn));
    }
  }

  private boolean isNewMember(Invitation.Guest guest) {
    return guest.isMember() && !members.names(Members.State.MEMBER).contains(guest.node());
  }

  /**
   * Ensures that the key of a former executor cannot authenticate a member of the same name. An
   * executor that may be running resources keeps its key, because the leader refuses to add it.
   */
  private void revokeFormerExecutors(List<String> names, Reply.State state) {
    Predicate<EnrolledKey> named = key -> !key.isMember() && names.contains(key.node());
    if (keys().list().stream().anyMatch(named)) {
      List<String> active =
          Cibs.observe(state.cib()).nodes.stream()
              .filter(node -> node.online() || node.unclean())
              .map(node -> node.name)
              .toList();
      keys().update(list -> list.revoke(named.and(key -> !active.contains(key.node()))));
    }
  }

  /** Returns the key that a node has sent in X.509 format, as a key of this cluster. */
  PublicNodeKey keyOf(String node, byte[] encoded) {
    return PublicNodeKey.of(keys().own().cluster(), node, encoded)
        .orElseThrow(() -> INVALID_INPUT.exception("its key is not a P-256 public key"));
  }

  /** Returns the node.yaml from which a host derives its own. */
  String nodeYaml(Invitation.Guest guest) throws IOException {
    String yaml = Files.readString(file);
    if (isNewMember(guest) || (guest.isMember() && !config.members().containsKey(guest.node()))) {
      Map<String, List<String>> others = new HashMap<>(config.members());
      others.remove(guest.node()); // The joining host is not a member yet.
      yaml = MembersFile.updated(yaml, others, false);
    }
    return yaml;
  }
}
