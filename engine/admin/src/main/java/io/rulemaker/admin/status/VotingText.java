package io.rulemaker.admin.status;

import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting.WitnessVerdict;
import java.util.ArrayList;
import java.util.List;

/** Describes the recovering members and the witness's vote for {@code status} and the console. */
public record VotingText(Reply.State state) {

  /** Describes whether the connected witness would vote for this member. */
  public String witness() {
    String refuses = "would NOT vote for " + state.node() + ": ";
    return switch (verdict()) {
      case WOULD_GRANT -> "has a vote, and would grant it to " + state.node();
      case OUTDATED -> refuses + "it has recorded a newer configuration";
      case NOT_A_VOTER -> refuses + "it becomes a voter when all members are connected";
      case RECOVERING -> refuses + "this member is recovering";
      case UNKNOWN -> "has not replied; whether it would vote for " + state.node() + " is unknown";
    };
  }

  /** Returns the problems that require operator action, one line each. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    List<String> recovering = state.voting().recovering();
    if (!recovering.isEmpty() && !state.quorate()) {
      problems.add(
          "members with an empty, restored or unwritable disk cannot vote until they have caught up: "
              + String.join(", ", recovering)
              + recoveringRemedy());
    }
    if (verdict() == WitnessVerdict.OUTDATED) {
      problems.add(
          "the witness refuses its vote, because the configuration of "
              + state.node()
              + " is outdated"
              + (state.quorate() || state.links().stream().anyMatch(PeerLink::rejected)
                  ? ". It must catch up from the other member"
                  : ". Start the other member; if its data is lost, run 'rulemaker cluster recover'"));
    }
    return problems;
  }

  /** Suggests disaster recovery only if the members that are not recovering cannot have quorum. */
  private String recoveringRemedy() {
    Members members = Members.of(state.cib()).orElse(null);
    String recover = "if their data is lost, run 'rulemaker cluster recover'";
    if (members == null) {
      return ". Start the other members; " + recover;
    }
    int count = members.names().size();
    int intact = count - state.voting().recovering().size();
    if (state.members().containsAll(members.names())) {
      return 2 * intact > count
          ? ". They catch up when the others have elected a leader"
          : ". All members are connected. Repair any unwritable disk; " + recover;
    }
    boolean halfIsEnough = members.isTwoNodeQuorum() || state.voting().witness() != null;
    return 2 * intact > count || (halfIsEnough && 2 * intact == count)
        ? ". Connect the other members; if they are permanently lost, see the disaster recovery guide"
        : ". Start the other members; " + recover;
  }

  private WitnessVerdict verdict() {
    return state.voting().witness() == null ? WitnessVerdict.UNKNOWN : state.voting().witness();
  }
}
