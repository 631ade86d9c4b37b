package io.rulemaker.cli.adopt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cli.adopt.CorosyncVotes.Voter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorosyncVotesTest {
  @Test
  void readsTheHostsButNotTheQuorumDevice() {
    String output =
        """
        Node ID:          2
        Expected votes:   3
        Total votes:      3
        Quorum:           2 \s
            Nodeid      Votes    Qdevice Name
                 1          1    A,V,NMW db1
                 2          1    A,V,NMW db2 (local)
                 0          1            Qdevice
        """;

    assertEquals(
        new CorosyncVotes(2, 3, 3, 2, List.of(new Voter(1, "db1", 1), new Voter(2, "db2", 1))),
        CorosyncVotes.parse(output));
  }

  @Test
  void rejectsOutputWithoutVotes() {
    assertThrows(AdminException.class, () -> CorosyncVotes.parse(""));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "first of three, 1 1 1, 0, 3, 2, none",
    "second of three, 1 1, 0, 3, 2, n2=2",
    "last of three, 2, 0, 3, 2, none",
    "two_node, 1 1, 0, 2, 1, none",
    "two with a tie breaker, 1 1, 0, 2, 2, n2=2",
    "two with a quorum device, 1 1, 1, 3, 2, n2=3",
    "third of five, 1 1 1, 0, 5, 3, n2=2",
    "the host with most votes, 4 1 2, 0, 7, 4, n3=4"
  })
  void theOthersKeepQuorumWhenTheFirstHostLeaves(
      String name, String votes, int device, int expected, int quorum, String successor) {
    List<Voter> members = new ArrayList<>();
    for (String count : votes.split(" ", -1)) {
      int id = members.size() + 1;
      members.add(new Voter(id, "n" + id, Integer.parseInt(count)));
    }
    int total = device + members.stream().mapToInt(Voter::votes).sum();

    CorosyncVotes partition = new CorosyncVotes(1, expected, total, quorum, members);

    assertEquals(
        successor,
        partition.successor().map(it -> it.name() + "=" + it.votes()).orElse("none"),
        name);
  }
}
