package io.rulemaker.tools.membership;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.QuorumStatus;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** {@code corosync-quorumtool}: prints the votes and the connected members. */
@CommandLine.Command(description = "Print the votes and the connected members.")
public final class CorosyncQuorumtool extends CorosyncTool {
  @Option(names = "-s", description = "Print the quorum status (default).")
  private boolean status;

  @Option(names = "-l", description = "Print only the members.")
  private boolean list;

  @Option(names = "-p", description = "Print all columns, so that scripts can parse the output.")
  private boolean parsable;

  @Option(names = "-H", description = "Print node IDs in hexadecimal.")
  private boolean hexadecimal;

  @Option(names = "-i", description = "Print addresses instead of names.")
  private boolean numeric;

  @Option(names = "-a", description = "With -i, print the address of every link.")
  private boolean allAddresses;

  @Option(
      names = "-o",
      paramLabel = "a|n|i",
      description = "Sort the members by address (a), name (n) or node ID (i).")
  private String order = "a";

  @Option(
      names = {"-m", "-f"},
      hidden = true)
  private boolean unsupportedFlag;

  @Option(
      names = {"-e", "-v", "-n"},
      hidden = true)
  private String unsupportedValue;

  @Override
  ExitStatus report(MemberView members) {
    if (unsupportedFlag || unsupportedValue != null) {
      throw unsupported("-e, -f, -m, -n and -v", "Every member has one vote.");
    }
    List<KnownNode> nodes = members.connected().stream().sorted(comparator(members)).toList();
    QuorumStatus quorum = QuorumStatus.of(members.state());
    boolean withStatus = status || !list;
    if (withStatus) {
      printStatus(members, quorum);
    }
    output.line("\nMembership information\n----------------------");
    output.line("    Nodeid      Votes %sName", parsable ? "   Qdevice " : "");
    for (KnownNode node : nodes) {
      output.line(
          "%10s %10d %s%s%s",
          id(node),
          members.state().voting().recovering().contains(node.name()) ? 0 : 1,
          parsable ? "        NR " : "",
          label(members, node),
          members.isLocal(node) ? " (local)" : "");
    }
    return withStatus && !quorum.quorate() ? ExitStatus.INVALID_PARAM : ExitStatus.OK; // 2
  }

  /** The ring ID consists of the lowest connected node ID and the leader's term. */
  private void printStatus(MemberView members, QuorumStatus quorum) {
    output.line(
        """
        Quorum information
        ------------------
        Date:             %s
        Quorum provider:  corosync_votequorum
        Nodes:            %d
        Node ID:          %s
        Ring ID:          %x.%x
        Quorate:          %s
        """,
        output.times().calendar(Cibs.nowSeconds()),
        members.connected().size(),
        id(members.local()),
        members.connected().stream().mapToLong(CorosyncQuorumtool::number).min().orElse(0),
        members.state().term(),
        quorum.quorate() ? "Yes" : "No");
    output.line("Votequorum information\n----------------------");
    output.line("Expected votes:   %d", quorum.expectedVotes());
    output.line("Highest expected: %d", quorum.expectedVotes());
    output.line("Total votes:      %d", quorum.totalVotes());
    output.line(
        "Quorum:           %d %s", quorum.quorum(), quorum.quorate() ? " " : "Activity blocked");
    output.line(
        "Flags:            %s%s",
        quorum.twoNode() ? "2Node " : "", quorum.quorate() ? "Quorate " : "");
  }

  private Comparator<KnownNode> comparator(MemberView members) {
    return switch (order) {
      case "a" -> Comparator.comparing(node -> members.addresses(node).get(0));
      case "n" -> Comparator.comparing(KnownNode::name);
      case "i" -> Comparator.comparingLong(CorosyncQuorumtool::number);
      default -> throw ExitStatus.ERROR.exception("Invalid order '%s': expected a, n or i", order);
    };
  }

  private String label(MemberView members, KnownNode node) {
    if (!numeric) {
      return node.name();
    }
    List<String> addresses = members.addresses(node);
    return allAddresses ? String.join(",", addresses) : addresses.get(0);
  }

  private String id(KnownNode node) {
    return hexadecimal ? "0x%08x".formatted(number(node)) : node.id();
  }

  private static long number(KnownNode node) {
    return node.id().matches("\\d{1,10}") ? Long.parseLong(node.id()) : 0;
  }
}
