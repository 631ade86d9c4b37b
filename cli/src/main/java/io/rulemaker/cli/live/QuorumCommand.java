package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.control.Voters;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.Voting;
import io.rulemaker.engine.port.PeerLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the connected members and whether they have quorum. */
@Command(
    name = "quorum",
    description = "Show the connected members, the leader and the quorum state.")
public final class QuorumCommand extends ClusterQueryCommand implements Callable<Integer> {
  @Mixin private LiveSession session;

  @Override
  public Integer call() throws CommandFailure {
    Reply.State state = session.state();
    session.line("Quorum information");
    session.line("------------------");
    session.line("Quorate:          " + (state.quorate() ? "Yes" : "No"));
    session.line("Nodes:            " + state.members().size());
    session.line("Leader:           " + (state.leader() == null ? "none" : state.leader()));
    votes(state);
    session.line("");
    session.line("Membership information");
    session.line("----------------------");
    session.line("    Nodeid      Name");
    for (Element node : LiveSession.nodes(state.cib())) {
      String name = node.get("uname");
      if (state.members().contains(name)) {
        session.line(
            "%10s      %s%s"
                .formatted(node.id(), name, name.equals(state.node()) ? " (local)" : ""));
      }
    }
    return ExitCodes.OK;
  }

  /** Prints the vote counts in the format of corosync-quorumtool. */
  private void votes(Reply.State state) {
    Element nodes = state.cib().getOrCreateChild("configuration").getOrCreateChild("nodes");
    Set<String> known = new TreeSet<>();
    nodes.children("node").forEach(node -> known.add(node.get("uname")));
    Set<String> voters = Voters.of(state.cib(), known).members();
    List<String> present = new ArrayList<>(state.members());
    present.removeIf(member -> !voters.contains(member));
    present.removeAll(state.voting().recovering());
    boolean witness = voters.stream().anyMatch(Voters::isWitness);
    if (witness
        && state.voting().witness() == Voting.WitnessVerdict.WOULD_GRANT
        && state.links().stream().anyMatch(QuorumCommand::isWitnessConnected)) {
      present.add(PeerLink.WITNESS);
    }
    session.line("");
    session.line("Votequorum information");
    session.line("----------------------");
    session.line("Expected votes:   " + voters.size());
    session.line("Total votes:      " + present.size());
    boolean oneIsEnough =
        voters.size() == 2 && Members.of(state.cib()).map(Members::twoNode).orElse(false);
    session.line("Quorum:           " + (oneIsEnough ? 1 : voters.size() / 2 + 1));
    session.line(
        ("Flags:            " + (oneIsEnough ? "2Node " : "") + (state.quorate() ? "Quorate" : ""))
            .stripTrailing());
  }

  private static boolean isWitnessConnected(PeerLink link) {
    return link.node().equals(PeerLink.WITNESS) && link.up();
  }
}
