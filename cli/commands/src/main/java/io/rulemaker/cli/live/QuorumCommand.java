package io.rulemaker.cli.live;

import io.rulemaker.admin.status.QuorumStatus;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the connected members and whether they have quorum. */
@Command(
    name = "quorum",
    description = "Show the connected members, the leader and the quorum state.")
public final class QuorumCommand extends ClusterQueryCommand implements Runnable {
  @Mixin private LiveSession session;

  @Override
  public void run() {
    QuorumStatus status = session.admin().cluster().quorum();
    session.output.show(status, () -> print(status));
  }

  /** Prints the quorum status in the layout of {@code corosync-quorumtool}. */
  private void print(QuorumStatus status) {
    String flags = (status.twoNode() ? "2Node " : "") + (status.quorate() ? "Quorate" : "");
    session.line("Quorum information\n------------------");
    session.line("Quorate:          " + (status.quorate() ? "Yes" : "No"));
    session.line("Nodes:            " + status.members().size());
    session.line("Leader:           " + Objects.requireNonNullElse(status.leader(), "none"));
    session.line("\nVotequorum information\n----------------------");
    session.line("Expected votes:   " + status.expectedVotes());
    session.line("Total votes:      " + status.totalVotes());
    session.line("Quorum:           " + status.quorum());
    session.line(("Flags:            " + flags).stripTrailing());
    session.line("\nMembership information\n----------------------\n    Nodeid      Name");
    for (Map.Entry<String, String> member : status.members().entrySet()) {
      String local = member.getKey().equals(status.node()) ? " (local)" : "";
      session.line("%10s      %s%s".formatted(member.getValue(), member.getKey(), local));
    }
  }
}
