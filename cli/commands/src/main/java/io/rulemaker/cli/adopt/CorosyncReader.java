package io.rulemaker.cli.adopt;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Reads members, loss detection time and quorum from {@code corosync.conf}; see corosync.conf(5).
 */
final class CorosyncReader {
  private static final long DEFAULT_TOKEN_MS = 3_000;
  private static final long DEFAULT_TOKEN_COEFFICIENT_MS = 650;
  private static final int MAX_LINKS = 8;

  private CorosyncReader() {}

  /**
   * An entry of the node list.
   *
   * @param id the node ID; 0 if the file specifies none
   * @param addresses one address per link
   */
  record Node(String name, long id, long votes, List<String> addresses) {}

  static PreviousClusterSettings read(
      Path file, List<String> lines, Map<String, String> namesById, Findings findings) {
    Section root = Section.parse(file, lines);
    Section totem = root.section("totem");
    Section quorum = root.section("quorum");
    List<Node> nodes = new ArrayList<>();
    Map<String, List<String>> members = new LinkedHashMap<>();
    for (Section entry : root.section("nodelist").all("node")) {
      Node node = node(entry, namesById, quorum.number("votes", 1));
      if (node.addresses().isEmpty() || members.put(node.name(), node.addresses()) != null) {
        throw INVALID_INPUT.exception(
            "%s: nodelist entry %d requires a ring0_addr and a unique name",
            file, nodes.size() + 1);
      }
      checkName(node, namesById, findings);
      nodes.add(node);
    }
    PreviousClusterSettings cluster =
        new PreviousClusterSettings(
            totem.text("cluster_name").orElse("cluster"),
            members,
            toleratedMs(totem, nodes.size()),
            nodes.isEmpty() ? Map.of() : new VoteQuorum(quorum, nodes, findings).options(),
            null,
            !quorum.all("device").isEmpty());
    reportRemainingOptions(root, findings);
    return cluster;
  }

  /** Constraints and fence devices refer to the names in the CIB, so the members must use them. */
  private static void checkName(Node node, Map<String, String> namesById, Findings findings) {
    String inCib = namesById.get(Long.toString(node.id()));
    if (inCib != null && namesById.values().stream().noneMatch(node.name()::equalsIgnoreCase)) {
      findings.block(
          "node %d is named '%s', but '%s' in the CIB: use the same name in both"
              .formatted(node.id(), node.name(), inCib));
    }
  }

  private static Node node(Section entry, Map<String, String> namesById, long defaultVotes) {
    List<String> addresses =
        IntStream.range(0, MAX_LINKS)
            .boxed()
            .flatMap(link -> entry.text("ring" + link + "_addr").stream())
            .toList();
    long id = entry.number("nodeid", 0);
    String address = addresses.isEmpty() ? "" : addresses.get(0);
    String name = entry.text("name").orElse(namesById.getOrDefault(Long.toString(id), address));
    return new Node(name, id, entry.number("quorum_votes", defaultVotes), addresses);
  }

  /**
   * Returns how long Corosync waits before it excludes a node: the token timeout, which grows with
   * each node beyond two, and then the consensus timeout.
   */
  private static long toleratedMs(Section totem, int nodes) {
    long tokenMs =
        totem.number("token", DEFAULT_TOKEN_MS)
            + Math.max(0, nodes - 2)
                * totem.number("token_coefficient", DEFAULT_TOKEN_COEFFICIENT_MS);
    return tokenMs + totem.number("consensus", tokenMs * 6 / 5);
  }

  private static void reportRemainingOptions(Section root, Findings findings) {
    // Mark the format version as read so that it is not reported.
    root.section("totem").text("version");
    String watchdog = root.section("resources").text("watchdog_device").orElse("");
    if (!watchdog.isEmpty() && !watchdog.equals("off")) {
      findings.block(
          "resources.watchdog_device is not carried over: specify 'watchdog' in node.yaml instead");
    }
    List<String> unused = new ArrayList<>(root.unread());
    if (unused.removeIf(name -> name.startsWith("nozzle."))) {
      findings.block("the nozzle device needs Corosync: move its traffic to another interface");
    }
    // VoteQuorum has already reported the quorum options.
    unused.removeIf(name -> name.startsWith("quorum."));
    if (!unused.isEmpty()) {
      findings.note("these options only apply to Corosync: " + String.join(", ", unused));
    }
  }
}
