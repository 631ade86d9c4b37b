package io.rulemaker.admin.status;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The votes of the partition, as seen by one member.
 *
 * @param leader the leader; null if there is none
 * @param quorum the number of votes that quorum requires
 * @param twoNode whether one member of a two-node cluster is enough for quorum
 * @param members the IDs of the connected members, by name
 */
public record QuorumStatus(
    String node,
    String leader,
    boolean quorate,
    int expectedVotes,
    int totalVotes,
    int quorum,
    boolean twoNode,
    Map<String, String> members) {

  public static QuorumStatus of(Reply.State state) {
    Voters stored = Voters.of(state.cib(), new TreeSet<>(Cibs.nodeNames(state.cib())));
    Set<String> voters = stored.members();
    int expected = stored.options().votesOf(voters);
    List<String> present = new ArrayList<>(state.members());
    present.retainAll(voters);
    present.removeAll(state.voting().recovering());
    if (voters.stream().anyMatch(Voters::isWitness)
        && state.voting().witness() == Voting.WitnessVerdict.WOULD_GRANT
        && state.links().stream()
            .anyMatch(link -> link.node().equals(PeerLink.WITNESS) && link.up())) {
      present.add(PeerLink.WITNESS);
    }
    boolean twoNode =
        voters.size() == 2 && Members.of(state.cib()).map(Members::twoNode).orElse(false);
    Map<String, String> members = new LinkedHashMap<>();
    Cibs.nodes(state.cib()).forEach(node -> members.put(node.get("uname", node.id()), node.id()));
    members.keySet().retainAll(state.members());
    return new QuorumStatus(
        state.node(),
        state.leader(),
        state.quorate(),
        expected,
        stored.options().votesOf(present),
        twoNode ? 1 : expected / 2 + 1,
        twoNode,
        members);
  }
}
