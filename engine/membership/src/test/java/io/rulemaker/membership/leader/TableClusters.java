package io.rulemaker.membership.leader;

import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import io.rulemaker.rules.PolicySet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the cells of table tests, in which each letter is a member and {@code W} the witness. */
public final class TableClusters {
  private TableClusters() {}

  public static Set<String> names(String letters) {
    return letters
        .chars()
        .mapToObj(letter -> letter == 'W' ? Voters.witness("w") : Character.toString(letter))
        .collect(Collectors.toSet());
  }

  /** Reads {@code abc}, or {@code abc>abcd} for a change of the voters. */
  public static Voters voters(String cell) {
    String[] sets = cell.split(">", -1);
    Voters first = Voters.of(names(sets[0]), QuorumOptions.DEFAULT);
    return sets.length == 1 ? first : first.beginChangeTo(names(sets[1]), QuorumOptions.DEFAULT);
  }

  /** Returns a counter with {@code two_node}, which applies while there are two voters. */
  public static QuorumCounter counter(String cell) {
    Voters voters = voters(cell);
    Members members = Members.first(voters.memberNames(), Map.of(), /* twoNode= */ true);
    QuorumCounter counter = new QuorumCounter(PolicySet.builtIn(), members, voters);
    counter.recordAllMembersSeen();
    return counter;
  }
}
