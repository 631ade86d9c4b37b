package io.rulemaker.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  private static final Members OLD = Members.first(OF_TWO.keySet(), OF_TWO, true);

  @TempDir Path directory;

  /** Starts a service with a stored list, after replacing a text in its file. */
  private MembersFile start(Members stored, String text, String replacement) throws Exception {
    Path file = directory.resolve("node.yaml");
    String yaml =
        Files.exists(file)
            ? Files.readString(file)
            : TWO + "cluster: demo\ndata: " + directory + "\n";
    Files.writeString(file, yaml.replace(text, replacement));
    MembersFile members =
        new MembersFile(file, NodeConfigReader.read(file), Optional.ofNullable(stored));
    members.start(Optional.ofNullable(stored));
    return members;
  }

  private Map<String, List<String>> written() throws Exception {
    return NodeConfigReader.read(directory.resolve("node.yaml")).members();
  }

  private static Members moved(String member, String address) {
    return OLD.with(Map.of(member, List.of(address)));
  }

  @Test
  void keepsEditedAddressAcrossRestartsAndOtherChanges() throws Exception {
    Members edited = moved("s2", "10.0.9.2:7800");
    start(OLD, "10.0.0.2", "10.0.9.2");
    MembersFile file = start(OLD, "", "");
    assertEquals(edited, file.effective(OLD));

    Map<String, List<String>> third = Map.of("s3", List.of("10.0.0.3:7800"));
    file.write(OLD.with(third));

    assertEquals(edited.with(third).addresses(), written());
    assertEquals(edited.with(third), file.effective(OLD.with(third)));
  }

  @Test
  void doesNotMistakeOutdatedFileForEdit() throws Exception {
    start(OLD, "", "");
    Members changed = moved("s2", "10.0.9.2:7800");

    assertEquals(changed, start(changed, "", "").effective(changed));
    assertEquals(changed.addresses(), written());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\n\n", "\n# a comment\n"})
  void updatesFileWithOtherLineSeparators(String separator) throws Exception {
    Members changed = moved("s2", "10.0.9.2:7800");
    start(OLD, "\n", separator).write(changed);

    assertEquals(changed.addresses(), written());
    assertEquals(changed, start(changed, "", "").effective(changed));
  }

  @Test
  void doesNotMistakeFailedUpdateForEdit() throws Exception {
    Members changed = moved("s2", "10.0.9.2:7800");
    // Replacing the address would remove an anchor that is in use.
    start(OLD, "10.0.0.2:7800\nkey: node.key", "&a 10.0.0.2:7800\nkey: *a").write(changed);
    assertEquals(OF_TWO, written());

    assertEquals(changed, start(changed, "", "").effective(changed));
  }

  @Test
  void preservesCommentsInMemberList() {
    String yaml =
        "members: # all\n  s1: a:1 # rack 4\n#  s2: old:1\n  # s2 is new\n  s2: b:1\n# next\nkey: k\n";
    assertEquals(
        "members: # all\n  s1: c:1 # rack 4\n#  s2: old:1\n  # s2 is new\n# next\nkey: k\n",
        MembersFile.updated(yaml, Map.of("s1", List.of("c:1")), false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        " {two_node: true}",
        " {two_node: true, wait_for_all: true}",
        "\n  two_node: false"
      })
  void updatesTwoNodeOptionInAnyStyle(String quorum) throws Exception {
    Path file = directory.resolve("node.yaml");
    MembersFile members = start(OLD, "\n  two_node: true", quorum);
    assertTrue(NodeConfigReader.read(file).quorum().twoNode());

    members.write(OLD.with(Map.of("s3", List.of("10.0.0.3:7800"))));
    assertEquals(3, written().size());

    members.write(OLD);
    assertTrue(NodeConfigReader.read(file).quorum().twoNode());
  }

  @Test
  void clusterCanChangeEditedAddressBack() throws Exception {
    start(null, "", "");
    MembersFile file = start(null, "10.0.0.2", "10.0.9.2");
    file.forgetSupersededEdits(moved("s2", "10.0.9.2:7800"));
    file.write(moved("s2", "10.0.9.2:7800"));

    file.write(OLD);

    assertEquals(OLD, file.effective(OLD));
    assertEquals(OF_TWO, written());
  }

  @Test
  void submitsOnlyOwnAddressUntilAcknowledged() throws Exception {
    MembersFile file = start(OLD, "10.0.0.", "10.0.9.");
    file.effective(OLD);
    List<Command> submitted = new ArrayList<>();

    for (Reply reply : List.of(Reply.invalid("no"), new Reply.Done(""), new Reply.Done(""))) {
      file.submitOwnEdit(
          (command, client) -> {
            submitted.add(command);
            client.accept(reply);
          });
    }

    Command own =
        new Command.AddMembers(List.of(new Command.MemberAddress("s1", List.of("10.0.9.1:7800"))));
    assertEquals(List.of(own, own), submitted);
  }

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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "members: {s1: a:1, s2: b:1} # kept",
        "\uFEFFmembers: # kept\n- s1\n- s2",
        "# \uD83D\uDE00\n'members':\n    s1: # kept\n      - a:1\n    s2: b:1"
      })
  void updatesMemberListInAnyStyle(String yaml) throws Exception {
    String updated =
        MembersFile.updated(yaml, Map.of("s1", List.of("c:1"), "s3", List.of("d:1")), false);
    assertEquals(
        new YamlFile("expected", "members: {s1: c:1, s3: d:1}").tree(),
        new YamlFile("updated", updated).tree());
    assertTrue(updated.contains("# kept"), updated);
  }
}
