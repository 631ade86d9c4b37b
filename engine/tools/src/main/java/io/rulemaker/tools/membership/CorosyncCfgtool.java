package io.rulemaker.tools.membership;

import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** {@code corosync-cfgtool}: prints the state of the links to the other members. */
@CommandLine.Command(description = "Print the state of the links to the other members.")
public final class CorosyncCfgtool extends CorosyncTool {
  @Option(names = "-s", description = "Print the state of each link.")
  private boolean links;

  @Option(
      names = "-b",
      description = "With -s, abbreviate the link state of each member to one character.")
  private boolean brief;

  @Option(
      names = "-i",
      paramLabel = "LINK",
      description = "With -s, select a link by its number or address.")
  private String link;

  @Option(names = "-n", description = "Print the links of each connected member.")
  private boolean nodes;

  @Option(
      names = "-a",
      paramLabel = "ID",
      description = "Print the addresses of the member with this node ID.")
  private String addressesOf;

  @Option(
      names = {"-R", "-L", "-H", "--force"},
      hidden = true)
  private boolean unsupportedFlag;

  @Option(names = "-k", hidden = true)
  private String kill;

  @Override
  ExitStatus report(MemberView members) {
    if (unsupportedFlag || kill != null) {
      throw unsupported("-H, -k, -L and -R", "Use systemctl to stop or restart the node service.");
    }
    if (addressesOf != null) {
      KnownNode node =
          members.all().stream()
              .filter(each -> each.id().equals(addressesOf))
              .findFirst()
              .orElseThrow(() -> ExitStatus.ERROR.exception("Unknown node ID " + addressesOf));
      output.line(String.join(" ", members.addresses(node)));
      return ExitStatus.OK;
    }
    if (!links && !nodes) {
      throw ExitStatus.ERROR.exception("Specify one of -s, -n and -a");
    }
    output.line("Local node ID %s, transport tcp", members.local().id());
    if (links) {
      printLinks(members);
    } else {
      members.connected().stream()
          .filter(node -> !members.isLocal(node))
          .forEach(node -> printNode(members, node));
    }
    return ExitStatus.OK;
  }

  private void printLinks(MemberView members) {
    List<String> addresses = members.addresses(members.local());
    int[] numbers =
        IntStream.range(0, addresses.size())
            .filter(n -> link == null || link.equals("" + n) || link.equals(addresses.get(n)))
            .toArray();
    if (numbers.length == 0) {
      throw ExitStatus.ERROR.exception("No link matches '%s'", link);
    }
    for (int number : numbers) {
      output.print("LINK ID %d tcp\n\taddr\t= %s\n".formatted(number, addresses.get(number)));
      output.print(brief ? "\tstatus\t= " : "\tstatus:");
      members.all().forEach(node -> output.print(state(members, node, number)));
      output.line("");
    }
  }

  private String state(MemberView members, KnownNode node, int number) {
    boolean up = members.isUp(node, number);
    if (brief) {
      return members.isLocal(node) ? "n" : up ? "3" : "1";
    }
    String state = up ? "connected" : "disconnected";
    return "\n\t\tnodeid: %10s:\t%s"
        .formatted(node.id(), members.isLocal(node) ? "localhost" : state);
  }

  private void printNode(MemberView members, KnownNode node) {
    List<String> local = members.addresses(members.local());
    List<String> remote = members.addresses(node);
    output.line("nodeid: %s reachable", node.id());
    for (int number = 0; number < Math.min(local.size(), remote.size()); number++) {
      output.line(
          "   LINK: %d tcp (%s->%s) enabled%s",
          number,
          local.get(number),
          remote.get(number),
          members.isUp(node, number) ? " connected" : "");
    }
    output.line("");
  }
}
