package io.rulemaker.membership.leader.replication;

import static io.rulemaker.controller.QuorumOptionText.TWO_NODE;
import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumOptionText;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.context.LeaderContext;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Changes the quorum settings for an operator. The options change like the voters, by joint
 * consensus, and {@link VoterChanges} completes that. {@code two_node} changes in one step, which
 * is safe while the alternative is that both members are required.
 */
public record QuorumChanges(LeaderContext leader, Replication replication) {
  /** Replies once the change is committed. */
  public void change(Map<String, String> settings, Consumer<Reply> client) {
    Quorum quorum = leader.member().quorum();
    if (!leader.term().quorate()) {
      client.accept(
          new Reply.Refused(
              Reply.Kind.NO_QUORUM, "the quorum settings cannot be changed without quorum"));
    } else if (!replication.isSoleWriter()) {
      client.accept(
          Reply.invalid(
              "the quorum settings cannot be changed while the other member is disconnected"));
    } else if (!replication.idle()
        || !leader.committed().isWrittenIn(leader.term())
        || quorum.voters().before() != null
        || quorum.voters().options().provisional()) {
      client.accept(
          new Reply.Refused(Reply.Kind.CONFLICT, "another change is in progress; try again"));
    } else {
      try {
        if (settings.keySet().equals(Set.of(TWO_NODE))) {
          changeTwoNode(quorum, QuorumOptionText.flag(settings, TWO_NODE), client);
        } else {
          changeOptions(
              quorum, QuorumOptionText.apply(quorum.voters().options(), settings), client);
        }
      } catch (Require.InvalidFieldException e) {
        client.accept(Reply.invalid(requireNonNull(e.getMessage())));
      }
    }
  }

  private void changeOptions(Quorum quorum, QuorumOptions options, Consumer<Reply> client) {
    Set<String> members = quorum.members().names(Members.State.MEMBER);
    require(
        options.limitedTo(members).equals(options),
        "the quorum settings can name only the members " + new TreeSet<>(members));
    require(
        !quorum.members().twoNode() || isCompatibleWithTwoNode(options),
        "quorum_votes, last_man_standing and allow_downscale cannot be used with two_node; also set two_node=false");
    Voters changed = quorum.voters().beginChangeTo(quorum.voters().members(), options);
    require(
        replication.canCommit(changed),
        "the connected members %s would have no quorum with these settings"
            .formatted(leader.term().followers().names()));
    replication.changeVoters(changed, "changed the quorum settings", client);
  }

  private static boolean isCompatibleWithTwoNode(QuorumOptions options) {
    return options.votes().isEmpty()
        && options.lastManStandingMs() == 0
        && !options.allowDownscale();
  }

  private void changeTwoNode(Quorum quorum, boolean enabled, Consumer<Reply> client) {
    Set<String> members = quorum.members().names();
    QuorumOptions options = quorum.voters().options();
    require(
        !enabled || members.size() == 2,
        "two_node requires two members, but found " + members.size());
    require(
        isCompatibleWithTwoNode(options) && options.countsMajority(),
        "two_node cannot be changed while quorum_votes, auto_tie_breaker, last_man_standing or allow_downscale is set");
    require(
        leader.term().followers().names().containsAll(members)
            && quorum.voters().memberNames().equals(members),
        "two_node can be changed only while all members are connected and have a vote");
    require(
        !enabled
            || quorum.voters().includesWitness()
            || members.stream()
                .allMatch(
                    node ->
                        leader
                            .committed()
                            .recordsOf(node)
                            .allMatch(stored -> stored.watchdog() == null)),
        "watchdog fencing does not work with two_node; add a witness instead, or run 'rulemaker cluster watchdog disable' first");
    replication.changeMembers(all -> all.withTwoNode(enabled), "changed two_node", client);
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new Require.InvalidFieldException(problem);
    }
  }
}
