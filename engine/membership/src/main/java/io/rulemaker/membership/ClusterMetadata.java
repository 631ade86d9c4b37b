package io.rulemaker.membership;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.TicketRecord;
import io.rulemaker.controller.Voters;
import java.util.Optional;

/**
 * What a quorum stores about the cluster itself, in the root of the CIB. The protocol reads and
 * writes those attributes only through this type.
 *
 * @param hasStoredMembers whether the CIB lists the members. Until it does, they and the voters
 *     come from this node's own file.
 * @param voters the voters, with the quorum settings
 */
public record ClusterMetadata(
    Members members,
    boolean hasStoredMembers,
    Voters voters,
    NodeRecords nodes,
    TicketRecord tickets) {

  /**
   * Reads the metadata of a CIB, as the member with the given settings sees it.
   *
   * @throws Require.InvalidFieldException if it is malformed
   */
  public static ClusterMetadata read(Element cib, MemberSettings file) {
    Optional<Members> stored = Members.of(cib);
    Members members = stored.orElseGet(file::members);
    return new ClusterMetadata(
        members,
        stored.isPresent(),
        Voters.read(cib, members.names(), file.quorum().options().asProvisional()),
        NodeRecords.of(cib),
        TicketRecord.of(cib));
  }

  /** Replaces the metadata in a CIB that is about to be stored. */
  public void writeTo(Element cib) {
    if (hasStoredMembers) {
      members.writeTo(cib);
      voters.writeTo(cib);
    }
    nodes.writeTo(cib);
    tickets.writeTo(cib);
  }

  /**
   * Copies the stored members, voters and node records, which clients may read, to another root.
   */
  public static void copyForClients(Element from, Element to) {
    Members.copy(from, to);
    Voters.copy(from, to);
    to.set(NodeRecords.ATTRIBUTE, from.get(NodeRecords.ATTRIBUTE));
  }

  /** Returns a copy that stores these members and voters. */
  public ClusterMetadata with(Members otherMembers, Voters otherVoters) {
    return new ClusterMetadata(otherMembers, true, otherVoters, nodes, tickets);
  }

  public ClusterMetadata with(NodeRecords otherNodes) {
    return new ClusterMetadata(members, hasStoredMembers, voters, otherNodes, tickets);
  }

  public ClusterMetadata with(TicketRecord otherTickets) {
    return new ClusterMetadata(members, hasStoredMembers, voters, nodes, otherTickets);
  }
}
