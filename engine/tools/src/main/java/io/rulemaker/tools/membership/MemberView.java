package io.rulemaker.tools.membership;

import io.rulemaker.common.HostPort;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The members and their links, in the terms of Corosync's tools. */
record MemberView(Reply.State state) {

  /**
   * Numbers the members as the generated corosync.conf does, because a node ID in the CIB need not
   * be numeric.
   */
  List<KnownNode> all() {
    return KnownNode.members(state.cib()).stream().map(this::numbered).toList();
  }

  /** Returns a member, even if the configuration has no entry for it yet. */
  KnownNode named(String name) {
    return all().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseGet(() -> numbered(new KnownNode("cluster", name, name)));
  }

  NodeIndexes indexes() {
    return NodeIndexes.of(
        state.cib(), Members.of(state.cib()).map(Members::names).orElse(Set.of()));
  }

  private KnownNode numbered(KnownNode node) {
    return entry(node)
        .map(entry -> new KnownNode(node.type(), node.name(), "" + entry.nodeId()))
        .orElse(node);
  }

  private Optional<Members.MemberEntry> entry(KnownNode node) {
    return Members.of(state.cib()).map(members -> members.all().get(node.name()));
  }

  List<KnownNode> connected() {
    return all().stream().filter(this::isConnected).toList();
  }

  boolean isConnected(KnownNode node) {
    return state.members().contains(node.name());
  }

  boolean isLocal(KnownNode node) {
    return node.name().equals(state.node());
  }

  KnownNode local() {
    return all().stream()
        .filter(this::isLocal)
        .findFirst()
        .orElseThrow(() -> ExitStatus.ERROR.exception("This node has not joined the cluster yet"));
  }

  /** Returns the host of each link of a member, or its name if it has no address. */
  List<String> addresses(KnownNode node) {
    return entry(node)
        .map(Members.MemberEntry::addresses)
        .filter(addresses -> !addresses.isEmpty())
        .map(all -> all.stream().map(each -> HostPort.parse(each).host()).toList())
        .orElse(List.of(node.name()));
  }

  boolean isUp(KnownNode node, int number) {
    return state.links().stream()
        .filter(link -> link.node().equals(node.name()) && link.number() == number)
        .map(PeerLink::up)
        .findFirst()
        .orElse(isConnected(node));
  }
}
