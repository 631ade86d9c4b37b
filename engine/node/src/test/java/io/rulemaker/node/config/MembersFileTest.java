package io.rulemaker.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that a membership change rewrites only the affected part of {@code node.yaml}. */
class MembersFileTest {
  private static final String TWO =
      """
      node: s1 # mine
      members:
        s1: 10.0.0.1:7800
        s2: 10.0.0.2:7800
      key: node.key
      quorum:
        two_node: true
      log-level: info
      """;

  private static final Map<String, List<String>> OF_TWO =
      Map.of("s1", List.of("10.0.0.1:7800"), "s2", List.of("10.0.0.2:7800"));

  @Test
  void setsTwoNodeOptionOnlyWhileClusterHasTwoMembers() {
    Map<String, List<String>> all =
        Map.of(
            "s1", List.of("10.0.0.1:7800"),
            "s2", List.of("10.0.0.2:7800"),
            "s3", List.of("10.0.0.3:7800", "10.1.0.3:7800"));
    String three = MembersFile.updated(TWO, all, false);
    assertEquals(
        """
        node: s1 # mine
        members:
          s1: 10.0.0.1:7800
          s2: 10.0.0.2:7800
          s3: [10.0.0.3:7800, 10.1.0.3:7800]
        key: node.key
        log-level: info
        """,
        three);
    String quorum = "quorum:\n  two_node: true\n";
    assertEquals(TWO.replace(quorum, "") + quorum, MembersFile.updated(three, OF_TWO, true));
  }

  @Test
  void preservesOtherQuorumSettings() {
    String waits = TWO.replace("two_node", "wait_for_all");
    String both = TWO.replace("  two_node", "  two_node: true\n  wait_for_all");
    assertEquals(both, MembersFile.updated(waits, OF_TWO, true));
    assertEquals(waits, MembersFile.updated(both, OF_TWO, false));
    assertEquals(TWO, MembersFile.updated(TWO, OF_TWO, true));
  }

  @Test
  void writesOnlyMemberNamesForKafkaBus() {
    Map<String, List<String>> names = Map.of("s1", List.of(), "s3", List.of());
    assertEquals(
        "members: [s1, s3]\nbus: x\n",
        MembersFile.updated("members: [s1, s2]\nbus: x\n", names, false));
  }
}
