package io.rulemaker.membership.voter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.membership.voter.MemberState.Candidate;
import io.rulemaker.membership.voter.MemberState.Follower;
import io.rulemaker.membership.voter.MemberState.Leader;
import io.rulemaker.membership.voter.MemberState.Reelecting;
import io.rulemaker.membership.voter.MemberState.Unattached;
import io.rulemaker.membership.voter.MemberState.Voted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class QuorumStateTest {
  private static final MemberState CANDIDATE = new Candidate(null);
  private static final MemberState LEADER = new Leader(null);
  private static final MemberState VOTED = new Voted("n1", null);

  /** A path from the initial state to each state. */
  private static final List<List<MemberState>> PATHS =
      List.of(
          List.of(CANDIDATE, new Unattached()),
          List.of(CANDIDATE),
          List.of(VOTED),
          List.of(VOTED, followerOf("n1")),
          List.of(CANDIDATE, LEADER),
          List.of(CANDIDATE, LEADER, new Reelecting(null, null)));

  @Test
  void allowsExactlyTheDocumentedTransitions() throws IOException {
    String page = Files.readString(Path.of("../../docs/design/protocol.md"));
    String table =
        page.substring(page.indexOf("| from | to | cause |"), page.indexOf("## Leader election"));
    Set<String> documented = new TreeSet<>();
    Pattern.compile("(?m)^\\| ([A-Z]\\w+) \\| (\\w+) \\|")
        .matcher(table)
        .results()
        .forEach(row -> documented.add(row.group(1) + " -> " + row.group(2)));

    Set<String> allowed = new TreeSet<>();
    for (List<MemberState> source : PATHS) {
      for (List<MemberState> target : PATHS) {
        QuorumState state = after(source);
        MemberState from = state.current();
        MemberState to = target.get(target.size() - 1);
        try {
          state.transitionTo(to);
          assertSame(to, state.current());
          allowed.add(from.getClass().getSimpleName() + " -> " + to.getClass().getSimpleName());
        } catch (IllegalStateException rejected) {
          assertSame(from, state.current());
        }
      }
    }

    assertEquals(MemberState.class.getPermittedSubclasses().length, PATHS.size());
    assertEquals(documented, allowed);
  }

  @Test
  void memberCannotFollowLeaderItDidNotVoteFor() {
    QuorumState state = after(List.of(VOTED));

    assertThrows(IllegalStateException.class, () -> state.transitionTo(followerOf("n2")));
    assertSame(VOTED, state.current());
  }

  private static Follower followerOf(String leader) {
    return new Follower(leader, 64, 0, 3_000, 1_000, /* quorate= */ true, /* fenced= */ false);
  }

  private static QuorumState after(List<MemberState> path) {
    QuorumState state = new QuorumState();
    path.forEach(state::transitionTo);
    return state;
  }
}
