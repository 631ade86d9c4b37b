package io.rulemaker.cli.adopt;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The votes in the Corosync partition of this host.
 *
 * @param localId the node ID of this host
 * @param total the votes of the members, and that of a quorum device
 * @param members the connected hosts
 */
public record CorosyncVotes(
    long localId, int expected, int total, int quorum, List<Voter> members) {
  private static final Pattern ROW =
      Pattern.compile("(?m)^ +([1-9]\\d*) +(\\d+) .*?(\\S+)( \\(local\\))?$");

  /** A host and its votes. */
  public record Voter(long id, String name, int votes) {}

  /** Parses the output of {@code corosync-quorumtool -s -p}. */
  public static CorosyncVotes parse(String output) {
    List<Voter> members =
        ROW.matcher(output)
            .results()
            .map(
                row ->
                    new Voter(
                        Long.parseLong(row.group(1)), row.group(3), Integer.parseInt(row.group(2))))
            .toList();
    return new CorosyncVotes(
        Long.parseLong(field(output, "Node ID")),
        Integer.parseInt(field(output, "Expected votes")),
        Integer.parseInt(field(output, "Total votes")),
        Integer.parseInt(field(output, "Quorum")),
        members);
  }

  private static String field(String output, String label) {
    Matcher line = Pattern.compile("(?m)^" + label + ": +(\\d+)").matcher(output);
    if (!line.find()) {
      throw INVALID_INPUT.exception(
          "corosync-quorumtool does not report '%s'. Is Corosync running with votequorum?", label);
    }
    return line.group(1);
  }

  /**
   * Returns the new votes of one other member, so that the others keep quorum without this host and
   * without a quorum device. Empty if they keep it anyway.
   */
  public Optional<Voter> successor() {
    List<Voter> others = members.stream().filter(member -> member.id() != localId).toList();
    int remaining = others.stream().mapToInt(Voter::votes).sum();
    if (remaining >= quorum) {
      return Optional.empty();
    }
    // Additional votes can raise the expected votes, so the others must also outvote the rest.
    int needed = Math.max(quorum, total - remaining + 1);
    return others.stream()
        .max(Comparator.comparingInt(Voter::votes))
        .map(heir -> new Voter(heir.id(), heir.name(), heir.votes() + needed - remaining));
  }
}
